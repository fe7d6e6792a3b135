import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { checkInstructions, type Receiver } from './stellar-instructions.ts'

interface Disbursement {
  id: string
  name: string
  asset?: (typeof ASSETS)[number]
  status: 'DRAFT' | 'READY' | 'STARTED'
  verification_field?: string
  payments: { phone: string; amount: string; external_payment_id: string; verification?: string }[]
}

/** The fate of a payment, by the last two digits of the phone number. All others are paid at once. */
const STATUSES: Readonly<Record<string, string>> = { '01': 'FAILED', '02': 'CANCELED', '05': 'READY' }

const USDC = { id: 'usdc', code: 'USDC' }
/** Any other ID stands for USDC. */
const ASSETS = [USDC, { id: 'eurc', code: 'EURC' }, { id: 'gyen', code: 'GYEN' }]

const MAX_REQUESTS = 40
const WINDOW_MS = 20_000
const MAX_PAGE = 100
const EXPORT_HEADER =
  'ID,Amount,StellarTransactionID,Status,Type,Disbursement.ID,Asset.Code,Asset.Issuer,Wallet.Name,Receiver.ID,Receiver.PhoneNumber,Receiver.Email,' +
  'Receiver.ExternalID,ReceiverWallet.Address,ReceiverWallet.Status,CreatedAt,UpdatedAt,ExternalPaymentID,CircleTransferRequestID'

/** Counts the requests for each path as go-chi/httprate does: those of the window before count less as time passes. */
function rateLimit(clock: () => number): (path: string) => boolean {
  const counts = new Map<string, number>()
  return path => {
    const now = clock() / WINDOW_MS
    const window = Math.floor(now)
    const [before = 0, current = 0] = [window - 1, window].map(one => counts.get(`${one} ${path}`))
    if (Math.round(before * (1 - (now - window)) + current) >= MAX_REQUESTS) return false
    counts.set(`${window} ${path}`, current + 1)
    return true
  }
}

/**
 * A Stellar Disbursement Platform that pays nobody, for tests: disbursements as its API has them, in memory. The reply to every second request that changes
 * something is lost. It follows version 6.5.0 of stellar/stellar-disbursement-platform-backend, in `internal/`:
 * - `serve/serve.go`: 40 requests in 20 seconds for each path; exports need the permission `read:exports`
 * - `serve/validators/query_validator.go`: at most 100 rows a page
 * - `data/payments.go`: `q` finds a part of a payment's ID or disbursement's name; rows with the same time have no order
 * - `serve/httphandler/export_handler.go`: the columns of the export
 *
 * `stellar-instructions.ts` has the checks of an upload. Whoever was paid counts as registered.
 * @param file keeps the disbursements for the next start
 */
export async function serveStellarPlatform(token: string, file?: string, clock: () => number = Date.now) {
  const all: Disbursement[] = file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
  for (const stored of all) stored.asset ??= USDC
  const account = { isEmpty: false, needsApproval: false }
  const key = { canExport: true, canListAssets: true }
  const isAllowed = rateLimit(clock)
  const hooks: { onRequest?(route: string): unknown; onChange?(): unknown } = {}
  let changes = 0
  const statuses: Record<string, string> = { ...STATUSES }
  /** A later upload replaces the value of a number whose owner has not registered. */
  function listReceivers(field: string | undefined): Map<string, Receiver> {
    const receivers = new Map<string, Receiver>()
    for (const { status, payments } of all.filter(one => one.verification_field === field))
      for (const { phone, verification } of payments) {
        const isConfirmed = status === 'STARTED' && (statuses[phone.slice(-2)] ?? 'SUCCESS') === 'SUCCESS'
        if (verification !== undefined && !receivers.get(phone)?.isConfirmed)
          receivers.set(phone, { verification, isConfirmed })
      }
    return receivers
  }
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
    const chunks: Buffer[] = []
    for await (const chunk of request) chunks.push(chunk)
    const body = Buffer.concat(chunks).toString('utf8')
    const reply = (status: number, value: unknown): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value))
    }
    const page = <T>(found: readonly T[], isOrdered = false) => {
      const [number, limit] = [Number(searchParams.get('page') ?? 1), Number(searchParams.get('page_limit') ?? 20)]
      if (limit > MAX_PAGE) return reply(400, { error: 'request invalid' })
      // Equal rows come in another order for each page, as they can in PostgreSQL.
      const shift = found.length > limit && !isOrdered ? (number % 2) * 3 : 0
      const sorted = [...found.slice(shift), ...found.slice(0, shift)]
      reply(200, { pagination: { total: found.length }, data: sorted.slice((number - 1) * limit, number * limit) })
    }
    const changed = (status: number, value: unknown) => {
      if (file !== undefined) writeFileSync(file, JSON.stringify(all))
      hooks.onChange?.()
      if (++changes % 2 === 0) response.destroy()
      else reply(status, value)
    }
    const query = searchParams.get('q') ?? ''
    const one = all.find(({ id }) => id === pathname.split('/')[2])
    const route = `${request.method} ${one ? pathname.replace(one.id, 'ID') : pathname}`
    hooks.onRequest?.(route)
    const search = () =>
      all.flatMap(({ id, name, status, payments }) =>
        payments
          .filter(({ external_payment_id }) => name.includes(query) || external_payment_id.includes(query))
          .map(({ phone, amount, external_payment_id }) => ({
            amount: `${amount}00000`,
            external_payment_id,
            disbursement: { id, name },
            status: status === 'STARTED' ? (statuses[phone.slice(-2)] ?? 'SUCCESS') : 'DRAFT',
          })),
      )
    if (!isAllowed(pathname))
      response.writeHead(429, { 'retry-after': `${WINDOW_MS / 1_000}` }).end('Too Many Requests\n')
    else if (request.headers.authorization !== `Bearer ${token}`) reply(401, { error: 'Not authorized' })
    else if (route === 'GET /assets' && !key.canListAssets) reply(403, { error: 'Insufficient API key permissions' })
    else if (route === 'GET /assets') reply(200, ASSETS)
    else if (route === 'GET /disbursements') {
      const found = all.filter(({ name }) => name.includes(query))
      page(
        found.map(({ payments, ...rest }) => ({ ...rest, total_payments: payments.length })),
        true,
      )
    } else if (route === 'POST /disbursements') {
      const { name, asset_id, verification_field } = JSON.parse(body)
      const asset = ASSETS.find(({ id }) => id === asset_id) ?? USDC
      if (all.some(other => other.name === name)) return reply(409, { error: 'disbursement already exists' })
      all.push({ id: `d-${all.length + 1}`, name, asset, verification_field, status: 'DRAFT', payments: [] })
      changed(201, all.at(-1))
    } else if (one && route === 'POST /disbursements/ID/instructions') {
      const csv = body.slice(body.indexOf('\r\n\r\n') + 4, body.lastIndexOf('\r\n--'))
      if (one.status === 'STARTED') return reply(400, { error: 'disbursement is not in draft or ready status' })
      const receivers = listReceivers(one.verification_field)
      const rows = checkInstructions(csv, one.verification_field ?? '', phone => receivers.get(phone))
      if (!Array.isArray(rows)) return reply(400, rows)
      one.payments = rows.map(({ phone, amount, paymentID, verification }) => ({
        phone,
        amount,
        external_payment_id: paymentID,
        verification,
      }))
      one.status = 'READY'
      changed(201, { message: 'File uploaded successfully' })
    } else if (one && route === 'PATCH /disbursements/ID/status') {
      if (account.needsApproval)
        return reply(403, {
          error: "Disbursement can't be started by its creator. Approval by another user is required.",
        })
      if (account.isEmpty) return reply(409, { error: 'the balance is too low' })
      if (one.status !== 'READY') return reply(400, { error: 'disbursement is not ready to be started' })
      one.status = 'STARTED'
      changed(200, { message: 'Disbursement started' })
    } else if (route === 'GET /payments') page(search())
    else if (route === 'GET /exports/payments') {
      if (!key.canExport) return reply(403, { error: 'Insufficient API key permissions' })
      const rows = search().map(
        ({ amount, status, disbursement, external_payment_id: id }, n) =>
          `p-${n},${amount},,${status},DISBURSEMENT,${disbursement.id},USDC,,"Wallet, practice",,,,,,,,,${id},`,
      )
      response.writeHead(200, { 'content-type': 'text/csv' }).end(`${[EXPORT_HEADER, ...rows].join('\n')}\n`)
    } else reply(404, { error: 'Not found' })
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    disbursements: all,
    /** Its own account, from which it pays, and whether a second user must start each disbursement. */
    account,
    /** Told of each request and each change, before the reply. */
    hooks,
    /** Permissions of the API key. */
    key,
    /** Somebody tries the failed payments again, and they succeed. */
    retry() {
      statuses['01'] = 'SUCCESS'
    },
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
