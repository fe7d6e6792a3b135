/**
 * Deposits and refunds, after https://docs.pawapay.io/v2/docs/deposits, /v2/docs/refunds, /v2/docs/failure_codes and
 * /v2/api-reference/refunds/initiate-refund. Only accepted requests are remembered.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { z } from 'zod'
import { isInBounds, type Market } from './pawapay-market.ts'
import { type NetworkState, UNAVAILABLE } from './pawapay-networks.ts'
import { failure, failureReason, type PawaPayRoute } from './pawapay-payouts.ts'
import { centsOf, type SandboxWallet } from './pawapay-wallet.ts'

export interface Transfer {
  id: string
  depositId: string
  phone: string
  provider: string
  cents: number
  created: string
  /** Its status each time that it is asked. The last one stays, and says whether money moves. */
  course: readonly string[]
  asked: number
  failureCode: string
}

/** By the last two digits of the phone number. All others complete at once. */
const DEPOSIT_COURSES: Readonly<Record<string, readonly string[]>> = {
  '20': ['PROCESSING', 'FAILED'],
  '21': ['ACCEPTED', 'PROCESSING', 'IN_RECONCILIATION', 'COMPLETED'],
  // pawaPay calls both states final. These break that promise.
  '26': ['FAILED', 'COMPLETED'],
  '27': ['FAILED', 'FAILED', 'FAILED', 'COMPLETED'],
  '28': ['COMPLETED', 'FAILED'],
}
/** By the last seven digits. */
const DEPOSIT_FAILURES: Readonly<Record<string, string>> = {
  '3456019': 'PAYER_LIMIT_REACHED',
  '3456029': 'PAYER_NOT_FOUND',
  '3456039': 'PAYMENT_NOT_APPROVED',
  '3456049': 'INSUFFICIENT_BALANCE',
  '3456059': 'PAYMENT_IN_PROGRESS',
}
const REFUND_COURSES: Readonly<Record<string, readonly string[]>> = {
  '21': ['ENQUEUED', 'PROCESSING', 'IN_RECONCILIATION', 'COMPLETED'],
  '26': ['FAILED', 'COMPLETED'],
  '27': ['FAILED', 'FAILED', 'COMPLETED'],
}
/** The same for the first refund of a deposit only. */
const FIRST_REFUND_COURSES: Readonly<Record<string, readonly string[]>> = {
  '30': ['PROCESSING', 'FAILED'],
  '31': ['COMPLETED', 'COMPLETED', 'FAILED'],
}
const REJECTED = '22'
/** It begins, and the merchant does not know: the reply is lost, or says that something went wrong. */
const LOST = '23'
const FAILS_AFTER = '24'
/** Something goes wrong the first time, and it does not begin. */
const FAILS_BEFORE = '25'
/** The phone company collects one whole unit less. */
const PAYS_LESS = '29'

const amount = z.string().regex(/^(0|[1-9]\d{0,17})(\.\d{0,3}[1-9])?$/)
const common = { clientReferenceId: z.string().optional(), metadata: z.array(z.object({})).max(10).optional() }
const depositRequest = z.strictObject({
  ...common,
  depositId: z.uuidv4(),
  amount,
  currency: z.string(),
  payer: z.strictObject({
    type: z.literal('MMO'),
    accountDetails: z.strictObject({ phoneNumber: z.string(), provider: z.string() }),
  }),
  customerMessage: z
    .string()
    .regex(/^[a-z0-9 ]{4,22}$/i)
    .optional(),
})
const refundRequest = z.strictObject({
  ...common,
  refundId: z.uuidv4(),
  depositId: z.uuidv4(),
  amount: amount.optional(),
  currency: z.string().optional(),
})

const isCompleted = ({ course }: Pick<Transfer, 'course'>) => course.at(-1) === 'COMPLETED'
const isRunning = ({ course, asked }: Transfer) =>
  !['COMPLETED', 'FAILED'].includes(course[Math.min(asked, course.length - 1)] ?? '')

function depositRejection(market: Market, { amount, currency, payer }: z.infer<typeof depositRequest>): string | null {
  const { phoneNumber, provider } = payer.accountDetails
  if (!market.companies.some(one => one.provider === provider)) return 'INVALID_PROVIDER'
  if (!market.phonePattern.test(phoneNumber)) return 'INVALID_PHONE_NUMBER'
  if (currency !== market.currency) return 'INVALID_CURRENCY'
  if (amount.includes('.')) return 'INVALID_AMOUNT'
  if (!isInBounds(market, amount)) return 'AMOUNT_OUT_OF_BOUNDS'
  return phoneNumber.endsWith(REJECTED) ? UNAVAILABLE : null
}

/** @param file keeps the transfers for the next start: one a line, each time that its status can have changed */
export function depositRoutes(wallet: SandboxWallet, state: NetworkState, clock: () => number, file?: string) {
  const { market } = wallet
  const deposits = new Map<string, Transfer>()
  const refunds = new Map<string, Transfer>()
  const tried = new Set<string>()
  type Kind = 'deposit' | 'refund'
  const known = { deposit: deposits, refund: refunds }

  function remember(kind: Kind, transfer: Transfer): void {
    const { id, phone, provider: network, created } = transfer
    const cents = kind === 'deposit' ? transfer.cents : -transfer.cents
    if (!known[kind].has(id))
      wallet.settle({ kind, id, phone, cents, network, created, isCompleted: isCompleted(transfer) })
    known[kind].set(id, transfer)
  }
  function keep(kind: Kind, transfer: Transfer): void {
    if (file !== undefined) appendFileSync(file, `${JSON.stringify([kind, transfer])}\n`)
    remember(kind, transfer)
  }
  const lines = file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
  for (const line of lines.filter(Boolean)) remember(...(JSON.parse(line) as [Kind, Transfer])) // as `keep` wrote it

  const reply = (kind: Kind, id: string, status: string, more: object) => ({
    status: 200,
    body: { [`${kind}Id`]: id, status, ...more },
  })
  const reject = (kind: Kind, id: string, code: string) =>
    reply(kind, id, 'REJECTED', { failureReason: failureReason(code) })
  const duplicate = (kind: Kind, id: string) => {
    const first = known[kind].get(id)
    return first && reply(kind, id, 'DUPLICATE_IGNORED', { created: first.created })
  }

  function begin(kind: Kind, transfer: Omit<Transfer, 'created' | 'asked'>): ReturnType<PawaPayRoute> {
    const { id, phone } = transfer
    if (phone.endsWith(FAILS_BEFORE) && !tried.has(id)) {
      tried.add(id)
      return failure(500, 'UNKNOWN_ERROR')
    }
    const created = new Date(clock()).toISOString().replace(/\.\d+/, '')
    keep(kind, { ...transfer, created, asked: 0 })
    if (phone.endsWith(LOST)) return 'lost'
    if (phone.endsWith(FAILS_AFTER)) return failure(500, 'UNKNOWN_ERROR')
    return reply(kind, id, 'ACCEPTED', { created, ...(kind === 'deposit' && { nextStep: 'FINAL_STATUS' }) })
  }

  function initiateDeposit(body: unknown): ReturnType<PawaPayRoute> {
    const { data } = depositRequest.safeParse(body)
    if (!data) return failure(400, 'INVALID_PARAMETER')
    const { depositId: id } = data
    const { phoneNumber: phone, provider } = data.payer.accountDetails
    const code = state.status === 'OPERATIONAL' ? depositRejection(market, data) : UNAVAILABLE
    const failureCode = DEPOSIT_FAILURES[phone.slice(-7)]
    return (
      duplicate('deposit', id) ??
      (code !== null
        ? reject('deposit', id, code)
        : begin('deposit', {
            id,
            depositId: id,
            phone,
            provider,
            cents: centsOf(data.amount) - (phone.endsWith(PAYS_LESS) ? 100 : 0),
            course: failureCode ? ['FAILED'] : (DEPOSIT_COURSES[phone.slice(-2)] ?? ['COMPLETED']),
            failureCode: failureCode ?? 'PAYMENT_NOT_APPROVED',
          }))
    )
  }

  function initiateRefund(body: unknown): ReturnType<PawaPayRoute> {
    const { data } = refundRequest.safeParse(body)
    if (!data) return failure(400, 'INVALID_PARAMETER')
    const { refundId: id, depositId } = data
    if (refunds.has(id)) return duplicate('refund', id)
    if (state.status === 'CLOSED') return reject('refund', id, UNAVAILABLE)
    const deposit = deposits.get(depositId)
    if (!deposit) return reject('refund', id, 'NOT_FOUND')
    if (isRunning(deposit) || !isCompleted(deposit)) return reject('refund', id, 'INVALID_STATE')
    if ((data.currency ?? market.currency) !== market.currency) return reject('refund', id, 'INVALID_CURRENCY')
    const earlier = [...refunds.values()].filter(one => one.depositId === depositId)
    if (earlier.some(isRunning)) return reject('refund', id, 'REFUND_IN_PROGRESS')
    const left = earlier.filter(isCompleted).reduce((rest, { cents }) => rest - cents, deposit.cents)
    const cents = data.amount === undefined ? left : centsOf(data.amount)
    if (left === 0) return reject('refund', id, 'DEPOSIT_ALREADY_REFUNDED')
    if (cents > left) return reject('refund', id, 'AMOUNT_TOO_LARGE')
    if (!wallet.covers(cents)) return reject('refund', id, 'PAWAPAY_WALLET_OUT_OF_FUNDS')
    const { phone, provider } = deposit
    const fault = phone.slice(-2)
    const course = REFUND_COURSES[fault] ?? (earlier.length === 0 ? FIRST_REFUND_COURSES[fault] : undefined)
    const failureCode = 'UNSPECIFIED_FAILURE'
    return begin('refund', { id, depositId, phone, provider, cents, course: course ?? ['COMPLETED'], failureCode })
  }

  function check(kind: Kind, id: string) {
    const transfer = known[kind].get(id)
    if (!transfer) return { status: 'NOT_FOUND' }
    const { phone, provider, course, created } = transfer
    const isQueued = kind === 'refund' && transfer.asked === 0 && state.status === 'DELAYED'
    const status = isQueued ? 'ENQUEUED' : course[Math.min(transfer.asked++, course.length - 1)]
    if (transfer.asked < course.length) keep(kind, transfer)
    const data = {
      [`${kind}Id`]: id,
      status,
      amount: (transfer.cents / 100).toFixed(2),
      currency: market.currency,
      country: market.country,
      [kind === 'deposit' ? 'payer' : 'recipient']: { type: 'MMO', accountDetails: { phoneNumber: phone, provider } },
      created,
      providerTransactionId: status === 'COMPLETED' ? `T${id.slice(0, 8)}` : undefined,
      failureReason: status === 'FAILED' ? failureReason(transfer.failureCode) : undefined,
    }
    return { status: 'FOUND', data }
  }

  const route: PawaPayRoute = ({ method, path, body }) => {
    const [, name, id] = /^\/v2\/(deposit|refund)s(?:\/([^/]+))?$/.exec(path) ?? []
    if (name === undefined) return undefined
    const kind = name === 'deposit' ? name : 'refund'
    if (id !== undefined) return method === 'GET' ? { status: 200, body: check(kind, id) } : undefined
    if (method !== 'POST') return undefined
    return kind === 'deposit' ? initiateDeposit(body) : initiateRefund(body)
  }
  return { deposits, refunds, route }
}
