import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { type Ask, currencyDecimals, type Deposits, type Limits, type Report, unclear } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { answerError, failureOf, jsonBody } from './client.ts'
import { payoutIdOf } from './payout-id.ts'
import { findWallet, type OperationType, operationOf, type PhoneCompany, readActiveConf } from './phone-companies.ts'
import { readPinPrompt } from './pin-prompt.ts'

export const depositIdOf = (sale: string): string => payoutIdOf(`deposit ${sale}`)
export const refundIdOf = (sale: string, attempt: number): string => payoutIdOf(`refund ${sale} ${attempt}`)

const CONF_MS = 60_000
const TYPES = ['DEPOSIT', 'REFUND', 'PAYOUT'] as const
type Kind = 'deposit' | 'refund'

const ids = { depositId: z.string().optional(), refundId: z.string().optional() }
const initiated = z.object({ ...ids, status: z.enum(['ACCEPTED', 'DUPLICATE_IGNORED', 'REJECTED']) })
const checked = z.discriminatedUnion('status', [
  z.object({ status: z.literal('NOT_FOUND') }),
  z.object({
    status: z.literal('FOUND'),
    data: z.object({
      ...ids,
      status: z.string(),
      amount: z.string().regex(/^\d{1,18}(\.\d{1,4})?$/),
      currency: z.string(),
      providerTransactionId: z.string().nullish(),
      failureReason: z.object({ failureCode: z.string().regex(/^\w{1,64}$/) }).nullish(),
    }),
  }),
])

/** Deposits and refunds of pawaPay's Merchant API, version 2, in one currency. We ask for results, and take no callbacks. */
export function pawaPayDeposits(ask: Ask, currency: string, clock: () => number): Deposits {
  const decimals = currencyDecimals(currency)
  const toText = (amount: bigint) => trimDecimal(unscaleDecimal(amount, decimals))
  /** pawaPay writes up to four decimals. */
  const PER_UNIT = 10n ** BigInt(4 - decimals)

  let conf: { atMs: number; read: Promise<PhoneCompany[][]> } | undefined
  function readCompanies(): Promise<PhoneCompany[][]> {
    if (conf && clock() - conf.atMs < CONF_MS) return conf.read
    const read = Promise.all(TYPES.map(async type => (await readActiveConf(ask, type)).companies))
    conf = { atMs: clock(), read }
    read.catch(() => {
      conf = undefined
    })
    return read
  }

  function findOperation(companies: readonly PhoneCompany[], network: string, type: OperationType) {
    const company = companies.find(({ provider }) => provider === network)
    return company && operationOf(company, type, currency)
  }

  function limitsFor(companies: readonly PhoneCompany[], network: string, type: OperationType): Limits | string {
    const operation = findOperation(companies, network, type)
    if (!operation) return `your account has no ${type.toLowerCase()}s in ${currency} at ${network}: ask pawaPay`
    if (type === 'DEPOSIT' && operation.authType !== 'PROVIDER_AUTH')
      return `${network} does not ask for the PIN on the phone, and other ways to approve a payment are not supported`
    const { minAmount = operation.minTransactionLimit, maxAmount = operation.maxTransactionLimit } = operation
    if (minAmount === undefined || maxAmount === undefined) return `pawaPay states no limits for ${network}: ask it`
    const places = operation.decimalsInAmount === 'TWO_PLACES' ? Math.min(2, decimals) : 0
    return {
      min: (scaleDecimal(minAmount, 4) + PER_UNIT - 1n) / PER_UNIT,
      max: scaleDecimal(maxAmount, 4) / PER_UNIT,
      step: 10n ** BigInt(decimals - places),
    }
  }

  async function initiate(kind: Kind, id: string, fields: object): Promise<string | null> {
    const answer = await ask('POST', `/v2/${kind}s`, jsonBody({ [`${kind}Id`]: id, currency, ...fields }))
    const { data } = initiated.safeParse(jsonOf(answer))
    if (answer.status !== 200 || data?.[`${kind}Id`] !== id) throw answerError(`a ${kind}`, answer)
    return data.status === 'REJECTED' ? (failureOf(answer) ?? data.status) : null
  }

  async function check(kind: Kind, id: string): Promise<Report> {
    const answer = await ask('GET', `/v2/${kind}s/${id}`)
    const { data: read } = checked.safeParse(jsonOf(answer))
    if (answer.status !== 200 || !read) throw answerError(`the status of a ${kind}`, answer)
    if (read.status === 'NOT_FOUND') return { status: 'not-found' }
    const { data } = read
    const units = scaleDecimal(data.amount, 4)
    if (data[`${kind}Id`] !== id || data.currency !== currency || units % PER_UNIT !== 0n)
      throw unclear(`a ${kind}, with another ID or currency,`, answer.status)
    if (data.status === 'COMPLETED')
      return { status: 'completed', amount: units / PER_UNIT, receipt: data.providerTransactionId ?? '' }
    if (data.status === 'FAILED') return { status: 'failed', reason: data.failureReason?.failureCode ?? data.status }
    return { status: 'pending' }
  }

  return {
    async findWallet(phone, network) {
      const lists = await readCompanies()
      const found = await findWallet(ask, async () => lists.flat(), { phone: phone.replace('+', ''), network })
      if (found === 'INVALID_PHONE_NUMBER') return 'no phone company has this number'
      if (found === 'UNKNOWN_NETWORK') return 'pawaPay does not know this phone company: correct the network'
      const [deposits = [], refunds = [], payouts = []] = lists
      const deposit = limitsFor(deposits, found.provider, 'DEPOSIT')
      if (typeof deposit === 'string') return deposit
      const refund = limitsFor(refunds, found.provider, 'REFUND')
      if (typeof refund === 'string') return refund
      const payout = limitsFor(payouts, found.provider, 'PAYOUT')
      if (typeof payout === 'string') return payout
      // A delayed network queues payouts and refunds, and rejects deposits.
      const status = findOperation(deposits, found.provider, 'DEPOSIT')?.status
      return {
        network: found.provider,
        deposit,
        refund,
        payout,
        isOffline: status === 'CLOSED' || status === 'DELAYED',
      }
    },
    async pinPrompt(network) {
      const [deposits = []] = await readCompanies()
      return readPinPrompt(findOperation(deposits, network, 'DEPOSIT') ?? {})
    },
    depositId: depositIdOf,
    requestDeposit({ sale, phone, network, amount, message }) {
      const customerMessage = message
        .normalize('NFD')
        .replace(/[^a-z0-9 ]/gi, '')
        .trim()
        .slice(0, 22)
      return initiate('deposit', depositIdOf(sale), {
        amount: toText(amount),
        payer: { type: 'MMO', accountDetails: { phoneNumber: phone.replace('+', ''), provider: network } },
        clientReferenceId: sale,
        ...(customerMessage.length >= 4 && { customerMessage }),
      })
    },
    checkDeposit: sale => check('deposit', depositIdOf(sale)),
    requestRefund: ({ sale, attempt, amount }) =>
      initiate('refund', refundIdOf(sale, attempt), {
        depositId: depositIdOf(sale),
        amount: toText(amount),
        clientReferenceId: sale,
      }),
    checkRefund: (sale, attempt) => check('refund', refundIdOf(sale, attempt)),
  }
}
