/** The duties in one complaint. */

import type { Unit } from '@nexus/actions/asset'
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { amountValue, type Message } from '@nexus/kit/message'
import { isAddressEqual } from 'viem'
import { caseStepOf } from '../actions/advance.ts'
import { onCase } from '../actions/fields.ts'
import { caseStates, seatStates } from '../case.ts'
import { grievanceContracts } from '../contracts.ts'
import { closedMessage, outcomeMessage, rulingMessage } from '../history.ts'
import { say } from '../messages.ts'
import { readCaseProgress } from '../progress.ts'
import { deskTerms } from '../terms.ts'
import { casePage, kinds } from './kinds.ts'
import type { OwnCase } from './parts.ts'
import { dutyIn, followDuty, type Matter, phaseMessage, seatDuties } from './seat.ts'

/** The parties are told of a complaint's end for this long. */
const OUTCOME_SECONDS = 7 * 86_400

const matterOf = (caseId: bigint, instance?: number): Matter => ({
  subject: instance ? `${caseId}.${instance}` : `${caseId}`,
  page: casePage(caseId),
  input: { caseId: `${caseId}` },
  title: say('theCase', { id: `${caseId}` }),
  name: step => onCase(caseId, step),
})

export async function findOpenCaseDuties(
  { chain, account, now }: DutyContext,
  own: OwnCase,
  token: Unit,
): Promise<Duty[]> {
  const { caseId } = own
  const { rail, panels } = grievanceContracts(chain)
  const found = await chain.client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] })
  const { instance, deadline, drawBlock, claimedAssets } = found
  const state = caseStates[found.state] ?? 'none'
  if (state === 'closed') return []
  const [{ terms }, { isDue, phase }, seats] = await Promise.all([
    deskTerms(chain, found.termsVersion),
    readCaseProgress(chain, { caseId, state, instance, deadline, drawBlock }, now),
    state === 'hearing'
      ? chain.client.readContract({ ...panels, functionName: 'seatsOf', args: [caseId, instance] })
      : [],
  ])
  const matter = matterOf(caseId, instance)
  if (!own.isParty) {
    const seat = seats.find(({ arbiter }) => isAddressEqual(arbiter, account))
    const seatState = seat && seatStates[seat.state]
    return seatState && phase
      ? seatDuties(matter, kinds, { state: seatState, phase, penaltyAssets: terms.penaltyAssets, token })
      : []
  }

  const id = `${caseId}`
  const time = { at: deadline }
  const claim = { amount: amountValue(claimedAssets, token), respondent: { account: found.respondent } }
  /** A complaint can ask for other remedies than money. */
  const ifClaimed = (name: 'ifUnanswered' | 'ifUnsettled' | 'ifNoWords' | 'ifUndrawn' | 'ifStalled') =>
    claimedAssets > 0n && { consequence: say(name, claim) }
  const duty = (
    kind: DutyKind,
    words: Pick<Duty, 'task' | 'headline' | 'ifSilent' | 'consequence'>,
    until = deadline,
  ) => [toDuty(kind, matter.subject, { ...words, deadline: until, page: matter.page, input: matter.input })]
  const follow = (part: string, step: Message) => [followDuty(matter, kinds.follow, part, step)]
  if (isDue) {
    const firstDrawBy = found.filedAt + terms.answerSeconds + terms.mediationSeconds + terms.drawSeconds
    const drawBy = state === 'drawing' ? deadline : state === 'answering' || state === 'mediating' ? firstDrawBy : 0
    const step = caseStepOf({ state }, now >= deadline)
    const silence =
      now < drawBy
        ? { ifSilent: say('silentDraw'), ...ifClaimed('ifUndrawn'), deadline: drawBy }
        : { ifSilent: say('silentStall'), ...ifClaimed('ifStalled'), deadline: null }
    return [dutyIn(matter, kinds.advance, state, { step, ...silence })]
  }
  if (state === 'answering')
    return own.isRespondent
      ? duty(kinds.answer, {
          task: say('dutyAnswer', { id, amount: claim.amount }),
          headline: say('headAnswer', { id }),
          ifSilent: say('silentAnswer'),
          ...ifClaimed('ifUnanswered'),
        })
      : follow(state, say('waitsAnswer', { time }))
  if (state === 'mediating')
    return duty(kinds.settle, {
      task: say('dutySettle', { id }),
      headline: say('headSettle', { id }),
      ifSilent: say('silentSettle'),
      ...ifClaimed('ifUnsettled'),
    })
  if (state === 'appealable') {
    const ruling = rulingMessage(found.ruling, claimedAssets, token)
    return duty(kinds.appeal, {
      task: say('dutyAppeal', { id, ruling }),
      headline: say('headAppeal', { id }),
      ifSilent: say('silentAppeal'),
      consequence: say('ifNoAppeal', { ruling, respondent: claim.respondent }),
    })
  }
  if (!phase) return follow(state, say('waitsNumber', { time }))
  const holdsClaim = isAddressEqual(account, found.filer) || (found.takenOver && own.isComplaining)
  if (phase.kind === 'commit' && (holdsClaim || (own.isRespondent && found.answered))) {
    const task = say(holdsClaim ? 'dutyClaim' : 'dutyReply', { id })
    const words = { task, headline: say('headWords', { id }), ifSilent: say('silentWords'), ...ifClaimed('ifNoWords') }
    return duty(kinds.handOver, words, phase.commitBy)
  }
  return follow(phase.kind, phaseMessage(phase))
}

/** The respondent apologises and corrects. The complaining side proceeds against a component. */
export const orderDuties = ({ caseId, orders, isRespondent, isComplaining }: OwnCase): Duty[] =>
  orders.flatMap(({ kind, until }) => {
    if (kind === 'compensation' || !(kind === 'component' ? isComplaining : isRespondent)) return []
    const name = ({ apology: 'apologise', correction: 'correct', component: 'proceed' } as const)[kind]
    const ifSilent = say(kind === 'component' ? 'silentProceed' : 'silentOrder')
    return dutyIn(matterOf(caseId), kinds[name], 'order', { step: say(name), ifSilent, deadline: until })
  })

/** It asks for the times of blocks from the newest closing back, and stops at the first old one. */
export async function findOutcomes(
  { chain, now }: DutyContext,
  cases: readonly OwnCase[],
  token: Unit,
): Promise<Duty[]> {
  const closings = cases.flatMap(({ caseId, closed, isParty }) => (isParty && closed ? { ...closed, caseId } : []))
  const duties: Duty[] = []
  for (const { caseId, blockNumber, outcome, paidAssets, dueAssets } of closings.sort((a, b) =>
    Number(b.blockNumber - a.blockNumber),
  )) {
    const { timestamp } = await chain.client.getBlock({ blockNumber })
    if (now >= Number(timestamp) + OUTCOME_SECONDS) break
    const [matter, step, assets] = [matterOf(caseId), closedMessage(outcome), paidAssets + dueAssets]
    duties.push(
      dutyIn(matter, kinds.follow, 'closed', {
        step,
        headline: say('headEnded', { id: `${caseId}`, outcome: outcomeMessage(outcome) }),
        ifSilent: say('silentFollow'),
        consequence: assets > 0n ? say('endedWith', { amount: amountValue(assets, token) }) : say('silentFollow'),
        deadline: null,
      }),
    )
  }
  return duties
}
