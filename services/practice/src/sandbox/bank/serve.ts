import { timingSafeEqual } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { TlsFiles } from '@nexus/runtime/service/config'
import { bank as iso20022 } from './answers.ts'
import { openBank } from './bank.ts'
import { faultOf, nameResultOf } from './faults.ts'
import type { Institution, Taken } from './institution.ts'

const MAX_BYTES = 128 * 1024 * 1024
const LATE_REPLY_MS = 500
const ROUTES = 'POST /payees, POST /payments, GET /payments/ID, GET /answers, GET /answers/NAME or POST /days?count=7'

export interface ServeOptions {
  /** The files that it takes, and its answers; ISO 20022 files if left out. */
  institution?: Institution<Taken>
  /** Every request needs this bearer token. */
  token?: string
  /** Customers need a certificate of this authority. */
  tls?: TlsFiles
  /** How often it looks into the folder. */
  lookEveryMs?: number
}

/**
 * The bank of a folder over HTTP, on this machine only. `POST /payees` checks a name, `POST /payments` takes a file, `GET /payments/ID` says whether it has one, `GET /answers` lists the
 * answers, `GET /answers/NAME` gives one, and `POST /days?count=7` lets days pass. It also looks into the folder every second.
 */
export async function serveBank(
  folder: string,
  port: number,
  report: (problem: string) => void,
  { institution = iso20022, token, tls, lookEveryMs = 1_000 }: ServeOptions = {},
) {
  const bank = openBank(folder, report, institution)
  const type = institution.ending === 'xml' ? 'application/xml' : 'text/csv; charset=utf-8'
  const answer = async (request: IncomingMessage, response: ServerResponse) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
    const send = (status: number, body: unknown) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(`${JSON.stringify(body)}\n`)
    const nameIn = (list: string) => {
      const [, folder, name = ''] = /^\/(\w+)\/([^/]+)$/.exec(pathname) ?? []
      return folder === list ? decodeURIComponent(name) : null
    }
    const [payments, name] = [nameIn('payments'), nameIn('answers')]
    if (token !== undefined && !isSame(request.headers.authorization ?? '', `Bearer ${token}`))
      send(401, { error: 'the bearer token is missing or wrong' })
    else if (request.method === 'POST' && pathname === '/payments') {
      const bytes = await bodyOf(request)
      const { message, orders } = institution.read(bytes)
      // Who names the file by its ID wants to be sure that it is here, and no answer to a copy.
      const isRepeated = request.headers['idempotency-key'] === message && bank.has(message)
      if (!isRepeated) bank.give(bytes)
      bank.work()
      const faults = new Set(orders.map(({ account }) => faultOf(account)))
      if (faults.has('answered-first')) await setTimeout(LATE_REPLY_MS)
      // The bank has the payments, and the customer does not know.
      if (faults.has('not-answered')) response.destroy()
      else send(202, { message, payments: orders.length })
    } else if (request.method === 'POST' && pathname === '/payees') {
      const { name = '', account = '' } = JSON.parse((await bodyOf(request)).toString('utf8')) as Record<string, string>
      const result = nameResultOf(account)
      send(200, { result, ...(result === 'close' ? { name: `${name} Junior` } : {}) })
    } else if (request.method === 'POST' && pathname === '/screenings') {
      const { account = '' } = JSON.parse((await bodyOf(request)).toString('utf8')) as Record<string, string>
      if (account.endsWith('11')) send(503, { error: 'the lists are being updated' })
      else send(200, { result: account.endsWith('10') ? 'hit' : 'clear' })
    } else if (request.method === 'POST' && pathname === '/days') {
      const count = Number(searchParams.get('count') ?? 1)
      if (!Number.isInteger(count) || count < 0 || count > 366) throw new Error('count must be from 0 to 366')
      bank.pass(count)
      send(200, { answers: bank.answers() })
    } else if (payments !== null && bank.has(payments)) send(200, { message: payments })
    else if (pathname === '/balance') send(bank.balance() ? 200 : 404, bank.balance())
    else if (pathname === '/answers') send(200, { answers: bank.answers() })
    else if (name !== null && bank.answers().includes(name))
      response.writeHead(200, { 'content-type': type }).end(readFileSync(path.join(folder, 'out', name)))
    else send(404, { error: payments === null ? `use ${ROUTES}` : 'no file with this ID came' })
  }
  const listener: RequestListener = (request, response) => {
    answer(request, response).catch(error => {
      if (!response.headersSent) response.writeHead(400, { 'content-type': 'application/json' })
      response.end(`${JSON.stringify({ error: (error as Error).message })}\n`)
    })
  }
  const server = tls
    ? createTlsServer(
        {
          ...{ cert: readFileSync(tls.certFile), key: readFileSync(tls.keyFile), ca: readFileSync(tls.caFile) },
          requestCert: true,
        },
        listener,
      )
    : createServer(listener)
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve))
  bank.work()
  const looking = setInterval(() => bank.work(), lookEveryMs)
  return {
    url: `http${tls ? 's' : ''}://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    async close() {
      clearInterval(looking)
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

const isSame = (a: string, b: string): boolean =>
  a.length === b.length && timingSafeEqual(Buffer.from(a, 'latin1'), Buffer.from(b, 'latin1'))

async function bodyOf(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request) {
    size += chunk.length
    if (size > MAX_BYTES) throw new Error(`the file is larger than ${MAX_BYTES} bytes`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}
