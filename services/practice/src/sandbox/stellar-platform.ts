import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

interface Disbursement {
  id: string
  name: string
  asset?: (typeof ASSETS)[number]
  status: 'DRAFT' | 'READY' | 'STARTED'
  payments: { phone: string; amount: string; external_payment_id: string }[]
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
 * @param file keeps the disbursements for the next start
 */
export async function serveStellarPlatform(token: string, file?: string, clock: () => number = Date.now) {
  const all: Disbursement[] = file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
  for (const stored of all) stored.asset ??= USDC
  const account = { isEmpty: false }
  const key = { canExport: true, canListAssets: true }
  const isAllowed = rateLimit(clock)
  let changes = 0
  const statuses: Record<string, string> = { ...STATUSES }
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
    const chunks: Buffer[] = []
    for await (const chunk of request) chunks.push(chunk)
    const body = Buffer.concat(chunks).toString('utf8')
    const reply = (status: number, value: unknown): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value))
    }
    const page = <T>(found: readonly T[]) => {
      const [number, limit] = [Number(searchParams.get('page') ?? 1), Number(searchParams.get('page_limit') ?? 20)]
      if (limit > MAX_PAGE) return reply(400, { error: 'request invalid' })
      // Equal rows come in another order for each page, as they can in PostgreSQL.
      const shift = found.length > limit ? (number % 2) * 3 : 0
      const sorted = [...found.slice(shift), ...found.slice(0, shift)]
      reply(200, { pagination: { total: found.length }, data: sorted.slice((number - 1) * limit, number * limit) })
    }
    const changed = (status: number, value: unknown) => {
      if (file !== undefined) writeFileSync(file, JSON.stringify(all))
      if (++changes % 2 === 0) response.destroy()
      else reply(status, value)
    }
    const query = searchParams.get('q') ?? ''
    const one = all.find(({ id }) => id === pathname.split('/')[2])
    const route = `${request.method} ${one ? pathname.replace(one.id, 'ID') : pathname}`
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
    else if (route === 'GET /disbursements') page(all.filter(({ name }) => name.includes(query)))
    else if (route === 'POST /disbursements') {
      const { name, asset_id } = JSON.parse(body) as { name: string; asset_id: string }
      const asset = ASSETS.find(({ id }) => id === asset_id) ?? USDC
      if (all.some(other => other.name === name)) return reply(409, { error: 'disbursement already exists' })
      all.push({ id: `d-${all.length + 1}`, name, asset, status: 'DRAFT', payments: [] })
      changed(201, all.at(-1))
    } else if (one && route === 'POST /disbursements/ID/instructions') {
      const [, csv = ''] = body.split('\r\n\r\n')
      const rows = csv.split('\r\n').filter(row => /^\+\d/.test(row))
      if (one.status !== 'DRAFT' || rows.length === 0) return reply(400, { error: 'could not parse file' })
      one.payments = rows.map(row => {
        const [phone = '', , amount = '', , external_payment_id = ''] = row.split(',')
        return { phone, amount, external_payment_id }
      })
      one.status = 'READY'
      changed(201, { message: 'File uploaded successfully' })
    } else if (one && route === 'PATCH /disbursements/ID/status') {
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
    /** Its own account, from which it pays. */
    account,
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
