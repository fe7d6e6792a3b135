/** Renders the descriptions of pools and covers for the terminal. */
import { amountText } from '@nexus/cover/onchain/asset'
import type { CoverDescription, CoverStep } from '@nexus/cover/onchain/pools/describe-cover'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import type { CoverHolding } from '@nexus/cover/onchain/pools/holdings'
import { percentOf } from '@nexus/cover/terms/percent'
import { triggerOf } from '@nexus/cover/terms/trigger'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds as at } from '@nexus/kit/time'
import type { GetPoolReturnType } from '@nexus/lib/actions/get-pool'
import { type Row, rows } from '../shared/output.ts'

const MAX_UNTRUSTED_CHARACTERS = 60

/** A short name without spaces, such as that of a station. */
export const isPlainName = (text: string): boolean => /^[\w.:-]{1,40}$/.test(text)

/** A stranger's text stays short, on one line and in quotes, unless it is a plain name. */
function quoted(text: string): string {
  if (isPlainName(text)) return text
  const isLong = text.length > MAX_UNTRUSTED_CHARACTERS
  return JSON.stringify(isLong ? `${text.slice(0, MAX_UNTRUSTED_CHARACTERS)}…` : text)
}

export const windowText = (offer: Pick<OfferDescription, 'windowStartsAt' | 'windowEndsAt'>): string =>
  `${at(offer.windowStartsAt)} to ${at(offer.windowEndsAt)}`

export const priceText = ({ premiumPpm }: OfferDescription): string => `${premiumPpm / 10_000} % of the sum insured`

function subjectText({ untrusted, feedId }: OfferDescription): string {
  if (!untrusted) return `feed ${feedId}`
  const { peril, place, feed } = untrusted
  return `${peril === feed.model ? quoted(peril) : peril}, measured by ${quoted(place)}`
}

/** An offer in one line, for lists and messages. */
export const offerLine = (offer: OfferDescription): string =>
  `${subjectText(offer)}, ${windowText(offer)}; costs ${priceText(offer)}`

export const unlistedAssetText = ({ asset }: PoolDescription): string =>
  `the manifest does not list the token ${asset.address}, so its symbol may be false`

export const poolStateText = ({ state, startsAt, endsAt }: PoolDescription): string =>
  ({
    funding: `takes deposits until ${at(startsAt)}, then sells covers until ${at(endsAt)}`,
    selling: `sells covers until ${at(endsAt)}; then depositors collect`,
    ended: `ended on ${at(endsAt)}; depositors collect whatever is not paid out or locked for an open cover`,
  })[state]

export const saleText = ({ sale, saleEndsAt, capacityAssets, pool }: OfferDescription): string =>
  ({
    upcoming: `from ${at(pool.startsAt)} until ${at(saleEndsAt)}`,
    'on-sale': `until ${at(saleEndsAt)}; ${amountText(capacityAssets, pool.asset)} can still be insured`,
    'sold-out': `sold out; it ends on ${at(saleEndsAt)}`,
    suspended: 'suspended',
    closed: 'closed',
  })[sale]

export function payoutText({ status, outcome, payoutWad, payoutAssets, refundAssets, pool }: OfferDescription): string {
  if (status === 'refunded')
    return `none: no evidence came, and the premium of ${amountText(refundAssets, pool.asset)} goes back`
  if (outcome === 'no-payout') return 'none: the result pays nothing'
  if (payoutWad === null || payoutAssets === null) return 'not decided: no evidence has been settled'
  const payout = `${amountText(payoutAssets, pool.asset)}, ${percentOf(payoutWad)} of the sum insured`
  return status === 'open' ? `${payout} so far` : payout
}

export function nextText(next: CoverStep | null): string {
  if (!next) return 'nothing: the cover is closed'
  if (next.kind === 'settle') return 'anyone can settle it: nexus pool settle'
  if (next.kind === 'collect') return 'holders can collect: nexus pool withdraw'
  return {
    'sale-starts': `the sale starts on ${at(next.at)}`,
    'window-starts': `the window starts on ${at(next.at)}`,
    'window-ends': `the window ends on ${at(next.at)}`,
    'reporting-ends': `evidence can come until ${at(next.at)}; without any, nothing is paid`,
    'becomes-final': `the payout is certain from ${at(next.at)}, if nothing changes`,
  }[next.kind]
}

export function readingText({ reading, formula }: CoverDescription, unit: string | null = null): string {
  if (!reading) return 'none yet'
  const index = [unscaleDecimal(reading.value, formula.xDecimals), unit].filter(Boolean).join(' ')
  if (reading.payoutWad === null) return `${index} so far, until ${at(reading.measuredUntilAt)}; this is no result`
  return `${index}, which pays ${percentOf(reading.payoutWad)}; ${reading.isFinal ? 'final' : 'not final yet'}`
}

const warningRows = (pool: PoolDescription): Row[] => (pool.isAssetListed ? [] : [['WARNING', unlistedAssetText(pool)]])

export const poolLine = (pool: PoolDescription): string =>
  `${pool.poolId}  ${amountText(pool.capitalAssets, pool.asset)}, ${poolStateText(pool)}`

export function poolText(pool: GetPoolReturnType): string {
  const money = (assets: bigint) => amountText(assets, pool.asset)
  const { offers, deposits } = pool
  const summary = rows(`Pool ${pool.poolId}`, [
    ...warningRows(pool),
    ['now', poolStateText(pool)],
    ['capital', `${money(pool.capitalAssets)}: ${money(pool.juniorAssets)} junior, ${money(pool.seniorAssets)} senior`],
    ['capacity', `${money(pool.capacityAssets)} for new covers`],
    ['manager', `${pool.manager}${pool.isManagerSeller ? ', who alone buys its covers' : ''}`],
  ])
  const offerTexts = offers.map(offer =>
    rows(`Offer ${offer.offer}: cover ${offer.coverId}`, [
      ['insures', offerLine(offer)],
      ['sale', saleText(offer)],
      ['insured', money(offer.sumInsuredAssets)],
      ['payout', payoutText(offer)],
    ]),
  )
  const own =
    deposits &&
    rows(`Capital of ${deposits.owner}`, [
      ['junior', money(deposits.juniorAssets)],
      ['senior', money(deposits.seniorAssets)],
      ['can collect', money(deposits.collectableAssets)],
    ])
  return [summary, ...offerTexts, ...(own ? [own] : [])].join('\n')
}

export function coverText(cover: CoverDescription & { holding: CoverHolding | null }): string {
  const { pool, untrusted, cancellationEndsAt, compensationAssets, holding } = cover
  const money = (assets: bigint) => amountText(assets, pool.asset)
  const unit = untrusted && unitOfFeed(untrusted.feed)
  // Options of the feed can name its unit.
  const safeUnit = unit && /^[^\s"]{1,12}$/.test(unit) ? unit : null
  const canCancel = cancellationEndsAt !== null && pool.readAt < cancellationEndsAt
  const all: (Row | false | null)[] = [
    ['status', cover.outcome === 'no-payout' ? 'closed, no payout' : cover.status],
    ['pool', `${pool.poolId}, offer ${cover.offer}`],
    ['insures', subjectText(cover)],
    ['window', windowText(cover)],
    ['pays', `${triggerOf(cover.formula, safeUnit)}${cover.paysAnyReading ? '; the highest reading counts' : ''}`],
    ['premium', priceText(cover)],
    ['sale', saleText(cover)],
    canCancel && [
      'cancel',
      `until ${at(cancellationEndsAt)}, for ${(10_000 - cover.cancelFeeBps) / 100} % of the premium`,
    ],
    ['insured', `${money(cover.sumInsuredAssets)}, by all holders together`],
    ['reading', readingText(cover, safeUnit)],
    cover.reading && ['evidence', cover.reading.aepId],
    ['payout', payoutText(cover)],
    compensationAssets > 0n && ['compensation', money(compensationAssets)],
    ['next', nextText(cover.next)],
    holding && [
      'holder',
      `${holding.holder} is insured for ${money(holding.sumInsuredAssets)}, and can collect ${money(holding.collectableAssets)}`,
    ],
  ]
  return rows(`Cover ${cover.coverId}`, [...warningRows(pool), ...all.filter(row => !!row)])
}
