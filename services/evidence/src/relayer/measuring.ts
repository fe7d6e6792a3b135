/** Makes an operator's report on the covers that it measures, for its running relayer and for `nexus operator status`. */
import { type Asset, amountText, assetAt } from '@nexus/actions/asset'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { errorFields } from '@nexus/runtime/service/log'
import { poolContractsOf } from '@nexus/runtime/unpaid/config'
import type { SellingPool, SoldWindow } from '@nexus/runtime/unpaid/cover'
import { byImportance } from '@nexus/runtime/unpaid/late-evidence'
import { judgeMeasurement, type MeasuringReport } from '@nexus/runtime/unpaid/measuring'
import { publishedFeeds, type ReadFeed } from '../observatory/published-feeds.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import { sourceDelaySeconds } from '../packs/source-delay.ts'
import { coverObjections } from '../scope/rules.ts'
import { scopeOf } from '../scope/scope.ts'
import type { RelayerConfig } from './config.ts'

/** Each name costs requests, and anybody can sell covers. */
export const MAX_LISTED_COVERS = 50

/** Null if the cover's offer has no document that agrees with its terms. @param contracts those that can have the pool */
export type ReadCoverName = (
  chain: Chain,
  contracts: readonly Hex[],
  cover: { coverId: string; pool: SellingPool },
) => Promise<string | null>

export interface MeasuringDeps {
  config: Pick<RelayerConfig, 'sources' | 'chain' | 'feeds' | 'scope'>
  chain: Chain
  database: Pick<Store, 'get'>
  catalogue: Catalogue
  /** Left out, covers have only their IDs. */
  readCoverName?: ReadCoverName | undefined
  /** Default: from the chain. */
  readFeed?: ReadFeed
}

/** It reads each feed, token and name once. */
export function openMeasuring({ config, chain, database, catalogue, readCoverName, ...deps }: MeasuringDeps) {
  const { coverPools } = config.chain
  const readFeed = deps.readFeed ?? (coverPools && publishedFeeds(chain, coverPools))
  const scope = scopeOf(config, catalogue)
  const tokens = new Map<Hex, Asset>()
  const names = new Map<string, Promise<string | null>>()

  /** A name that cannot be read hides no cover. It is read again for the next report. */
  function nameOf(cover: Parameters<ReadCoverName>[2]): Promise<string | null> {
    const name =
      names.get(cover.coverId) ??
      readCoverName?.(chain, poolContractsOf(config.chain), cover).catch(() => {
        names.delete(cover.coverId)
        return null
      }) ??
      Promise.resolve(null)
    names.set(cover.coverId, name)
    return name
  }

  /** Listed pools can be in any token, and so in one that does not answer. */
  async function textOf(assets: bigint, token: Hex): Promise<string> {
    const asset = tokens.get(token) ?? (await assetAt(chain, token).catch(() => undefined))
    if (!asset) return `${assets} base units of ${token}`
    tokens.set(token, asset)
    return amountText(assets, asset)
  }

  /** @returns the windows that this operator signs, and the delays of their sources */
  async function findMeasured(sold: readonly SoldWindow[], doubts: string[]) {
    const windows: (SoldWindow & { pool: SellingPool })[] = []
    const delays = new Map<Hex, number>()
    for (const [feedId, ofFeed] of Map.groupBy(sold, one => one.feedId))
      try {
        const feed = await readFeed?.(feedId)
        if (!feed) continue
        for (const { pool, ...window } of ofFeed)
          if (pool && coverObjections(scope, feed, { ...window, pool }, ofFeed).length === 0) {
            windows.push({ ...window, pool })
            if (!delays.has(feedId)) delays.set(feedId, sourceDelaySeconds(catalogue, feed))
          }
      } catch (error) {
        doubts.push(`feed ${feedId} cannot be read: ${errorFields(error).error}`)
      }
    return { windows, delays }
  }

  function readLastSignature(): MeasuringReport['lastSignature'] {
    const last = database.get<{ aep_id: Hex; at_ms: number }>(
      'SELECT aep_id, at_ms FROM commitments ORDER BY rowid DESC LIMIT 1',
    )
    return last ? { at: Math.floor(last.at_ms / 1_000), aepId: last.aep_id } : null
  }

  /** @param known why `sold` may lack covers */
  async function report(sold: readonly SoldWindow[], now: number, known: readonly string[]): Promise<MeasuringReport> {
    const doubts = [...known]
    const { windows, delays } = await findMeasured(sold, doubts)
    // Each window of a cover states the whole cover's sum.
    const covers = [...Map.groupBy(windows, ({ coverId }) => coverId).values()].flatMap(ofCover =>
      ofCover.slice(0, 1).map(first => ({ ...first, measurement: judgeMeasurement(ofCover, now, delays) })),
    )
    const isOverdue = ({ measurement }: (typeof covers)[number]) => measurement.kind === 'overdue'
    covers.sort((a, b) => Number(isOverdue(b)) - Number(isOverdue(a)) || byImportance(a, b))
    const atRisk: MeasuringReport['atRisk'] = []
    for (const [asset, inToken] of Map.groupBy(covers, ({ pool }) => pool.asset)) {
      const assets = inToken.reduce((sum, { soldAssets }) => sum + soldAssets, 0n)
      atRisk.push({ asset, assets: `${assets}`, amount: await textOf(assets, asset) })
    }
    const listed = covers.slice(0, MAX_LISTED_COVERS).map(async ({ coverId, pool, soldAssets, measurement }) => ({
      coverId,
      name: await nameOf({ coverId, pool }),
      sumInsured: await textOf(soldAssets, pool.asset),
      measurement,
    }))
    return {
      readAt: now,
      coverCount: covers.length,
      overdueCount: covers.filter(isOverdue).length,
      covers: await Promise.all(listed),
      atRisk,
      otherCount: new Set(sold.map(({ coverId }) => coverId)).size - covers.length,
      lastSignature: readLastSignature(),
      doubts: doubts.slice(0, 3),
    }
  }

  return { report, nameOf }
}
