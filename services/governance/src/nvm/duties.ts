/** The duties of the seats, and of those whom the commons and the registry of components owe a word. */
import type { Duty, DutyArea, DutyContext } from '@nexus/actions/duty'
import { giveToCommons, lapseAward, redirectAward, revokeStream, takeTransfer } from '../commons/actions.ts'
import { findRulingDuties, rulingKinds } from '../commons/costly-rulings.ts'
import { commonsKinds, findCommonsDuties } from '../commons/duties.ts'
import { commentOnNip, submitNip, withdrawNip } from '../nips/actions.ts'
import { resumeEvidence, stopEvidence } from '../registry/actions.ts'
import { componentKindsOfDuty, findComponentDuties } from '../registry/duties.ts'
import { readSeats } from '../seats.ts'
import { fundSafe } from '../treasury/fund.ts'
import { arbitersKind, findArbiterDuties, revokeArbiterAction } from './arbiters.ts'
import { relayAction, withdrawAction } from './ballot-actions.ts'
import { consentKinds, findConsentDuties } from './consents.ts'
import { decisionKinds, findDecisionDuties } from './decision-duties.ts'
import { findAdminListingDuties, findListingDuties, listingKinds } from './listing.ts'
import { say } from './messages.ts'
import { seatsOf } from './own-seat.ts'
import { nameStandInAction } from './seat-actions.ts'
import { findAnnouncementDuties, findReplacementDuties, findTermDuties, seatKinds } from './seat-duties.ts'
import { type Queue, readQueue } from './standing.ts'
import { endSalesAction, extendPauseAction, findPauseDuties, pauseKind } from './stops.ts'

const NO_DECISIONS: Queue = { live: [], killed: [] }

/** Reads lists side by side. One that cannot be read hides no other. */
async function readAll({ readItem }: DutyContext, lists: Record<string, () => Promise<Duty[]>>): Promise<Duty[]> {
  const found = await Promise.all(Object.entries(lists).map(([item, read]) => readItem(item, read)))
  return found.flatMap(duties => duties ?? [])
}

async function findGovernanceDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account, now, readItem } = context
  const hasNvm = chain.manifest.governance !== undefined
  const seats = hasNvm ? ((await readItem('the seats', () => readSeats(chain))) ?? []) : []
  const [seat] = seatsOf(seats, account)
  // A seat whose term is over neither votes nor proposes. It stays an owner of the Safe.
  const active = seat?.lapsed ? undefined : seat
  const reading = active && readItem('the list of decisions', () => readQueue(chain, now, readItem))
  const queue = async () => (await reading) ?? NO_DECISIONS
  return readAll(context, {
    'the components': async () => findComponentDuties(context, active ? await queue() : null),
    ...(hasNvm && { 'the replacement of seats': () => findReplacementDuties(context, seat) }),
    ...(!hasNvm && { 'the unlisted pools': () => findAdminListingDuties(context) }),
    ...(seat && { 'the list of announcements': () => findAnnouncementDuties(context) }),
    ...(active && {
      'the votes': async () => findDecisionDuties(context, active, (await queue()).live),
      'the terms': async () => findTermDuties(context, active, seats, await queue()),
      'the proposals of rails': async () => findConsentDuties(context, await queue()),
      'the list of complaints': () => findRulingDuties(context),
      'the arbiters': async () => findArbiterDuties(context, await queue()),
      'the unlisted pools': async () => findListingDuties(context, seats, await queue()),
      'the stops': () => findPauseDuties(context),
    }),
  })
}

const kinds = [
  ...decisionKinds,
  ...seatKinds,
  pauseKind,
  arbitersKind,
  ...listingKinds,
  ...consentKinds,
  ...rulingKinds,
  ...commonsKinds,
  ...componentKindsOfDuty,
]

export const nvmDuties: DutyArea = {
  title: say('area'),
  kinds,
  actions: [
    ...new Set(kinds.map(({ action }) => action)),
    fundSafe,
    relayAction,
    revokeArbiterAction,
    withdrawAction,
    nameStandInAction,
    extendPauseAction,
    endSalesAction,
    redirectAward,
    lapseAward,
    revokeStream,
    takeTransfer,
    giveToCommons,
    submitNip,
    commentOnNip,
    withdrawNip,
    stopEvidence,
    resumeEvidence,
  ],
  findDuties: context =>
    readAll(context, {
      'the NVM': () => findGovernanceDuties(context),
      'the commons': () => findCommonsDuties(context),
    }),
}
