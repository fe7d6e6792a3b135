import { createHash, timingSafeEqual } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { type Alarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { stringify } from 'viem'
import { z } from 'zod'
import { describeFailure } from '../../transfers/connections/failure.ts'
import { openComplaints } from '../complaints/complaints.ts'
import { closeSale } from '../complete.ts'
import { findPolicies } from '../policies.ts'
import { parse, START_TIMEOUT_MS, text } from '../requests.ts'
import { servePolicies } from '../routes.ts'
import { watchSales } from './alarms.ts'
import { listCurrent, sellsPools } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import type { Enqueue } from './enqueue.ts'
import { isPhoneId } from './person.ts'
import type { SaleState } from './sale-types.ts'
import { countSales, findSales } from './sales.ts'

const PAGE = 1_000

const salesQuery = z.object({ after: z.string().default(''), cooperative: z.string().optional() })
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
> & {
  listedId?: string | undefined
  phone?: string
  payer?: string
  policy?: string /** The reason in words. */
  explanation?: string
}

const digest = (value: string) => createHash('sha256').update(value).digest()
export const isSameSecret = (given: string, secret: string): boolean => timingSafeEqual(digest(given), digest(secret))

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
  const { store, buyers, country, currency, log } = deps
  const findListedId = (person = '') => (isPhoneId(person) ? buyers.entries(person).at(-1)?.listedId : undefined)

  server.register(async routes => {
    routes.addHook('onRequest', async ({ headers }, reply) => {
      if (isSameSecret(headers.authorization ?? '', `Bearer ${token}`)) return
      const message = 'the token is not the one in premiums.tokenFile of the bridge'
      return reply.code(401).send({ code: 'wrong-token', message, details: {} })
    })

    // Amounts are bigints, also in the details of a refusal.
    routes.setReplySerializer(payload => stringify(payload))

    servePolicies(routes, deps, enqueue, onStarted)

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
      const { after, cooperative } = parse(salesQuery, query)
      const page = `id > ? ORDER BY id LIMIT ${PAGE}`
      const sales =
        cooperative === undefined
          ? findSales(store, page, after)
          : findSales(
              store,
              `policy IN (SELECT number FROM policies WHERE cooperative = ?) AND ${page}`,
              cooperative,
              after,
            )
      return sales.map(sale => ({
        sale: sale.id,
        person: buyers.get(sale.payee)?.person ?? '',
        listedId: findListedId(buyers.get(sale.payee)?.person),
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
        policy: sale.policy ?? '',
        explanation: describeFailure(sale.reason),
      }))
    })

    routes.get('/sales/policies', async ({ query }) => {
      const policies = findPolicies(store, `number > ? ORDER BY number LIMIT ${PAGE}`, parse(salesQuery, query).after)
      return policies.map(({ nationalId: _, ...policy }) => ({ ...policy, listedId: findListedId(policy.person) }))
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
        await closeSale(deps, sale, by)
        log.info({ sale: id, by }, 'sale closed')
      }
      return { sale: id, state: 'closed' }
    })
  })
}
