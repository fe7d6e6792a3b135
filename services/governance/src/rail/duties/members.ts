/** What memberships that begin and end ask of a member. */

import { type Duty, type DutyContext, toDuty } from '@nexus/actions/duty'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { readEvents } from '@nexus/runtime/events/read'
import type { Rail } from '../../contracts.ts'
import { type LoggedProposal, type Membership, railsBy } from '../activity.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { say } from '../messages.ts'
import { readJoinRequests } from '../requests.ts'
import { kinds } from './kinds.ts'

/** One duty for each rail, however many accounts ask, so that a flood of requests is one notice. */
export async function findRequestDuties(
  { chain, now }: DutyContext,
  rails: readonly Rail[],
  memberships: readonly Membership[],
  proposals: readonly LoggedProposal[],
): Promise<Duty[]> {
  const requests = await readJoinRequests(chain, rails, { memberships, proposals, now })
  return rails.flatMap(rail => {
    const waiting = requests.filter(one => one.rail === rail && one.proposalId === null)
    const [oldest] = waiting
    if (!oldest) return []
    const { account, askedAt, lapsesAt } = oldest
    const named = nameOf(rail)
    const isOnly = waiting.length === 1
    return toDuty(kinds.admit, `${rail.id}:${Math.floor(askedAt / 86_400)}`, {
      task: isOnly
        ? say('admitTask', { ...named, account: { account } })
        : say('admitManyTask', { ...named, count: waiting.length }),
      ifSilent: say('admitSilent'),
      deadline: lapsesAt,
      page: `#/proposal/${rail.id}/new/admit`,
      input: isOnly ? { ...numberOf(rail), accounts: account } : numberOf(rail),
    })
  })
}

/** A delegate keeps the votes of others when its membership ends. Who delegates to it afterwards has chosen that. */
export async function findDepartureDuties(
  { chain, account }: DutyContext,
  rails: readonly Rail[],
  memberships: readonly Membership[],
): Promise<Duty[]> {
  const departed = memberships.filter(({ rail, isMember }) => !isMember && rails.includes(rail))
  if (departed.length === 0) return []
  const delegations = await readEvents(chain.client, {
    address: rails.map(({ membership }) => membership),
    abi: railMembershipAbi,
    eventName: 'SharesDelegated',
    args: { account },
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  const railAt = railsBy(rails, 'membership')
  const newest = new Map(delegations.map(event => [railAt(event.address), event]))
  return departed.flatMap(({ rail, account: delegate, changedAtBlock }) => {
    const delegation = newest.get(rail)
    if (!delegation?.args.delegates.includes(delegate) || delegation.blockNumber > changedAtBlock) return []
    const own = memberships.find(one => one.rail === rail && one.account.toLowerCase() === account.toLowerCase())
    if (own && own.changedAtBlock > delegation.blockNumber) return [] // it ended with an earlier membership
    return toDuty(kinds.reclaim, `${rail.id}:${delegate}`, {
      task: say('reclaimTask', { ...nameOf(rail), account: { account: delegate } }),
      ifSilent: say('reclaimSilent'),
      deadline: null,
      page: `#/rail/${rail.id}`,
      input: numberOf(rail),
    })
  })
}
