/** One line for each row. A stranger's words come last, in quotes. */
import { amountText } from '@nexus/actions/asset'
import { printable } from '@nexus/kit/printable'
import { dataText, textIn } from '@nexus/kit/published-text'
import { formatUtcSeconds } from '@nexus/kit/time'
import type {
  DecisionRow,
  DirectoryPage,
  HoldingRow,
  OfferRow,
  PayoutRow,
  PoolRow,
  PoolSummary,
  RoundRow,
} from '@nexus/lib/directory/types'
import { priceText, windowText } from '../pool/text.ts'

const MAX_QUOTED = 120

const line = (...cells: (string | null | undefined)[]) => cells.filter(Boolean).join('  ')
const quoted = (text: string | null | undefined) =>
  text && JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text)

const money = (assets: bigint, { asset, isAssetListed }: PoolSummary) =>
  amountText(assets, isAssetListed ? asset : { ...asset, symbol: `of token ${asset.address}` })

function nameOf(offer: OfferRow | null) {
  const { untrustedDocument: said, untrusted } = offer ?? {}
  return quoted(said ? `${said.name}, ${said.place.name}` : untrusted && `${untrusted.peril}, ${untrusted.place}`)
}

export const offerLine = (offer: OfferRow): string =>
  line(
    offer.coverId,
    offer.sale,
    priceText(offer),
    windowText(offer),
    `${money(offer.capacityAssets, offer.pool)} left`,
    offer.pool.seller ? `seller ${offer.pool.seller}` : 'no seller',
    nameOf(offer),
  )

export const poolLine = (pool: PoolRow): string =>
  line(
    pool.poolId,
    pool.state,
    `capital ${money(pool.capitalAssets, pool)}`,
    `premiums ${money(pool.premiumAssets, pool)}`,
    `payouts ${money(pool.payoutAssets, pool)}`,
    nameOf(pool.firstOffer),
  )

export const holdingLine = ({ id, kind, pool, offer, units, collectedAssets, collectableAssets }: HoldingRow): string =>
  line(
    id,
    `${kind} ${kind === 'shares' ? `${Number(units) / 100} %` : money(units, pool)}`,
    `collected ${money(collectedAssets, pool)}`,
    `can collect ${money(collectableAssets, pool)}`,
    nameOf(offer),
  )

export const payoutLine = ({ tx, at, assets, offer }: PayoutRow): string =>
  line(tx, formatUtcSeconds(at), money(assets, offer.pool), nameOf(offer))

export const decisionLine = ({ id, state, class: className, openedAt, proposal }: DecisionRow): string =>
  line(id, formatUtcSeconds(openedAt), state, className, quoted(textIn(proposal.rationaleURI, proposal.rationaleHash)))

export const roundLine = ({ address, phase, hasLapsed, terms }: RoundRow): string =>
  line(address, hasLapsed ? 'lapsed' : phase, terms.variant, quoted(dataText(terms.metadataURI)))

export function pageText<Row>(page: DirectoryPage<Row>, lineOf: (row: Row) => string): string {
  const { rows, unreadable, total, nextOffset, subgraphProblem } = page
  const next = nextOffset === null ? '' : ` Next page: --offset ${nextOffset}`
  const lines = [
    ...rows.map(lineOf),
    ...unreadable.map(({ id, message }) => `${id}  cannot be read: ${message}`),
    total === 0 ? 'Nothing found.' : `${rows.length + unreadable.length} of ${total}.${next}`,
    ...(subgraphProblem ? [`The subgraph was not used: ${subgraphProblem}.`] : []),
  ]
  return lines.map(printable).join('\n')
}
