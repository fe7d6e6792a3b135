import type { Hex } from '@nexus/kit/canonical'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Peer } from './peers.ts'
import type { PackRecord, State } from './state.ts'

export interface PullDeps {
  clock?: Clock
  log: Log
  state: State
  peers: ReadonlyMap<Hex, Peer>
  receive(zip: Uint8Array): Promise<PackRecord | NexusError>
}

/** Packs taken from one peer in one pass; the rest comes with the next. */
const MAX_PER_PASS = 20

/** So long, a pack that one peer is asked for is not asked of another one. */
const PATIENCE_MS = 2_000

/** Packs that a peer is being asked for. */
type Fetches = Map<Hex, Promise<unknown>>

/**
 * Fetches packs that peers have and we missed. A place in each peer's list is kept, so that nothing is asked for twice.
 * @returns whether another pass is useful soon: packs have come, and there are more
 */
export async function pullPacks(deps: PullDeps): Promise<boolean> {
  const fetches: Fetches = new Map()
  const before = deps.state.lastPosition()
  const isMore = await Promise.all(
    [...deps.peers.values()].map(async peer => {
      try {
        return await pullFrom(deps, peer, fetches)
      } catch (error) {
        if (!(error instanceof NexusError)) throw error
        deps.log.debug({ peer: peer.operator, ...errorFields(error) }, 'peer did not list its packs')
        return false
      }
    }),
  )
  return isMore.includes(true) && deps.state.lastPosition() > before
}

/** @returns whether the peer has more */
async function pullFrom(deps: PullDeps, peer: Peer, fetches: Fetches): Promise<boolean> {
  const { state, log } = deps
  const cursor = `peer:${peer.operator}`
  const since = state.cursor(cursor) ?? 0
  const { packs, last } = await peer.packsSince(since)
  if (last < since) {
    state.setCursor(cursor, 0) // it began a new list
    return true
  }
  let [reached, fetched] = [since, 0]
  try {
    for (const { position, aepId } of packs) {
      if (position <= since) continue
      if (!state.pack(aepId)) {
        if (fetched++ === MAX_PER_PASS) return true
        const outcome = await fetchPack(deps, peer, aepId, fetches)
        if (outcome instanceof NexusError) {
          log.info({ peer: peer.operator, aepId, ...errorFields(outcome) }, 'pack of a peer not taken')
          if (outcome.exitCode === ExitCode.tryAgain) return true
        }
      }
      reached = position
    }
    return reached < last
  } finally {
    if (reached !== since) state.setCursor(cursor, reached)
  }
}

/** All peers list the same packs. Another one is asked only if the first is slow, or does not give the pack. */
async function fetchPack({ clock = systemClock, state, receive }: PullDeps, peer: Peer, aepId: Hex, fetches: Fetches) {
  const other = fetches.get(aepId)
  if (other) {
    const waiting = new AbortController()
    await Promise.race([other.catch(() => {}), clock.sleep(PATIENCE_MS, waiting.signal)])
    waiting.abort()
    if (state.pack(aepId)) return undefined
  }
  const own = peer.pack(aepId).then(zip => zip && receive(zip))
  fetches.set(aepId, own)
  return own
}
