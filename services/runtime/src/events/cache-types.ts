import type { Clock } from '../service/clock.ts'
import type { EventFilter, RpcEvent } from './late-events.ts'
import type { Blocks, Pace } from './logs.ts'
import type { Coverage } from './ranges.ts'

/** The events of one filter, as one endpoint gave them. Plain JSON. */
export interface CacheEntry extends Coverage {
  events: readonly RpcEvent[]
}

/** Keeps entries between runs. Each entry is whole by itself, so the last writer may win. Both functions may fail. */
export interface EventStore {
  get(key: string): Promise<CacheEntry | undefined>
  set(key: string, entry: CacheEntry): Promise<void>
}

/** A long scan is saved after about so many requests, so an interrupted one resumes there. */
export const REQUESTS_PER_SAVE = 200n

/** The pace is known by now, so the caller can cut a shorter step. */
export class StepTooLong extends Error {}

/** One endpoint. */
export interface EventSource {
  /** For the pauses after a passing fault. */
  clock?: Clock | undefined
  /** With its port. Part of each key: what one host said is never used for another. A new API key in the URL keeps the cache. */
  host: string
  pace: Pace
  send(method: string, params: unknown): Promise<unknown>
  /**
   * Reads all events of some blocks, or throws.
   * @param whole the scan that these blocks are a step of
   * @throws StepTooLong for such a step, if the endpoint's first answers show that it would take too many requests
   */
  scan(filter: EventFilter, blocks: Blocks, whole?: Blocks): Promise<readonly RpcEvent[]>
}
