import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type Hex, zeroAddress, zeroHash } from 'viem'
import { listLeftOut, readRevocations } from '../cocm/donors.ts'
import { readTellerPost, type TellerPost } from '../cocm/post.ts'
import { type GiftEvent, type Given, ledgerOf } from './ledger.ts'
import { inPieces } from './logs.ts'
import { refundableFrom } from './person.ts'
import { getMiddleOfReview, isPosted, type RoundsOnChain, type RoundTerms, readTerms } from './terms.ts'

export const phases = ['application', 'contribution', 'review', 'matching', 'payout', 'cancelled'] as const
export type PhaseName = (typeof phases)[number]
export const roundStatuses = ['open', 'totals', 'sharing', 'matched', 'cancelled'] as const
export type RoundStatusName = (typeof roundStatuses)[number]
export const projectStatuses = ['none', 'accepted', 'disqualified'] as const
export type ProjectStatusName = (typeof projectStatuses)[number]

export interface ProjectOnChain {
  projectId: number
  recipient: Address
  status: ProjectStatusName
  /** Unix seconds; 0 if payouts were never held. */
  heldUntil: number
  /** Milestones. */
  released: number
  paid: number
  forfeited: boolean
  capped: boolean
  /** Left by itself; its status is then `disqualified`. */
  hasLeft: boolean
  /** The dossier with which it applied and was accepted. */
  dossierHash: Hex
  uri: string
  /** Another address that was proposed to be paid, and from when it can accept, in unix seconds. */
  newRecipient: { account: Address; from: number } | null
  /** As the contract counts: S, C, and how many give. */
  sqrtSum: bigint
  contributed: bigint
  contributors: number
}

/** Somebody who applied and was not reviewed yet. */
export interface Application {
  applicant: Address
  dossierHash: Hex
  uri: string
}

/** A donor who was removed, has not registered again, and whose donations still count. */
export interface RemovedDonor {
  account: Address
  /** Unix seconds; null in rounds of the first release, which refund at once. */
  refundableFrom: number | null
  /** The accepted projects that it donates to. */
  projectIds: readonly number[]
}

/** A round as it is at one block. */
export interface RoundOnChain {
  address: Address
  terms: RoundTerms
  atBlock: bigint
  /** Unix seconds of that block. */
  timestamp: number
  phase: PhaseName
  status: RoundStatusName
  poolAssets: bigint
  applications: readonly Application[]
  projects: readonly ProjectOnChain[]
  /** By the round's own events. */
  given: readonly Given[]
  removed: readonly RemovedDonor[]
  /** No posted result became final in time, so nothing is matched. The phase is then `payout`. */
  hasLapsed: boolean
  resultRoot: Hex
  /** Money that nobody was matched, or that a project forfeited, and the round still has. */
  leftoverAssets: bigint
  /** The part of it that goes back to the funders of the pool. Null in rounds of the first release: there all goes to the commons. */
  unmatchedAssets: bigint | null
  /** Only of a `cocm` round: the teller's post, and the donors whose gifts draw no match. */
  cocm?: { post: TellerPost; leftOut: readonly Address[] }
}

/** A removed donor has half of the review to come back. From this time on, a removal leaves no time to refund its donations. */
export const getStrikeDeadline = ({ terms, unmatchedAssets }: RoundOnChain): number =>
  unmatchedAssets === null // a round of the first release refunds at once
    ? terms.reviewUntil
    : getMiddleOfReview(terms)

const AT_ONCE = 50

/** Returns what stands in for a project that could not be read. `isDisqualified` comes from the round's events. */
export type ReplaceUnread = (unread: {
  projectId: number
  isDisqualified: boolean
  error: unknown
}) => Omit<ProjectOnChain, keyof SaidOfProject>

/**
 * Reads a round: its state from storage, who gives what from its events. `blockNumber`: the head where nothing is said.
 * @param replaceUnread without it, a project that cannot be read fails the whole round
 */
export async function readRound(
  chain: RoundsOnChain,
  address: Address,
  blockNumber?: bigint,
  replaceUnread?: ReplaceUnread,
): Promise<RoundOnChain> {
  const { client, fromBlock, logBlocks } = chain
  const terms = await readTerms(chain, address)
  const block = await client.getBlock(blockNumber === undefined ? {} : { blockNumber })
  const at = { address, abi: quadraticRoundAbi, blockNumber: block.number } as const
  const [phase, status, poolAssets, count, [resultRoot, , forCommons], unmatchedAssets] = await Promise.all([
    client.readContract({ ...at, functionName: 'phase' }),
    client.readContract({ ...at, functionName: 'status' }),
    client.readContract({ ...at, functionName: 'poolAssets' }),
    client.readContract({ ...at, functionName: 'projectCount' }),
    client.readContract({ ...at, functionName: 'result' }),
    client.readContract({ ...at, functionName: 'unmatched' }).catch(error => {
      if (revertDataOf(error) !== undefined) return null // there is no such function
      throw error
    }),
  ])
  const events = await inPieces({ from: fromBlock, to: block.number, most: logBlocks }, (from, to) =>
    readEvents(client, { address, abi: quadraticRoundAbi, fromBlock: from, toBlock: to, strict: true }),
  )
  const said = saidOfProjects(events)
  const readOne = (projectId: number) =>
    readProject(chain, at, projectId).catch((error: unknown) => {
      if (!replaceUnread) throw error
      const isDisqualified = events.some(
        event => event.eventName === 'ProjectDisqualified' && event.args.projectId === projectId,
      )
      return replaceUnread({ projectId, isDisqualified, error })
    })
  const projects: ProjectOnChain[] = []
  for (let first = 0; first < Number(count); first += AT_ONCE) {
    const ids = Array.from({ length: Math.min(AT_ONCE, Number(count) - first) }, (_, n) => first + n)
    const read = await Promise.all(ids.map(readOne))
    projects.push(...read.map(one => ({ ...nothingSaid, ...one, ...said.get(one.projectId) })))
  }
  const given = ledgerOf(
    events.flatMap((event): GiftEvent[] =>
      event.eventName === 'Contributed' || event.eventName === 'ContributionRefunded' ? [event] : [],
    ),
    terms.others,
  )
  const struck = new Set<Address>()
  for (const event of events) {
    if (event.eventName === 'PersonStruck') struck.add(event.args.account)
    else if (event.eventName === 'PersonRegistered') struck.delete(event.args.account)
  }
  const stillCounted = given.filter(
    ({ contributor, projectId }) => struck.has(contributor) && projects[projectId]?.status === 'accepted',
  )
  const removed: RemovedDonor[] = []
  if (roundStatuses[status] !== 'cancelled')
    for (const account of new Set(stillCounted.map(one => one.contributor)))
      removed.push({
        account,
        refundableFrom: await refundableFrom(client, address, account, block.number),
        projectIds: stillCounted.filter(one => one.contributor === account).map(one => one.projectId),
      })
  const matchedNothing = events.some(event => event.eventName === 'RoundMatched' && event.args.matchedAssets === 0n)
  const round: RoundOnChain = {
    ...{ address, terms, atBlock: block.number, timestamp: Number(block.timestamp) },
    phase: phases[phase] ?? 'application',
    status: roundStatuses[status] ?? 'open',
    ...{ poolAssets, resultRoot, projects, unmatchedAssets },
    leftoverAssets: forCommons + (unmatchedAssets ?? 0n),
    applications: openApplications(events),
    given,
    removed,
    hasLapsed: isPosted(terms.variant) && matchedNothing && resultRoot === zeroHash,
  }
  const { posting } = terms
  if (!posting) return round
  const [post, revocations] = await Promise.all([
    readTellerPost(chain, { address, terms, posting }, { timestamp: round.timestamp, blockNumber: block.number }),
    readRevocations(chain, round),
  ])
  return { ...round, cocm: { post, leftOut: listLeftOut(round, revocations) } }
}

export async function readProject(
  { client }: RoundsOnChain,
  at: { address: Address; abi: typeof quadraticRoundAbi; blockNumber: bigint },
  projectId: number,
): Promise<Omit<ProjectOnChain, keyof SaidOfProject>> {
  const [state, [sqrtSum, contributed, contributors]] = await Promise.all([
    client.readContract({ ...at, functionName: 'projectOf', args: [projectId] }),
    client.readContract({ ...at, functionName: 'tallyOf', args: [projectId] }),
  ])
  const status = projectStatuses[state.status] ?? 'none'
  return { ...state, status, projectId, sqrtSum, contributed, contributors: Number(contributors) }
}

interface AnyEvent {
  eventName: string
  args: unknown
}

type SaidOfProject = Pick<ProjectOnChain, 'hasLeft' | 'newRecipient' | 'dossierHash' | 'uri'>
const nothingSaid: SaidOfProject = { hasLeft: false, newRecipient: null, dossierHash: zeroHash, uri: '' }

/** Facts that only events have. */
function saidOfProjects(events: readonly AnyEvent[]): Map<number, Partial<SaidOfProject>> {
  const said = new Map<number, Partial<SaidOfProject>>()
  const uris = new Map<Address, string>()
  for (const { eventName, args } of events) {
    const { projectId = 0, from = 0, recipient, applicant, ...about } = args as Partial<EventArgs> // as the ABI has them
    const add = (more: Partial<SaidOfProject>) => said.set(projectId, { ...said.get(projectId), ...more })
    if (eventName === 'ProjectApplied') uris.set(applicant ?? zeroAddress, about.uri ?? '')
    else if (eventName === 'ProjectAccepted')
      add({ dossierHash: about.dossierHash ?? zeroHash, uri: uris.get(recipient ?? zeroAddress) ?? '' })
    else if (eventName === 'ProjectDisqualified') add({ hasLeft: about.reasonHash === zeroHash })
    else if (eventName === 'RecipientProposed') add({ newRecipient: { account: recipient ?? zeroAddress, from } })
    else if (eventName === 'RecipientRejected' || eventName === 'RecipientChanged') add({ newRecipient: null })
  }
  return said
}

interface EventArgs extends Application {
  projectId: number
  recipient: Address
  from: number
  reasonHash: Hex
}

function openApplications(events: readonly AnyEvent[]): Application[] {
  const open = new Map<Address, Application>()
  for (const { eventName, args } of events) {
    const { applicant, recipient, dossierHash, uri } = args as Partial<Application> & { recipient?: Address } // as the ABI has them
    if (eventName === 'ProjectApplied')
      open.set(applicant ?? zeroAddress, {
        ...{ applicant: applicant ?? zeroAddress, dossierHash: dossierHash ?? '0x', uri: uri ?? '' },
      })
    else if (eventName === 'ProjectAccepted') open.delete(recipient ?? zeroAddress)
    else if (eventName === 'ProjectRejected') open.delete(applicant ?? zeroAddress)
  }
  return [...open.values()]
}
