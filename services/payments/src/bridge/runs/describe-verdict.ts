/** Describes an anchored verdict as what it does to a run, for those who dispute it or rule on it. It uses public records only. */
import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type LineState, lineStates } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import { readLineIndex } from '@nexus/cover/runs/line-index'
import { listFault } from '@nexus/cover/runs/list'
import { runsOf } from '@nexus/cover/runs/reader'
import type { Verdict } from '@nexus/cover/runs/run'
import { readStates } from '@nexus/cover/runs/states'
import { readVerdictList } from '@nexus/cover/runs/step-lists'
import { readLists } from '@nexus/cover/runs/stores'
import { laterState } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Address, Hex } from 'viem'
import { feedOf } from '../../formats/orders/order.ts'
import { readPack } from './pending.ts'

/** Lines that a verdict moves from one state to another. */
export interface LineChange {
  from: LineState
  to: LineState
  /** Their numbers, from 0. */
  lines: number[]
  assets: bigint
}

export interface VerdictDescription {
  provider: Address
  /** Null if no store has the verdict, or it names no run of this provider. */
  run: {
    runId: Hex
    asset: Asset
    count: number
    assets: bigint
    /** The run's totals according to the verdict. */
    paidAssets: bigint
    returnedAssets: bigint
    /** Against the run before this verdict. A word says what is wrong with a list that it needs. */
    changes: LineChange[] | 'unread' | 'invalid'
  } | null
}

async function listChanges(view: RunsView, record: RunRecord, verdict: Verdict): Promise<LineChange[]> {
  const { codes } = await readVerdictList(view, record, verdict)
  const { stateOf } = await readStates(view, record.runId)
  const { assetsOf } = await readLineIndex(view, record.run)
  const changes = new Map<string, LineChange>()
  for (const [number, code] of codes.entries()) {
    const from = stateOf(number)
    const to = laterState(from, lineStates[code] ?? 'open')
    if (to === from) continue
    const change = changes.get(from + to) ?? { from, to, lines: [], assets: 0n }
    change.lines.push(number)
    change.assets += assetsOf(number)
    changes.set(from + to, change)
  }
  return [...changes.values()]
}

/** @returns undefined if the pack is no verdict on a payout run */
export async function describeVerdict(
  network: Readable,
  { aepId, feedId }: { aepId: Hex; feedId: Hex },
): Promise<VerdictDescription | undefined> {
  const { chainId, payoutRuns, registry, publicStores = [], listStores = [] } = network.manifest
  if (!payoutRuns) return undefined
  const reader = runsOf(network, readLists({ publicStores: [...publicStores, ...listStores] }))
  const { events, runs } = await reader.read()
  const providers = new Set(Array.from(runs.values(), ({ run }) => run.provider))
  const provider = [...providers].find(one => feedOf(chainId, payoutRuns, one) === feedId)
  if (!provider) return undefined
  const applied = events.findIndex(event => event.eventName === 'RunAnswered' && event.args.aepId === aepId)
  const view = reader.view(applied < 0 ? events : events.slice(0, applied))
  const [anchor] = await network.client.readContract({
    address: registry,
    abi: evidenceRegistryAbi,
    functionName: 'anchorOf',
    args: [aepId],
  })
  const found = await readPack(view.lists, { ...anchor, aepId, feedId })
  const record = found && view.runs.get(found.pack.runId)
  if (!found || !record || record.run.provider !== provider) return { provider, run: null }
  const { runId, run } = record
  const { paidAssets, returnedAssets } = found.verdict
  const changes = await listChanges(view, record, found.verdict).catch(listFault)
  const asset = await assetAt(network, run.asset)
  return { provider, run: { runId, asset, count: run.count, assets: run.assets, paidAssets, returnedAssets, changes } }
}
