/**
 * A clock on which a minute takes twelve seconds. The first six pass at their real speed, because a node's services then work together.
 * With `--import` and `SHORT_MINUTES_FROM`, a whole minute in unix milliseconds, it is the clock of a process.
 */
import { systemClock } from '../../../services/runtime/src/service/clock.ts'

const [MINUTE_MS, SHORT_MS, KEPT_MS] = [60_000, 12_000, 6_000]

/** Converts elapsed time between clocks whose minutes have these lengths. */
function convert(ms: number, from: number, to: number): number {
  const within = ms % from
  const stretched = (Math.max(0, within - KEPT_MS) * (to - KEPT_MS)) / (from - KEPT_MS)
  return Math.ceil(Math.floor(ms / from) * to + Math.min(within, KEPT_MS) + stretched)
}

const realNow = Date.now
export const readShortClock = (fromMs: number): number => fromMs + convert(realNow() - fromMs, SHORT_MS, MINUTE_MS)

const fromMs = Number(process.env['SHORT_MINUTES_FROM'])
if (fromMs) {
  const { sleep } = systemClock
  Date.now = () => readShortClock(fromMs)
  systemClock.sleep = (ms, signal) =>
    sleep(Math.max(0, fromMs + convert(Date.now() + ms - fromMs, MINUTE_MS, SHORT_MS) - realNow()), signal)
}
