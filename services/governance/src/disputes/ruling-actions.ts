/** Rulings. The holder of the role gives one at once. A seat proposes it and votes yes, or joins the decision that is open. */

import { type ActionContext, type ActionPlan, actionCall, defineAction, inOrder } from '@nexus/actions/action'
import { addressField, choiceField, flagField, hashField, numberField, reasonField } from '@nexus/actions/fields'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { hashReason, planReason } from '@nexus/actions/reasons'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Message } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Hex, isAddressEqual, slice } from 'viem'
import { type Call, encodeCall } from '../call.ts'
import { contractNamed, contractsOf } from '../contracts.ts'
import { classOf, ruleOf } from '../decisions.ts'
import { voteAction } from '../nvm/ballot-actions.ts'
import { requireOwnSeat } from '../nvm/own-seat.ts'
import { planProposal } from '../nvm/propose.ts'
import { listCommitteeHolds } from './committee-holds.ts'
import { listRulingDecisions, readOpenRulings, toRuling } from './decisions.ts'
import { readDisputeLog, readSignedPacks } from './log.ts'
import { say } from './messages.ts'
import { prepareOverruling } from './overruling.ts'
import { refusing } from './refusing.ts'
import { prepareExtension, prepareFinding, prepareHoldDismissal, type RulingCall } from './ruling-calls.ts'
import { isSuspect, readLiability, readStanding } from './standing.ts'

export interface RulingContext extends ActionContext {
  /** Plans the ruling's own calls for whoever holds the role, and never a seat's proposal. */
  isForRole?: boolean | undefined
  /** The calls are for a decision that is executed later, so the chain need not be ready for them. */
  isForLater?: boolean | undefined
}

const readNow = async ({ client }: ChainReader) => Number((await client.getBlock()).timestamp)

function toPlannedCall({ manifest }: ChainReader, call: RulingCall): PlannedCall {
  const contract = contractNamed(contractsOf(manifest), call.contract)
  if (typeof contract === 'string') throw refusal('no-such-contract', say('noBonds'))
  const { address, abi } = contract
  return { label: call.function, address, abi, functionName: call.function, args: call.args }
}

async function mayCall({ chain: { client, manifest }, account }: ActionContext, { to, data }: Call): Promise<boolean> {
  const [may] = await client.readContract({
    address: manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'canCall',
    args: [account, to, slice(data, 0, 4)],
  })
  return may
}

interface RulingRequest {
  calls: readonly RulingCall[]
  /** What all of them do. */
  sentence: Message
  /** What each does, if there are several. */
  sentences?: readonly Message[]
  reason: string
  /** The calls revert from then on. Unix seconds. */
  endsAt?: number | undefined
}

async function withReason(chain: ChainReader, plan: ActionPlan, reason: string): Promise<ActionPlan> {
  const { calls, warnings } = await planReason(chain, reason)
  return { ...plan, calls: inOrder([...plan.calls, ...calls]), warnings }
}

async function planForSeat(
  context: ActionContext,
  calls: readonly Call[],
  { sentence: ruling, reason, endsAt }: RulingRequest,
): Promise<ActionPlan> {
  const { chain } = context
  const { seatId } = (await refusing(() => requireOwnSeat(context), { 'no-seat': say('notRuler') })).seat
  const wanted = toRuling(chain.manifest, calls)
  const same = (await listRulingDecisions(chain)).filter(
    one => one.kind === wanted?.kind && one.subject === wanted.subject,
  )
  const [open] = await readOpenRulings(chain, same)
  const [{ delaySeconds }, now] = await Promise.all([ruleOf(chain, await classOf(chain, calls)), readNow(chain)])
  if (endsAt !== undefined && (open?.readyAt ?? now + delaySeconds) >= endsAt)
    throw refusal('too-late', say('tooSlow', { delay: { seconds: delaySeconds }, end: { at: endsAt } }))
  if (open && (open.hasPassed || open.yes & (1 << seatId)))
    throw refusal('already-proposed', say('alreadyProposed', { decision: open.id }), { decisionId: open.id })
  const voting = say('voteCall', { seat: seatId, ruling })
  if (open) {
    const vote = await voteAction.plan(context, { decision: open.id, choice: 'yes', reason })
    return { ...vote, calls: vote.calls.map(call => (call.isOptional ? call : actionCall(voting, call))) }
  }

  const { calls: planned, effects } = await planProposal(context, { calls, rationale: reason, votesYes: true })
  const sentences = [say('proposeCall', { ruling }), voting]
  const worded = planned.map((call, n) => actionCall(sentences[n] ?? call.sentence, call))
  return withReason(chain, { calls: worded, effects }, reason)
}

async function planRuling(context: RulingContext, request: RulingRequest): Promise<ActionPlan> {
  const { chain } = context
  const direct = request.calls.map((call, n) =>
    actionCall(request.sentences?.[n] ?? request.sentence, toPlannedCall(chain, call)),
  )
  const encoded = direct.map(encodeCall)
  const hasRole = context.isForRole || (await Promise.all(encoded.map(call => mayCall(context, call)))).every(Boolean)
  return hasRole ? withReason(chain, { calls: direct }, request.reason) : planForSeat(context, encoded, request)
}

async function requireSlashable(chain: ChainReader, aepId: Hex, isVoidedFirst: boolean): Promise<void> {
  const [log, now] = await Promise.all([readDisputeLog(chain), readNow(chain)])
  const [pack] = await readSignedPacks(chain, log, [aepId])
  if (!pack) throw refusal('no-such-evidence', say('noPack'), { aepId })
  if (!(await readLiability(chain, pack.configVersion, now))) throw refusal('no-bonds', say('noBonds'), { aepId })
  if (!isVoidedFirst && !isSuspect(log, await readStanding(chain, aepId), pack))
    throw refusal('not-suspect', say('notSuspect'), { aepId })
}

const ruling = { who: say('rulers'), done: say('ruled') }
const aepId = hashField(say('pack'))
const reason = reasonField(say('reason'))

export const rule = defineAction({
  name: 'dispute.rule',
  title: say('rule'),
  about: say('ruleAbout'),
  ...ruling,
  fields: {
    aepId,
    finding: choiceField(say('finding'), {
      uphold: say('uphold'),
      void: say('void'),
      voidAndSlash: say('voidAndSlash'),
      slash: say('slash'),
    }),
    reason,
  },
  async plan(context: RulingContext, { aepId, finding, reason }) {
    const { chain } = context
    const { calls, dispute } = await refusing(() =>
      prepareFinding(chain, { aepId, finding, reasonHash: hashReason(reason) }),
    )
    const isBoth = finding === 'voidAndSlash'
    if ((isBoth || finding === 'slash') && !context.isForLater) await requireSlashable(chain, aepId, isBoth)
    const sentence = say(`${finding}Call`, { pack: aepId })
    const sentences = isBoth ? [say('voidCall', { pack: aepId }), say('slashCall', { pack: aepId })] : []
    const endsAt = dispute && (await readStanding(chain, aepId)).finalAt
    return { ...(await planRuling(context, { calls, sentence, sentences, reason, endsAt })), dispute }
  },
})

export const extend = defineAction({
  name: 'dispute.extend',
  title: say('extend'),
  about: say('extendAbout'),
  ...ruling,
  fields: { aepId, reason },
  async plan(context, { aepId, reason }) {
    const { chain } = context
    const { canBeExtended } = await refusing(() => readStanding(chain, aepId), { 'would-revert': say('noPack') })
    if (!canBeExtended) throw refusal('not-extendable', say('notBrief'), { aepId })
    const call = await prepareExtension(chain, aepId, hashReason(reason))
    return planRuling(context, { calls: [call], sentence: say('extendCall', { pack: aepId }), reason })
  },
})

export const overrule = defineAction({
  name: 'dispute.overrule',
  title: say('overrule'),
  about: say('overruleAbout'),
  ...ruling,
  fields: { aepId, isAll: flagField(say('all')), reason },
  async plan(context, { aepId, isAll = false, reason }) {
    const reasonHash = hashReason(reason)
    const { call, finding } = await refusing(() => prepareOverruling(context.chain, { aepId, isAll, reasonHash }))
    const sentence = isAll
      ? say('overruleAllCall', { committee: finding.configVersion })
      : say('overruleCall', { pack: aepId })
    return { ...(await planRuling(context, { calls: [call], sentence, reason })), finding }
  },
})

export const liftHold = defineAction({
  name: 'dispute.liftHold',
  title: say('liftHold'),
  about: say('liftHoldAbout'),
  ...ruling,
  fields: {
    committee: numberField(say('committee'), 1, 2 ** 32 - 1),
    operator: addressField(say('operator')),
    isFault: flagField(say('groundless')),
    reason,
  },
  async plan(context: RulingContext, { committee, operator, isFault = false, reason }) {
    const { chain } = context
    const call = prepareHoldDismissal(chain, { configVersion: committee, operator, isFault }, hashReason(reason))
    const holds = await listCommitteeHolds(chain, await readNow(chain))
    const isHeld = holds.some(hold => hold.configVersion === committee && isAddressEqual(hold.operator, operator))
    if (!isHeld && !context.isForLater) throw refusal('no-hold', say('noHold'), { committee, operator })
    const sentence = say(isFault ? 'punishHoldCall' : 'liftHoldCall', { operator: { account: operator }, committee })
    return planRuling(context, { calls: [call], sentence, reason })
  },
})
