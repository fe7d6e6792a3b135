/** What `nexus pay serve` offers to phones. It needs no login: the app is public, and a report is signed. */
import path from 'node:path'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { MAX_DOCUMENT_BYTES, readDocument } from '../../formats/cash/documents.ts'
import type { WithLedger } from '../../store/shared-ledger.ts'
import { takeReport } from './reports.ts'

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
}

export interface CashRoutesDeps {
  withLedger: WithLedger
  now(): string
  /** The app's files, by name. */
  loadApp(): Promise<ReadonlyMap<string, Buffer>>
}

export function addCashRoutes(server: FastifyInstance, { withLedger, now, loadApp }: CashRoutesDeps): void {
  let app: ReturnType<typeof loadApp> | undefined
  server.post('/cash/reports', { bodyLimit: MAX_DOCUMENT_BYTES }, async ({ body }, reply) => {
    reply.header('access-control-allow-origin', '*') // the app may be on another host
    const report = readDocument(typeof body === 'string' ? body : JSON.stringify(body ?? null))
    return { stored: withLedger(store => takeReport(store, report, now())).report }
  })
  server.get('/cash', async (_, reply) => reply.redirect('cash/'))
  server.get<{ Params: { '*': string } }>('/cash/*', async ({ params }, reply) => {
    const name = params['*'] || 'index.html'
    app ??= loadApp()
    const file = (await app).get(name)
    if (!file) return reply.callNotFound()
    return reply
      .header('content-security-policy', "frame-ancestors 'none'") // the rest is in the page, for other servers too
      .type(TYPES[path.extname(name)] ?? 'application/octet-stream')
      .send(file)
  })
}
