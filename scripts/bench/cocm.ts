/**
 * Measures the processor time of COCM for a large round: `node scripts/bench/cocm.ts [--donors N] [--beside CHECKOUT] [GIFTS_EACH…]`.
 * With `--beside`, another installed checkout computes the same round, and must find the same weights.
 */
import { deepStrictEqual } from 'node:assert'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { cocmWeights } from '../../services/funding/src/cocm/weights.ts'
import { drawGifts } from '../../test/services/funding/cocm/drawn-gifts.ts'

const PROJECTS = 600

/** The rounds of the benchmarks' page. */
export const COCM_ROUNDS = [
  { donors: 12_500, giftsEach: 4 },
  { donors: 3_125, giftsEach: 10 },
]

function time<T>(work: () => T): { seconds: number; result: T } {
  const before = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(before)
  return { seconds: (user + system) / 1e6, result }
}

export async function measureCocm(
  { donors, giftsEach }: { donors: number; giftsEach: number },
  beside?: string,
): Promise<[what: string, figure: string]> {
  const what = `Weigh ${PROJECTS} projects by COCM, for ${donors.toLocaleString('en')} donors with ${giftsEach} donations each`
  const byProject = drawGifts({ seed: 1, donors, projects: PROJECTS, giftsEach })
  const own = time(() => cocmWeights(byProject))
  const figure = `${own.seconds.toFixed(1)} s of CPU`
  if (beside === undefined) return [what, figure]
  const file = pathToFileURL(path.resolve(beside, 'services/funding/src/cocm/weights.ts'))
  const module: { cocmWeights: typeof cocmWeights } = await import(file.href)
  const other = time(() => module.cocmWeights(byProject))
  deepStrictEqual(own.result, other.result)
  return [what, `${figure}; ${(own.seconds / other.seconds).toFixed(2)} times that of ${beside}`]
}

if (import.meta.main) {
  const options = { donors: { type: 'string' }, beside: { type: 'string' } } as const
  const { values, positionals } = parseArgs({ options, allowPositionals: true })
  const rounds =
    positionals.length > 0 ? positionals.map(gifts => ({ donors: 12_500, giftsEach: Number(gifts) })) : COCM_ROUNDS
  for (const { donors, giftsEach } of rounds)
    console.log((await measureCocm({ donors: Number(values.donors ?? donors), giftsEach }, values.beside)).join(': '))
}
