import type { FastifyInstance } from '@nexus/runtime/server'
import { addDesk, type DeskDeps } from './desk.ts'

/** INV-PAY-8: where a second person sees whom an import pays, and approves it with their own login. These are the desk's pages, without connections. */
export function addApprovalPage(server: FastifyInstance, deps: Pick<DeskDeps, 'withLedger' | 'now'>): void {
  addDesk(server, deps)
}
