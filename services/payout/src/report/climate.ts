/** Sorts the rows of a climate report into those of climate risks and the others. */
import { CLIMATE_RISK, CLIMATE_VERSION, type ReportVersion } from './facts.ts'
import type { Row, Tables } from './tables.ts'

export interface ClimateRows {
  /** The climate risk of a row of covers, premiums or payouts, if it has one. */
  riskOf: (row: Row) => string | undefined
  payouts: Row[]
  premiums: Row[]
}

export function sortByClimate({ payouts, premiums }: Tables, version: ReportVersion): ClimateRows {
  if (version < CLIMATE_VERSION) {
    // A stored report is verified by the rule with which it was made.
    const riskOf = ({ peril }: Row) => (peril === 'earthquake' || peril === 'unknown' ? undefined : String(peril))
    return { riskOf, payouts: payouts.filter(riskOf), premiums: premiums.filter(riskOf) }
  }
  const riskOf = (row: Row) => row[CLIMATE_RISK]?.toString()
  // Compensation follows false evidence, and no event.
  const due = payouts.filter(({ what }) => what === 'payout due')
  return { riskOf, payouts: due.filter(riskOf), premiums: premiums.filter(riskOf) }
}

/** Sorts the pools by the covers that they have sold. A pool's capital backs all its covers, so it cannot be divided among them. */
export function sortPools({ pools, covers }: Tables): Partial<Record<'climate' | 'mixed' | 'other', Row[]>> {
  const sold = Map.groupBy(covers, ({ pool }) => pool)
  return Object.groupBy(pools, ({ pool }) => {
    const own = sold.get(pool) ?? []
    const count = own.filter(row => row[CLIMATE_RISK] !== null).length
    return count === 0 ? 'other' : count === own.length ? 'climate' : 'mixed'
  })
}

export const OTHER_COVERS = 'Covers that are not counted as climate risks'

/** Gives a line for each cover that a climate report leaves out of its sums. Strangers wrote parts of it. */
export const listOtherCovers = ({ covers = [] }: { covers?: readonly Row[] }): string[] =>
  covers
    .filter(row => row[CLIMATE_RISK] === null)
    .map(({ cover, name, data, amount, unit }) => `${name ?? cover}, measured by ${data}: up to ${amount} ${unit}`)
