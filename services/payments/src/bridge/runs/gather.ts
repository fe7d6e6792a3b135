import type { RunDeps } from './deps.ts'

const MAX_GATHER_MS = 3_600_000

/** @returns a function that says how long ago this call was: by the clock, or by the chain, whose time jumps in a practice world */
export function startTimer({ clock, nowSeconds }: RunDeps): () => number {
  const [atMs, atSeconds] = [clock.nowMs(), nowSeconds()]
  return () => Math.max(clock.nowMs() - atMs, (nowSeconds() - atSeconds) * 1_000)
}

/**
 * Lets answers pile up, so that a run's transactions grow with time and not with people. Each return, report or verdict of a run waits
 * four times as long as the one before, and at most an hour.
 */
export function createGathering(deps: RunDeps) {
  const begun = new Map<string, { earlier: number; elapsedMs(): number }>()
  /** @param earlier how many of this kind the run has had */
  return function isGathered(kind: string, earlier: number): boolean {
    const last = begun.get(kind)
    const since = last?.earlier === earlier ? last : { earlier, elapsedMs: startTimer(deps) }
    begun.set(kind, since)
    return since.elapsedMs() >= Math.min(MAX_GATHER_MS, deps.config.chain.pollMs * 4 ** earlier)
  }
}
