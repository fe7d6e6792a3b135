/** A seat's duties in the decisions that are open: to vote, to veto in time, and to execute before they expire. */
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { textIn } from '@nexus/kit/published-text'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Hex, isAddressEqual } from 'viem'
import { assessmentIn, MISSING_ASSESSMENT } from '../assessment.ts'
import { readMoney } from '../money.ts'
import type { SeatView } from '../seats.ts'
import { changeLines } from '../watch/lines.ts'
import { describeTable, withMoney } from './act-money.ts'
import { describeAct } from './acts.ts'
import { executeAction, vetoAction, voteAction } from './ballot-actions.ts'
import { readDecisionDescription } from './describe.ts'
import { say } from './messages.ts'
import { parseDecisionId } from './module.ts'
import { canAnswer, choiceOf, type LiveDecision, wouldCast } from './standing.ts'

async function explain(chain: ChainReader, { action }: Duty): Promise<string[]> {
  const decision = await readDecisionDescription(chain, parseDecisionId(`${action.input['decision']}`))
  const { assessment, rationaleUrl } = decision.untrusted
  return [
    ...(decision.isAssessmentMissing ? [`Warning: ${MISSING_ASSESSMENT}.`] : []),
    ...(assessment
      ? [`Read first who could be harmed: ${assessment.url}`, `Its hash must be ${assessment.hash}.`]
      : []),
    ...changeLines(decision),
    ...(rationaleUrl ? [`Seat ${decision.openedBy} says why at: ${rationaleUrl}`] : []),
  ]
}

// The decision's page shows its effects and warnings before any button.
const vote: DutyKind = { name: 'nvm.vote', role: 'seat', action: voteAction, hasOwnForm: true, explain }
const veto: DutyKind = { name: 'nvm.veto', role: 'seat', action: vetoAction, hasOwnForm: true, explain }
const execute: DutyKind = { name: 'nvm.execute', role: 'seat', action: executeAction, hasOwnForm: true, explain }
export const decisionKinds = [vote, veto, execute]

/**
 * At most one duty for each decision.
 * @param canChangeVote whether the module lets the owner vote again
 */
async function findDecisionDuty(
  { chain, account, readItem }: DutyContext,
  seat: SeatView,
  decision: LiveDecision,
  canChangeVote: (id: Hex) => Promise<boolean>,
): Promise<Duty | undefined> {
  const { id, proposal, next, readyAt } = decision
  const choice = choiceOf(decision, seat.seatId)
  async function readTexts(text: 'voteOn' | 'vetoOn' | 'executeOn', task: 'voteTask' | 'vetoTask' | 'executeCall') {
    const money = (await readItem(`the money in decision ${id}`, () => readMoney(chain, decision.calls))) ?? []
    const table = describeTable(decision.calls, money)
    const act = table ?? describeAct(decision.calls)
    return { headline: say(text, { act: table ?? withMoney(act, money) }), task: say(task, { decision: id, act }) }
  }
  const facts = {
    page: `#/decision/${id}`,
    input: { decision: id },
    untrusted: assessmentIn(textIn(proposal.rationaleURI, proposal.rationaleHash) ?? '').reason || undefined,
  }
  if (next.kind === 'vote') {
    if (choice !== undefined || !(await canAnswer(chain, decision, seat))) return undefined
    const ifSilent = say('voteSilent', { yes: next.yesNeeded })
    return toDuty(vote, id, {
      ...facts,
      ...(await readTexts('voteOn', 'voteTask')),
      ifSilent,
      consequence: ifSilent,
      deadline: next.endsAt,
    })
  }
  if (next.kind === 'execute' && (choice === 'yes' || next.vetoesToKill === null)) {
    const texts = await readTexts('executeOn', 'executeCall')
    return toDuty(execute, id, { ...facts, ...texts, ifSilent: say('executeSilent'), deadline: next.endsAt })
  }
  if (next.vetoesToKill === null || choice === 'veto' || choice === 'recuse') return undefined
  if (!(await canAnswer(chain, decision, seat))) return undefined
  if (choice !== undefined && !(isAddressEqual(seat.owner, account) && (await canChangeVote(id)))) return undefined
  // After the delay, the module takes a veto until the decision is executed or expires.
  const isReady = next.kind === 'execute'
  const deadline = isReady ? next.endsAt : (readyAt ?? next.endsAt)
  const ifSilent = say(isReady ? 'vetoReadySilent' : 'vetoSilent', { at: { at: deadline }, vetoes: next.vetoesToKill })
  return toDuty(veto, id, { ...facts, ...(await readTexts('vetoOn', 'vetoTask')), ifSilent, deadline })
}

export async function findDecisionDuties(context: DutyContext, seat: SeatView, live: readonly LiveDecision[]) {
  let trial: Promise<boolean> | undefined
  function canChangeVote(id: Hex): Promise<boolean> {
    trial ??= wouldCast(context.chain, id, seat) // the answer holds for all decisions
    return trial
  }
  const found = await Promise.all(
    live.map(one => context.readItem(`decision ${one.id}`, () => findDecisionDuty(context, seat, one, canChangeVote))),
  )
  return found.filter(duty => duty !== undefined)
}
