/** What a seat does with a decision that is open. */
import { type ActionCall, type ActionContext, actionCall, defineAction } from '@nexus/actions/action'
import { choiceField, hashField, reasonField, textField } from '@nexus/actions/fields'
import { type Message, refusal, tooEarly } from '@nexus/actions/message'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { hashReason, planReason } from '@nexus/actions/reasons'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import { type BallotFile, readBallot } from '../ballot-file.ts'
import type { GovernedNetwork } from '../contracts.ts'
import type { ChoiceName } from '../decision.ts'
import { readDecision, readWithdrawals } from '../decisions.ts'
import { requireSeat, type SeatView } from '../seats.ts'
import { safeTreasury } from '../treasury/safe.ts'
import { againField, requireNotHeld } from '../treasury/twins.ts'
import { describeAct } from './acts.ts'
import { nextStep } from './describe.ts'
import { isOpenDecision } from './effects.ts'
import { executionCall } from './execute.ts'
import { explainRevert } from './explain-revert.ts'
import { say } from './messages.ts'
import { type OwnSeat, requireInTerm, requireOwnSeat } from './own-seat.ts'
import { planRelays } from './relay.ts'
import { canAnswer, choiceOf, readStanding, wouldCast } from './standing.ts'
import { castCall, planWithdrawal, signBallot, unsignedBallot, type Vote, withCheckedDeadline } from './vote.ts'

const MAX_BALLOT_LENGTH = 200_000

const decision = hashField(say('decision'))
const reason = reasonField(say('reason'))

export const voteCall = (
  call: PlannedCall,
  { decisionId, seatId, choice }: Pick<BallotFile, 'decisionId' | 'seatId' | 'choice'>,
): ActionCall => ({ ...call, sentence: say('voteCall', { seat: seatId, decision: decisionId, choice: say(choice) }) })

/** @throws Refusal `usage` */
export function parseJson(field: Message, text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw refusal('usage', say('badJson', { field }))
  }
}

/** Says why the module would refuse the vote. @throws Refusal `seat-lapsed`, `would-revert` */
async function requireVotable(chain: ChainReader, decisionId: Hex, seat: SeatView, isSigned: boolean) {
  const refuse = (why: Message) => refusal('would-revert', why, { reason: null, args: [] })
  requireInTerm(seat)
  const standing = await readStanding(chain, decisionId)
  if (!isOpenDecision(standing.state)) throw refuse(say('isOver'))
  if (!(await canAnswer(chain, standing, seat))) throw refuse(say('tooNew', { seat: seat.seatId }))
  if (choiceOf(standing, seat.seatId) === undefined) return standing
  if (isSigned) throw refuse(say('hasVoted', { seat: seat.seatId }))
  if (!(await wouldCast(chain, decisionId, seat))) throw refuse(say('keepsFirst', { seat: seat.seatId }))
  return standing
}

/** A signed ballot hashes a reason that is all hex as bytes, so its text could not be found by that hash. */
export const planBallotReason = (network: GovernedNetwork, { rationale, rationaleHash }: BallotFile) =>
  planReason(network, rationale !== null && hashReason(rationale) === rationaleHash ? rationale : undefined)

interface BallotOptions {
  publishesReason: boolean
  /** Of a signed ballot. */
  deadlineAt?: number | undefined
}

/** The calls of one vote, for forms, commands and the SDK. With a holder, it signs the ballot. */
export async function planBallot(
  network: GovernedNetwork,
  { seat, holder }: OwnSeat,
  vote: Vote,
  options: BallotOptions,
) {
  const { publishesReason, deadlineAt } = options
  const unsigned = unsignedBallot(network, seat, vote)
  const ballot = holder
    ? await signBallot(await withCheckedDeadline(network, unsigned, deadlineAt), holder)
    : { ...unsigned, ...(publishesReason && { rationaleHash: hashReason(vote.rationale) }) }
  const sending = holder
    ? (await planRelays(network, [{ ballot, where: 'the ballot' }])).flatMap(({ calls }) => calls)
    : [castCall(network, ballot)]
  const published = publishesReason ? await planBallotReason(network, ballot) : { calls: [], warnings: [] }
  const calls = [...sending.map(call => voteCall(call, ballot)), ...published.calls]
  return { calls, warnings: published.warnings, ballot }
}

/** Checks a vote before it is signed. @returns the end that its ballot needs, if the seat has withdrawn one */
export async function readEndOfSignedVote(chain: ChainReader, decisionId: Hex, seat: SeatView) {
  const { expiresAt } = await requireVotable(chain, decisionId, seat, true)
  const withdrawals = await readWithdrawals(chain, decisionId, seat.seatId)
  return withdrawals > 0 ? { deadline: expiresAt, withdrawals } : undefined
}

async function planVote(context: ActionContext, decisionId: Hex, choice: ChoiceName, rationale: string) {
  const { chain } = context
  const own = await requireOwnSeat(context)
  if (!own.holder) await requireVotable(chain, decisionId, own.seat, false)
  const deadlineAt = own.holder ? (await readEndOfSignedVote(chain, decisionId, own.seat))?.deadline : undefined
  return planBallot(chain, own, { decisionId, choice, rationale }, { publishesReason: true, deadlineAt })
}

export const voteAction = defineAction({
  name: 'nvm.vote',
  title: say('vote'),
  about: say('voteAbout'),
  who: say('bySeat'),
  done: say('voteDone'),
  fields: {
    decision,
    choice: choiceField(say('choice'), {
      yes: say('yes'),
      no: say('no'),
      abstain: say('abstain'),
      veto: say('veto'),
      recuse: say('recuse'),
    }),
    reason,
  },
  plan: (context, input) => planVote(context, input.decision, input.choice, input.reason),
})

export const vetoAction = defineAction({
  name: 'nvm.veto',
  title: say('vetoTitle'),
  about: say('vetoAbout'),
  who: say('bySeat'),
  done: say('voteDone'),
  fields: { decision, reason },
  plan: (context, input) => planVote(context, input.decision, 'veto', input.reason),
})

export const relayAction = defineAction({
  name: 'nvm.relay',
  title: say('relay'),
  about: say('relayAbout'),
  who: say('byAnyone'),
  done: say('voteDone'),
  fields: { ballot: textField(say('ballot'), MAX_BALLOT_LENGTH) },
  async plan({ chain }, input) {
    const where = 'the ballot'
    const ballot = await readBallot(parseJson(say('ballot'), input.ballot), where)
    await requireVotable(chain, ballot.decisionId, await requireSeat(chain, ballot.seatId), true)
    const [plans, published] = await Promise.all([
      planRelays(chain, [{ ballot, where }]),
      planBallotReason(chain, ballot),
    ])
    const calls = plans.flatMap(plan => plan.calls).map(call => voteCall(call, ballot))
    return { calls: [...calls, ...published.calls], warnings: published.warnings }
  },
})

export const withdrawAction = defineAction({
  name: 'nvm.withdraw',
  title: say('withdraw'),
  about: say('withdrawAbout'),
  who: say('bySeat'),
  done: say('withdrawDone'),
  fields: { decision },
  async plan(context, input) {
    const { seat, holder } = await requireOwnSeat(context)
    const { call, ...facts } = await planWithdrawal(context.chain, seat, input.decision, holder)
    const sentence = say('withdrawCall', { seat: seat.seatId, decision: input.decision })
    return { calls: [{ ...call, sentence }], ...facts }
  },
})

export const executeAction = defineAction({
  name: 'nvm.execute',
  title: say('execute'),
  about: say('executeAbout'),
  who: say('byAnyone'),
  done: say('executeDone'),
  fields: { decision, again: againField },
  async plan(context, input) {
    const { chain } = context
    const view = await readDecision(chain, input.decision)
    const call = executionCall(chain, { ...view, decisionId: view.id })
    const next = nextStep(view)
    if (next?.kind !== 'execute')
      await explainRevert(context, call, details =>
        next?.kind === 'wait'
          ? tooEarly('would-revert', say('notBefore', { at: { at: next.endsAt } }), details)
          : refusal('would-revert', say('notReady'), details),
      )
    if (!input.again) await requireNotHeld(safeTreasury(chain), view)
    const sentence = say('executeCall', { decision: view.id, act: describeAct(view.calls) })
    return { calls: [actionCall(sentence, call)] }
  },
})
