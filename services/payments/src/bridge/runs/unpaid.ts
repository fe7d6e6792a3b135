/** Gets back the money of lines whose provider is silent, or whose "paid" was false. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { anchorStateOf } from '@nexus/chain/states'
import { requireRun } from '@nexus/cover/runs/history'
import { isMarked } from '@nexus/cover/runs/rule'
import { readStates } from '@nexus/cover/runs/states'
import { laterState } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { httpTransport } from '@nexus/runtime/http/transport'
import { decodeFunctionData, type Hex } from 'viem'
import { feedOf } from '../../formats/orders/order.ts'
import { readCommittee, readLatestSequence } from '../../store/onchain/read-committee.ts'
import { encodeAnchor, postToMembers } from '../committee.ts'
import { type Anchors, mergePending, readPending } from './pending.ts'
import {
  answerCall,
  compareWithApplied,
  describeProblems,
  draftVerdict,
  listFound,
  reviewMs,
  sealVerdict,
  type VerdictPack,
  verdictReplySchema,
} from './protocol.ts'

async function readAnchors({ client, manifest }: Readable, feedId: Hex): Promise<Anchors> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const events = await withChainErrors(() =>
    readEvents(client, { ...registry, eventName: 'AepAnchored', args: { feedId }, fromBlock, strict: true }),
  )
  return {
    anchorsWithin: () =>
      events.map(({ args, blockNumber }) => ({
        ...args,
        ...unpackHeader(args.header),
        blockNumber: Number(blockNumber),
      })),
    stateOf: async aepId =>
      anchorStateOf(
        await withChainErrors(() => client.readContract({ ...registry, functionName: 'stateOf', args: [aepId] })),
      ),
  }
}

/**
 * Asks the payment committee to sign that lines of a run were not paid, and plans the call that anchors this.
 * @param unpaid without `lines`, all that are open. A line that is returned without its tokens counts too: the verdict corrects the totals
 * @throws NexusError `wrong-order`, `no-committee`, `not-confirmed`
 */
export async function planUnpaidLines(
  { client, manifest }: Readable,
  view: RunsView,
  unpaid: { runId: Hex; lines?: readonly number[] | undefined },
  members: readonly string[],
): Promise<{ call: PlannedCall; pack: VerdictPack; lines: number; signatures: number }> {
  const record = requireRun(view, unpaid.runId)
  const { runId, run } = record
  const { stateOf, isFunded } = await readStates(view, runId)
  const feedId = feedOf(view.chainId, view.payoutRuns, run.provider)
  const anchors = isMarked(run) && (await readAnchors({ client, manifest }, feedId))
  const pendingOf = mergePending(anchors ? (await readPending(view, record, anchors)).pending : [])
  const named =
    unpaid.lines ??
    [...Array(run.count).keys()].filter(
      number => laterState(stateOf(number), pendingOf(number)) !== 'paid' && !isFunded(number),
    )
  if (record.state !== 'taken' || named.length === 0 || named.some(number => number >= run.count || isFunded(number)))
    throw refusal('wrong-order', 'give lines of one run that its provider took, and that are not returned', { runId }, [
      { name: 'listOrders', value: true },
    ])
  const nowSeconds = Number((await withChainErrors(() => client.getBlock())).timestamp)
  const lastSequence = await readLatestSequence(client, manifest.registry, feedId)
  const lines = new Set(named.filter(number => stateOf(number) !== 'returned'))
  const findingOf = (number: number) => (lines.has(number) ? 'returned' : pendingOf(number))
  const pack = await draftVerdict(view, record, { findingOf, nowSeconds, lastSequence })
  const committee = await readCommittee(client, manifest.registry)
  const transport = httpTransport()
  const replies = await postToMembers(
    { transport, members, timeoutMs: reviewMs(pack) },
    'verdicts',
    pack,
    verdictReplySchema,
  ).finally(() => transport.close())
  const { data, signatures } = await encodeAnchor(
    manifest,
    committee,
    sealVerdict(pack).reportOf(committee.version),
    replies,
  )
  if (!data) {
    const remedy =
      nowSeconds < run.sendBy
        ? `the provider may send until ${new Date(run.sendBy * 1_000).toISOString()}, so until then only its own refusal counts`
        : 'ask the others to look'
    throw tryAgainError(
      'not-confirmed',
      `${signatures} of ${committee.quorum} needed members confirm this${describeProblems(replies)}: ${remedy}`,
      { signatures, quorum: committee.quorum },
    )
  }
  const { functionName, args = [] } = decodeFunctionData({ abi: evidenceRegistryAbi, data })
  const call = {
    label: 'state that they were not paid',
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    functionName,
    args,
  }
  return { call, pack, lines: lines.size, signatures }
}

/** Plans the call that applies a final verdict; none if that was done. @throws NexusError `outdated` */
export async function planVerdict(
  { client }: Readable,
  view: RunsView,
  pack: VerdictPack,
): Promise<{ calls: PlannedCall[]; orders: number }> {
  const { runId, run, steps } = requireRun(view, pack.runId)
  const { aepId } = sealVerdict(pack)
  const address = view.payoutRuns
  if (steps.some(step => step.kind === 'verdict' && step.aepId === aepId)) return { calls: [], orders: 0 }
  const progress = await withChainErrors(() =>
    client.readContract({ address, abi: payoutRunsAbi, functionName: 'progressOf', args: [runId] }),
  )
  if (compareWithApplied(pack, progress) < 0)
    throw inputError('outdated', 'a later verdict on this run was applied: ask again with `nexus fiat unpaid`', {
      runId,
    })
  return { calls: [{ ...answerCall(run, pack), address, label: 'answer' }], orders: listFound(pack).length }
}
