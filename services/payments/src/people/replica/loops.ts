import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { Frame } from '@nexus/runtime/service/frame'
import type { Replica } from './types.ts'

const CHECK_MS = 30_000

/** Each task has its own loop, so that a bucket which refuses deletions delays no copy. */
export function keepReplica(repeat: Frame['repeat'], replica: Replica, account: string, pollMs: number): void {
  const problems = new Map<string, string>()
  const watch = (name: string, idleMs: number, step: () => number | undefined) =>
    repeat(name, idleMs, async () => {
      problems.delete(name)
      try {
        return step()
      } catch (error) {
        problems.set(name, error instanceof Error ? error.message : `${error}`)
        throw error
      } finally {
        setAlarm({ account }, 'replica-failing', [...new Set(problems.values())].join('; ') || null)
      }
    })
  watch('replica', pollMs, () => void replica.flush())
  watch('compaction', 5 * pollMs, () => (replica.compact() ? 1 : undefined))
  watch('replica check', CHECK_MS, () => {
    const problem = replica.check()
    if (problem) problems.set('replica check', problem)
    return undefined
  })
}
