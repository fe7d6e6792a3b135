import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Lifecycle } from '@nexus/runtime/service/lifecycle'

/** The times of readings are wrong by as much. */
export const MAX_DRIFT_SECONDS = 60
export const MAX_HOURS_UNSENT = 3

/** Calls `then` when nothing more has come for a while. */
export function afterPause(clock: Clock, life: Lifecycle, pauseMs: number, then: () => void): () => void {
  const stopping = new AbortController()
  life.add('pause', () => stopping.abort())
  let last = 0
  let isWaiting = false
  const wait = async () => {
    isWaiting = true
    for (let left = pauseMs; left > 0 && !stopping.signal.aborted; left = last + pauseMs - clock.nowMs())
      await clock.sleep(left, stopping.signal)
    isWaiting = false
    if (!stopping.signal.aborted) then()
  }
  return () => {
    last = clock.nowMs()
    if (!isWaiting) void wait()
  }
}

/** @param name of the receiver, if there are several */
export function reportDrift(behind: number, name?: string): void {
  const subject = name ? `bridge ${name}` : 'bridge'
  if (Math.abs(behind) <= MAX_DRIFT_SECONDS) return void clearAlarm('clock', subject)
  const theirs = name ? `that of "${name}"` : "the receiver's"
  const message = `the clock is ${Math.abs(behind)} s ${behind > 0 ? 'behind' : 'ahead of'} ${theirs}`
  raiseAlarm({ code: 'clock', subject, message })
}
