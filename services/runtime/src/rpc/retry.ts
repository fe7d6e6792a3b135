/** Repeats a read while the endpoint answers with a passing fault. An endpoint that gives no answer at all is never waited for. */
import { type Clock, systemClock } from '../service/clock.ts'
import { type PassingFault, passingFaultOf } from './failures.ts'

/** The pauses before each further attempt. After them the caller gets the error. */
export const RETRY_PAUSES_MS: Readonly<Record<PassingFault, readonly number[]>> = {
  busy: [], // `paced` has waited already
  indexing: [250, 500, 1_000, 2_000],
  behind: [400, 800, 1_600],
  'not-ready': [100, 400, 800],
  'no-backend': [100, 400, 800],
  interrupted: [100],
}

/** The nodes behind one load balancer differ by up to so many blocks. */
export const MAX_LAG_BLOCKS = 4

export interface Retrying {
  send(method: string, params: unknown): Promise<unknown>
  clock?: Clock | undefined
}

export async function sendWithRetries(
  { send, clock = systemClock }: Retrying,
  method: string,
  params: unknown,
): Promise<unknown> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await send(method, params)
    } catch (error) {
      const fault = passingFaultOf(error, method)
      const pauseMs = fault && RETRY_PAUSES_MS[fault][attempt]
      if (pauseMs === undefined) throw error
      await clock.sleep(pauseMs)
    }
  }
}
