/** Divides work among replicas that share no state. docs/explanation/scaling.md has the rules. */
import { hash } from 'node:crypto'
import type { Clock } from './clock.ts'
import type { Log } from './log.ts'
import type { Metrics } from './metrics.ts'
import { type Replica, replicaSchema } from './replica.ts'

export interface Work {
  /** Decides the owner. All work with one ID goes to one replica. */
  id: string
  /** Keeps apart several pieces of work with one ID. */
  kind: string
}

export interface Shard {
  /** Whether this replica owns the ID, or has taken it over lately. */
  holds(id: string): boolean
  /**
   * Notes that work is due.
   * @param left names what remains to be done. A change counts as progress of the replicas ahead
   * @returns whether this replica does it now: it holds the ID, or takes it over
   */
  take(work: Work, left?: string): boolean
  /** Notes that work is due, and takes nothing over. @returns whether it is still left to the replicas ahead */
  waits(work: Work): boolean
  /** Starts the wait for this work anew, at this time. */
  postpone(work: Work, untilMs: number): void
  /** The work is no longer due. If it was left to the replicas ahead, that is their progress. */
  done(work: Work): void
  /** The chain could not be read. The others may have the same trouble, so that time does not count against them. */
  noteOutage(): void
}

export interface ShardDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
}

interface Waiting {
  ahead: readonly number[]
  sinceMs: number
  seenAtMs: number
  left: string | undefined
}

/** Progress on other work extends a wait to at most this multiple: a live replica may lack a file, or have another count. */
const MAX_WAITS = 6
/** Work that nobody has called due for so long is forgotten. Services look at due work at least every ten minutes. */
const MIN_MEMORY_MS = 30 * 60_000

/**
 * The replicas in the order in which they do this work, the owner first. With rendezvous hashing, any two replicas have the same order
 * whatever the count is. Replicas of different releases work together, so never change it.
 */
export function orderOf(id: string, count: number): number[] {
  return Array.from({ length: count }, (_, index) => ({ index, score: hash('sha256', `${index} ${id.toLowerCase()}`) }))
    .sort((a, b) => (a.score < b.score ? 1 : -1))
    .map(({ index }) => index)
}

/** For `/ready`; nothing for a lone service. */
export const replicaStatus = (replica: Replica | undefined): { replica?: string } =>
  replica && replica.count > 1 ? { replica: `${replica.index}/${replica.count}` } : {}

/** Registers the metrics of a service's shards. @returns a function that opens one, for each chain */
export function createShards(metrics: Metrics, settings: Replica | undefined): (deps: ShardDeps) => Shard {
  const replica = settings ?? replicaSchema.parse({})
  const takeovers = metrics.counter('takeovers_total', 'Overdue work of other replicas that this one took over.')
  const opened: { waiting(): number }[] = []
  metrics.gauge('standby_work', 'Due work that is left to other replicas.', [], () =>
    opened.reduce((sum, one) => sum + one.waiting(), 0),
  )
  return deps => {
    const shard = openShard(deps, replica, () => takeovers.inc())
    opened.push(shard)
    return shard
  }
}

function openShard({ clock, log }: ShardDeps, { index, count, takeOverMs }: Replica, onTakeover: () => void) {
  const memoryMs = Math.max(MIN_MEMORY_MS, MAX_WAITS * count * takeOverMs)
  const waiting = new Map<string, Waiting>()
  /** By ID: until when later steps of work that was taken over need not wait again. */
  const heldUntilMs = new Map<string, number>()
  /** When one of these replicas last got something done. */
  const progress = new Map<string, { by: readonly number[]; atMs: number }>()
  let prunedAtMs = clock.nowMs()

  const keyOf = ({ kind, id }: Work) => `${kind} ${id}`
  const noteProgress = (by: readonly number[]) => void progress.set(by.join(), { by, atMs: clock.nowMs() })

  function aheadOf(id: string): number[] {
    const order = orderOf(id, count)
    return order.slice(0, order.indexOf(index)).sort((a, b) => a - b)
  }

  const holds = (id: string) =>
    count === 1 || clock.nowMs() < (heldUntilMs.get(id) ?? Number.NEGATIVE_INFINITY) || aheadOf(id).length === 0

  function prune(): void {
    const nowMs = clock.nowMs()
    if (nowMs - prunedAtMs < takeOverMs) return
    prunedAtMs = nowMs
    for (const [key, { seenAtMs }] of waiting) if (nowMs - seenAtMs > memoryMs) waiting.delete(key)
    for (const [key, { atMs }] of progress) if (nowMs - atMs > memoryMs) progress.delete(key)
    for (const [id, untilMs] of heldUntilMs) if (nowMs >= untilMs) heldUntilMs.delete(id)
  }

  function see(work: Work): Waiting {
    prune()
    const nowMs = clock.nowMs()
    const one = waiting.get(keyOf(work)) ?? { ahead: aheadOf(work.id), sinceMs: nowMs, seenAtMs: 0, left: undefined }
    one.seenAtMs = nowMs
    waiting.set(keyOf(work), one)
    return one
  }

  function isOverdue({ ahead, sinceMs }: Waiting): boolean {
    const [nowMs, waitMs] = [clock.nowMs(), ahead.length * takeOverMs]
    if (nowMs - sinceMs < waitMs) return false
    if (nowMs - sinceMs >= MAX_WAITS * waitMs) return true
    return ![...progress.values()].some(({ by, atMs }) => nowMs - atMs < waitMs && by.every(n => ahead.includes(n)))
  }

  function take(work: Work, left?: string): boolean {
    if (!holds(work.id)) {
      const one = see(work)
      if (one.left !== undefined && one.left !== left) noteProgress(one.ahead)
      one.left = left
      if (!isOverdue(one)) return false
      heldUntilMs.set(work.id, clock.nowMs() + MAX_WAITS * takeOverMs)
      const waitedSeconds = Math.round((clock.nowMs() - one.sinceMs) / 1_000)
      log.warn({ work: work.kind, id: work.id, replicas: one.ahead, waitedSeconds }, 'took over overdue work')
      onTakeover()
    }
    waiting.delete(keyOf(work))
    return true
  }

  return {
    holds,
    take,
    waits: (work: Work) => !holds(work.id) && !isOverdue(see(work)),
    postpone(work: Work, untilMs: number): void {
      see(work).sinceMs = untilMs
    },
    done(work: Work): void {
      const one = waiting.get(keyOf(work))
      waiting.delete(keyOf(work))
      if (one && !holds(work.id)) noteProgress(one.ahead)
    },
    noteOutage: () => noteProgress([]),
    waiting(): number {
      prune()
      return waiting.size
    },
  }
}
