import { inputError } from '@nexus/kit/errors'
import { dataText, textIn } from '@nexus/kit/published-text'
import {
  type DecisionRow,
  type DirectoryPage,
  directoryOrders,
  type HoldingRow,
  type OfferRow,
  type PayoutRow,
  type PoolRow,
  type RoundRow,
} from '@nexus/lib/directory/types'
import { z } from 'zod'
import { parseAddress } from '../../shared/suite.ts'
import { requireCommandSystems } from '../../shared/systems.ts'
import { othersWords } from '../others-words.ts'
import { own } from '../own-words.ts'
import { nextPage, skipInput, UNREADABLE } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, assetOfPool, formatUtcSeconds, windowText } from '../wording.ts'

const MAX_ROWS = 12

const ORDERS = Object.entries(directoryOrders)
  .map(([list, orders]) => `${list}: ${orders.join(', ')}`)
  .join('; ')

export const searchDirectory = tool({
  name: 'search',
  title: 'Search the network',
  description:
    "Searches, sorts and pages the offers on sale, pools, payouts, decisions, funding rounds, or an account's covers and deposits with what it can collect. Use it to find an ID by a name, place or peril, then ask the other tools for details.",
  input: z.object({
    list: z.enum(['offers', 'pools', 'holdings', 'payouts', 'decisions', 'rounds']).describe('What to list'),
    words: z.string().max(200).optional().describe('Only rows with all these words, such as "drought kisumu"'),
    orderBy: z.string().optional().describe(`The first is the default. ${ORDERS}`),
    direction: z.enum(['asc', 'desc']).optional().describe('Default: asc for name, price and saleEndsAt'),
    account: z.string().optional().describe('For holdings: the address of the holder'),
    skip: skipInput('rows'),
  }),
  async answer({ list, words, orderBy, direction, account, skip }, world) {
    if ((list === 'holdings') !== (account !== undefined))
      throw inputError('usage', 'give "account" for holdings, and for no other list')
    await world.onChain(async ({ manifest }) => requireCommandSystems(manifest, ['list', list]))
    const directory = await world.directory()
    // The directory checks the order.
    const query = { search: words, orderBy: orderBy as never, direction, offset: skip, limit: MAX_ROWS }
    switch (list) {
      case 'offers':
        return pageAnswer(await directory.offers({ ...query, isOnSale: true }), offerAnswer)
      case 'pools':
        return pageAnswer(await directory.pools(query), poolAnswer)
      case 'holdings':
        return pageAnswer(await directory.holdings({ ...query, account: parseAddress(`${account}`) }), holdingAnswer)
      case 'payouts':
        return pageAnswer(await directory.payouts(query), payoutAnswer)
      case 'decisions':
        return pageAnswer(await directory.decisions(query), decisionAnswer)
      case 'rounds':
        return pageAnswer(await directory.rounds(query), roundAnswer)
    }
  },
})

const pageAnswer = <Row, Answer>(page: DirectoryPage<Row>, render: (row: Row) => Answer) => ({
  total: page.total,
  rows: [...page.rows.map(render), ...page.unreadable.map(({ id }) => ({ id, problem: UNREADABLE }))],
  ...nextPage(page.nextOffset ?? page.total, page.total),
})

const marked = (text: string | null | undefined) => (text ? othersWords(text) : null)

const nameAnswer = (offer: OfferRow | null) => ({
  name: marked(offer?.untrustedDocument?.name ?? offer?.untrusted?.peril),
  place: marked(offer?.untrustedDocument?.place.name ?? offer?.untrusted?.place),
})

const offerAnswer = (offer: OfferRow) => ({
  cover: offer.coverId,
  seller: offer.pool.seller,
  ...nameAnswer(offer),
  sale: offer.sale,
  period: windowText(offer),
  price: own`${offer.premiumPpm / 10_000} % of the sum insured`,
  capacity: amountText(offer.capacityAssets, assetOfPool(offer.pool)),
})

const poolAnswer = (pool: PoolRow) => ({
  pool: pool.poolId,
  state: pool.state,
  seller: pool.seller,
  firstOffer: nameAnswer(pool.firstOffer),
  capital: amountText(pool.capitalAssets, assetOfPool(pool)),
  premiums: amountText(pool.premiumAssets, assetOfPool(pool)),
  payouts: amountText(pool.payoutAssets, assetOfPool(pool)),
})

const holdingAnswer = ({ id, kind, pool, offer, units, collectedAssets, collectableAssets }: HoldingRow) => ({
  id,
  kind,
  pool: pool.poolId,
  ...nameAnswer(offer),
  holds: kind === 'shares' ? own`${Number(units) / 100} % of the premiums` : amountText(units, assetOfPool(pool)),
  collected: amountText(collectedAssets, assetOfPool(pool)),
  canCollect: amountText(collectableAssets, assetOfPool(pool)),
})

const payoutAnswer = ({ tx, at, assets, offer }: PayoutRow) => ({
  transaction: tx,
  at: formatUtcSeconds(at),
  cover: offer.coverId,
  ...nameAnswer(offer),
  forAllHolders: amountText(assets, assetOfPool(offer.pool)),
})

const decisionAnswer = ({ id, state, openedAt, proposal }: DecisionRow) => ({
  decision: id,
  state,
  opened: formatUtcSeconds(openedAt),
  rationale: marked(textIn(proposal.rationaleURI, proposal.rationaleHash)),
})

const roundAnswer = ({ address, phase, hasLapsed, terms }: RoundRow) => ({
  round: address,
  phase,
  hasLapsed,
  about: marked(dataText(terms.metadataURI)),
})
