/** Reads an operator's covers without its relayer, which may not be running. */
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, headOf } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { openCoverEvents, RECENT_BLOCKS } from '@nexus/runtime/unpaid/events'
import { createOldestFinder } from '@nexus/runtime/unpaid/oldest'
import { toHex } from 'viem'
import { withPackSources } from '../../marketplace/source.ts'
import { loadCatalogue } from '../../packs/catalogue.ts'
import { withGrids } from '../../packs/grid-inputs.ts'
import type { RelayerConfig } from '../config.ts'
import { MAX_LISTED_COVERS, openMeasuring } from '../measuring.ts'
import type { RelayerDeps } from '../parts.ts'

export type CoverDeps = Pick<RelayerDeps, 'openGrids' | 'readCoverName'>

/** @param deps `store` is a copy of the relayer's database. @returns the report, and the names of covers by their feeds */
export async function readCovers(
  deps: CoverDeps & { config: RelayerConfig; chain: Chain; store: Store; registry: Registry },
) {
  const { config, chain, store, registry, readCoverName } = deps
  const head = registry.head() ?? (await headOf(chain))
  const events = openCoverEvents(chain, store, config.chain, new AbortController().signal)
  await events.sync(Number(head.number), RECENT_BLOCKS)
  const find = createOldestFinder({ chain, events, anchors: registry, contracts: config.chain })
  const { sold, closed, doubts, refusals } = await find(head)
  const withGrid = withGrids(loadCatalogue(config.packsDir), deps.openGrids, config.storeDir)
  const catalogue = withPackSources(withGrid, config.scope?.packs)
  const { report, nameOf } = openMeasuring({ config, chain, database: store, catalogue, readCoverName })
  const measuring = await report(sold, head.timestamp, [...doubts, ...refusals])

  const names = new Map<Hex, Set<string>>()
  function addName(name: string | null, windows: readonly { feedId: Hex }[]): void {
    if (name !== null) for (const { feedId } of windows) names.set(feedId, new Set(names.get(feedId)).add(name))
  }
  const windowsOf = Map.groupBy(sold, ({ coverId }) => coverId)
  for (const { coverId, name } of measuring.covers) addName(name, windowsOf.get(coverId) ?? [])
  const reader = createBatchReader(chain, head)
  const newest = closed.toSorted((a, b) => b.to - a.to).slice(0, MAX_LISTED_COVERS)
  const named = newest.map(({ id, sale, readTerms }) =>
    Promise.all([nameOf({ coverId: toHex(id, { size: 32 }), pool: sale.pool }), readTerms(reader)]),
  )
  // The feed of a closed cover that cannot be read is shown without its name.
  for (const one of await Promise.allSettled(named))
    if (one.status === 'fulfilled') addName(one.value[0], one.value[1].products)
  return { measuring, names }
}
