import { createHash, timingSafeEqual } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { type Alarm, listAlarms } from '@nexus/runtime/alarms'
import { hash } from '@nexus/runtime/config'
import type { FastifyInstance } from '@nexus/runtime/server'
import { stringify } from 'viem'
import { z } from 'zod'
import { openComplaints } from '../complaints/complaints.ts'
import { watchSales } from './alarms.ts'
import { listCurrent, sellsPools } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import { changeSale, countSales, findSales, type SaleState } from './sales.ts'
import { startSales } from './start.ts'

/** Each buyer takes two requests to the provider, and the caller waits for all of them. */
export const MAX_BUYERS = 50
/** The provider and the chain can take longer than the server otherwise waits. */
export const START_TIMEOUT_MS = 120_000
const PAGE = 1_000

const text = z.string().trim().min(1).max(200)
export const moneyAmount = z
  .string()
  .regex(/^[1-9]\d{0,17}$/, "an amount in the currency's smallest unit")
  .transform(BigInt)
const salesRequest = z.strictObject({
  cover: hash.optional(),
  buyers: z
    .array(
      z.strictObject({
        person: text,
        phone: text,
        name: text.optional(),
        network: text.optional(),
        language: text.optional(),
        place: text.optional(),
        sumAmount: moneyAmount,
      }),
    )
    .max(MAX_BUYERS),
  consent: text,
  by: text,
  payer: text.max(40).optional(),
  retry: z.boolean().optional(),
  isTrial: z.boolean().optional(),
})

const complaintAnswer = z.strictObject({ reference: text, answer: z.string().trim().min(1).max(400), by: text })

export interface SalesSummary {
  country: string
  currency: string
  sales: Record<SaleState, number>
  /** The covers that it sells. */
  covers?: string[]
  /** It also sells whole pools, by the buyers' places. */
  hasPools?: boolean
  alarms: Pick<Alarm, 'code' | 'message' | 'remedy'>[]
}

/** Amounts are in the currency's smallest unit. `person` is empty for one who was erased. */
export type ListedSale = Record<
  'sale' | 'person' | 'state' | 'reason' | 'cover' | 'holder' | 'currency' | 'sumAmount' | 'priceAmount' | 'depositId',
  string
> & { phone?: string; payer?: string }

export function parse<T>(schema: z.ZodType<T>, body: unknown): T {
  const parsed = schema.safeParse(body)
  if (parsed.success) return parsed.data
  // Without the values, which can be names and numbers.
  const [issue] = parsed.error.issues
  throw inputError('bad-request', `invalid ${issue?.path.join('.') || 'request'}: ${issue?.message}`)
}

const digest = (value: string) => createHash('sha256').update(value).digest()
export const isSameSecret = (given: string, secret: string): boolean => timingSafeEqual(digest(given), digest(secret))

export type Enqueue = <T>(work: () => Promise<T>) => Promise<T>

/** Starts sales one request after another, whether they come from the command or the shop. */
export function createQueue(): Enqueue {
  let last: Promise<unknown> = Promise.resolve()
  return work => {
    const running = last.then(work)
    last = Promise.allSettled([running])
    return running
  }
}

/** The routes of a seller. All need its token, because they make phones ring and name people. */
export function serveSales(
  server: FastifyInstance,
  deps: SellerDeps,
  token: string,
  enqueue: Enqueue,
  onStarted: () => void,
): void {
  const { store, buyers, clock, country, currency, log } = deps

  server.register(async routes => {
    routes.addHook('onRequest', async ({ headers }, reply) => {
      if (isSameSecret(headers.authorization ?? '', `Bearer ${token}`)) return
      const message = 'the token is not the one in premiums.tokenFile of the bridge'
      return reply.code(401).send({ code: 'wrong-token', message, details: {} })
    })

    // Amounts are bigints, also in the details of a refusal.
    routes.setReplySerializer(payload => stringify(payload))

    routes.post('/sales', { bodyLimit: 256 * 1_024 }, async ({ body, socket }) => {
      const request = parse(salesRequest, body)
      socket.setTimeout(START_TIMEOUT_MS)
      const outcomes = await enqueue(() => startSales(deps, request))
      onStarted()
      return outcomes
    })

    routes.get('/sales/summary', async (): Promise<SalesSummary> => {
      watchSales(deps)
      const alarms = listAlarms().map(({ code, message, remedy }) => ({ code, message, remedy }))
      return {
        country,
        currency,
        sales: countSales(store),
        covers: deps.config.offers.flatMap(({ cover }) => cover ?? []),
        hasPools: sellsPools(deps),
        alarms,
      }
    })

    routes.get('/sales/offers', ({ socket }) => {
      socket.setTimeout(START_TIMEOUT_MS)
      return listCurrent(deps)
    })

    routes.get('/sales', async ({ query }): Promise<ListedSale[]> => {
      const { after } = parse(z.object({ after: z.string().default('') }), query)
      buyers.refresh()
      return findSales(store, `id > ? ORDER BY id LIMIT ${PAGE}`, after).map(sale => ({
        sale: sale.id,
        person: buyers.get(sale.payee)?.person ?? '',
        state: sale.state,
        reason: sale.reason,
        cover: sale.cover,
        holder: sale.holder,
        currency: sale.currency,
        sumAmount: `${sale.sumAmount}`,
        priceAmount: `${sale.priceAmount}`,
        depositId: sale.payer ? '' : (deps.provider.depositId?.(sale.id) ?? sale.id),
        phone: buyers.entries(buyers.get(sale.payee)?.person ?? '').at(-1)?.to ?? '',
        payer: sale.payer ?? '',
      }))
    })

    const complaints = openComplaints(deps)
    routes.get('/sales/complaints', async () => complaints.list())
    routes.post('/sales/complaints', { bodyLimit: 4_096 }, async ({ body }) => {
      const { reference, answer, by } = parse(complaintAnswer, body)
      complaints.answer(reference, answer, by)
      return { reference }
    })

    routes.post('/sales/close', async ({ body }) => {
      const { sale: id, by } = parse(z.strictObject({ sale: text, by: text }), body)
      const [sale] = findSales(store, 'id = ?', id)
      if (!sale) throw inputError('no-such-sale', 'the bridge has no sale with this ID: copy it from the alarm')
      if (sale.state !== 'unclear' && sale.state !== 'closed')
        throw inputError('not-unclear', `sale ${id} is ${sale.state}: only an unclear sale can be closed`)
      if (sale.state === 'unclear') {
        changeSale(store, sale, { state: 'closed', reason: `${sale.reason}; closed by ${by}` }, clock.nowMs())
        log.info({ sale: id, by }, 'sale closed')
      }
      return { sale: id, state: 'closed' }
    })
  })
}
