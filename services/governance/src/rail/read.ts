import { isEarlierGovernor } from '@nexus/actions/earlier-governor'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { listRailFactories } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, getAddress, type Hex, isAddress, keccak256, stringToHex, zeroAddress } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import { type GovernedNetwork, type Rail, railsOf } from '../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../decode.ts'
import { addReadings, signaturesIn } from '../outside-calls/reading.ts'
import { explainCalls } from '../sentences/explain.ts'
import { componentText } from './actions/words.ts'
import { findBudgetBypass, hasBudgets, readBudget } from './budget.ts'
import { readEndorsements, readRailRounds } from './dealings.ts'
import { declaredBy } from './effects.ts'
import { withFileChange } from './file/changes.ts'
import { type Created, createdProposals, listRails } from './list.ts'
import {
  type Content,
  citedBy,
  type EvidenceState,
  evidenceStates,
  operationIdOf,
  type ProposalState,
  proposalStates,
} from './proposal.ts'

export type { Rail } from '../contracts.ts'
export type { Created } from './list.ts'

/** By its number, or by its governor's address. @throws NexusError `bad-rail`, `no-such-rail` */
export async function findRail({ client, manifest }: GovernedNetwork, text: string): Promise<Rail> {
  const rails = railsOf(manifest)
  const factories = { address: listRailFactories(rails), abi: railFactoryAbi } as const
  const opened = (filter: { governor?: Address; railId?: bigint }) =>
    readEvents(client, {
      ...factories,
      eventName: 'RailOpened',
      strict: true,
      args: filter,
      fromBlock: BigInt(manifest.deployedAtBlock),
    })
  const isNumber = /^[1-9]\d{0,9}$/.test(text)
  if (!isNumber && !isAddress(text))
    throw inputError('bad-rail', `invalid rail "${text}": expected its number or the address of its governor`, { text })
  const [found] = await opened(isNumber ? { railId: BigInt(text) } : { governor: getAddress(text) })
  if (!found)
    throw inputError('no-such-rail', `there is no rail ${text} on this chain`, { text, factory: rails.factory })
  const { railId: id, governor, timelock, membership, treasury, votes, name } = found.args
  return { id, governor, timelock, membership, treasury, votes, name }
}

/** A rail's number, or the address of its governor. */
export type RailReference = bigint | number | string

/** Finds a rail or, without a reference, the only one. @throws NexusError `no-rail`, `bad-rail`, `no-such-rail` */
export async function resolveRail(network: GovernedNetwork, reference?: RailReference): Promise<Rail> {
  if (reference !== undefined) return findRail(network, `${reference}`)
  const factory = { address: railsOf(network.manifest).factory, abi: railFactoryAbi } as const
  const count = await network.client.readContract({ ...factory, functionName: 'railCount' })
  if (count === 1n) return findRail(network, '1')
  if (count === 0n)
    throw refusal('no-rail', 'there are no rails yet: a decision of the seats opens one.', { count }, [
      { name: 'step', value: 'openRail' },
    ])
  throw refusal('no-rail', `there are ${count} rails, and none is named`, { count }, [
    byInput('choose one with', 'rail', ` 1 to ${count}`),
  ])
}

const KNOWN_FEES = ['premium', 'payout', 'withdrawal', 'data', 'membership']
const feeName = (kind: Hex): string => KNOWN_FEES.find(name => keccak256(stringToHex(name)) === kind) ?? kind

/** Everything a rail is, as the chain has it. */
export async function readRail({ client, manifest }: GovernedNetwork, rail: Rail) {
  const { governor, timelock, membership } = rail
  const onGovernor = { address: governor, abi: railGovernorAbi } as const
  const onTimelock = { address: timelock, abi: railTimelockAbi } as const
  const onMembership = { address: membership, abi: railMembershipAbi } as const
  const onBook = { address: railsOf(manifest).book, abi: railBookAbi } as const
  const since = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const about = { ...onBook, ...since, args: { timelock } } as const

  const admitted = await readEvents(client, { ...onMembership, ...since, eventName: 'MemberAdmitted' })
  const reasons = new Map(admitted.map(({ args }) => [args.account, args.reasonHash]))
  const railIds = new Map((await listRails({ client, manifest })).map(one => [one.timelock, one.id]))
  const everMembers = [...reasons].map(async ([account, reasonHash]) => {
    const [admittedAt, keptVotes, votes, shares] = await Promise.all([
      client.readContract({ ...onMembership, functionName: 'admittedAtOf', args: [account] }),
      client.readContract({ ...onMembership, functionName: 'keptVotesOf', args: [account] }),
      client.readContract({ ...onMembership, functionName: 'getVotes', args: [account] }),
      client.readContract({ ...onMembership, functionName: 'sharesOf', args: [account] }),
    ])
    if (admittedAt === 0) return []
    return {
      account,
      admittedAt: formatUtcSeconds(admittedAt),
      votes,
      keptVotes,
      delegated: shares,
      reasonHash,
      railId: railIds.get(account) ?? null,
    }
  })
  const members = (await Promise.all(everMembers)).flat()

  const number = async (read: Promise<bigint | number>) => Number(await read)
  const isEarlier = await isEarlierGovernor({ client }, governor)
  const settings = {
    votingDelaySeconds: await number(client.readContract({ ...onGovernor, functionName: 'votingDelay' })),
    votingPeriodSeconds: await number(client.readContract({ ...onGovernor, functionName: 'votingPeriod' })),
    lateQuorumSeconds: await number(client.readContract({ ...onGovernor, functionName: 'lateQuorumVoteExtension' })),
    quorumPercent: await number(client.readContract({ ...onGovernor, functionName: 'quorumNumerator' })),
    superQuorumPercent: await number(client.readContract({ ...onGovernor, functionName: 'superQuorumNumerator' })),
    /** The votes that a proposer needs now. */
    proposalThreshold: await client.readContract({ ...onGovernor, functionName: 'proposalThreshold' }),
    /** The threshold that the rail has set. The quorum counts in its place where that is lower, except in an earlier governor. */
    configuredProposalThreshold: await client.readContract({
      ...onGovernor,
      functionName: isEarlier ? 'proposalThreshold' : 'configuredProposalThreshold',
    }),
    /** Whether the governor is from before 0.5.0. Without a guardian, its proposers can cancel until the execution. */
    isEarlierGovernor: isEarlier,
    guardian: await client.readContract({ ...onGovernor, functionName: 'proposalGuardian' }),
    timelockDelaySeconds: await number(client.readContract({ ...onTimelock, functionName: 'getMinDelay' })),
    metadataURI: await client.readContract({ ...onTimelock, functionName: 'daoURI' }),
  }

  const [charterHash, leastLevel, openedAt, voteUnit] = await client.readContract({
    ...{ ...onBook, functionName: 'pageOf', args: [timelock] },
  } as const)
  const fees = []
  const feeEvents = await readEvents(client, { ...about, eventName: 'FeeSet' })
  for (const kind of new Set(feeEvents.map(({ args }) => args.kind))) {
    const bps = await client.readContract({ ...onBook, functionName: 'feeOf', args: [timelock, kind] })
    if (bps > 0) fees.push({ kind: feeName(kind), bps })
  }
  const packs = []
  const packEvents = await readEvents(client, { ...about, eventName: 'PackEnabled' })
  for (const componentId of new Set(packEvents.map(({ args }) => args.componentId))) {
    const args = [timelock, componentId] as const
    if (!(await client.readContract({ ...onBook, functionName: 'isPackEnabled', args }))) continue
    const inForce = await client.readContract({ ...onBook, functionName: 'isPackInForce', args })
    packs.push({ componentId, title: await componentText({ client, manifest }, componentId), inForce })
  }
  const trackEvents = await readEvents(client, { ...about, eventName: 'TrackSet' })
  const tracks = [...new Map(trackEvents.map(({ args }) => [`${args.target}${args.selector}`, args])).values()]
    .filter(({ alone }) => alone)
    .map(({ target, selector }) => ({ target, selector }))
  const weights = await client.readContract({ ...onBook, functionName: 'weightsOf', args: [timelock] })
  const page = {
    ...{ charterHash, leastLevel, voteUnit, openedAt: formatUtcSeconds(openedAt) },
    ...{ fees, packs, weights, alone: tracks },
  }
  const network = { client, manifest }
  const [isEarlierRelease, budget, endorsements, rounds] = await Promise.all([
    hasBudgets(network).then(has => !has),
    readBudget(network, rail),
    readEndorsements(network, rail),
    readRailRounds(network, rail),
  ])
  const budgetBypasses = tracks.flatMap(
    ({ target, selector }) => (target === rail.treasury && findBudgetBypass(selector)) || [],
  )
  return { ...rail, members, settings, page, isEarlierRelease, budget, budgetBypasses, endorsements, rounds }
}
export type RailView = Awaited<ReturnType<typeof readRail>>

/** The effects of a set of calls on a rail before or after it is proposed. */
export async function readContent({ client, manifest }: GovernedNetwork, rail: Rail, content: Content) {
  const { calls } = content
  const rails = railsOf(manifest)
  const timelock = { address: rail.timelock, abi: railTimelockAbi } as const
  const highImpact = await Promise.all(
    calls.map(({ to, value, data }) =>
      client.readContract({ ...timelock, functionName: 'isHighImpact', args: [to, value, data] }),
    ),
  )
  const plain = addReadings(await decodeCalls(asRailReads(manifest, rail), calls), signaturesIn(content.description))
  const decoded = await explainCalls({ client, manifest }, plain, { rail })
  return {
    calls: (await withFileChange({ client, manifest }, rail, content, decoded)).map(
      (call, n): DecodedCall & { highImpact: boolean } => ({
        ...call,
        highImpact: highImpact[n] === true,
      }),
    ),
    track: highImpact.includes(true) ? ('rail and NVM' as const) : ('rail alone' as const),
    cited: await evidenceOf({ client, manifest }, citedBy(calls, rails.evidenceGuard)),
    effectsHash: declaredBy(calls, rails.effectsGuard)?.effectsHash ?? null,
    operationId: operationIdOf(content, rail.governor),
  }
}

export const evidenceOf = (
  { client, manifest }: GovernedNetwork,
  aepIds: readonly Hex[],
): Promise<{ aepId: Hex; state: EvidenceState }[]> =>
  Promise.all(
    aepIds.map(async aepId => {
      const state = await client.readContract({
        ...{ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'stateOf', args: [aepId] },
      } as const)
      return { aepId, state: evidenceStates[state] ?? 'unknown' }
    }),
  )

/** @throws NexusError `no-such-proposal` */
export async function findProposal(network: GovernedNetwork, rail: Rail, proposalId: bigint): Promise<Created> {
  const [found] = await createdProposals(network, rail, proposalId)
  if (found) return found
  throw inputError('no-such-proposal', `rail ${rail.id} has no proposal ${proposalId}`, {
    ...{ rail: `${rail.id}`, proposalId: `${proposalId}` },
  })
}

export const readProposal = async (network: GovernedNetwork, rail: Rail, created: Created) =>
  (await readProposalAndTime(network, rail, created)).view

/** @returns the proposal, and the time of the block for which its `waits` hold */
export async function readProposalAndTime(network: GovernedNetwork, rail: Rail, created: Created) {
  const { client, manifest } = network
  const { proposalId: id, proposer, description } = created
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const content = await readContent(network, rail, created)
  const [state, snapshot, deadline, eta, [againstVotes, forVotes, abstainVotes], consented, { timestamp }] =
    await Promise.all([
      client.readContract({ ...governor, functionName: 'state', args: [id] }),
      client.readContract({ ...governor, functionName: 'proposalSnapshot', args: [id] }),
      client.readContract({ ...governor, functionName: 'proposalDeadline', args: [id] }),
      client.readContract({ ...governor, functionName: 'proposalEta', args: [id] }),
      client.readContract({ ...governor, functionName: 'proposalVotes', args: [id] }),
      client.readContract({
        ...{ address: railsOf(manifest).book, abi: railBookAbi, functionName: 'hasConsent' },
        args: [rail.timelock, content.operationId],
      } as const),
      client.getBlock(),
    ])
  // nobody's votes at a time that is not past can be known
  const quorum =
    snapshot < timestamp ? await client.readContract({ ...governor, functionName: 'quorum', args: [snapshot] }) : null
  const replacement = await readGuardianReplacement({ client, manifest }, rail, created, Number(eta))
  const view = {
    ...{ id, proposer, description, ...content, consented, replacement },
    state: proposalStates[state] ?? 'pending',
    votes: { for: forVotes, against: againstVotes, abstain: abstainVotes, quorum },
    ...{ snapshot: Number(snapshot), deadline: Number(deadline), eta: Number(eta) },
  }
  const now = Number(timestamp)
  return { view: { ...view, waits: waitsFor(view, now) }, now }
}
export type ProposalView = Awaited<ReturnType<typeof readProposal>>

export interface GuardianReplacement {
  guardian: Address
  objected: boolean
  /** Unix seconds from which it needs no consent of the NVM; null if it always does, or is not queued. */
  aloneFrom: number | null
}

/** How long the guardian can object to its replacement, after the timelock's delay. */
const OBJECTION_SECONDS = 14 * 86_400
const REPLACE_GUARDIAN = toFunctionSelector('setProposalGuardian(address)')

/** Whether it does nothing else. The guardian cannot cancel such a proposal. */
export const isGuardianReplacement = (
  { governor }: Pick<Rail, 'governor'>,
  { calls: [call, ...others] }: Pick<Content, 'calls'>,
): boolean => others.length === 0 && call?.to === governor && call.data.startsWith(REPLACE_GUARDIAN)

/** null if the proposal does anything else, if there is no guardian, or if the rail is older than this rule: then the NVM must consent. */
export async function readGuardianReplacement(
  { client }: GovernedNetwork,
  { governor, timelock }: Rail,
  content: Content,
  eta: number,
): Promise<GuardianReplacement | null> {
  if (!isGuardianReplacement({ governor }, content)) return null
  const guardian = await client.readContract({
    ...{ address: governor, abi: railGovernorAbi, functionName: 'proposalGuardian' },
  } as const)
  if (guardian === zeroAddress) return null
  const objected = await client
    .readContract({
      ...{ address: timelock, abi: railTimelockAbi, functionName: 'isObjectedTo' },
      args: [operationIdOf(content, governor)],
    } as const)
    .catch(error => {
      if (revertDataOf(error) === '0x') return null
      throw error
    })
  if (objected === null) return null
  return { guardian, objected, aloneFrom: objected || eta === 0 ? null : eta + OBJECTION_SECONDS }
}

interface Waiting {
  state: ProposalState
  track: 'rail alone' | 'rail and NVM'
  consented: boolean
  cited: readonly { aepId: Hex; state: EvidenceState }[]
  snapshot: number
  deadline: number
  eta: number
  replacement?: GuardianReplacement | null
}

/** The consent of the NVM that is missing, in English. A rail replaces its guardian without it, unless the guardian objects in time. */
export function consentFor(
  { track, consented, replacement }: Pick<Waiting, 'track' | 'consented' | 'replacement'>,
  now: number,
): string[] {
  if (track === 'rail alone' || consented) return []
  const consent = 'the consent of the seats to its operation'
  if (!replacement) return [consent]
  const { objected, aloneFrom } = replacement
  if (objected) return [`${consent}, because the guardian has objected`]
  if (aloneFrom === null) return [`${consent}, or 14 days after its delay in which the guardian can object`]
  return now < aloneFrom
    ? [`${consent}, or ${formatUtcSeconds(aloneFrom)}: then it needs none, unless the guardian objects`]
    : []
}

/** The conditions that a proposal still waits for. Empty: nothing, or nothing can any more. */
export function waitsFor(proposal: Waiting, now: number): string[] {
  const { state, cited, snapshot, deadline, eta } = proposal
  if (state === 'canceled' || state === 'defeated' || state === 'expired' || state === 'executed') return []
  const evidence = cited.flatMap(({ aepId, state: found }) =>
    found === 'disputed'
      ? [`the dispute of ${aepId} to be decided`]
      : found === 'void'
        ? [`nothing: ${aepId} is void, anyone may cancel it`]
        : [],
  )
  const consent = consentFor(proposal, now)
  if (state === 'pending') return [`its vote, which begins after ${formatUtcSeconds(snapshot)}`, ...evidence]
  if (state === 'active') return [`votes, until ${formatUtcSeconds(deadline)}`, ...evidence]
  if (state === 'succeeded') return [...evidence, 'anyone to queue it', ...consent]
  const challenges = cited.flatMap(({ aepId, state: found }) =>
    found === 'anchored' ? [`${aepId} to be final: it can still be disputed`] : [],
  )
  const delay = now < eta ? [`its delay, until ${formatUtcSeconds(eta)}`] : []
  return [...evidence, ...challenges, ...consent, ...delay, 'anyone to execute it']
}
