/** Which loss of a cover to report to EvidenceBonds. */
import { type Address, type Hex, zeroAddress } from 'viem'

/** What one false pack has cost a cover or its pool, by the evidence of today. */
export interface Loss {
  falseAep: Hex
  /** The committee that anchored it. */
  configVersion: number
  dueAssets: bigint
  paidAssets: bigint
}

/** The contract's record. `configVersion` is 0 before the first report. */
export interface ReportedHarm {
  /** The zero address for the pool. */
  payee: Address
  assets: bigint
  configVersion: number
  falseAep: Hex
}

/** What holders lost; negative if the pool paid too much. */
const shortfall = ({ dueAssets, paidAssets }: Loss) => dueAssets - paidAssets
const size = (loss: Loss) => (shortfall(loss) < 0n ? -shortfall(loss) : shortfall(loss))

/**
 * The report that would change the record, as `EvidenceBonds._replaces` decides it. An outdated record is renewed first, even downwards,
 * because it takes money from other victims.
 * @returns null if the record is right
 */
export function chooseReport<L extends Loss>(reported: ReportedHarm, losses: readonly L[]): L | null {
  const recorded = reported.payee === zeroAddress ? -reported.assets : reported.assets
  const renewed = losses.find(({ falseAep }) => falseAep === reported.falseAep)
  if (renewed && shortfall(renewed) !== recorded) return renewed
  const [largest] = losses.toSorted((a, b) => Number(size(b) - size(a)) || a.configVersion - b.configVersion)
  if (!largest || size(largest) === 0n) return null
  if (size(largest) === reported.assets) return largest.configVersion < reported.configVersion ? largest : null
  return size(largest) > reported.assets ? largest : null
}
