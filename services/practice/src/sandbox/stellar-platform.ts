import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

interface Disbursement {
  id: string
  name: string
  status: 'DRAFT' | 'READY' | 'STARTED'
  payments: { phone: string; amount: string; external_payment_id: string }[]
}

/** The fate of a payment, by the last two digits of the phone number. All others are paid at once. */
const STATUSES: Readonly<Record<string, string>> = { '01': 'FAILED', '02': 'CANCELED', '05': 'READY' }

/**
 * A Stellar Disbursement Platform that pays nobody, for tests: disbursements as its API has them, in memory. The reply to every second request that changes
 * something is lost.
 * @param file keeps the disbursements for the next start
 */
export async function serveStellarPlatform(token: string, file?: string) {
  const all: Disbursement[] = file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []
  const account = { isEmpty: false }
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
      reply(200, { pagination: { total: found.length }, data: found.slice((number - 1) * limit, number * limit) })
    }
    const changed = (status: number, value: unknown) => {
      if (file !== undefined) writeFileSync(file, JSON.stringify(all))
      if (++changes % 2 === 0) response.destroy()
      else reply(status, value)
    }
    const query = searchParams.get('q') ?? ''
    const one = all.find(({ id }) => id === pathname.split('/')[2])
    const route = `${request.method} ${one ? pathname.replace(one.id, 'ID') : pathname}`
    if (request.headers.authorization !== `Bearer ${token}`) reply(401, { error: 'Not authorized' })
    else if (route === 'GET /disbursements') page(all.filter(({ name }) => name.includes(query)))
    else if (route === 'POST /disbursements') {
      const { name } = JSON.parse(body) as { name: string }
      if (all.some(other => other.name === name)) return reply(409, { error: 'disbursement already exists' })
      all.push({ id: `d-${all.length + 1}`, name, status: 'DRAFT', payments: [] })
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
    } else if (route === 'GET /payments') {
      const found = all.filter(({ name }) => name.includes(query))
      page(
        found.flatMap(({ name, status, payments }) =>
          payments.map(({ phone, ...payment }) => ({
            ...{ ...payment, amount: `${payment.amount}00000`, disbursement: { name } },
            status: status === 'STARTED' ? (statuses[phone.slice(-2)] ?? 'SUCCESS') : 'DRAFT',
          })),
        ),
      )
    } else reply(404, { error: 'Not found' })
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    disbursements: all,
    /** Its own account, from which it pays. */
    account,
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
