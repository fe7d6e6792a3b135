/** The register, the round and the residents' credits. */

import { amountText } from '@nexus/actions/asset'
import { termsArgument } from '@nexus/funding/actions/powers'
import { roundsOn } from '@nexus/funding/chain/network'
import { canRefundFunders, type RoundTerms } from '@nexus/funding/chain/terms'
import { parseRoundTerms } from '@nexus/funding/chain/terms-document'
import { DEFAULT_WINDOW_DAYS } from '@nexus/funding/cocm/days'
import { findMissingResults } from '@nexus/funding/cocm/deploy'
import { ensureResults } from '@nexus/funding/cocm/ensure'
import { checkPosting, requireOtherGuardian } from '@nexus/funding/cocm/terms'
import { isVotingOver, planCredits, readRoundRegister } from '@nexus/funding/residents/credits'
import { openRegister } from '@nexus/funding/residents/open'
import { readRegister } from '@nexus/funding/residents/register'
import { findMotion, hasFailed, isUnderWay, motionKey } from '@nexus/governance/rail/file/proposals'
import { NexusError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, maxUint160, toHex } from 'viem'
import { planIgnoring } from '../../engine/files.ts'
import { wait, warning } from '../../engine/items.ts'
import { lastDayBefore } from '../days.ts'
import type { Motion } from '../motion.ts'
import { type RailRound, SECRET_FILE } from '../round.ts'
import { amountAt, listTreasuryCalls } from '../state.ts'
import { type Clerk, callsOf, type RailItem, refusalText, send, shownPath } from '../step.ts'
import type { RailWorld } from '../world.ts'

export async function planRound(world: RailWorld): Promise<RailItem[]> {
  const { round, proposals } = world
  if (!round) return []
  const isAsked = listTreasuryCalls(world, proposals.filter(isUnderWay)).some(
    call => call.functionName === 'openRound' && call.args[3].applyUntil === round.times.applyUntil,
  )
  const isOpenedByHand =
    (round.address || isAsked) && !proposals.some(one => !hasFailed(one) && findMotion(one, round.key))
  return [
    ...(await planRegister(world, round)),
    ...(isOpenedByHand ? [] : await planOpening(world, round)),
    ...(round.address ? await planOpenRound(world, round, round.address) : [creditsMotion(world, round)]),
  ]
}

async function planRegister(world: RailWorld, { register, settings }: RailRound): Promise<RailItem[]> {
  const { network, rail, clerk, folder, sender = clerk } = world
  const secret = shownPath(world, SECRET_FILE)
  if (register) {
    const { counts, treasury } = await readRegister(network, register)
    const lacksSecret = typeof settings.register !== 'string' && sender === clerk && !folder.has(SECRET_FILE)
    return [
      ...(lacksSecret ? [warning(`${secret} is not here: the clerk needs it for the residents' letters`)] : []),
      ...(counts.residents > 0
        ? []
        : [wait(`the clerk enrols the residents: nexus residents load ${register} LIST --secret ${secret}`)]),
      ...(treasury === rail?.treasury
        ? []
        : [
            warning(`the register ${register} returns unused credits to ${treasury}, which is not the rail's treasury`),
          ]),
    ]
  }
  if (!rail || typeof settings.register === 'string') return []
  if (sender !== clerk)
    return [wait(`the clerk ${clerk} applies, to open the register of residents: nobody else should have its secret`)]
  const parties = { clerk, council: settings.register.council, treasury: rail.treasury }
  async function run(by: Clerk) {
    await openRegister(by, parties, folder.at(SECRET_FILE))
    by.say(`Back up ${secret}, and show it to nobody: it gives every resident's code`)
  }
  return [
    ...planIgnoring(folder, SECRET_FILE),
    { kind: 'change', text: `open a register of residents, with its secret in ${SECRET_FILE}`, run },
  ]
}

/** Stands in for the members as guard until the rail is open. */
const FUTURE_MEMBERS = toHex(maxUint160)

/** The fields of a COCM round, with a rail's defaults: the clerk posts, and each post leaves time for a vote and its consent. */
function listCocmFields({ rail, clerk, seconds }: RailWorld, settings: RailRound['settings']) {
  const { variant, cocmBps, teller, guard, postDays, windowDays } = settings
  const written = { cocmBps, teller, guard, postDays, windowDays }
  if (variant !== 'cocm') return written
  // Two more days let somebody notice the post, and propose its void.
  const daysForVote = Math.max(DEFAULT_WINDOW_DAYS, Math.ceil((seconds.usual + seconds.consent) / DAY) + 2)
  return {
    ...written,
    teller: teller ?? clerk,
    guard: guard ?? rail?.timelock ?? FUTURE_MEMBERS,
    windowDays: windowDays ?? (guard ? undefined : daysForVote),
  }
}

/** Checks the file's guardian, whom the chain may not have yet. @throws Refusal `bad-terms` if it is the teller of a round that the rail guards */
export function checkFileGuardian(world: RailWorld): void {
  const { rail, round, terms } = world
  if (round?.settings.variant !== 'cocm') return
  const { teller, guard } = listCocmFields(world, round.settings)
  const isOwnGuard = guard?.toLowerCase() === (rail?.timelock ?? FUTURE_MEMBERS).toLowerCase()
  if (teller && isOwnGuard) requireOtherGuardian({ teller }, terms.voting.guardian)
}

function cocmText({ posting, postedParameter }: RoundTerms, { guard }: RailRound['settings']): string {
  if (!posting) return ''
  const [postDays, windowDays] = [posting.postSeconds / DAY, posting.windowSeconds / DAY]
  return ` for ${Number(postedParameter) / 100} %, which ${posting.teller} posts within ${postDays} days and ${guard ?? 'the members'} can void for ${windowDays} days`
}

async function planOpening(
  world: RailWorld,
  { key, settings, times, register, address }: RailRound,
): Promise<RailItem[]> {
  const { network, rail, asset, file, year, clerk } = world
  const { variant, capBps, milestoneBps, reviewer, proposeFrom } = settings
  const written = {
    version: 1,
    asset: asset.address,
    variant,
    ...listCocmFields(world, settings),
    capBps,
    milestoneBps,
    ...Object.fromEntries(Object.entries(times).map(([field, at]) => [field, formatUtcSeconds(at)])),
    // The clerk stands in for what is not open yet, so that the first plan checks the rest.
    reviewer: reviewer ?? rail?.timelock ?? clerk,
    gate: register ?? clerk,
    forfeits: (await canRefundFunders(roundsOn(network))) ? 'funders' : 'commons',
    metadataURI: `${file.metadataURI}#round-${year}`,
  }
  const terms = { ...parseRoundTerms(`${world.fileName}: round`, written, network.manifest), asset: asset.address }
  const assets = amountAt(world, 'round.match', settings.match)
  const dates = `applications until ${settings.applyUntil}${settings.isInNextYear ? ` of ${year + 1}` : ''}, ballots from ${settings.contributeFrom} to ${settings.contributeUntil}, payments from ${settings.reviewUntil} to ${settings.payoutUntil}`
  const rules = `${variant}${cocmText(terms, settings)}, at most ${terms.capBps / 100} % for a project, in parts of ${terms.milestoneBps.map(bps => bps / 100).join(' and ')} %, reviewed by ${reviewer ?? 'the members'}`
  const isDue = rail !== undefined && address === undefined
  if (!rail) checkFileGuardian(world)
  try {
    if (isDue) checkFileGuardian(world)
    if (isDue && terms.posting) await checkPosting(network, terms.posting)
  } catch (error) {
    // The members can mend this by a vote, and the rest of the file need not wait for that.
    if (error instanceof NexusError && error.details['isGuardWeak']) return [warning(`round: ${error.message}`)]
    throw error
  }
  const missing = isDue ? await findMissingResults(network, terms) : undefined
  const motion: Motion = {
    kind: 'motion',
    key,
    text: `open the round of ${year} with a match of ${amountText(assets, asset)} (${rules}): ${dates}`,
    createCalls: missing
      ? undefined
      : register && callsOf(world, { kind: 'openRound', terms: termsArgument(terms), assets }),
    assets,
    notBefore: proposeFrom === undefined ? undefined : lastDayBefore(times.applyUntil, proposeFrom),
    deadline: times.applyUntil,
    ifTooLate: `move the round's days${settings.isInNextYear ? '' : `, or set round.isInNextYear if they are of ${year + 1}`}`,
  }
  if (!missing) return [motion]
  const text = "deploy the contract of the round's teller and guard"
  return [{ kind: 'change', text, run: by => ensureResults(by, missing) }, motion]
}

/** Their address follows from the round's, which nobody knows before it is open. So they need a later vote. */
const creditsMotion = ({ year }: RailWorld, { key, settings: { credits }, times }: RailRound): Motion => ({
  kind: 'motion',
  key: motionKey('credits', year),
  text: `fund ${credits.each} credits of ${credits.worth} for each resident in the round of ${year}`,
  after: [key],
  deadline: times.contributeFrom,
  canWait: true,
  isDifference: true,
})

async function planOpenRound(world: RailWorld, round: RailRound, address: Address): Promise<RailItem[]> {
  try {
    return await planBallots(world, round, address)
  } catch (error) {
    return [warning(`round.credits: ${refusalText(error)}`)]
  }
}

async function planBallots(world: RailWorld, round: RailRound, address: Address): Promise<RailItem[]> {
  const { network, rail, proposals, now, seconds } = world
  const { register, credits } = await readRoundRegister(network, address)
  const { terms, phase } = credits
  if (isVotingOver(phase)) return []
  const items: RailItem[] = []
  if (phase === 'application' && terms.reviewer === rail?.timelock)
    items.push(
      wait(
        `projects apply until ${formatUtcSeconds(terms.applyUntil)}. By ${formatUtcSeconds(terms.contributeFrom - seconds.usual)}, a member proposes which to accept: nexus rail review ${address} --rail ${rail.id} --accept APPLICANT --description TEXT`,
      ),
    )
  // Late credits shorten the voting, which is better than none.
  const deadline = now + seconds.usual < terms.contributeFrom ? terms.contributeFrom : terms.contributeUntil
  const motion = { ...creditsMotion(world, round), after: [], deadline, canWait: deadline === terms.contributeFrom }
  if (register.counts.residents === 0) return [...items, motion]

  const { each, worth } = round.settings.credits
  const wish = { creditsEach: each, creditAssets: amountAt(world, 'round.credits.worth', worth) }
  const { calls, missingAssets: assets } = await planCredits(network, register, credits, wish)
  const text = `offer ${each} credits of ${worth} to each of ${register.counts.residents} residents`
  if (calls.length > 0)
    items.push(
      (world.sender ?? world.clerk) === register.clerk
        ? { kind: 'change', text, run: clerk => send(clerk, calls) }
        : wait(`the register's clerk ${register.clerk} applies, to ${text}`),
    )
  const isProposed = listTreasuryCalls(world, proposals.filter(isUnderWay)).some(
    call => call.functionName === 'spend' && call.args[0] === credits.address,
  )
  if (assets === 0n || isProposed) return items
  const readNotes = async () => [
    `The credits take ${amountText(assets, world.asset)}. What is not used goes to ${register.treasury}`,
  ]
  return [
    ...items,
    { ...motion, assets, readNotes, createCalls: callsOf(world, { kind: 'spend', to: credits.address, assets }) },
  ]
}
