import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { startTimer } from './gather.ts'

const MAX_REST_MS = 3_600_000

/** Given-back lines that the members did not find unpaid. They are asked for ever more rarely, and hold up no other line. */
export function createRests(deps: RunDeps) {
  const rests = new Map<string, { lines: ReadonlySet<number>; tries: number; elapsedMs(): number }>()
  /** From `sendBy` on, the members accept more. */
  const keyOf = ({ runId, run }: FollowedRun) => `${runId} ${deps.nowSeconds() >= run.sendBy}`
  function listResting(record: FollowedRun): ReadonlySet<number> {
    const rest = rests.get(keyOf(record))
    const isOver = !rest || rest.elapsedMs() >= Math.min(MAX_REST_MS, deps.config.chain.pollMs * 2 ** rest.tries)
    return isOver ? new Set() : rest.lines
  }
  return {
    listResting,
    add(record: FollowedRun, numbers: readonly number[]): void {
      if (numbers.length === 0) return
      const lines = new Set([...listResting(record), ...numbers])
      const tries = (rests.get(keyOf(record))?.tries ?? 0) + 1
      rests.set(keyOf(record), { lines, tries, elapsedMs: startTimer(deps) })
    },
  }
}
