import { amountText } from '@nexus/actions/asset'
import { backingText } from '@nexus/cover/onchain/pools/backing-text'
import type { SeasonSum } from '@nexus/cover/onchain/pools/season-report'
import { statedReplayText, underpricingText } from '@nexus/cover/sale/check-price'
import type { GetPoolReturnType } from '@nexus/lib/actions/get-pool'
import type { Row } from '../shared/output.ts'

const percent = (wad: bigint) => `${(Number(wad) / 1e16).toFixed(1)} %`
const signed = (wad: bigint) => `${wad > 0n ? '+' : ''}${percent(wad)}`

function sumText({ asset, capitalAssets, freeAssets }: GetPoolReturnType, sum: SeasonSum): string {
  const terms = [
    ['plus', sum.premiumAssets, 'premiums'],
    ['plus', sum.cancelFeeAssets, 'fees for cancelling'],
    ['less', sum.sharedAssets, 'premium shares'],
    ['less', sum.payoutAssets, 'payouts'],
    ['plus', sum.repaidAssets, 'repayments'],
  ] as const
  return [
    `${amountText(capitalAssets, asset)} of deposits`,
    ...terms.flatMap(([sign, assets, what]) => (assets > 0n ? `${sign} ${amountText(assets, asset)} of ${what}` : [])),
    `make ${amountText(freeAssets, asset)} for depositors`,
  ].join(', ')
}

/** What depositors can expect, and what they got. */
export function outlookRows(pool: GetPoolReturnType): Row[] {
  if (!pool.outlook) return []
  const { underpriced, replay, losses, layers, backing, season, capital, sum } = pool.outlook
  const lines = underpriced.map((one): Row => ['WARNING', underpricingText(one)])
  if (replay) lines.push([replay.isLosing ? 'WARNING' : 'price test', statedReplayText(replay)])
  if (losses)
    lines.push([
      'expected',
      `a return of ${signed(losses.premiumWad - losses.expectedLossWad)} on all capital for the season, by the seller's figures${pool.state === 'ended' ? '' : ', if the pool fills and sells out evenly'}`,
    ])
  for (const { layer, expectedReturnWad, worst, years } of layers)
    lines.push([
      layers.length > 1 ? `past ${layer}` : 'past years',
      `${signed(expectedReturnWad)} on average over ${years.length} ${years.length === 1 ? 'year' : 'years'}; worst ${signed(worst.returnWad)} in ${worst.year}`,
    ])
  if (backing) lines.push(['listed', backingText(backing)])
  if (sum) lines.push(['adds up', sumText(pool, sum)])
  if (capital)
    lines.push([
      'collected',
      `${amountText(capital.collectedAssets, pool.asset)} by depositors; ${amountText(capital.leftAssets, pool.asset)} is left for them`,
    ])
  if (!season) return lines
  const { lossRatioWad, payoutAssets, premiumAssets, openCovers } = season
  lines.push([
    'loss ratio',
    `${lossRatioWad === null ? 'none' : percent(lossRatioWad)}: payouts of ${amountText(payoutAssets, pool.asset)} for premiums of ${amountText(premiumAssets, pool.asset)}${openCovers > 0 ? `; covers still open: ${openCovers}` : ''}`,
  ])
  for (const { layer, returnWad } of season.returns)
    lines.push(['realised', `a return of ${signed(returnWad)} on ${layer} capital`])
  return lines
}
