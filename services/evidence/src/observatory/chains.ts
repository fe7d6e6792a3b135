import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Transport } from '@nexus/runtime/http/transport'
import type { Claims } from '../aep/documents.ts'
import { openPack } from '../aep/pack.ts'
import { readStoredPack } from '../aep/stored-pack.ts'
import { unzipPack } from '../aep/zip.ts'
import { FIRST_SLOT, isInReach, MAX_SEQUENCES_AHEAD, slotOf } from '../relayer/sequences.ts'
import type { Job } from './config.ts'
import type { State } from './state.ts'

/** The work for one chain. What it knows of the chain is in its own database, so it can be asked while the chain is down. */
export interface ChainWork {
  jobs: readonly Job[]
  state: Pick<State, 'job' | 'lastSequence'>
  registry: Pick<Registry, 'anchor' | 'anchorsOfWindow' | 'anchorsWithin'>
  relayers: readonly string[]
}

export interface SealedPack {
  aepId: Hex
  zip: Uint8Array
  claims: Claims
}

/** The other chains on which the same feeds are anchored. */
export interface OtherChains {
  /** Packs of a feed are made one after the other: the next chain finds what was made for this one. */
  alone<T>(feedId: Hex, work: () => Promise<T>): Promise<T>
  /** Since when this chain makes blocks, after it was down (ms). Packs are given time to be anchored from then on. */
  upSinceMs(): number
  /** All packs of a job that they have, the newest first. */
  packsOf(job: Job): Promise<SealedPack[]>
  /** Whether one of them has anchored this pack: operators agree with it. */
  isAnchored(aepId: Hex): boolean
  /** Of all of them, the latest sequence that was given to a feed. */
  lastSequence(feedId: Hex): number
  /** Whether operators of all of them sign this sequence now. */
  isInReach(feedId: Hex, sequence: number, nowSeconds: number): boolean
}

const TIMEOUT_MS = 30_000
const MAX_PACK_BYTES = 256_000_000

/** @param storeDir where this observatory keeps the packs that it made, for whatever chain */
export function otherChains(
  others: () => readonly ChainWork[],
  {
    alone,
    upSinceMs,
    storeDir,
    transport,
  }: Pick<OtherChains, 'alone' | 'upSinceMs'> & { storeDir: string; transport: Pick<Transport, 'request'> },
): OtherChains {
  /** Packs that others made are with the relayers that signed them. */
  async function zipOf(aepId: Hex, relayers: readonly string[]): Promise<Uint8Array | undefined> {
    const own = readStoredPack(storeDir, aepId)
    if (own) return own
    for (const relayer of relayers) {
      const url = `${relayer}/packs/${aepId}.zip`
      const request = { method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: MAX_PACK_BYTES } as const
      const answer = await transport.request(request).catch(() => undefined)
      if (answer?.status === 200) return answer.bytes
    }
    return undefined
  }

  async function packOf(aepId: Hex, relayers: readonly string[]): Promise<SealedPack | undefined> {
    const zip = await zipOf(aepId, relayers)
    if (!zip) return undefined
    try {
      const { aepId: root, documents } = openPack(unzipPack(zip))
      return root === aepId ? { aepId, zip, claims: documents['claims.json'] } : undefined
    } catch (error) {
      if (error instanceof NexusError) return undefined
      throw error
    }
  }

  const latestOf = ({ registry }: ChainWork, feedId: Hex) =>
    registry.anchorsWithin(feedId, 0, Number.MAX_SAFE_INTEGER).at(-1)?.sequence ?? 0
  const withFeed = (feedId: Hex) => others().filter(({ jobs }) => jobs.some(job => job.feedId === feedId))

  return {
    ...{ alone, upSinceMs },
    async packsOf(job) {
      const found = new Map<Hex, SealedPack>()
      for (const { state, registry, relayers } of withFeed(job.feedId)) {
        const { aepId } = state.job(job)
        const anchors = registry.anchorsOfWindow(job.feedId, job.window.from, job.window.to)
        for (const id of new Set([...(aepId ? [aepId] : []), ...anchors.map(anchor => anchor.aepId)])) {
          const pack = found.get(id) ?? (await packOf(id, relayers))
          if (pack) found.set(id, pack)
        }
      }
      return [...found.values()].sort((a, b) => b.claims.sequence - a.claims.sequence)
    },
    isAnchored: aepId => others().some(({ registry }) => registry.anchor(aepId) !== undefined),
    lastSequence: feedId =>
      Math.max(
        0,
        ...withFeed(feedId).map(other => Math.max(latestOf(other, feedId), other.state.lastSequence(feedId))),
      ),
    isInReach: (feedId, sequence, nowSeconds) =>
      withFeed(feedId).every(other => isInReach(sequence, latestOf(other, feedId), nowSeconds)),
  }
}

/**
 * The sequence of a new pack, which all chains should take. A feed that begins on a chain, or that a chain has missed for long, is far behind
 * there. The number of the current ten minutes is in reach of all, for a day.
 * @param next what this chain alone would take
 */
export function commonSequence(
  others: OtherChains,
  { feedId, next, latest, nowSeconds }: { feedId: Hex; next: number; latest: number; nowSeconds: number },
): number {
  const common = Math.max(next, others.lastSequence(feedId) + 1)
  const isCommon = (sequence: number) =>
    isInReach(sequence, latest, nowSeconds) && others.isInReach(feedId, sequence, nowSeconds)
  if (isCommon(common)) return common
  const slot = slotOf(nowSeconds)
  if (slot >= Math.max(FIRST_SLOT, common)) return slot
  return common <= latest + MAX_SEQUENCES_AHEAD ? common : next
}

/** Runs what has the same key one after the other. */
export function oneAtATime(): OtherChains['alone'] {
  const last = new Map<Hex, Promise<unknown>>()
  return (key, work) => {
    const run = (last.get(key) ?? Promise.resolve()).then(work)
    last.set(
      key,
      run.catch(() => {}),
    )
    return run
  }
}

/** Longer than between two blocks of any chain, and than an observatory rests while a pack is under way. */
const DOWN_MS = 30 * 60_000

/** Notices when a chain is back. Tell it the time of the newest block after each look. */
export function createUptime(nowMs: () => number) {
  let [newest, seenAtMs, upSinceMs] = [0, nowMs(), 0]
  return {
    sinceMs: () => upSinceMs,
    saw(timestamp: number): void {
      if (timestamp === newest) return
      if (nowMs() - seenAtMs > DOWN_MS) upSinceMs = nowMs()
      ;[newest, seenAtMs] = [timestamp, nowMs()]
    },
  }
}
