import type { Hex } from '@nexus/kit/canonical'
import type { Clock } from '@nexus/runtime/service/clock'
import type { PackRecord } from './state.ts'

/** Less than callers wait for an answer: `attestation.peerTimeoutMs`. */
const MAX_WAIT_MS = 2_000
/** Anyone can ask, and each holds a connection. The others are answered at once. */
const MAX_WAITING = 32

/** Lets requests wait until a pack has been checked. */
export function createVerdicts(clock: Clock) {
  const waiting = new Map<AbortController, Hex>()
  return {
    /** Resolves when the pack has been checked, or after two seconds; at once for a pack that was postponed. */
    async of({ aepId, nextAttemptAtMs }: Pick<PackRecord, 'aepId' | 'nextAttemptAtMs'>): Promise<void> {
      if (nextAttemptAtMs > clock.nowMs() || waiting.size >= MAX_WAITING) return
      const checked = new AbortController()
      waiting.set(checked, aepId)
      await clock.sleep(MAX_WAIT_MS, checked.signal)
      waiting.delete(checked)
    },
    tell(aepId: Hex): void {
      for (const [checked, awaited] of waiting) if (awaited === aepId) checked.abort()
    },
  }
}
