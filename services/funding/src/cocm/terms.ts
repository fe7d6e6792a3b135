/** The terms of a new COCM round: its teller, its guard and their times. Every way to open one checks them here. */

import { canProposerCancelLate, readCancelRules } from '@nexus/actions/earlier-governor'
import { requireLimitedTimes } from '@nexus/actions/posting-times'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { listRailFactories } from '@nexus/chain/generations'
import { type Posting, placeTellerResults } from '@nexus/chain/teller-results'
import type { Message } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, isAddressEqual, zeroAddress } from 'viem'
import { say } from '../actions/messages.ts'
import { roundsOn } from '../chain/network.ts'
import { canRefundFunders, type RoundTerms } from '../chain/terms.ts'
import { DEFAULT_POST_DAYS, DEFAULT_WINDOW_DAYS } from './days.ts'

export interface PostingChoice {
  teller: Address
  guard: Address
  postDays?: number | undefined
  windowDays?: number | undefined
}

/** The reviewer's least time to forfeit a milestone, which she can do only once the match is final. */
const FORFEIT_DAYS = 7
/** The time in which a member notices a post, or its replacement, and proposes the vote. */
const NOTICE_DAYS = 1

const badTerms = (reason: Message) => refusal('bad-terms', reason)

/** @throws Refusal `bad-terms`, `overlong-round` */
export function choosePosting(choice: PostingChoice): Posting {
  const { postDays = DEFAULT_POST_DAYS, windowDays = DEFAULT_WINDOW_DAYS } = choice
  const [teller, guard] = [getAddress(choice.teller), getAddress(choice.guard)]
  if (teller === guard || teller === zeroAddress || guard === zeroAddress) throw badTerms(say('sameGuard'))
  const posting = { teller, guard, postSeconds: postDays * DAY, windowSeconds: windowDays * DAY }
  requireLimitedTimes(posting)
  return posting
}

/**
 * The fields that make a round pay COCM.
 * @throws Refusal `bad-terms`
 */
export function createCocmTerms(
  { reviewUntil, payoutUntil }: Pick<RoundTerms, 'reviewUntil' | 'payoutUntil'>,
  choice: PostingChoice,
  cocmBps: number,
) {
  const posting = choosePosting(choice)
  const lastFinalAt = reviewUntil + posting.postSeconds + posting.windowSeconds
  if (lastFinalAt + FORFEIT_DAYS * DAY > payoutUntil)
    throw badTerms(say('postTooLate', { time: { at: lastFinalAt }, days: FORFEIT_DAYS }))
  const results = placeTellerResults(posting).address
  return { variant: 'cocm', results, postedParameter: BigInt(cocmBps), posting } as const
}

/** A rail acts only by a vote and its consent, so its time as teller or guard must leave room for both. @throws Refusal `bad-terms` */
function requireTimeForVote(role: 'teller' | 'guard', posting: Posting, voteSeconds: number): void {
  const days = Math.ceil(voteSeconds / DAY) + NOTICE_DAYS
  const seconds = role === 'teller' ? posting.postSeconds : posting.windowSeconds
  if (seconds < days * DAY) throw badTerms(say(`${role}Votes`, { days }))
}

/** The number of the NVM's class for consents. */
const RATIFICATION = 1

/** The time that the seats can take to consent to a rail's proposal. An admin has no set time. */
async function readConsentSeconds({ client, manifest }: Readable): Promise<number> {
  if (!manifest.governance) return 0
  const { voteSeconds, delaySeconds } = await client.readContract({
    address: manifest.governance.nvm,
    abi: nexusValidationModuleAbi,
    functionName: 'ruleOf',
    args: [RATIFICATION],
  })
  return voteSeconds + delaySeconds
}

const weakGuard = (reason: Message) => refusal('bad-terms', reason, { isGuardWeak: true })

/** The guardian of a rail could cancel each proposal that voids its own post. @throws Refusal `bad-terms` */
export function requireOtherGuardian({ teller }: Pick<Posting, 'teller'>, guardian: Address): void {
  if (isAddressEqual(teller, guardian)) throw weakGuard(say('tellerIsGuardian', { account: { account: teller } }))
}

/** A rail can guard a round only if the teller cannot undo its vote on a void. @throws Refusal `bad-terms` */
async function requireBindingVotes(network: Readable, posting: Posting, governor: Address): Promise<void> {
  const rules = await readCancelRules(network, governor)
  requireOtherGuardian(posting, rules.guardian)
  if (canProposerCancelLate(rules)) throw weakGuard(say('guardUndone', { timelock: { account: posting.guard } }))
}

async function checkRails(network: Readable, posting: Posting): Promise<void> {
  const { client, manifest } = network
  if (!manifest.rails) return
  const opened = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  for (const role of ['teller', 'guard'] as const)
    for (const { governor, timelock, treasury, membership } of opened.map(({ args }) => args)) {
      const account = posting[role]
      if ([governor, treasury, membership].some(one => isAddressEqual(one, account)))
        throw badTerms(say('railCannotAct', { account: { account }, timelock: { account: timelock } }))
      if (!isAddressEqual(timelock, account)) continue
      if (role === 'guard') await requireBindingVotes(network, posting, governor)
      const [delay, period, wait] = await Promise.all([
        client.readContract({ address: governor, abi: railGovernorAbi, functionName: 'votingDelay' }),
        client.readContract({ address: governor, abi: railGovernorAbi, functionName: 'votingPeriod' }),
        client.readContract({ address: timelock, abi: railTimelockAbi, functionName: 'getMinDelay' }),
      ])
      requireTimeForVote(role, posting, Number(delay + period + wait) + (await readConsentSeconds(network)))
    }
}

/** Checks teller and guard against the network. @throws Refusal `bad-terms` */
export const checkPosting = (network: Readable, posting: Posting): Promise<void> =>
  withChainErrors(async () => {
    // Older rounds are not tested with a teller, and the oldest keep no time of a strike.
    if (!(await canRefundFunders(roundsOn(network)))) throw badTerms(say('noCocm'))
    await checkRails(network, posting)
  })
