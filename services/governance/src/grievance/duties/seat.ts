/** An arbiter's duty on a panel. Complaints and hearings have the same. */

import type { Unit } from '@nexus/actions/asset'
import { type Duty, type DutyKind, toDuty } from '@nexus/actions/duty'
import { amountValue, type Message } from '@nexus/kit/message'
import type { SeatView } from '../case.ts'
import type { HearingView } from '../hearing.ts'
import { say } from '../messages.ts'

export type Phase = NonNullable<HearingView['phase']>

/** The complaint or the hearing that a duty is about. */
export interface Matter extends Pick<Duty, 'page'> {
  subject: string
  input: Duty['action']['input']
  /** Such as "complaint 7", for a headline. */
  title: Message
  name(step: Message): Message
}

type StepFacts = { step: Message } & Pick<Duty, 'ifSilent' | 'deadline'> & {
    /** Default: the step, and the matter. */
    headline?: Message
    consequence?: Message | undefined
  }

export const dutyIn = (
  { subject, page, input, title, name }: Matter,
  kind: DutyKind,
  part: string,
  { step, headline = say('headStep', { step, matter: title }), consequence, ...facts }: StepFacts,
): Duty =>
  toDuty(kind, `${subject} ${part}`, {
    task: name(step),
    headline,
    ...facts,
    ...(consequence && { consequence }),
    page,
    input,
  })

/** Tells a party of a step that others take. */
export const followDuty = (matter: Matter, kind: DutyKind, part: string, step: Message): Duty =>
  dutyIn(matter, kind, part, {
    step,
    headline: say('headFollow', { matter: matter.title }),
    ifSilent: say('silentFollow'),
    consequence: say('whileOthersAct', { step }),
    deadline: null,
  })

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
  const amount = amountValue(penaltyAssets, token)
  const ifSilent = say('silentPanel', { amount })
  const named = { matter: matter.title }
  if (state === 'seated' && phase.kind === 'commit')
    return [
      dutyIn(matter, kinds.commit, 'seat', {
        step: say('dutyCommit'),
        headline: say('headCommit', named),
        ifSilent,
        deadline: phase.commitBy,
      }),
    ]
  if (state !== 'committed') return []
  // The phase is in the ID, so that she is told again when she can reveal.
  const time = { at: phase.commitBy }
  const words =
    phase.kind === 'commit'
      ? { step: say('dutyRevealLater', { time }), consequence: say('ifUnopened', { time, amount }) }
      : { step: say('reveal') }
  return [
    dutyIn(matter, kinds.reveal, phase.kind, {
      ...words,
      headline: say('headReveal', named),
      ifSilent,
      deadline: phase.revealBy,
    }),
  ]
}
