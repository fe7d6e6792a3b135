/** The duties and the actions of funding rounds. */
import type { Duty, DutyArea, DutyContext } from '@nexus/actions/duty'
import type { Address } from 'viem'
import { giveToProjects, withdrawGift } from '../actions/gifts.ts'
import { say } from '../actions/messages.ts'
import { fundPool } from '../actions/pool.ts'
import { cancelRound, endHold, holdPayouts, openRound } from '../actions/powers.ts'
import { leaveRound, proposeRecipient, rejectApplication } from '../actions/projects.ts'
import { roundsOn } from '../chain/network.ts'
import { hasPart, hasStep, type RoundPart, readAllRoundParts } from '../chain/parts.ts'
import { readTerms } from '../chain/terms.ts'
import { findClerkDuties } from './clerk.ts'
import { findOwed, findRefunds, findRenewal, findTakeOver } from './donor.ts'
import { kinds } from './kinds.ts'
import { findFunderDuties, findOrganiserDuties } from './organiser.ts'
import { findOwnerDuties } from './owner.ts'
import { findPostDuties } from './posts.ts'
import { findReviewerDuties } from './reviewer.ts'

const finders = {
  review: findReviewerDuties,
  match: findOrganiserDuties,
  post: findPostDuties,
  pool: findFunderDuties,
  projects: findOwnerDuties,
  refunds: findRefunds,
  registration: findRenewal,
  'failed payments': findOwed,
  credits: findClerkDuties,
}

async function findRoundDuties(context: DutyContext, part: RoundPart): Promise<Duty[]> {
  const { chain, readItem } = context
  const status = hasStep(part, 'RoundCancelled') ? 'cancelled' : hasStep(part, 'RoundMatched') ? 'matched' : 'open'
  if (!hasPart(part) && (status !== 'open' || !hasStep(part, 'ProjectAccepted'))) return []
  const terms = await readItem(`round ${part.address}`, () => readTerms(roundsOn(chain), part.address))
  if (!terms) return []
  const found = Object.entries({ ...(hasPart(part) && finders), 'new wallet': findTakeOver }).map(([name, find]) =>
    readItem(`the ${name} of round ${part.address}`, () => find({ ...context, part, terms, status })),
  )
  return (await Promise.all(found)).flatMap(duties => duties ?? [])
}

/** @param findBodies picks the reviewers in whose decisions the account takes part. Funding knows neither rails nor seats */
export const createRoundArea = (
  findBodies: (context: DutyContext, reviewers: readonly Address[]) => Promise<readonly Address[]>,
): DutyArea => ({
  title: say('area'),
  kinds: Object.values(kinds),
  actions: [
    ...new Set(Object.values(kinds).map(({ action }) => action)),
    openRound,
    fundPool,
    rejectApplication,
    leaveRound,
    proposeRecipient,
    giveToProjects,
    withdrawGift,
    holdPayouts,
    endHold,
    cancelRound,
  ],
  async findDuties(context) {
    const { chain, account, readItem } = context
    const parts = await readAllRoundParts(
      chain,
      account,
      async reviewers => (await readItem('who reviews the rounds', () => findBodies(context, reviewers))) ?? [],
    )
    return (await Promise.all(parts.map(part => findRoundDuties(context, part)))).flat()
  },
})
