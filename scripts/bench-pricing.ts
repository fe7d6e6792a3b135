/** Prints the table of docs/explanation/pricing.md. Its optional argument is a CSV file with region, year and the rain of twelve months. */
import { readFileSync } from 'node:fs'
import { type Mode, tryRegions, trySeeded } from '../test/support/pricing-trial.ts'

function print(name: string, mode: Mode, { burn, technical }: ReturnType<typeof trySeeded>): void {
  const points = (share: number) => (100 * share).toFixed(2)
  const cells = [
    name,
    mode,
    `${points(technical.error)} / ${points(burn.error)}`,
    `${points(technical.bias)} ± ${points(technical.biasError)} / ${points(burn.bias)}`,
    `${technical.lossRatio.toFixed(2)} / ${burn.lossRatio.toFixed(2)}`,
  ]
  console.log(`| ${cells.join(' | ')} |`)
}

/** June to September, of the regions that have every year. */
function readMonsoons(file: string) {
  const regions = new Map<string, Map<number, number>>()
  for (const line of readFileSync(file, 'utf8').trim().split('\n').slice(1)) {
    const [region = '', year, ...months] = line.split(',')
    const total = months.slice(5, 9).reduce((sum, rain) => sum + Number.parseFloat(rain), 0)
    if (!Number.isNaN(total)) regions.set(region, (regions.get(region) ?? new Map()).set(Number(year), total))
  }
  const longest = Math.max(...[...regions.values()].map(({ size }) => size))
  return [...regions.values()].filter(({ size }) => size === longest)
}

const [file] = process.argv.slice(2)
const regions = file === undefined ? [] : readMonsoons(file)
for (const mode of ['together', 'together, detrend', 'alone'] as const) {
  for (const percentPerDecade of [0, -3, -8, 5]) {
    const name = `seeded, ${percentPerDecade === 0 ? 'no trend' : `${percentPerDecade} % a decade`}`
    print(name, mode, trySeeded({ regions: 150, percentPerDecade, mode, seed: 2 }))
  }
  for (const maxYears of file === undefined ? [] : [30, Infinity]) {
    const name = `${regions.length} real regions, ${maxYears === 30 ? 'last 30' : 'all earlier'} years`
    print(name, mode, tryRegions(regions, { maxYears, mode }))
  }
}
