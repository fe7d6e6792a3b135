/** Prints the table on seeded weather of docs/explanation/pricing.md. Its optional argument is another seed. */
import { type Trial, trySeeded } from '../../test/support/pricing-trial.ts'

const seed = Number(process.argv[2] ?? 2)
const trials: Pick<Trial, 'cover' | 'perDecade' | 'losesDays' | 'years'>[] = [
  ...[0, -0.03, -0.08, 0.05].map(perDecade => ({ cover: 'drought', perDecade }) as const),
  ...[0, -0.08].map(perDecade => ({ cover: 'dry spell', perDecade }) as const),
  ...[0, 0.05].map(perDecade => ({ cover: 'downpour', perDecade }) as const),
  ...[0, 0.15, 0.4].map(perDecade => ({ cover: 'heat', perDecade }) as const),
  { cover: 'heat in whole degrees', perDecade: 0.4 },
  ...(['drought', 'dry spell', 'heat'] as const).map(cover => ({ cover, perDecade: 0, losesDays: true })),
  { cover: 'drought', perDecade: 0, years: 20 },
]

let maxError = 0
for (const trial of trials) {
  const { cover, perDecade, losesDays, years } = trial
  const alone = await trySeeded({ ...trial, places: 1, runs: 600, seed })
  const together = await trySeeded({ ...trial, places: 6, runs: 200, seed })
  const name = `${cover}${losesDays ? ', 5 % of days lost' : ''}${years ? `, ${years} years` : ''}`
  const trend = `${perDecade > 0 ? '+' : ''}${cover.startsWith('heat') ? `${perDecade} °C` : `${100 * perDecade} %`}`
  const scores = [alone.burn, alone.technical, together.technical]
  const cells = scores.map(({ ratio, error }) => `${ratio.toFixed(2)} (${error.toFixed(2)})`)
  maxError = Math.max(maxError, ...scores.map(({ ratioError }) => ratioError))
  console.log(`| ${[name, perDecade === 0 ? 'none' : trend, ...cells].join(' | ')} |`)
}
console.log(`The standard error of a mean is at most ${maxError.toFixed(2)}`)
