/** What a shared limit saves, as tables and sentences for the terminal and the page. */
import { amountText, type Money, moneyText } from '../backtest/money.ts'
import { percent } from '../backtest/report.ts'
import type { SharedCover } from './shared-cover.ts'

const count = (seasons: number): string => seasons.toLocaleString('en')

/** The members' own limits beside the shared one, with a header. */
export function savingsRows(shared: SharedCover, unit: Money): string[][] {
  const { own, oneInYears, seasons, cutSeasons, cutYears } = shared
  const row = (name: string, field: keyof typeof own) => [
    name,
    moneyText(own[field], unit),
    moneyText(shared[field], unit),
  ]
  const real = cutYears.length === 0 ? 'no real one' : `the real ${cutYears.join(', ')}`
  return [
    ['', 'own limits', oneInYears === null ? 'shared limit' : `shared limit at 1 in ${oneInYears}`],
    row('locked capital', 'limitAssets'),
    row('mean payout', 'expectedLossAssets'),
    row('premium', 'premiumAssets'),
    ['seasons with a cut', 'none', `${count(cutSeasons)} of ${count(seasons)}, and ${real}`],
  ]
}

/** Each member's terms, with a header. */
export const memberRows = ({ members }: SharedCover, unit: Money): string[][] => [
  ['member', `own limit (${unit.currency})`, 'guarantee', 'mean payout', 'premium'],
  ...members.map(({ name, limitAssets, guaranteeAssets, expectedLossAssets, premiumAssets }) => [
    name,
    ...[limitAssets, guaranteeAssets, expectedLossAssets, premiumAssets].map(assets => amountText(assets, unit)),
  ]),
]

/** A sentence each. */
export function sharedText(shared: SharedCover, unit: Money): string[] {
  const { limitAssets, oneInYears, seasons, paidAtOnce, lowestShareOfClaim } = shared
  const estimate = `The shared limit of ${moneyText(limitAssets, unit)} is an estimate of the 1-in-${oneInYears} loss. Other years give another one, so write the amount into the design to keep it`
  return [
    ...(oneInYears === null ? [] : [estimate]),
    `In these ${count(seasons)} seasons, ${percent(paidAtOnce)} of the money is paid at once, and the rest after the season. In the worst of them, a member gets ${percent(Math.floor(1000 * lowestShareOfClaim) / 1000)} of its claim. A future season can cut more: only the guarantee is promised`,
    'Each member pays for the locked capital in proportion to its mean payout',
  ]
}
