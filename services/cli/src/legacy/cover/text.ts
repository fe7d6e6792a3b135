import { type Asset, amountText } from '@nexus/actions/asset'
import type { CoverView, PartView } from '@nexus/cover/legacy/cover/read'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, renderCover } from '@nexus/cover/terms/covers/terms'
import { termsHash } from '@nexus/cover/terms/terms'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Row, rows } from '../../shared/output.ts'

/** The evidence of a part in words, and when it is certain. */
export function evidenceText(
  { terms, formula, reading, outlook, ...part }: PartView,
  asset: Asset,
  now: number,
): string {
  const certainAt = formatUtcSeconds(part.certainFrom)
  if (reading.verdict === 'none') return 'no evidence came before the deadline, so it pays nothing'
  if (reading.verdict === 'waiting')
    return now < terms.to
      ? `its window ends on ${formatUtcSeconds(terms.to)}; evidence comes after that`
      : `no evidence yet; if none comes, it pays nothing from ${certainAt}`
  const { pack } = reading
  const index = `index ${unscaleDecimal(pack.value, formula.xDecimals)}`
  if (reading.verdict === 'counts') return `${index}, which pays ${amountText(outlook.dueAssets, asset)}`
  if (pack.state === 'disputed')
    return `${index}, which is disputed: without a ruling, its payout is certain from ${certainAt}`
  return `${index}, which can still be disputed or revised: its payout is certain from ${certainAt} if nothing changes`
}

const partRows = ({ parts, asset, now }: CoverView): Row[] =>
  parts.flatMap((part, i): Row[] => [
    [
      `part ${i + 1}`,
      `${formatUtcSeconds(part.terms.from)} to ${formatUtcSeconds(part.terms.to)}, up to ${amountText(part.terms.coverAssets, asset)}`,
    ],
    ['', evidenceText(part, asset, now)],
  ])

export const coverDocument = (cover: CoverView) => ({
  policyId: cover.policyId,
  status: cover.status,
  holder: cover.holder,
  pool: cover.pool,
  asset: cover.asset.address,
  assetDecimals: cover.asset.decimals,
  premiumAssets: cover.premiumAssets,
  paidAssets: cover.paidAssets,
  dueAssets: cover.dueAssets,
  leftAssets: cover.leftAssets,
  refundAssets: cover.refundAssets,
  coverHash: coverHash(cover.terms),
  terms: renderCover(cover.terms),
  parts: cover.parts.map(partDocument),
})

export const partDocument = ({ terms, formula, reading, outlook, packs, ...part }: PartView) => ({
  termsHash: termsHash(terms),
  feedId: terms.feedId,
  from: formatUtcSeconds(terms.from),
  to: formatUtcSeconds(terms.to),
  coverAssets: terms.coverAssets,
  evidence: reading.verdict,
  aepId: 'pack' in reading ? reading.pack.aepId : null,
  index: 'pack' in reading ? unscaleDecimal(reading.pack.value, formula.xDecimals) : null,
  dueAssets: outlook.dueAssets,
  mostAssets: outlook.mostAssets,
  /** Null once it is certain. */
  certainFrom: reading.verdict === 'counts' || reading.verdict === 'none' ? null : formatUtcSeconds(part.certainFrom),
  packs: packs.map(({ aepId, state }) => ({ aepId, state })),
})

const percent = (bps: number) => `${bps / 100} %`

/** The limits of all parts together, if there are any. */
function limitRows(terms: CoverTerms, asset: Asset): Row[] {
  const limit = (name: string, assets: bigint): Row[] =>
    assets === NO_LIMIT ? [] : [[name, `at most ${amountText(assets, asset)}`]]
  const days = Number((terms.refundSeconds / 86_400).toFixed(2))
  return [
    [
      'parts pay',
      { sum: 'their sum', largest: 'the largest of them', smallest: 'the smallest of them' }[terms.combination],
    ],
    ...(terms.occurrenceAssets === terms.annualAssets ? [] : limit('each event', terms.occurrenceAssets)),
    ...limit('each year', terms.annualAssets),
    ...limit('in all', terms.limitAssets),
    ...(terms.reinstatementBps
      ? [['kept back', `${percent(terms.reinstatementBps)} of what restores the limit of an event`] as Row]
      : []),
    [
      'refund',
      terms.refundBps
        ? `${percent(terms.refundBps)} of the premium, falling to nothing in the last ${days} days before the first window`
        : 'none',
    ],
  ]
}

export function coverText(cover: CoverView): string {
  const { asset, terms } = cover
  const isActive = cover.status === 'active'
  return rows(`Cover ${cover.policyId}`, [
    ['status', cover.status],
    ['holder', cover.holder ?? 'none: it was given back'],
    ['pool', cover.pool],
    ['premium', amountText(cover.premiumAssets, asset)],
    ['paid so far', amountText(cover.paidAssets, asset)],
    ...(isActive
      ? ([
          ['due now', amountText(cover.dueAssets, asset)],
          ['still to pay', `at most ${amountText(cover.leftAssets, asset)}`],
          ['refund now', amountText(cover.refundAssets, asset)],
        ] as const)
      : []),
    ...(cover.status === 'cancelled' ? [] : partRows(cover)),
    ...limitRows(terms, asset),
    ['terms', coverHash(terms)],
  ])
}
