/** The duties of the members of rails, of their delegates and envoys, of guardians, and of the managers of plans. */

import { type Duty, type DutyArea, type DutyContext, toDuty } from '@nexus/actions/duty'
import { amountValue } from '@nexus/kit/message'
import type { Rail } from '../../contracts.ts'
import { adminConsentKinds, findAdminConsentDuties } from '../../nvm/consents.ts'
import { type LoggedProposal, mayBeOpen, readLoggedProposals } from '../activity.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { ask, leave, withdrawRequest } from '../declared/membership.ts'
import { remove } from '../declared/propose.ts'
import { requestRecovery } from '../declared/recovery.ts'
import { fund } from '../declared/treasury.ts'
import { say } from '../messages.ts'
import { findDebtors, planListedFetching } from '../owed.ts'
import { isVoter, type Part, readParts } from '../parts.ts'
import { hasVoteToken } from '../roster.ts'
import { findFailureDuties } from './failures.ts'
import { findGovernorDuties } from './governor.ts'
import { kinds } from './kinds.ts'
import { findDepartureDuties, findRequestDuties } from './members.ts'
import { findPayeeDuties } from './payees.ts'
import { findProposalDuties } from './proposals.ts'
import { findRecoveryDuties } from './recoveries.ts'

const joined = async (found: readonly Promise<Duty[] | undefined>[]): Promise<Duty[]> =>
  (await Promise.all(found)).flatMap(duties => duties ?? [])

async function findMoneyDuties(context: DutyContext, rails: readonly Rail[], proposals: readonly LoggedProposal[]) {
  const { chain, readItem } = context
  const found = (await findDebtors(chain, rails, proposals)).map(async ({ rail, source }) => {
    const due = await readItem(`what ${source} owes rail ${rail.id}`, () => planListedFetching(chain, { rail, source }))
    if (!due) return []
    const duty = toDuty(kinds.collect, `${rail.id}:${source}`, {
      task: say('fetchTask', { ...nameOf(rail), amount: amountValue(due.assets, due.asset) }),
      ifSilent: say('fetchSilent'),
      deadline: null,
      page: `#/rail/${rail.id}`,
      input: { ...numberOf(rail), source },
    })
    return [duty]
  })
  return joined(found)
}

async function findMemberDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account, now, readItem } = context
  const { parts, memberships } = await readParts(chain, account, readItem)
  if (parts.length === 0) return []
  const railsWhere = (isWanted: (part: Part) => boolean) => parts.filter(isWanted).map(({ rail }) => rail)
  const proposals = await readLoggedProposals(chain, railsWhere(Boolean))
  const ofProposals = parts.flatMap(part =>
    proposals
      .filter(proposal => proposal.rail === part.rail && mayBeOpen(proposal, now))
      .map(proposal =>
        readItem(`proposal ${proposal.created.proposalId} of rail ${part.rail.id}`, () =>
          findProposalDuties(context, part, proposal),
        ),
      ),
  )
  const proposing = railsWhere(({ votes }) => votes > 0n)
  const delegating = railsWhere(({ rail, isMember }) => isMember && !hasVoteToken(rail))
  return joined([
    ...ofProposals,
    readItem('the governors of rails', () => findGovernorDuties(context, railsWhere(isVoter), proposals)),
    readItem('the failed proposals', () => joined(proposals.map(one => findFailureDuties(context, one, proposals)))),
    readItem('the recoveries of rails', () => findRecoveryDuties(context, parts)),
    readItem('the requests to join', () => findRequestDuties(context, proposing, memberships, proposals)),
    readItem('the delegations', () => findDepartureDuties(context, delegating, memberships)),
    readItem('the money of rails', () => findMoneyDuties(context, railsWhere(isVoter), proposals)),
  ])
}

const allKinds = [...Object.values(kinds), ...adminConsentKinds]
const ofDuties = new Set(allKinds.map(({ action }) => action))

export const railArea: DutyArea = {
  title: say('area'),
  kinds: allKinds,
  actions: [...ofDuties, remove, ask, withdrawRequest, leave, requestRecovery, fund],
  findDuties: context =>
    joined([
      findMemberDuties(context),
      context.readItem('the consents', () => findAdminConsentDuties(context)),
      context.readItem('the payees of plans', () => findPayeeDuties(context)),
    ]),
}
