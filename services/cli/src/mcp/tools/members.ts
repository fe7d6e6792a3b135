/** What a member asks about her rail, her cover and the seats. */

import { describeHeldCovers } from '@nexus/cover/onchain/pools/holdings'
import type { Rail } from '@nexus/governance/contracts'
import { readSeatsWithStandIns } from '@nexus/governance/lost-seats'
import { readBudget } from '@nexus/governance/rail/budget'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { listRails } from '@nexus/governance/rail/list'
import { findRail, readRail } from '@nexus/governance/rail/read'
import { readRecovery } from '@nexus/governance/rail/recovery'
import { endTogether } from '@nexus/governance/seats'
import { z } from 'zod'
import { commandLines } from '../../shared/command-lines.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { parseAddress } from '../../shared/suite.ts'
import { othersName, othersWords } from '../others-words.ts'
import { own } from '../own-words.ts'
import { nextPage, pageOfLists, readPage, skipInput, UNREADABLE } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, assetOfPool, formatUtcSeconds, nextText, ownAsset, recoveryText } from '../wording.ts'
import { offerAnswer } from './pool-cover.ts'

const MAX_RAILS = 20

export const showRails = tool({
  name: 'show_rails',
  title: 'Show rails',
  description:
    'Without a number, lists the rails (local DAOs, such as a city) with the budget that each has left. With one, also gives its voting rules, funding rounds, endorsed pools and members, and any recovery of its quorum.',
  input: z.object({
    rail: z.string().optional().describe('Number of a rail'),
    skip: skipInput('rails, or entries of one rail'),
  }),
  answer: ({ rail, skip }, world) =>
    world.onChain(async network => {
      if (rail !== undefined) return oneRail(network, await findRail(network, rail), skip)
      const all = await listRails(network)
      const rails = await readPage(
        all.slice(skip, skip + MAX_RAILS),
        ({ id }) => ({ rail: id }),
        one => railSummary(network, one),
      )
      return { total: all.length, rails, ...nextPage(skip + rails.length, all.length) }
    }),
})

async function railSummary(network: CommandNetwork, rail: Rail) {
  const [budget, recovery] = await Promise.all([readBudget(network, rail), readRecovery(network, rail)])
  const asset = budget && ownAsset(network.manifest, budget.asset)
  return {
    rail: rail.id,
    name: othersWords(rail.name),
    // Votes stay in the contract's units, like those of the members in the same answer.
    ...(recovery && {
      recovery: recoveryText(
        { id: rail.id, governor: rail.governor },
        recovery,
        commandLines,
        nameConsenter(network.manifest),
      ),
    }),
    budget: budget &&
      asset && {
        limit: amountText(budget.assets, asset),
        left: amountText(budget.leftAssets, asset),
        renews: budget.renewsAt === null ? null : formatUtcSeconds(budget.renewsAt),
        inTreasury: amountText(budget.heldAssets, asset),
      },
  }
}

async function oneRail(network: CommandNetwork, rail: Rail, skip: number) {
  const [summary, view] = await Promise.all([railSummary(network, rail), readRail(network, rail)])
  const { metadataURI, ...rules } = view.settings
  const lists = {
    decidedWithoutNvm: view.page.alone,
    rounds: view.rounds,
    endorsedPools: view.endorsements,
    members: view.members.map(({ account, votes }) => ({ account, votes })),
  }
  return {
    ...summary,
    about: othersName(metadataURI),
    treasury: rail.treasury,
    rules,
    memberCount: view.members.length,
    ...pageOfLists(lists, skip),
  }
}

export const showSeats = tool({
  name: 'show_seats',
  title: 'Show the seats',
  description:
    'Lists the seats that govern the network (the NVM): who owns each, which key votes, when its term ends, and who stands in.',
  input: z.object({}),
  answer: (_, world) =>
    world.onChain(async network => {
      const seats = await readSeatsWithStandIns(network)
      return {
        ...(endTogether(seats) && { warning: own`all terms end within 60 days of each other` }),
        seats: seats.map(({ seatId, owner, key, termEndsAt, lapsed, standIn }) => ({
          seat: seatId,
          owner,
          votesWith: key.kind === 'verifier' ? own`a key of the verifier ${key.verifier}` : key.address,
          termEnds: formatUtcSeconds(termEndsAt),
          canVote: !lapsed,
          standIn,
        })),
      }
    }),
})

export const heldCovers = tool({
  name: 'held_covers',
  title: 'Covers of an account',
  description:
    'Says which covers of pools one account holds, for how much it is insured, and what it can collect now. Ask the user for the account. The figures under "cover" are those of all holders. A share in a list of households is not on chain.',
  input: z.object({ account: z.string().describe('Address of the holder'), skip: skipInput('covers') }),
  answer: ({ account, skip }, world) =>
    world.onChain(async network => {
      const held = await describeHeldCovers(network, parseAddress(account))
      const all = [...held.unreadable, ...held.covers]
      const covers = await readPage(
        all.slice(skip),
        ({ coverId }) => ({ id: coverId }),
        async one => {
          if (!('holding' in one)) return { id: one.coverId, problem: UNREADABLE }
          const asset = assetOfPool(one.pool)
          return {
            id: one.coverId,
            insured: amountText(one.holding.sumInsuredAssets, asset),
            canCollect: amountText(one.holding.collectableAssets, asset),
            cover: { ...offerAnswer(one), next: nextText(one.next) },
          }
        },
      )
      return { total: all.length, covers, ...nextPage(skip + covers.length, all.length) }
    }),
})
