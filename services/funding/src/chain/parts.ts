/** The rounds in which an account has a part. Finding them takes three requests and a call for each gate. */

import { isOtherContract } from '@nexus/actions/other-contract'
import { readPosting } from '@nexus/actions/posting'
import type { Readable } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { dataText } from '@nexus/kit/published-text'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'
import { type Applicant, listApplicants, type RoundStep, readRoundSteps } from './applicants.ts'
import { type GiftWish, giftOfWord } from './gift.ts'
import { roundsOn } from './network.ts'

export interface RoundPart {
  address: Address
  /** The organiser wrote it. */
  name: string | undefined
  steps: RoundStep[]
  applicants: Applicant[]
  /** The account reviews, by itself or with others. */
  isReviewer: boolean
  isFunder: boolean
  /** In a COCM round, it posts the match or can void a post, by itself or with others. */
  isTeller?: boolean
  isGuard?: boolean
  /** It is the clerk of the round's gate. */
  wasClerk: boolean
  /** Those for which it is paid, would be paid, or is proposed. */
  own: Applicant[]
  /** As it last set them: 0 if it took one back. They can have been refunded since. */
  gifts: GiftWish[]
  /** The tokens of payments to it that once failed. */
  owedTokens: Address[]
}

/** Picks the reviewers, such as a rail's timelock, in whose decisions the account takes part. */
export type FindBodies = (reviewers: readonly Address[]) => Promise<readonly Address[]>

/** A gate can be anybody's contract, so no event index covers it. @returns undefined if it is no register of residents */
async function findClerk({ client, manifest }: Readable, gate: Address): Promise<Address | undefined> {
  if (gate.toLowerCase() === manifest.contracts?.['AttestationGate']?.toLowerCase()) return undefined
  try {
    return await client.readContract({ address: gate, abi: residentRegisterAbi, functionName: 'clerk' })
  } catch (error) {
    if (isOtherContract(error)) return undefined
    throw error
  }
}

/** Every round, with the account's part in it, which can be none. Oldest first. */
export async function readAllRoundParts(
  network: Readable,
  account: Address,
  findBodies: FindBodies = async () => [],
): Promise<RoundPart[]> {
  if (!network.manifest.funding) return []
  const { client, factory, fromBlock } = roundsOn(network)
  const range = { fromBlock, strict: true } as const
  const opened = await readEvents(client, {
    ...range,
    address: factory,
    abi: roundFactoryAbi,
    eventName: 'RoundOpened',
  })
  if (opened.length === 0) return []
  const all = (field: 'round' | 'gate' | 'reviewer' | 'results') => [...new Set(opened.map(({ args }) => args[field]))]
  const postings = new Map(
    await Promise.all(all('results').map(async results => [results, await readPosting(client, results)] as const)),
  )
  const tellersAndGuards = [...postings.values()].flatMap(one => (one ? [one.teller, one.guard] : []))
  const [allSteps, given, clerkships, bodies] = await Promise.all([
    readRoundSteps(network, all('round')),
    readEvents(client, {
      ...range,
      address: all('round'),
      abi: quadraticRoundAbi,
      eventName: 'Contributed',
      args: { contributor: account },
    }),
    Promise.all(all('gate').map(async gate => [gate, await findClerk(network, gate)] as const)),
    findBodies([...new Set([...all('reviewer'), ...tellersAndGuards])]),
  ])
  const clerks = new Map(clerkships)
  const isOwn = (other: Address | undefined) => other !== undefined && isAddressEqual(other, account)
  const takesPartIn = (actor: Address) => isOwn(actor) || bodies.some(body => isAddressEqual(body, actor))
  const at = <Event extends { address: Address }>(events: readonly Event[], contract: Address) =>
    events.filter(({ address }) => address.toLowerCase() === contract.toLowerCase())
  return opened.map(({ args: { round, reviewer, gate, results, metadataURI } }): RoundPart => {
    const steps = at(allSteps, round)
    const applicants = listApplicants(steps)
    const wishes = at(given, round).flatMap(({ args }) => args.gifts.map(giftOfWord))
    const last = new Map(wishes.map(gift => [`${gift.projectId} ${gift.token}`, gift]))
    const owed = steps.flatMap(({ eventName, args }) =>
      eventName === 'PaymentOwed' && isOwn(args.to) ? args.token : [],
    )
    const posting = postings.get(results)
    return {
      address: round,
      name: dataText(metadataURI) || undefined,
      steps,
      applicants,
      isReviewer: takesPartIn(reviewer),
      ...(posting && { isTeller: takesPartIn(posting.teller), isGuard: takesPartIn(posting.guard) }),
      isFunder: steps.some(({ eventName, args }) => eventName === 'PoolFunded' && isOwn(args.funder)),
      wasClerk: isOwn(clerks.get(gate)),
      own: applicants.filter(one => isOwn(one.recipient) || isOwn(one.proposed?.account)),
      gifts: [...last.values()],
      owedTokens: [...new Set(owed)],
    }
  })
}

export const hasPart = ({ isReviewer, isFunder, isTeller, isGuard, wasClerk, own, gifts, owedTokens }: RoundPart) =>
  isReviewer || isFunder || isTeller || isGuard || wasClerk || own.length + gifts.length + owedTokens.length > 0

/** The rounds in which the account has a part, oldest first. */
export const readRoundParts = async (...args: Parameters<typeof readAllRoundParts>): Promise<RoundPart[]> =>
  (await readAllRoundParts(...args)).filter(hasPart)

/** The same gifts as they stand now: 0 after a refund. */
export async function readOwnGifts(
  { client }: Readable,
  { address, gifts }: Pick<RoundPart, 'address' | 'gifts'>,
  account: Address,
): Promise<GiftWish[]> {
  const now = gifts.map(async gift => {
    const args = [gift.projectId, account, gift.token] as const
    const [assets] = await client.readContract({ address, abi: quadraticRoundAbi, functionName: 'giftOf', args })
    return { ...gift, assets }
  })
  return Promise.all(now)
}

export const hasStep = ({ steps }: Pick<RoundPart, 'steps'>, name: RoundStep['eventName']): boolean =>
  steps.some(({ eventName }) => eventName === name)

/** Where the web app shows a round, or one of its applications and projects. */
export const roundPage = (round: Address, applicant?: Address): string =>
  `#/round/${round}${applicant ? `/${applicant}` : ''}`
