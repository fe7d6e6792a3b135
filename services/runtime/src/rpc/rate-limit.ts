import type { Clock } from '../service/clock.ts'
import { isOverQuota, isTooFast, revertDataOf } from './failures.ts'

export interface Pacing {
  /** The time between requests after the first refusal. */
  minGapMs: number
  /** Each answer multiplies that time by this. */
  recovery: number
  /** With 1, a refused request fails at once, and another endpoint can take it. */
  maxAttempts: number
}

/** For long runs of reads. It stays near the limit, so few requests are wasted. */
export const PATIENT: Pacing = { minGapMs: 50, recovery: 0.99, maxAttempts: 30 }

const MAX_GAP_MS = 2_000

/** Otherwise a clock that is set back by hours would hold every request for as long. */
function createMonotonicTime(clock: Clock): () => number {
  let [lastMs, setBackMs] = [0, 0]
  return () => {
    const nowMs = clock.nowMs()
    setBackMs += Math.max(0, lastMs - nowMs)
    lastMs = nowMs
    return nowMs + setBackMs
  }
}

/** Leaves ever more time between requests while an endpoint says that they come too fast, and less again when it does not. */
export function paced<Request extends unknown[], Answer>(
  send: (...request: Request) => Promise<Answer>,
  clock: Clock,
  { minGapMs, recovery, maxAttempts }: Pacing,
): (...request: Request) => Promise<Answer> {
  const readTimeMs = createMonotonicTime(clock)
  let gapMs = 0
  let nextAtMs = 0
  let slowedAtMs = 0
  return async (...request) => {
    for (let attempt = 1; ; attempt++) {
      const now = readTimeMs()
      const waitMs = Math.max(0, nextAtMs - now)
      nextAtMs = now + waitMs + gapMs
      if (waitMs > 0) await clock.sleep(waitMs)
      try {
        const result = await send(...request)
        gapMs = gapMs < 5 ? 0 : gapMs * recovery
        return result
      } catch (error) {
        // A stranger's contract can revert with any words.
        if (!isTooFast(error) || isOverQuota(error) || revertDataOf(error) !== undefined) throw error
        const refusedAtMs = readTimeMs()
        // Requests that were under way together are refused together: that is one reason to slow down, not many.
        if (refusedAtMs >= slowedAtMs + 1_000) {
          gapMs = Math.min(MAX_GAP_MS, Math.max(minGapMs, gapMs * 1.5))
          slowedAtMs = refusedAtMs
        }
        nextAtMs = Math.max(nextAtMs, refusedAtMs + 250)
        if (attempt === maxAttempts) throw error
      }
    }
  }
}
