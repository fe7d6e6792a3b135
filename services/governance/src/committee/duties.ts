/** What waits until a committee has its successor. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { amountValue } from '@nexus/kit/message'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { MIN_OPERATORS } from '@nexus/runtime/network/committee'
import { mayHaveIdle, readIdleOperators } from '@nexus/staking/committee/idle'
import {
  type BondLedger,
  findCommittees,
  listNotices,
  readCurrentVersion,
  sinceDeployment,
} from '@nexus/staking/operator-bonds/ledger'
import { say } from '@nexus/staking/operator-bonds/messages'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import type { Address } from 'viem'
import { seatsOf } from '../nvm/own-seat.ts'
import { readSeats } from '../seats.ts'
import { announceCommittee, postBond, proposeCommittee } from './actions.ts'
import type { ProposedCommittee } from './proposed.ts'
import { readStartLimits } from './start.ts'

export const committeeDutyKinds = {
  bond: { name: 'staking.bond', role: 'operator', action: postBond },
  announce: { name: 'staking.announce', role: 'seat', action: announceCommittee },
  succeed: { name: 'staking.succeed', role: 'seat', action: proposeCommittee, hasOwnForm: true },
  replace: { name: 'staking.replace', role: 'seat', action: proposeCommittee, hasOwnForm: true },
} as const satisfies Record<string, DutyKind>

export const holdsSeat = async ({ chain, account }: DutyContext): Promise<boolean> =>
  chain.manifest.governance !== undefined && seatsOf(await readSeats(chain), account).some(({ lapsed }) => !lapsed)

/** For each member, and for whoever paid its last bond. */
export async function findBondDuties(
  { chain, account }: DutyContext,
  { bonds }: BondLedger,
  proposed: readonly ProposedCommittee[],
): Promise<Duty[]> {
  const isOwn = (operator: Address) =>
    operator === account ||
    bonds.findLast(bond => bond.operator === operator && bond.version !== undefined)?.payer === account
  const missing = proposed.flatMap(committee =>
    committee.members.filter(one => one.needsBond && isOwn(one.operator)).map(one => ({ ...committee, ...one })),
  )
  if (missing.length === 0) return []
  const { asset, bondAssets } = await readBondTerms(chain)
  // Two decisions can name one committee. The later deadline counts.
  const distinct = new Map(
    missing.sort((a, b) => a.executeBy - b.executeBy).map(one => [`${one.committeeId}:${one.operator}`, one]),
  )
  return [...distinct].map(([subject, { decision, operator, executeBy }]) => {
    const values = { amount: amountValue(bondAssets, asset), operator: { account: operator } }
    return toDuty(committeeDutyKinds.bond, subject, {
      task: say('bondTask', values),
      headline: say('bondHead', values),
      ifSilent: say('bondSilent'),
      consequence: say('ifUnbonded'),
      deadline: executeBy,
      page: `#/staking/${operator}`,
      input: { decision: decision.id, operator },
    })
  })
}

/** The start that a decision names can end it before the NVM's own deadline. */
export async function findAnnounceDuties(
  context: DutyContext,
  proposed: readonly ProposedCommittee[],
): Promise<Duty[]> {
  const due = proposed.filter(({ state, members }) => state === 'ready' && !members.some(one => one.needsBond))
  const isSeat = due.length > 0 && (await holdsSeat(context))
  return due
    .filter(({ members }) => isSeat || members.some(({ operator }) => operator === context.account))
    .map(({ decision, executeBy }) =>
      toDuty({ ...committeeDutyKinds.announce, role: isSeat ? 'seat' : 'operator' }, decision.id, {
        task: say('announceTask'),
        headline: say('announceHead'),
        ifSilent: say('announceSilent'),
        consequence: say('ifUnannounced'),
        deadline: executeBy,
        page: `#/decision/${decision.id}`,
        input: { decision: decision.id },
      }),
    )
}

/** The committee in force, if it is closed or has notice, and no successor is announced. */
export async function findEndingCommittee({ chain, now }: DutyContext, ledger: BondLedger) {
  const notices = listNotices(chain, ledger)
  const hasFault = ledger.events.some(
    ({ eventName }) => eventName === 'BondSlashed' || eventName === 'DeclaredCulpable',
  )
  if (notices.length === 0 && !hasFault) return undefined
  const registry = { address: chain.manifest.registry, abi: evidenceRegistryAbi } as const
  const [version, closings] = await Promise.all([
    readCurrentVersion(chain),
    readEvents(chain.client, { ...registry, ...sinceDeployment(chain), eventName: 'ConfigurationClosed' }),
  ])
  if (findCommittees(ledger, now, version).next) return undefined
  const isClosed = closings.findLast(({ args }) => args.configVersion === version)?.args.closed ?? false
  const committeeId = ledger.bonds.find(bond => bond.version === version)?.committeeId
  const endsBy = notices.find(notice => notice.committeeId === committeeId)?.endsBy
  if (isClosed) return { version, isClosed: true } as const
  return endsBy === undefined ? undefined : ({ version, isClosed: false, endsBy } as const)
}

export type EndingCommittee = NonNullable<Awaited<ReturnType<typeof findEndingCommittee>>>

/** It ends when a successor is proposed, and comes back if that decision fails. */
export async function findSuccessionDuties(context: DutyContext, ending: EndingCommittee): Promise<Duty[]> {
  if (!(await holdsSeat(context))) return []
  const { version } = ending
  return [
    toDuty(committeeDutyKinds.succeed, `${version}`, {
      task: say(ending.isClosed ? 'succeedClosedTask' : 'succeedNoticeTask', { version }),
      headline: say('succeedHead'),
      ifSilent: say(ending.isClosed ? 'succeedClosedSilent' : 'noticeSilent'),
      consequence: say(ending.isClosed ? 'whileClosed' : 'ifUnsucceeded', { version }),
      deadline: ending.isClosed ? null : ending.endsBy,
      page: '#/decision/new/committee',
      input: {},
    }),
  ]
}

/**
 * Asks the seats to replace idle operators, unless a successor is announced. The prepared committee has the other members. It takes
 * nobody new, because anyone can publish a card.
 */
export async function findReplacementDuties(context: DutyContext, ledger: BondLedger): Promise<Duty[]> {
  const { chain, now } = context
  // The last announcement is the committee in force once it has started.
  const committee = ledger.committees.at(-1)
  if (!committee || !mayHaveIdle(committee, now) || !(await holdsSeat(context))) return []
  const idle = await readIdleOperators(chain, committee, now)
  if (idle.length === 0) return []
  const members = committee.operators.filter(member => !idle.some(({ operator }) => operator === member))
  const start = Math.ceil((await readStartLimits(chain)).safe / DAY) * DAY
  const reason = idle.map(({ operator, since }) => `${operator} has signed nothing since ${formatUtcSeconds(since)}.`)
  return idle.map(({ operator, since }) => {
    const values = { operator: { account: operator }, since: { at: since } }
    return toDuty(committeeDutyKinds.replace, `${committee.version}:${operator}`, {
      task: say(members.length < MIN_OPERATORS ? 'replaceWithNewTask' : 'replaceTask', values),
      headline: say('replaceHead', values),
      ifSilent: say('replaceSilent'),
      deadline: null,
      page: '#/decision/new/committee',
      input: { members: members.join(' '), start: formatUtcSeconds(start), reason: reason.join(' ') },
    })
  })
}
