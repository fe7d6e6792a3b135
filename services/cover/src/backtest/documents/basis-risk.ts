import type { BasisRisk, PortfolioBasisRisk } from '../basis-risk.ts'
import { percent } from '../report.ts'

const count = (number: number) => number.toLocaleString('en')
const MAX_NAMED = 5

/** The headline, in one sentence. */
export function basisRiskText({ compared, losses, unpaid, payouts, withoutLoss }: BasisRisk): string {
  if (compared === 0) return 'Basis risk: unknown, because no year has both a result and a report of losses'
  const missed =
    losses === 0
      ? 'no loss was reported in the compared years'
      : `${count(unpaid)} of ${count(losses)} ${losses === 1 ? 'loss' : 'losses'} went unpaid (${percent(unpaid / losses)})`
  const needless =
    payouts === 0
      ? `nothing was paid in ${losses === 0 ? 'them' : 'the compared years'}`
      : `${count(withoutLoss)} of ${count(payouts)} ${payouts === 1 ? 'payout' : 'payouts'} had no loss (${percent(withoutLoss / payouts)})`
  return `Basis risk: ${missed}; ${needless}`
}

/** The same for all places, and what it leaves out: a sentence each. */
export function portfolioBasisRiskText(risk: PortfolioBasisRisk | null): string[] {
  if (risk === null) return []
  const { places, placesLeftOut, unknownPlaces } = risk
  const named = unknownPlaces.slice(0, MAX_NAMED).map(name => `"${name}"`)
  const more = unknownPlaces.length > MAX_NAMED ? ` and ${count(unknownPlaces.length - MAX_NAMED)} more` : ''
  return [
    `${basisRiskText(risk)}${places === 0 ? '' : `, at ${count(places)} ${places === 1 ? 'place' : 'places'}`}`,
    ...(placesLeftOut === 0
      ? []
      : [
          `Not compared, without a result or a report of losses: ${count(placesLeftOut)} ${placesLeftOut === 1 ? 'place' : 'places'}`,
        ]),
    ...(named.length === 0
      ? []
      : [`The losses name places that this cover does not have: ${named.join(', ')}${more}. Check their spelling`]),
  ]
}
