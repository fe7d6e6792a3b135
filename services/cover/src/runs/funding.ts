/** Which sources pay a run's lines. It takes totals only, so no missing list changes it. */

import { max, min } from '@nexus/kit/bigint'
import { inputError } from '@nexus/kit/errors'
import { type Hex, zeroHash } from 'viem'
import { lower } from './bytes.ts'
import { once, perOwner } from './cache.ts'
import { type Origin, type Payer, sourceIdOf } from './groups.ts'
import { creditedAssets, findGroup, listRuns, type RunHistory, type RunRecord, requireRun } from './history.ts'
import { claimedAssets } from './rule.ts'
import type { Basis, Source } from './run.ts'
import type { RunsView } from './view.ts'

export interface SourceUse {
  /** That named the source, oldest first. */
  runs: RunRecord[]
  takenAssets: bigint
}

const keyOf = ({ initiator, approver, asset }: Payer, id: Hex) => lower(`${initiator} ${approver} ${asset} ${id}`)

const usesOf = perOwner(({ runs }: RunHistory) => {
  const uses = new Map<string, SourceUse>()
  for (const record of runs.values())
    for (const { id, assets } of record.sources) {
      const use = uses.get(keyOf(record.run, id)) ?? { runs: [], takenAssets: 0n }
      use.runs.push(record)
      use.takenAssets += assets
      uses.set(keyOf(record.run, id), use)
    }
  return uses
})

export const spendingOf = (history: RunHistory, payer: Payer, sourceId: Hex): SourceUse =>
  usesOf(history).get(keyOf(payer, sourceId)) ?? { runs: [], takenAssets: 0n }

export const lastRunOf = (history: RunHistory, payer: Payer, sourceId: Hex): Hex =>
  spendingOf(history, payer, sourceId).runs.at(-1)?.runId ?? zeroHash

const basesOf = perOwner(() => new Map<string, Promise<Basis>>())

/** One request for each origin and view, so that a run states the basis of its lines. */
export function readBasis(view: RunsView, payer: Payer, origin: Origin): Promise<Basis> {
  const id = sourceIdOf(origin)
  return once(basesOf(view), keyOf(payer, id), () => view.readBasis(payer, id, findGroup(view, payer, id)))
}

export const shareOf = (receivedAssets: bigint, weight: bigint, totalWeight: bigint): bigint =>
  totalWeight === 0n ? 0n : (receivedAssets * weight) / totalWeight

/** The members' tokens that no run has taken from an origin. The share of cover that has no member is not theirs. */
export function balanceOf(history: RunHistory, payer: Payer, origin: Origin, basis: Basis): bigint {
  const id = sourceIdOf(origin)
  const group = findGroup(history, payer, id)
  const assets = group ? shareOf(basis.receivedAssets, group.enrolledAssets, basis.coverAssets) : basis.receivedAssets
  return max(0n, assets - spendingOf(history, payer, id).takenAssets)
}

/** The returns that have tokens left, oldest first, each as a source of all that it has. */
export const listReturns = (history: RunHistory, payer: Payer): Source[] =>
  listRuns(history, payer)
    .map(record => ({
      id: record.runId,
      previous: lastRunOf(history, payer, record.runId),
      assets: creditedAssets(record) - spendingOf(history, payer, record.runId).takenAssets,
      receivedAssets: creditedAssets(record),
      coverId: 0n,
      coverAssets: 0n,
    }))
    .filter(({ assets }) => assets > 0n)

/**
 * Each origin pays its own lines as far as its balance goes, and returns pay the rest. An origin is named even if it gives nothing, so
 * that the contract refuses a run whose lines were computed before another run of that origin.
 * @throws NexusError `run-not-funded`
 */
export async function fundLines(
  view: RunsView,
  payer: Payer,
  totals: readonly { origin: Origin; assets: bigint }[],
): Promise<Source[]> {
  const sources: Source[] = []
  let missing = 0n
  for (const { origin, assets: wanted } of totals) {
    const basis = await readBasis(view, payer, origin)
    const id = sourceIdOf(origin)
    const assets = min(wanted, balanceOf(view, payer, origin, basis))
    sources.push({ id, previous: lastRunOf(view, payer, id), assets, ...basis })
    missing += wanted - assets
  }
  const returns = listReturns(view, payer).map(source => ({ source, takenAssets: 0n }))
  // Tokens that a provider only claims to be unpaid come last, so that they stay with their own run.
  for (const sparesClaims of [true, false])
    for (const one of returns) {
      const spared = sparesClaims ? claimedAssets(requireRun(view, one.source.id)) : 0n
      const assets = min(missing, max(0n, one.source.assets - one.takenAssets - spared))
      one.takenAssets += assets
      missing -= assets
    }
  for (const { source, takenAssets } of returns) if (takenAssets > 0n) sources.push({ ...source, assets: takenAssets })
  if (missing === 0n) return sources
  throw inputError(
    'run-not-funded',
    `the lines need ${missing} base units more than their groups and all returns have. If a wrong run is open, wait until it is returned; then order again`,
    { missingAssets: `${missing}` },
  )
}
