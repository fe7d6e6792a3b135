/** What a check reads again although no event asks for it. Each has a fixed budget, so that its cost does not grow with the covers. */
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { createRotation } from '../chain/rotation.ts'
import type { Registry } from '../evidence-registry/registry.ts'
import type { Period } from '../pools/windows.ts'
import type { BatchReader } from '../rpc/batch-reader.ts'
import { historyHash, type ListedPack, otherPacksText } from './cover.ts'
import { type CoverEvents, windowKey } from './events.ts'

export type FeedWindow = Period & { feedId: Hex }

const WINDOWS_A_CHECK = 50
const PACKS_A_CHECK = 25

export const readHistoryHash =
  (reader: BatchReader, address: Hex) =>
  ({ feedId, from, to }: FeedWindow) =>
    reader.read<Hex>({ address, abi: windowRegistryAbi, functionName: 'historyOf', args: [feedId, from, to] })

export interface HistoryCheckDeps {
  anchors: Pick<Registry, 'anchorsWithin'>
  listedIn(window: FeedWindow): ListedPack[]
}

/**
 * Compares the known packs of windows with the registry's hashes: at once where they changed or an anchor has no pack, else in turn.
 * @returns a function that names the windows which differ, in words
 */
export function createHistoryCheck({ anchors, listedIn }: HistoryCheckDeps) {
  const rotation = createRotation<string>(WINDOWS_A_CHECK)

  function keyOf(window: FeedWindow): string {
    const { feedId, from, to } = window
    const anchored = anchors.anchorsWithin(feedId, from, to).filter(one => one.from === from && one.to === to)
    return `${windowKey(window)} ${listedIn(window).length} ${anchored.length}`
  }

  return async (windows: readonly FeedWindow[], readHash: (window: FeedWindow) => Promise<Hex>): Promise<string[]> => {
    const byKey = new Map(windows.map(window => [keyOf(window), window]))
    const due = rotation.due(byKey.keys())
    const doubts: string[] = []
    async function compare([key, window]: [string, FeedWindow]): Promise<void> {
      if ((await readHash(window)) === historyHash(listedIn(window))) return rotation.done([key])
      rotation.forget(key)
      doubts.push(otherPacksText(window))
    }
    await Promise.all([...byKey].filter(([key]) => due.has(key)).map(compare))
    return doubts
  }
}

/**
 * A pack in its challenge window changes only by a dispute, a proof, or time.
 * @returns a function that picks, from the packs that are not decided, those to read again
 */
export function createPackRereads(events: Pick<CoverEvents, 'cursor' | 'namedSince'>, registry: Hex) {
  const rotation = createRotation<Hex>(PACKS_A_CHECK)
  const seen = new Set<Hex>()
  let readAt = events.cursor()

  return (packs: readonly { aepId: Hex; state: string; finalAt: number }[], now: number): Hex[] => {
    const named = new Set(events.namedSince(registry, readAt))
    readAt = events.cursor()
    const ids = packs.map(({ aepId }) => aepId)
    rotation.done(ids.filter(aepId => !seen.has(aepId))) // the last check has read them
    for (const aepId of ids) seen.add(aepId)
    const inTurn = rotation.due(ids)
    rotation.done(inTurn)
    return packs
      .filter(
        ({ aepId, state, finalAt }) => state !== 'anchored' || finalAt <= now || named.has(aepId) || inTurn.has(aepId),
      )
      .map(({ aepId }) => aepId)
  }
}
