import type { Shard, Work } from '@nexus/runtime/service/shard'
import type { Job } from './config.ts'

/** `try`: build the pack, but only to learn whether the owner could have. */
export type Turn = 'seal' | 'try' | 'wait'

export interface Turns {
  /** For a job that needs a pack. */
  of(job: Job, nowMs: number): Turn
  /** A trial gave a pack. The owner asks the source again before `untilMs`, and is overdue if no anchor follows. */
  noteReady(job: Job, untilMs: number): void
  noteAnchored(job: Job): void
}

/** A feed's windows share their sequences, so one replica has them all. */
const workOf = ({ feedId, window }: Job): Work => ({ id: feedId, kind: `window ${window.from} ${window.to}` })

/**
 * Decides which replica seals a pack. Sources publish days after a window, so a missing anchor does not show that the owner is down.
 * A replica that took over on that alone would seal at the same moment as the owner, and split the committee.
 */
export function createTurns(shard: Shard): Turns {
  const ready = new Set<string>()
  const keyOf = (job: Job) => `${job.feedId} ${workOf(job).kind}`
  return {
    of(job, nowMs) {
      const work = workOf(job)
      if (shard.holds(work.id) || ready.has(keyOf(job))) {
        if (!shard.take(work)) return 'wait'
        ready.delete(keyOf(job))
        return 'seal'
      }
      if (shard.waits(work)) return 'wait'
      shard.postpone(work, nowMs)
      return 'try'
    },
    noteReady(job, untilMs) {
      ready.add(keyOf(job))
      shard.postpone(workOf(job), untilMs)
    },
    noteAnchored(job) {
      ready.delete(keyOf(job))
      shard.done(workOf(job))
    },
  }
}
