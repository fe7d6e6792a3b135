import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Dataset, IndexResult, Window } from '@nexus/kit/observation'
import type { Clock } from '@nexus/runtime/clock'
import type { Catalogue } from '../packs/catalogue.ts'
import type { Collection } from '../packs/collection.ts'
import type { NamedInput } from '../packs/compute.ts'
import { fallbackOf, PLAN } from '../packs/feed-sources.ts'
import { type ObtainedInput, obtainSource, type ReadStations } from '../packs/fetch.ts'
import type { Sources } from '../packs/sources-config.ts'
import { reasonsOf, review } from '../packs/waiting.ts'

/** Bytes that this operator got by itself. */
export type OwnSource = ObtainedInput & { obtained: 'own-fetch' | 'own-copy' }

/** This operator's own copy of the source's data, and its result. */
export interface OwnReading {
  inputs: readonly (OwnSource & { sha256: Hex })[]
  dataset: Dataset
  result: IndexResult
  /** Why nobody should sign an index of this window yet, one sentence a reason. Left out: nothing is awaited. */
  waitingFor?: readonly string[]
  /** By a known mistake of the feed's code. */
  isWrong?: boolean
}

export type Obtain = (feed: FeedSpec, window: Window) => Promise<readonly OwnSource[]>
export type Compute = (
  feed: FeedSpec,
  window: Window,
  inputs: readonly NamedInput[],
) => Promise<{ dataset: Dataset; result: IndexResult }>

/** Asks the sources that the operator has configured, else those that the catalogue knows. */
export const obtainFrom =
  (
    catalogue: Catalogue,
    sources: Sources,
    clock: Clock,
    readStations?: ReadStations,
    collection?: Collection,
  ): Obtain =>
  async (feed, window) => {
    const { adapter, dataset } = feed.source
    // the sources of a plan have names of their own
    const access = adapter === PLAN ? undefined : sources[dataset]
    const now = { nowSeconds: () => Math.floor(clock.nowMs() / 1000) }
    const fallbackAccess = sources[fallbackOf(feed) ?? '']
    const { inputs } = await obtainSource({
      catalogue,
      feed,
      window,
      access,
      fallbackAccess,
      sources,
      clock: now,
      readStations,
      collection,
    })
    const known = adapter === PLAN ? undefined : catalogue.datasets().find(({ id }) => id === dataset)?.access
    const obtained = (access ?? known)?.kind === 'pinned' ? 'own-copy' : 'own-fetch'
    return inputs.map(input => ({ ...input, obtained }))
  }

export interface OwnReadingDeps {
  /** Knows how long sources add to a window, and newer code. Without it, only the model says whether to wait. */
  catalogue?: Catalogue
  clock: Clock
  obtain: Obtain
  compute: Compute
}

/** The operator's own readings. Several packs about one window cost one fetch. */
export interface OwnReadings {
  /** @param notOlderThanMs an earlier reading may be used unless it is older than this */
  of(feed: FeedSpec, window: Window, notOlderThanMs: number): Promise<OwnReading>
}

const MOST_KEPT = 4

export function createOwnReadings({ catalogue, clock, obtain, compute }: OwnReadingDeps): OwnReadings {
  const kept = new Map<string, { atMs: number; reading: OwnReading }>()
  return {
    async of(feed, window, notOlderThanMs) {
      const key = `${feedIdOf(feed)} ${window.from} ${window.to}`
      const known = kept.get(key)
      if (known && clock.nowMs() - known.atMs <= notOlderThanMs) return known.reading
      const atMs = clock.nowMs()
      const inputs = (await obtain(feed, window)).map(input => ({ ...input, sha256: sha256Hex(input.bytes) }))
      const computed = await compute(feed, window, inputs)
      const { waitingFor, isWrong } = catalogue
        ? await review({ catalogue, feed, window, inputs, computed })
        : { waitingFor: reasonsOf(computed.result), isWrong: false }
      const reading = { ...computed, inputs, waitingFor, isWrong }
      kept.delete(key)
      kept.set(key, { atMs, reading })
      for (const oldest of [...kept.keys()].slice(0, Math.max(0, kept.size - MOST_KEPT))) kept.delete(oldest)
      return reading
    },
  }
}
