import {
  type Account,
  currencyDecimals,
  fileIdOf,
  isDone,
  jsonOf,
  type Outcome,
  type Provider,
  type Report,
  scaleDecimal,
  sentRows,
  statusReport,
  unclear,
  unscaleDecimal,
} from '@nexus/payments/provider'
import { z } from 'zod'

const settings = z.strictObject({ till: z.string() })
type Settings = z.infer<typeof settings>
const text = z.string().default('')
const status = z.enum(['unknown', 'open', 'paid', 'refused'])
const transfer = z.object({ status, amount: text, reason: text, receipt: text, date: text })

/** Acme ignores a repeated ID, also that of a refused transfer. */
async function start({ ask, settings }: Account<Settings>, id: string, fields: object): Promise<null> {
  const answer = await ask('POST', `/${settings.till}/${id}`, { body: Buffer.from(JSON.stringify(fields)) })
  if (answer.status !== 202) throw unclear('a transfer', answer.status)
  return null
}

async function find({ ask, settings }: Account<Settings>, id: string) {
  const answer = await ask('GET', `/${settings.till}/${id}`)
  const { data } = transfer.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !data) throw unclear('a status', answer.status)
  return data
}

export const acme: Provider<Settings> = {
  title: 'Acme Money',
  settings,
  failures: { E51: 'low-balance', E14: 'no-wallet' },
  withholds: 'file',
  followsWithheld: true,
  payouts: account => ({
    async give(_name, bytes) {
      const rows = sentRows(bytes)
      for (const cell of rows ?? [])
        await start(account, cell('paymentid'), {
          to: cell('phone'),
          amount: cell('amount'),
          currency: cell('currency'),
        })
      return rows ? null : 'this file has no column "paymentID", so it is not for Acme'
    },
    async *answers(known, taken) {
      for (const bytes of taken()) {
        if (isDone(fileIdOf(bytes), known)) continue
        const outcomes: Outcome[] = []
        for (const cell of sentRows(bytes) ?? []) {
          const found = await find(account, cell('paymentid'))
          outcomes.push({ ...found, id: cell('paymentid'), end: found.status === 'unknown' ? 'open' : found.status })
        }
        const report = statusReport(fileIdOf(bytes), outcomes, known, account.clock())
        if (report) yield report
      }
    },
    balance: async () => null,
  }),
  premiums(account, currency) {
    const decimals = currencyDecimals(currency)
    const money = (units: bigint) => ({ amount: unscaleDecimal(units, decimals), currency })
    const limits = { min: 100n, max: 25_000_000n, step: 100n }
    async function check(id: string): Promise<Report> {
      const { status, amount, reason, receipt } = await find(account, id)
      if (status === 'paid') return { status: 'completed', amount: scaleDecimal(amount, decimals), receipt }
      if (status === 'refused') return { status: 'failed', reason }
      return { status: status === 'open' ? 'pending' : 'not-found' }
    }
    return {
      findWallet: async () => ({ network: 'Acme', deposit: limits, refund: limits, payout: limits }),
      requestDeposit: ({ sale, phone, amount }) => start(account, sale, { from: phone, ...money(amount) }),
      checkDeposit: check,
      requestRefund: ({ sale, attempt, amount }) =>
        start(account, `${sale}-${attempt}`, { refunds: sale, ...money(amount) }),
      checkRefund: (sale, attempt) => check(`${sale}-${attempt}`),
    }
  },
}
