import { NexusError } from '@nexus/kit/errors'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { HOUR_MS } from '@nexus/kit/time'
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import { admission, type FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import { hash } from '@nexus/runtime/service/config'
import { errorFields } from '@nexus/runtime/service/log'
import { z } from 'zod'
import { currencyDecimals } from '../../formats/currency.ts'
import { moneyAmount, parse } from '../requests.ts'
import type { SellerDeps } from './deps.ts'
import type { Enqueue } from './enqueue.ts'
import { findOrder, listShopOffers, placeOrder, quoteInShop, refusal } from './shop.ts'
import type { ShopListing } from './shop-api.ts'
import { isSubsidyOpen } from './subsidy.ts'

const QUOTES_PER_ORDER = 10
const MAX_CONCURRENT = 8

const statusRequest = z.strictObject({ ticket: z.string().regex(/^0x[\da-f]{32}$/) })
const quoteRequest = z.strictObject({ cover: hash, phone: z.string().max(30), sumAmount: moneyAmount })
const orderRequest = quoteRequest.extend({
  ticket: statusRequest.shape.ticket,
  priceAmount: moneyAmount,
  language: z.enum(smsLanguages),
})

/** The function counts a request, and says whether it is within the limit of the last hour. */
function hourlyLimit(clock: Clock, max: number): () => boolean {
  let times: number[] = []
  return () => {
    const nowMs = clock.nowMs()
    times = times.filter(atMs => atMs > nowMs - HOUR_MS)
    if (times.length >= max) return false
    times.push(nowMs)
    return true
  }
}

/** The public routes of a seller, below `/shop/`. Numbers and tickets are in bodies, which no proxy logs. */
export function serveShop(
  server: FastifyInstance,
  deps: SellerDeps,
  maxOrdersPerHour: number,
  enqueue: Enqueue,
  onStarted: () => void,
): void {
  const { config, currency, network, clock, log } = deps
  const admit = admission(MAX_CONCURRENT)
  const mayQuote = hourlyLimit(clock, maxOrdersPerHour * QUOTES_PER_ORDER)
  const mayOrder = hourlyLimit(clock, maxOrdersPerHour)
  if (config.shop?.sponsored === undefined && isSubsidyOpen(deps))
    log.warn(
      {},
      "anyone with a phone can spend a sponsor's budget in this shop: set premiums.shop.sponsored to false, or to true if that is meant",
    )
  const readListing = async (): Promise<ShopListing> => ({
    chainId: network.manifest.chainId,
    seller: config.sms.seller,
    contact: config.sms.ask,
    currency,
    decimals: currencyDecimals(currency),
    offers: (await listShopOffers(deps)).map(({ cover, rate }) => ({ cover, rate })),
  })
  function turnAway() {
    setAlarm(deps, 'premiums-shop-busy', 'the shop turns buyers away')
    return refusal('busy')
  }

  server.register(async routes => {
    routes.addHook('onRequest', async (_, reply) => {
      reply.headers({
        'access-control-allow-origin': '*',
        'access-control-allow-headers': 'content-type',
        'cache-control': 'no-store',
      })
    })
    // The bridge's own errors can name its endpoints and accounts.
    routes.setErrorHandler(async (error: Error & { statusCode?: number }, _, reply) => {
      const isBadRequest = error instanceof NexusError ? error.code === 'bad-request' : (error.statusCode ?? 500) < 500
      if (isBadRequest) return reply.code(400).send({ code: 'bad-request', message: error.message, details: {} })
      log.error(errorFields(error), 'shop request failed')
      return reply.code(503).send({ code: 'no-answer', message: 'the shop cannot answer now: try again', details: {} })
    })
    routes.options('/shop/*', async (_, reply) => reply.code(204).header('access-control-max-age', '600').send())
    routes.get('/shop/offers', readListing)

    routes.post('/shop/quote', async ({ body }) => {
      const request = parse(quoteRequest, body)
      return admit(async () => (mayQuote() ? quoteInShop(deps, request) : turnAway()))
    })

    routes.post('/shop/orders', async ({ body }) => {
      const order = parse(orderRequest, body)
      async function placeOnce() {
        const known = await findOrder(deps, order.ticket)
        if (known) return known
        if (!mayOrder()) return turnAway()
        setAlarm(deps, 'premiums-shop-busy', null)
        return placeOrder(deps, order).finally(onStarted)
      }
      return admit(() => enqueue(placeOnce))
    })

    routes.post('/shop/status', async ({ body }) => {
      const { ticket } = parse(statusRequest, body)
      // An order that is still being placed must not count as unknown.
      return (
        (await findOrder(deps, ticket)) ??
        admit(() => enqueue(async () => (await findOrder(deps, ticket)) ?? refusal('unknown')))
      )
    })
  })
}
