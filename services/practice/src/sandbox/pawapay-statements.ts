/** After https://docs.pawapay.io/v2/api-reference/finances/initiate-statement and /dashboard/finances/statements. It posts no callback. */
import { randomUUID } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { DAY_MS } from '@nexus/kit/time'
import { z } from 'zod'
import { failure, failureReason, type PawaPayRoute } from './pawapay-payouts.ts'
import { centsOf, type SandboxWallet } from './pawapay-wallet.ts'

const HEADER = 'Creation Date,MSISDN,Transaction ID,Amount,Currency,Country,MNO,Type,Balance,Reason,Metadata'

const statementRequest = z.strictObject({
  wallet: z.strictObject({ country: z.string(), currency: z.string(), provider: z.string().optional() }),
  callbackUrl: z.string(),
  startDate: z.iso.datetime({ local: true }),
  endDate: z.iso.datetime({ local: true }),
  compressed: z.boolean().default(false),
})

const parseTime = (text: string) => Date.parse(text.replace(/Z?$/, 'Z'))
const formatTime = (ms: number) => new Date(ms).toISOString().replace(/\.\d+/, '')
const formatCents = (cents: number) => (cents / 100).toFixed(2)

/** Newest first, with both ends of the range. */
export function exportStatement(wallet: SandboxWallet, startMs = 0, endMs = Number.POSITIVE_INFINITY): string {
  const { currency, country } = wallet.market
  const bySecond = wallet.transactions().map(one => ({ ...one, atMs: one.atMs - (one.atMs % 1000) }))
  const lines: string[] = []
  let balance = wallet.openingCents
  for (const { atMs, phone, id, cents, network, type } of bySecond.sort((a, b) => a.atMs - b.atMs)) {
    balance += cents
    if (atMs >= startMs && atMs <= endMs)
      lines.push(
        `${formatTime(atMs)},${phone},${id},${formatCents(cents)},${currency},${country},${network},${type},${formatCents(balance)},,`,
      )
  }
  return [HEADER, ...lines.reverse(), ''].join('\n')
}

/** @returns also the files by their paths, which need no token */
export function statementRoutes(wallet: SandboxWallet, clock: () => number, ownUrl: () => string) {
  const files = new Map<string, Buffer>()
  const statements = new Map<string, { about: object; result: object; asked: number }>()

  function initiate(body: unknown): ReturnType<PawaPayRoute> {
    const { data } = statementRequest.safeParse(body)
    if (!data) return failure(400, 'INVALID_PARAMETER')
    const reject = (code: string) => ({ status: 200, body: { status: 'REJECTED', failureReason: failureReason(code) } })
    const { callbackUrl, compressed, ...asked } = data
    const { country, currency, provider } = data.wallet
    const [startMs, endMs] = [parseTime(data.startDate), parseTime(data.endDate)]
    if (!callbackUrl.startsWith('https://')) return reject('INVALID_CALLBACK_URL')
    if (endMs <= startMs || endMs - startMs > 31 * DAY_MS) return reject('INVALID_DATE_RANGE')
    if (country !== wallet.market.country || currency !== wallet.market.currency || provider)
      return reject('WALLET_NOT_FOUND')
    const text = exportStatement(wallet, startMs, endMs)
    const bytes = compressed ? gzipSync(text) : Buffer.from(text)
    const path = `/download/${randomUUID()}.csv${compressed ? '.gz' : ''}`
    const [statementId, created] = [randomUUID(), formatTime(clock())]
    const result = {
      fileSize: bytes.length,
      downloadUrl: `${ownUrl()}${path}`,
      downloadUrlExpiresAt: formatTime(clock() + DAY_MS),
      completedAt: created,
    }
    files.set(path, bytes)
    statements.set(statementId, { about: { statementId, created, ...asked }, result, asked: 0 })
    return { status: 200, body: { statementId, status: 'ACCEPTED', created } }
  }

  const route: PawaPayRoute = ({ method, path, body }) => {
    if (method === 'POST' && path === '/v2/statements') return initiate(body)
    const [, id] = /^\/v2\/statements\/([^/]+)$/.exec(path) ?? []
    if (method !== 'GET' || id === undefined) return undefined
    const found = statements.get(id)
    if (!found) return { status: 200, body: { status: 'NOT_FOUND' } }
    const progress = found.asked++ === 0 ? { status: 'PROCESSING' } : { status: 'COMPLETED', ...found.result }
    return { status: 200, body: { status: 'FOUND', data: { ...found.about, ...progress } } }
  }
  return { files, route }
}

const phone = z
  .string()
  .regex(/^[1-9]\d{6,14}$/, 'a number such as 254712345678')
  .optional()
export const plantSchema = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.enum(['top-up', 'withdrawal', 'fee', 'payout', 'adjustment']),
    amount: z.coerce.string().regex(/^\d{1,12}(\.\d\d?)?$/, 'an amount such as 250'),
    phone,
  }),
  z.strictObject({ type: z.literal('missing-deposit'), phone }),
])
export type Planted = z.infer<typeof plantSchema>

const PLANTED = {
  'top-up': 'Top up',
  withdrawal: 'Withdrawal',
  fee: 'pawaPay payout fee',
  payout: 'Payout',
  adjustment: 'Adjustment',
}

/** Changes the wallet behind the merchant's back. @returns the transaction, or null if there is no such deposit */
export function plant(wallet: SandboxWallet, planted: Planted): { id: string; amount: string } | null {
  if (planted.type === 'missing-deposit') {
    const deposit = wallet
      .transactions()
      .findLast(one => one.type === 'Deposit' && one.phone === (planted.phone ?? one.phone))
    if (!deposit) return null
    wallet.lose(deposit.id)
    return { id: deposit.id, amount: formatCents(deposit.cents) }
  }
  const id = randomUUID()
  const cents = centsOf(planted.amount) * (planted.type === 'top-up' ? 1 : -1)
  wallet.post(PLANTED[planted.type], { id, phone: planted.phone ?? '', cents })
  return { id, amount: formatCents(cents) }
}
