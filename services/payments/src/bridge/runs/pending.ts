/**
 * Verdicts that are anchored, and not applied yet. A pack's ID is a SHA-256 tree, and the stores address files by SHA-256. So members
 * store the nodes of each pack that they sign, and anybody finds the verdict from its anchor.
 */
import { isFinal } from '@nexus/chain/states'
import { Cursor, sha256Of } from '@nexus/cover/runs/bytes'
import { type LineState, lineStates } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import { type ListSource, listFault } from '@nexus/cover/runs/list'
import { isMarked } from '@nexus/cover/runs/rule'
import type { Verdict } from '@nexus/cover/runs/run'
import { readVerdictList } from '@nexus/cover/runs/step-lists'
import type { RunsView } from '@nexus/cover/runs/view'
import type { AnchorRecord, AnchorState } from '@nexus/runtime/evidence-registry/registry'
import type { Hex } from 'viem'
import { feedOf } from '../../formats/orders/order.ts'
import type { PackHeader } from '../../formats/orders/pack.ts'
import { compareWithApplied, type SealableVerdict, sealVerdict, verdictToJson } from './protocol.ts'

type Anchor = PackHeader & Pick<AnchorRecord, 'aepId' | 'blockNumber'>

/** What this needs of a `Registry`. */
export interface Anchors {
  anchorsWithin(feedId: Hex, from: number, to: number): readonly Anchor[]
  stateOf(aepId: Hex): Promise<AnchorState>
}

export interface PendingVerdict {
  aepId: Hex
  pack: SealableVerdict
  state: AnchorState
  /** A state for each line. Undefined if its list is invalid. */
  codes: Uint8Array | undefined
}

const NODE_BYTES = 1 + 2 * 32
/** A tag, a salt, the run's ID, and the verdict's four words. */
const LEAF_BYTES = 1 + 6 * 32

async function readNode(lists: ListSource, hash: Hex, length: number): Promise<Cursor | undefined> {
  const bytes = await lists.get(hash).catch(error => void listFault(error))
  return bytes?.length === length && sha256Of(bytes) === hash ? new Cursor(bytes).skip(1) : undefined
}

/** @returns undefined if no store has the pack's nodes */
export async function readPack(lists: ListSource, { aepId, feedId, sequence, from, to }: Omit<Anchor, 'blockNumber'>) {
  const root = await readNode(lists, aepId, NODE_BYTES)
  const leaf = root && (await readNode(lists, root.hash(), LEAF_BYTES))
  if (!leaf) return undefined
  const runId = leaf.skip(32).hash()
  const verdict: Verdict = {
    paidAssets: leaf.skip(16).uint128(),
    returnedAssets: leaf.skip(16).uint128(),
    deniedAssets: leaf.skip(16).uint128(),
    states: leaf.hash(),
  }
  const pack = { feedId, sequence, from, to, runId, verdict: verdictToJson(verdict) }
  return sealVerdict(pack).aepId === aepId ? { pack, verdict } : undefined
}

/** The anchors of a marked run's provider that no run has applied, and that the contract would still take for this one, oldest first. */
export function listUnapplied(view: RunsView, { run, steps, taken }: RunRecord, registry: Anchors): Anchor[] {
  if (!isMarked(run) || !taken) return []
  const all = registry.anchorsWithin(feedOf(view.chainId, view.payoutRuns, run.provider), 0, Number.MAX_SAFE_INTEGER)
  const applied = new Set(view.events.flatMap(event => (event.eventName === 'RunAnswered' ? event.args.aepId : [])))
  const lastId = steps.findLast(step => step.kind === 'verdict')?.aepId
  const { to: observedAt = 0, sequence = 0 } = all.find(({ aepId }) => aepId === lastId) ?? {}
  return all
    .filter(one => !applied.has(one.aepId) && one.blockNumber >= taken.blockNumber)
    .filter(one => compareWithApplied(one, { observedAt, sequence }) > 0)
    .sort((a, b) => a.to - b.to || a.sequence - b.sequence)
}

/** @returns the run's verdicts that are not void, oldest first, and the anchors that no store explains */
export async function readPending(view: RunsView, record: RunRecord, registry: Anchors) {
  const pending: PendingVerdict[] = []
  const unread: Hex[] = []
  for (const anchor of listUnapplied(view, record, registry)) {
    const { aepId } = anchor
    const found = await readPack(view.lists, anchor)
    if (!found) unread.push(aepId)
    if (found?.pack.runId !== record.runId) continue
    const state = await registry.stateOf(aepId)
    if (state === 'void' || state === 'none') continue
    const list = await readVerdictList(view, record, found.verdict).catch(listFault)
    if (list === 'unread') unread.push(aepId)
    else pending.push({ aepId, pack: found.pack, state, codes: list === 'invalid' ? undefined : list.codes })
  }
  return { pending, unread }
}

/** The furthest state that any of these verdicts gives each line. */
export const mergePending =
  (pending: readonly Pick<PendingVerdict, 'codes'>[]) =>
  (number: number): LineState =>
    lineStates[pending.reduce((max, { codes }) => Math.max(max, codes?.[number] ?? 0), 0)] ?? 'open'

/** A pending verdict vouches for a line only if it is final or has this member's signature: it could be a false one. */
export const mergeVouched = (pending: readonly PendingVerdict[], hasSigned: (aepId: Hex) => boolean) =>
  mergePending(pending.filter(({ aepId, state }) => isFinal(state) || hasSigned(aepId)))
