/** The rows that say how much money rests on a component. */
import { amountText } from '@nexus/actions/asset'
import { type CoverTotal, lastDueAt } from '@nexus/cover/recall/exposure'
import type { Exposure } from '@nexus/governance/registry/exposure'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Row } from '../shared/output.ts'

export const totalText = ({ count, asset, openAssets }: CoverTotal): string =>
  `${count === 1 ? '1 cover insures' : `${count} covers insure`} ${amountText(openAssets, asset)}`

export const refundText = (total: CoverTotal): string =>
  `${totalText(total)}. Premiums of ${amountText(total.premiumAssets, total.asset)} are refunded, instead of any payout, unless a fallback decides`

export const totalRows = ({ totals }: Exposure): Row[] =>
  totals.length === 0 ? [['open covers', 'none']] : totals.map(total => ['open covers', totalText(total)])

export const refundRows = ({ refundedBySuspension }: Exposure): Row[] =>
  refundedBySuspension.map(total => [
    'if suspended',
    `on this network, anyone can then cap their feeds: ${refundText(total)}`,
  ])

export function exposureRows(exposure: Exposure): Row[] {
  const { covers, repeatingFeeds, stoppedFeedIds } = exposure
  return [
    ...totalRows(exposure),
    ...covers.map((cover): Row => {
      const [from, to, due] = [cover.from, cover.to, lastDueAt([cover])].map(at => formatUtcSeconds(at))
      return [
        'cover',
        `${cover.coverId} ${amountText(cover.openAssets, cover.asset)}, ${from} to ${to}, evidence until ${due}`,
      ]
    }),
    ...repeatingFeeds.map(({ feedId, name, valuesSecured }): Row => {
      const secured = valuesSecured.length > 0 ? `; its contracts secure ${valuesSecured.join(' or ')}` : ''
      return ['repeating feed', printable(`${feedId}${name ? ` (${name})` : ''}${secured}`)]
    }),
    ...stoppedFeedIds.map((feedId): Row => ['stopped feed', feedId]),
    ...refundRows(exposure),
  ]
}

export const exposureJson = ({ covers, ...rest }: Exposure) => ({
  ...rest,
  covers: covers.map(cover => ({
    coverId: cover.coverId,
    asset: cover.asset,
    openAssets: cover.openAssets,
    premiumAssets: cover.premiumAssets,
    from: formatUtcSeconds(cover.from),
    to: formatUtcSeconds(cover.to),
    evidenceDueAt: formatUtcSeconds(lastDueAt([cover])),
    feedIds: [...new Set(cover.needs.map(({ feedId }) => feedId))],
  })),
})
