/** A scan takes at most a fiftieth of the process's time. */
const REST_FACTOR = 50
/** Shorter scans need no rest. */
const FREE_MS = 20
const MAX_REST_MS = 60_000

/** For a scan of the whole book that is asked for at each poll: in a large book, its last result serves for a while. */
export function sparingly<T>(scan: () => T): () => T {
  let last: { result: T; untilMs: number } | undefined
  return () => {
    const startMs = performance.now()
    if (last && startMs < last.untilMs) return last.result
    const result = scan()
    const restMs = Math.min(MAX_REST_MS, (performance.now() - startMs - FREE_MS) * REST_FACTOR)
    last = { result, untilMs: startMs + restMs }
    return result
  }
}
