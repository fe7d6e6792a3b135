/** An arbiter's duty on a panel. Complaints and hearings have the same. */

import type { Unit } from '@nexus/actions/asset'
import { type Duty, type DutyKind, toDuty } from '@nexus/actions/duty'
import { amountValue, type Message } from '@nexus/actions/message'
import type { SeatView } from '../case.ts'
import type { HearingView } from '../hearing.ts'
import { say } from '../messages.ts'

export type Phase = NonNullable<HearingView['phase']>

/** The complaint or the hearing that a duty is about. */
export interface Matter extends Pick<Duty, 'page'> {
  subject: string
  input: Duty['action']['input']
  name(step: Message): Message
}

export const dutyIn = (
  { subject, page, input, name }: Matter,
  kind: DutyKind,
  part: string,
  { step, ifSilent, deadline }: { step: Message } & Pick<Duty, 'ifSilent' | 'deadline'>,
): Duty => toDuty(kind, `${subject} ${part}`, { task: name(step), ifSilent, deadline, page, input })

export const phaseMessage = ({ kind, commitBy, revealBy }: Phase): Message =>
  kind === 'commit' ? say('waitsVotes', { time: { at: commitBy } }) : say('waitsReveals', { time: { at: revealBy } })

export function seatDuties(
  matter: Matter,
  kinds: { commit: DutyKind; reveal: DutyKind },
  {
    state,
    phase,
    penaltyAssets,
    token,
  }: { state: SeatView['state']; phase: Phase; penaltyAssets: bigint; token: Unit },
): Duty[] {
  const ifSilent = say('silentPanel', { amount: amountValue(penaltyAssets, token) })
  if (state === 'seated' && phase.kind === 'commit')
    return [dutyIn(matter, kinds.commit, 'seat', { step: say('dutyCommit'), ifSilent, deadline: phase.commitBy })]
  if (state !== 'committed') return []
  // The phase is in the ID, so that she is told again when she can reveal.
  const step = phase.kind === 'commit' ? say('dutyRevealLater', { time: { at: phase.commitBy } }) : say('reveal')
  return [dutyIn(matter, kinds.reveal, phase.kind, { step, ifSilent, deadline: phase.revealBy })]
}
