/** The part of event-transport.ts that loads only when it is needed. */
import type { Manifest } from '@nexus/chain/manifest'
import type { Hints } from '@nexus/runtime/event-index/hints'
import type { EventSource, ReadCached } from '@nexus/runtime/events/cache'
import { createEventReader } from '@nexus/runtime/events/reader'
import { PATIENT, paced } from '@nexus/runtime/rpc/rate-limit'
import { systemClock } from '@nexus/runtime/service/clock'

/** An endpoint may give the events of its last blocks late, so they are never kept. */
const LATE_BLOCKS = 64n

/** Opens a reader that keeps events in memory, and slows down for an endpoint's rate limit. */
export function openReader(send: EventSource['send'], manifest: Manifest, hints: Hints | undefined): ReadCached {
  const endpoint = { host: 'the endpoint', send: paced(send, systemClock, PATIENT) }
  return createEventReader(endpoint, { manifest, hints, lateBlocks: LATE_BLOCKS })
}
