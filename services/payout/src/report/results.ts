import { unitOfFeed } from '@nexus/cover/plan/results/feed'
import { RESULT_DECIMALS, type ResultUnit } from '@nexus/cover/plan/results/pays'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { listReadings } from '../exports/readings.ts'
import { type Blocks, type Chain, type CoverFact, type ResultsFact, readGenerations } from './facts.ts'

/** Gives the covers whose counted readings are all results of sites their `results`. */
export async function withResults(chain: Chain, blocks: Blocks, covers: readonly CoverFact[]): Promise<CoverFact[]> {
  if (!covers.some(({ counted }) => counted?.size)) return [...covers]
  const listed = await readGenerations(chain, one => listReadings(one, blocks))
  const readings = new Map(listed.flat().map(reading => [reading.aepId, reading]))
  return covers.map(cover => {
    const sites = new Map<string, ResultsFact[number]>()
    for (const [aepId, block] of cover.counted ?? []) {
      const reading = readings.get(aepId)
      const unit = reading?.feed?.decimals === RESULT_DECIMALS ? unitOfFeed(reading.feed) : null
      if (!reading || !unit) return cover
      // a revision takes the place of the reading before it
      const key = `${reading.feedId} ${reading.from}`
      const isSound = reading.state !== 'void' && reading.provedFalseAt === null
      if (isSound) sites.set(key, { unit, value: reading.value, block: sites.get(key)?.block ?? block })
    }
    return sites.size === 0 ? cover : { ...cover, results: [...sites.values()] }
  })
}

export const formatResult = (hundredths: bigint): string => trimDecimal(unscaleDecimal(hundredths, RESULT_DECIMALS))
export const sumResults = (values: readonly bigint[]): bigint => values.reduce((total, one) => total + one, 0n)

/** The columns of a cover that pays for results. Like its payouts, results belong to the period in which they were counted. */
export function describeResults(
  { results, manager, buyers = [] }: Pick<CoverFact, 'results' | 'manager' | 'buyers'>,
  { first }: Blocks,
): Record<string, string | number | null> {
  if (!results) return {}
  const values = (unit: ResultUnit) =>
    results.flatMap(one => (one.unit === unit && one.block >= first ? [one.value] : []))
  const [energy, water, uptimes] = [values('kWh'), values('m3'), values('%')]
  return {
    funder: manager ?? null,
    recipient: buyers.join(' '),
    ...(energy.length > 0 && { kWh: formatResult(sumResults(energy)) }),
    ...(water.length > 0 && { m3: formatResult(sumResults(water)) }),
    ...(uptimes.length > 0 && {
      uptime: formatResult(sumResults(uptimes) / BigInt(uptimes.length)),
      'sites with uptime': uptimes.length,
    }),
  }
}
