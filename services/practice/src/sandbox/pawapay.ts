import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

interface Payout {
  payoutId: string
  amount: string
  currency: string
  phone: string
  clientReferenceId: string
  /** How often its status was asked since it began. */
  asked: number
}

/** The fate of a payout, by the last two digits of the phone number, each time that somebody asks. All others are paid at once. */
const COURSES: Readonly<Record<string, readonly string[]>> = {
  '01': ['PROCESSING', 'FAILED'],
  '05': ['ENQUEUED', 'ENQUEUED', 'COMPLETED'],
  '06': ['IN_RECONCILIATION', 'COMPLETED'],
  '07': ['FAILED', 'COMPLETED'],
  '11': ['COMPLETED', 'FAILED'],
}
const REFUSED = '02'
/** The payout begins, and the customer does not know: the reply is lost, or says that something went wrong. */
const LOST = '03'
const FAILS_AFTER = '04'
/** Something goes wrong the first time, and the payout does not begin. */
const FAILS_BEFORE = '08'
/** The same, each time. */
const FAILS_ALWAYS = '09'

const NETWORKS = [
  { provider: 'MPESA_KEN', displayName: 'M-Pesa' },
  { provider: 'AIRTEL_KEN', displayName: 'Airtel' },
]

/**
 * The Merchant API of pawaPay, version 2, as its documentation has it. It pays nobody, and knows phones of Kenya.
 * @param file keeps the payouts for the next start: one a line, each time that it changes
 */
export async function servePawaPay(token: string, port = 0, file?: string) {
  const payouts = new Map<string, Payout>()
  for (const line of file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []) {
    const payout = JSON.parse(line) as Payout // written below
    payouts.set(payout.payoutId, payout)
  }
  const keep = (payout: Payout): void => {
    if (file !== undefined) appendFileSync(file, `${JSON.stringify(payout)}\n`)
    payouts.set(payout.payoutId, payout)
  }
  const tried = new Set<string>()
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = []
    for await (const chunk of request) chunks.push(chunk)
    const { pathname } = new URL(request.url ?? '/', 'http://localhost')
    const reply = (status: number, value: unknown): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value))
    }
    const fail = (status: number, failureCode: string) =>
      reply(status, { failureReason: { failureCode, failureMessage: 'See the failure codes' } })
    const route = `${request.method} ${pathname}`
    const body = () => JSON.parse(Buffer.concat(chunks).toString('utf8'))

    if (request.headers.authorization !== `Bearer ${token}`) return fail(403, 'AUTHENTICATION_ERROR')
    if (route === 'GET /v2/wallet-balances')
      return reply(200, { balances: [{ country: 'KEN', balance: '5000.00', currency: 'KES' }] })
    if (route === 'GET /v2/active-conf')
      return reply(200, { companyName: 'Demo', countries: [{ country: 'KEN', prefix: '254', providers: NETWORKS }] })
    if (route === 'POST /v2/predict-provider') {
      const phoneNumber = `${body().phoneNumber}`.replace(/\D/g, '')
      return /^254\d{9}$/.test(phoneNumber)
        ? reply(200, { country: 'KEN', provider: 'MPESA_KEN', phoneNumber })
        : fail(400, 'INVALID_PHONE_NUMBER')
    }
    if (route === 'POST /v2/payouts') {
      const { payoutId, amount, currency, recipient, clientReferenceId = '' } = body()
      const { phoneNumber: phone, provider } = recipient.accountDetails
      const fault = phone.slice(-2)
      if (!/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(payoutId))
        return fail(400, 'INVALID_PARAMETER')
      if (payouts.has(payoutId)) return reply(200, { payoutId, status: 'DUPLICATE_IGNORED' })
      const isKnown = NETWORKS.some(one => one.provider === provider)
      if (fault === REFUSED || !isKnown || !/^\d+(\.\d\d?)?$/.test(amount))
        return reply(200, {
          payoutId,
          status: 'REJECTED',
          failureReason: { failureCode: 'AMOUNT_OUT_OF_BOUNDS', failureMessage: 'Too much' },
        })
      if (fault === FAILS_ALWAYS || (fault === FAILS_BEFORE && !tried.has(payoutId))) {
        tried.add(payoutId)
        return fail(500, 'UNKNOWN_ERROR')
      }
      keep({ payoutId, amount, currency, phone, clientReferenceId, asked: 0 })
      if (fault === LOST) return response.destroy()
      if (fault === FAILS_AFTER) return fail(500, 'UNKNOWN_ERROR')
      return reply(200, { payoutId, status: 'ACCEPTED', created: '2026-05-04T08:00:00Z' })
    }
    const [, id] = /^GET \/v2\/payouts\/([^/]+)$/.exec(route) ?? []
    if (id === undefined) return fail(404, 'NOT_FOUND')
    const payout = payouts.get(id)
    if (!payout) return reply(200, { status: 'NOT_FOUND' })
    const { phone, asked, ...about } = payout
    const course = COURSES[phone.slice(-2)] ?? ['COMPLETED']
    const status = course[Math.min(asked, course.length - 1)]
    keep({ ...payout, asked: asked + 1 })
    return reply(200, {
      status: 'FOUND',
      data: {
        ...{ ...about, status, country: 'KEN', created: '2026-05-04T08:00:00Z' },
        recipient: { type: 'MMO', accountDetails: { phoneNumber: phone, provider: 'MPESA_KEN' } },
        ...(status === 'COMPLETED' ? { providerTransactionId: `T${phone.slice(-4)}` } : {}),
        ...(status === 'FAILED'
          ? { failureReason: { failureCode: 'RECIPIENT_NOT_FOUND', failureMessage: 'No wallet' } }
          : {}),
      },
    })
  })
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    payouts,
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
