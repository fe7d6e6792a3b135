import type { DeclaredAction } from '@nexus/actions/action'
import type { DutyKind, DutyRole } from '@nexus/actions/duty'
import { advanceCase } from '../actions/advance.ts'
import { releaseBond } from '../actions/bond.ts'
import { advanceHearing, commitVote, revealVote } from '../actions/hearing.ts'
import { apologise, collectOwed, proceedAgainstComponent, proveCorrection } from '../actions/orders.ts'
import { commitRuling, revealRuling } from '../actions/panel.ts'
import { answerCase, appealCase, handOverWords, settleCase } from '../actions/parties.ts'
import { enlistArbiter, joinRegister, leaveRegister, releaseStake, topUpStake } from '../actions/register.ts'

const kindOf = (role: DutyRole, action: DeclaredAction, name = action.name): DutyKind => ({ name, role, action })
const withOwnForm = (kind: DutyKind): DutyKind => ({ ...kind, hasOwnForm: true })

export const kinds = {
  answer: withOwnForm(kindOf('party', answerCase)),
  settle: withOwnForm(kindOf('party', settleCase)),
  handOver: withOwnForm(kindOf('party', handOverWords)),
  appeal: withOwnForm(kindOf('party', appealCase)),
  advance: withOwnForm(kindOf('party', advanceCase)),
  /** Tells a party of a step that others take. */
  follow: withOwnForm(kindOf('party', advanceCase, 'complaint.follow')),
  apologise: kindOf('party', apologise),
  correct: kindOf('party', proveCorrection),
  proceed: kindOf('party', proceedAgainstComponent),
  collect: kindOf('holder', collectOwed),
  releaseBond: kindOf('party', releaseBond),
  commit: { ...withOwnForm(kindOf('arbiter', commitRuling)), command: 'complaint commit' },
  reveal: { ...withOwnForm(kindOf('arbiter', revealRuling)), command: 'complaint reveal' },
  commitVote: { ...withOwnForm(kindOf('arbiter', commitVote)), command: 'dispute commit' },
  revealVote: { ...withOwnForm(kindOf('arbiter', revealVote)), command: 'dispute reveal' },
  advanceHearing: withOwnForm(kindOf('party', advanceHearing)),
  followHearing: withOwnForm(kindOf('party', advanceHearing, 'complaint.followHearing')),
  join: withOwnForm(kindOf('arbiter', joinRegister)),
  rejoin: kindOf('arbiter', joinRegister, 'complaint.rejoin'),
  topUp: kindOf('arbiter', topUpStake),
  enlist: kindOf('arbiter', enlistArbiter),
  releaseStake: kindOf('arbiter', releaseStake),
  credential: withOwnForm(kindOf('arbiter', leaveRegister, 'complaint.credential')),
}

/** The ID of the duty to hand words to this panel. A page remembers under it that this was done. */
export const handOverId = (caseId: bigint, instance: number): string => `${kinds.handOver.name}:${caseId}.${instance}`

export const casePage = (caseId: bigint): string => `#/complaint/${caseId}`
export const ARBITERS_PAGE = '#/complaint/arbiters'
export const BOND_PAGE = '#/complaint/bond'
