import type { Duty, DutyContext, DutyKind } from '@nexus/actions/duty'
import { toDuty } from '@nexus/actions/duty'
import { nameValue } from '@nexus/actions/names'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Message } from '@nexus/kit/message'
import { offerCredits, returnCredits } from '../actions/credits.ts'
import { refundGift, registerAsPerson, strikeDonor } from '../actions/gifts.ts'
import { say } from '../actions/messages.ts'
import {
  adoptResult,
  collectOwed,
  collectPayouts,
  forfeitMilestones,
  lapseRound,
  releaseMilestone,
  tallyRound,
} from '../actions/payouts.ts'
import { recoverTransfer, refundPool, returnTransfer, sendLeftover } from '../actions/pool.ts'
import { postMatch, voidPost } from '../actions/posts.ts'
import {
  acceptApplication,
  acceptRecipient,
  applyToRound,
  disqualifyProject,
  keepRecipient,
  reportProgress,
} from '../actions/projects.ts'
import type { Applicant } from '../chain/applicants.ts'
import { dossierOf } from '../chain/dossier.ts'
import { type RoundPart, roundPage } from '../chain/parts.ts'
import type { RoundTerms } from '../chain/terms.ts'

export const kinds = {
  review: { name: 'round.review', role: 'reviewer', action: acceptApplication, hasOwnForm: true },
  check: { name: 'round.check', role: 'reviewer', action: disqualifyProject, hasOwnForm: true },
  strike: { name: 'round.strike', role: 'reviewer', action: strikeDonor },
  removeGift: { name: 'round.remove-gift', role: 'reviewer', action: refundGift },
  milestone: { name: 'round.milestone', role: 'reviewer', action: releaseMilestone, hasOwnForm: true },
  hold: { name: 'round.hold', role: 'reviewer', action: forfeitMilestones, hasOwnForm: true },
  return: { name: 'round.return', role: 'reviewer', action: returnTransfer, hasOwnForm: true },
  recover: { name: 'round.recover', role: 'reviewer', action: recoverTransfer },
  tally: { name: 'round.tally', role: 'officer', action: tallyRound },
  post: { name: 'round.post', role: 'officer', action: adoptResult, hasOwnForm: true },
  teller: { name: 'round.teller', role: 'officer', action: postMatch, hasOwnForm: true },
  guard: { name: 'round.guard', role: 'reviewer', action: voidPost, hasOwnForm: true },
  lapse: { name: 'round.lapse', role: 'officer', action: lapseRound },
  leftover: { name: 'round.leftover', role: 'officer', action: sendLeftover },
  refundPool: { name: 'round.refund-pool', role: 'holder', action: refundPool },
  rejected: { name: 'round.rejected', role: 'party', action: applyToRound, hasOwnForm: true },
  held: { name: 'round.held', role: 'party', action: reportProgress, hasOwnForm: true },
  object: { name: 'round.object', role: 'party', action: keepRecipient },
  takeOver: { name: 'round.take-over', role: 'party', action: acceptRecipient },
  collect: { name: 'round.collect', role: 'holder', action: collectPayouts },
  refund: { name: 'round.refund', role: 'holder', action: refundGift },
  renew: { name: 'round.renew', role: 'holder', action: registerAsPerson },
  owed: { name: 'round.owed', role: 'holder', action: collectOwed },
  credits: { name: 'round.credits', role: 'clerk', action: offerCredits },
  returnCredits: { name: 'round.return-credits', role: 'clerk', action: returnCredits },
} as const satisfies Record<string, DutyKind>

/** One round, as one account's duties see it. */
export interface RoundContext extends DutyContext {
  part: RoundPart
  terms: RoundTerms
  status: 'open' | 'matched' | 'cancelled'
}

interface RoundDutyFacts {
  task: Message
  ifSilent: Message
  consequence?: Message | undefined
  deadline?: number | null
  /** The application or project that it concerns. */
  about?: Applicant | undefined
  /** Besides the round and the project. These also tell it from others of its kind. */
  input?: Readonly<Record<string, string>>
}

/** A number alone tells nobody which project is meant. A project chooses its own name, so its account stands beside that. */
function withRecipient(task: Message, about: Applicant | undefined): Message {
  const { project } = task.values
  if (!about || typeof project !== 'number') return task
  const named = say('projectPaidTo', {
    project: nameValue(dossierOf(about).name, project),
    recipient: { account: about.recipient },
  })
  return { ...task, values: { ...task.values, project: named } }
}

export function roundDuty(
  { part }: RoundContext,
  kind: DutyKind,
  { task, ifSilent, consequence, deadline = null, about, input = {} }: RoundDutyFacts,
): Duty {
  const project = about && about.projectId !== null && { project: `${about.projectId}` }
  const subject = [part.address, about?.applicant, ...Object.values(input)].filter(Boolean)
  return toDuty(kind, [...new Set(subject)].join(':'), {
    task: withRecipient(task, about),
    ifSilent,
    ...(consequence && { consequence }),
    deadline,
    page: roundPage(part.address, about?.applicant),
    input: { round: part.address, ...project, ...input },
    untrusted: [about && dossierOf(about).name, part.name].filter(Boolean).join(' · ') || undefined,
  })
}

export const roundAt = ({ part }: RoundContext) => ({ address: part.address, abi: quadraticRoundAbi }) as const
