import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { z } from 'zod'
import { isInBounds } from './pawapay-market.ts'
import { type NetworkState, UNAVAILABLE } from './pawapay-networks.ts'
import { centsOf, type SandboxWallet, type Wallet } from './pawapay-wallet.ts'

/** `lost`: the connection breaks. Undefined: the request is for another route. */
export type PawaPayRoute = (
  request: { method: string; path: string; body: unknown },
  wallet: Wallet,
) => { status: number; body: unknown } | 'lost' | undefined

interface Payout {
  payoutId: string
  amount: string
  currency: string
  phone: string
  clientReferenceId: string
  /** How often its status was asked since it began. */
  asked: number
  provider?: string
  created?: string
}

/** The status of a payout, by the last two digits of the phone number, each time that it is asked. All others are paid at once. */
const COURSES: Readonly<Record<string, readonly string[]>> = {
  '01': ['PROCESSING', 'FAILED'],
  '05': ['ENQUEUED', 'ENQUEUED', 'COMPLETED'],
  '06': ['IN_RECONCILIATION', 'COMPLETED'],
  // pawaPay calls both states final. These two break that promise, and the person has the money.
  '07': ['FAILED', 'COMPLETED'],
  '11': ['COMPLETED', 'FAILED'],
}
const NO_WALLET = '01'
const REJECTED = '02'
/** The payout begins, and the customer does not know: the reply is lost, or says that something went wrong. */
const LOST = '03'
const FAILS_AFTER = '04'
/** Something goes wrong the first time, and the payout does not begin. */
const FAILS_BEFORE = '08'
/** The same, each time. */
const FAILS_ALWAYS = '09'

const initiation = z.strictObject({
  payoutId: z.uuidv4(),
  amount: z.string().regex(/^(0|[1-9]\d{0,17})(\.\d{0,3}[1-9])?$/),
  currency: z.string(),
  recipient: z.strictObject({
    type: z.literal('MMO'),
    accountDetails: z.strictObject({ phoneNumber: z.string(), provider: z.string() }),
  }),
  clientReferenceId: z.string().default(''),
  customerMessage: z
    .string()
    .regex(/^[a-z0-9 ]{4,22}$/i)
    .optional(),
})

export const failureReason = (failureCode: string) => ({ failureCode, failureMessage: 'See the failure codes' })
export const failure = (status: number, code: string) => ({ status, body: { failureReason: failureReason(code) } })

function rejectionOf(
  { amount, currency, recipient }: z.infer<typeof initiation>,
  wallet: SandboxWallet,
): string | null {
  const { market } = wallet
  const { phoneNumber, provider } = recipient.accountDetails
  const network = market.companies.find(one => one.provider === provider)
  const decimals = amount.split('.')[1]?.length ?? 0
  if (!network) return 'INVALID_PROVIDER'
  if (!market.phonePattern.test(phoneNumber)) return 'INVALID_PHONE_NUMBER'
  if (currency !== market.currency) return 'INVALID_CURRENCY'
  if (decimals > (network.decimalsInAmount === 'NONE' ? 0 : 2)) return 'INVALID_AMOUNT'
  if (!isInBounds(market, amount) || phoneNumber.endsWith(REJECTED)) return 'AMOUNT_OUT_OF_BOUNDS'
  return wallet.covers(centsOf(amount)) ? null : 'PAWAPAY_WALLET_OUT_OF_FUNDS'
}

/**
 * The routes that begin a payout and give its status. Only an accepted payout is remembered: a rejected one is `NOT_FOUND` later, and new the next time.
 * @param file keeps the payouts for the next start: one a line, each time that it changes
 */
export function payoutRoutes(wallet: SandboxWallet, state: NetworkState, clock: () => number, file?: string) {
  const { country, companies } = wallet.market
  const payouts = new Map<string, Payout>()
  const remember = (payout: Payout): void => {
    const { payoutId: id, phone, amount, provider: network = companies[0].provider, created } = payout
    const isCompleted = !phone.endsWith(NO_WALLET)
    if (!payouts.has(id))
      wallet.settle({ kind: 'payout', id, phone, cents: -centsOf(amount), network, created, isCompleted })
    payouts.set(id, payout)
  }
  const lines = file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
  for (const line of lines.filter(Boolean)) remember(JSON.parse(line) as Payout) // written below
  const keep = (payout: Payout): void => {
    if (file !== undefined) appendFileSync(file, `${JSON.stringify(payout)}\n`)
    remember(payout)
  }
  const tried = new Set<string>()

  function initiate(body: unknown): ReturnType<PawaPayRoute> {
    const read = initiation.safeParse(body)
    if (!read.success) return failure(400, 'INVALID_PARAMETER')
    const { payoutId, amount, currency, recipient, clientReferenceId } = read.data
    const { phoneNumber: phone, provider } = recipient.accountDetails
    const known = payouts.get(payoutId)
    if (known) return { status: 200, body: { payoutId, status: 'DUPLICATE_IGNORED', created: known.created } }
    const code = state.status === 'CLOSED' ? UNAVAILABLE : rejectionOf(read.data, wallet)
    if (code !== null)
      return { status: 200, body: { payoutId, status: 'REJECTED', failureReason: failureReason(code) } }
    if (phone.endsWith(FAILS_ALWAYS) || (phone.endsWith(FAILS_BEFORE) && !tried.has(payoutId))) {
      tried.add(payoutId)
      return failure(500, 'UNKNOWN_ERROR')
    }
    const created = new Date(clock()).toISOString().replace(/\.\d+/, '')
    keep({ payoutId, amount, currency, phone, provider, clientReferenceId, created, asked: 0 })
    if (phone.endsWith(LOST)) return 'lost'
    if (phone.endsWith(FAILS_AFTER)) return failure(500, 'UNKNOWN_ERROR')
    return { status: 200, body: { payoutId, status: 'ACCEPTED', created } }
  }

  function statusOf(id: string) {
    const payout = payouts.get(id)
    if (!payout) return { status: 'NOT_FOUND' }
    const { phone, asked, provider = companies[0].provider, ...about } = payout
    const course = COURSES[phone.slice(-2)] ?? ['COMPLETED']
    const isQueued = asked === 0 && state.status === 'DELAYED'
    const status = isQueued ? 'ENQUEUED' : course[Math.min(asked, course.length - 1)]
    if (!isQueued) keep({ ...payout, asked: asked + 1 })
    const data = {
      ...about,
      status,
      country,
      recipient: { type: 'MMO', accountDetails: { phoneNumber: phone, provider } },
      providerTransactionId: status === 'COMPLETED' ? `T${phone.slice(-4)}` : undefined,
      failureReason: status === 'FAILED' ? failureReason('RECIPIENT_NOT_FOUND') : undefined,
    }
    return { status: 'FOUND', data }
  }

  const route: PawaPayRoute = ({ method, path, body }) => {
    if (method === 'POST' && path === '/v2/payouts') return initiate(body)
    const [, id] = /^\/v2\/payouts\/([^/]+)$/.exec(path) ?? []
    return method === 'GET' && id !== undefined ? { status: 200, body: statusOf(id) } : undefined
  }
  return { payouts, route }
}
