/** How `nexus clock --wait` asks a service for its work. The route exists only on a development chain, whose time can jump. */

import { isDevelopmentChain } from '../chain/chain.ts'
import type { FastifyInstance } from '../http/server.ts'
import type { Calls } from '../sender/calls.ts'
import { errorFields } from './log.ts'

export interface Agenda {
  /** The work that is due and not finished, one phrase each. Time must not move while there is any. */
  pending: string[]
  /** The part of `pending` that needs an anchor. It cannot end while the registry is paused, or its committee closed. */
  unanchored?: string[]
  /** When time alone brings more work, in unix seconds. */
  deadlines: number[]
  /** Whether something without a deadline can change, so that the service should have a look every week. */
  isWatching?: boolean
  /** What people should know, although time can move on. */
  notes?: string[]
  /** The chain's time at the service's last pass. */
  seenAt?: number
}

/**
 * @param work makes one pass at once, and says what is left. `isFirst` is true at the first request after time has moved
 */
export function serveAgenda(
  server: FastifyInstance,
  chainIds: readonly number[],
  work: (isFirst: boolean) => Promise<Agenda>,
): void {
  if (chainIds.length > 0 && chainIds.every(isDevelopmentChain)) addAgendaRoute(server, work)
}

/** For a service without a chain, once it is known to follow the clock of a practice world. */
export function addAgendaRoute(server: FastifyInstance, work: (isFirst: boolean) => Promise<Agenda>): void {
  server.post<{ Querystring: { first?: string } }>('/agenda', request => {
    // A pass can take longer than a connection may be idle.
    request.raw.socket.setTimeout(0)
    return work(request.query.first === 'true').catch(
      (error): Agenda => ({ pending: [`its last pass failed: ${errorFields(error).error}`], deadlines: [] }),
    )
  })
}

export const listPendingCalls = (calls: Pick<Calls, 'inState'>): string[] =>
  (['queued', 'sent', 'mined'] as const).flatMap(state =>
    calls.inState(state).map(({ key }) => `the transaction ${key} is ${state}, and not confirmed`),
  )
