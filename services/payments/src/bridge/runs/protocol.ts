/** What a bridge or a member asks the members of the payment committee about a run: `POST /runs` before it pays, and `POST /verdicts` afterwards. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { type LineState, lineStates } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import type { Run, Verdict } from '@nexus/cover/runs/run'
import { readStates } from '@nexus/cover/runs/states'
import { buildVerdict, laterState, verdictLeaf } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import { fromHex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { type Hex, isHex } from 'viem'
import { z } from 'zod'
import { feedOf } from '../../formats/orders/order.ts'
import { hash as lowerCaseHash, type PackHeader, packFields, sealPack } from '../../formats/orders/pack.ts'

/** In either case. Pages load this file, so it cannot take that of the services' configurations. */
const hash = z.string().toLowerCase().pipe(lowerCaseHash)
const signed = z.object({ signature: z.custom<Hex>(isHex) })
const declined = z.object({ problem: z.string().regex(/^\P{C}{1,1000}$/u) })

export const checkRequestSchema = z.strictObject({ runId: hash })
export const checkReplySchema = z.union([signed, declined])
export type CheckReply = z.infer<typeof checkReplySchema>

/** A member signs this once it has recomputed a run. The run's ID contains chain and contract. */
export const checkedMessage = (runId: Hex) =>
  ({
    domain: { name: 'Nexus run check', version: '1' },
    types: { RunChecked: [{ name: 'runId', type: 'bytes32' }] },
    primaryType: 'RunChecked',
    message: { runId },
  }) as const

const assets = z.string().regex(/^\d{1,38}$/)

/** The evidence pack of one verdict, and what a member needs to build it again. It names no person. */
export const verdictPackSchema = z.strictObject({
  ...packFields,
  runId: hash,
  /** How many returns and verdicts the run has had. */
  steps: z.int().min(0),
  /** A digit for each line: 0 stays as it is, 1 is paid, 2 is not paid. */
  findings: z.string().regex(/^[012]+$/),
  verdict: z.strictObject({ paidAssets: assets, returnedAssets: assets, deniedAssets: assets, states: hash }),
})
export type VerdictPack = z.infer<typeof verdictPackSchema>

/** All of a pack that its ID depends on. */
export type SealableVerdict = Omit<VerdictPack, 'steps' | 'findings'>

/** The provider or a member signs this when it asks for a verdict. The pack's ID contains feed, run and verdict. */
export const requestedMessage = (aepId: Hex) =>
  ({
    domain: { name: 'Nexus run check', version: '1' },
    types: { VerdictRequested: [{ name: 'aepId', type: 'bytes32' }] },
    primaryType: 'VerdictRequested',
    message: { aepId },
  }) as const

export const verdictRequestSchema = verdictPackSchema.extend({ signature: signed.shape.signature.optional() })
export type VerdictRequest = z.infer<typeof verdictRequestSchema>

/** `unconfirmed` has numbers of lines. */
export const verdictReplySchema = z.union([signed, declined, z.object({ unconfirmed: z.array(z.int().min(0)) })])
export type VerdictReply = z.infer<typeof verdictReplySchema>

/** How long a member may take: it can have to ask its provider about each line. What it has learnt by then serves the next pack. */
export const reviewMs = ({ findings }: VerdictPack): number => Math.min(600_000, 30_000 + 10 * findings.length)

export const findingAt = (findings: string, number: number): LineState => lineStates[Number(findings[number])] ?? 'open'

/** The lines of which a pack says something new. */
export const listFound = ({ findings }: VerdictPack): number[] =>
  Array.from(findings.matchAll(/[12]/g), ({ index }) => index)

export const verdictIn = ({ verdict }: SealableVerdict): Verdict => ({
  paidAssets: BigInt(verdict.paidAssets),
  returnedAssets: BigInt(verdict.returnedAssets),
  deniedAssets: BigInt(verdict.deniedAssets),
  states: verdict.states,
})

export const verdictToJson = (verdict: Verdict): VerdictPack['verdict'] => ({
  paidAssets: `${verdict.paidAssets}`,
  returnedAssets: `${verdict.returnedAssets}`,
  deniedAssets: `${verdict.deniedAssets}`,
  states: verdict.states,
})

export const sealVerdict = (pack: SealableVerdict) =>
  sealPack(pack, [fromHex(verdictLeaf(pack.runId, verdictIn(pack)))])

interface Draft {
  /** `open` leaves a line as it is. */
  findingOf(number: number): LineState
  nowSeconds: number
  /** The highest that is known to be used. */
  lastSequence: number
}

export async function draftVerdict(
  view: RunsView,
  { runId, run, steps }: RunRecord,
  { findingOf, nowSeconds, lastSequence }: Draft,
): Promise<VerdictPack> {
  const { stateOf } = await readStates(view, runId)
  const codes = new Uint8Array(run.count).map((_, number) => {
    const next = laterState(stateOf(number), findingOf(number))
    return next === stateOf(number) ? 0 : lineStates.indexOf(next)
  })
  const findings = codes.join('')
  const { verdict } = await buildVerdict(view, runId, number => findingAt(findings, number))
  return {
    feedId: feedOf(view.chainId, view.payoutRuns, run.provider),
    // A member signs one pack for each number. Numbers that follow the time are still free after a lost database.
    sequence: Math.max(lastSequence + 1, nowSeconds - DAY),
    from: nowSeconds - DAY,
    to: nowSeconds,
    runId,
    steps: steps.length,
    findings,
    verdict: verdictToJson(verdict),
  }
}

export const answerCall = (run: Run, pack: SealableVerdict) =>
  ({ abi: payoutRunsAbi, functionName: 'answer', args: [run, verdictIn(pack), sealVerdict(pack).prove(0)] }) as const

/** As the contract orders verdicts: above 0 if the pack is later than the last one that was applied, and 0 if it is that one. */
export const compareWithApplied = (pack: PackHeader, applied: { observedAt: number; sequence: number }): number =>
  pack.to - applied.observedAt || pack.sequence - applied.sequence

/** What the members who did not sign have said, for the end of a message. */
export function describeProblems(replies: readonly VerdictReply[]): string {
  const problems = new Set(replies.flatMap(reply => ('problem' in reply ? reply.problem : [])))
  return problems.size > 0 ? ` (${[...problems].join('; ')})` : ''
}
