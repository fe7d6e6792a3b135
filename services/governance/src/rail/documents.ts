import { canProposerCancelLate } from '@nexus/actions/earlier-governor'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { canonicalJson } from '@nexus/kit/canonical'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual, zeroAddress } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { nameConsenter } from './consenter.ts'
import { createdProposals } from './list.ts'
import { type ProposalView, type Rail, type RailView, readProposal, readRail } from './read.ts'
import { thresholdText } from './votes-text.ts'

/** As ERC-4824 writes them: the first for the document of the DAO itself, the other for those that it names. */
const DAO_CONTEXT = 'http://www.daostar.org/schemas'
const CONTEXT = 'https://www.daostar.org/schemas'
const JSON_TYPE = 'application/json; charset=utf-8'
const MARKDOWN_TYPE = 'text/markdown; charset=utf-8'
const MAX_TITLE = 200

export interface Document {
  type: string
  text: string
}

/** By their names below the base, `dao.json` first. */
export type Documents = ReadonlyMap<string, Document>

const caip10 = (chainId: number, address: Address): string => `eip155:${chainId}:${address}`
const person = (id: Address) => ({ type: 'EthereumAddress', id })

/**
 * The ERC-4824 documents of a rail as the chain has it at this moment: the same bytes for whoever asks at the same block.
 * @param base where they will be found, without a slash at the end
 */
export async function railDocuments(network: GovernedNetwork, rail: Rail, base: string): Promise<Documents> {
  const { chainId } = network.manifest
  const view = await readRail(network, rail)
  const proposals: ProposalView[] = []
  for (const created of await createdProposals(network, rail))
    proposals.push(await readProposal(network, rail, created))
  const of = (name: string, content: Record<string, unknown>): [string, Document] => [
    name,
    { type: JSON_TYPE, text: canonicalJson({ '@context': CONTEXT, type: 'DAO', name: rail.name, ...content }) },
  ]
  const idOf = (proposalId: bigint) => `${caip10(chainId, rail.governor)}?proposalId=${proposalId}`
  return new Map([
    of('dao.json', {
      '@context': DAO_CONTEXT,
      description: `Rail ${rail.id}: its members decide by the governor ${caip10(chainId, rail.governor)}`,
      membersURI: `${base}/members.json`,
      proposalsURI: `${base}/proposals.json`,
      activityLogURI: `${base}/activity-log.json`,
      governanceURI: `${base}/governance.md`,
      contractsURI: `${base}/contracts.json`,
    }),
    of('members.json', { members: view.members.map(({ account }) => person(account)) }),
    of('proposals.json', {
      proposals: proposals.map(({ id, description, state, calls }) => ({
        ...{ type: 'proposal', id: idOf(id), name: titleOf(description) ?? `Proposal ${id}`, status: state },
        contentURI: `${base}/proposals/${id}.md`,
        calls: calls.map(({ to, value, data }) => ({
          ...{ type: 'CallDataEVM', operation: 'call', from: rail.timelock, to, value: `${value}`, data },
        })),
      })),
    }),
    of('activity-log.json', {
      activities: (await activitiesOf(network, rail)).map(({ proposalId, member, tx, logIndex }) => ({
        ...{ type: 'activity', id: `${caip10(chainId, rail.governor)}?transaction=${tx}&log=${logIndex}` },
        ...{ proposal: { type: 'proposal', id: idOf(proposalId) }, member: person(member) },
      })),
    }),
    of('contracts.json', { contracts: contractsIn(rail) }),
    ['governance.md', { type: MARKDOWN_TYPE, text: governanceText(view, nameConsenter(network.manifest)) }],
    ...proposals.map(({ id, description }): [string, Document] => [
      `proposals/${id}.md`,
      { type: MARKDOWN_TYPE, text: description },
    ]),
  ])
}

/** The first line that says something, without what makes it a heading. */
function titleOf(description: string): string | undefined {
  const lines = description.split('\n').map(line => line.replace(/^#+\s/, '').trim())
  return lines.find(line => line !== '' && !line.startsWith('#proposer='))?.slice(0, MAX_TITLE)
}

interface Activity {
  proposalId: bigint
  member: Address
  tx: Hex
  logIndex: number
  blockNumber: bigint
}

/** Who proposed and who voted, in that order of the chain's. */
async function activitiesOf({ client, manifest }: GovernedNetwork, { governor }: Rail): Promise<Activity[]> {
  const on = {
    address: governor,
    abi: railGovernorAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const [created, cast, castWithParams] = await Promise.all([
    readEvents(client, { ...on, eventName: 'ProposalCreated' }),
    readEvents(client, { ...on, eventName: 'VoteCast' }),
    readEvents(client, { ...on, eventName: 'VoteCastWithParams' }),
  ])
  return [
    ...created.map(log => ({ ...log, member: log.args.proposer })),
    ...[...cast, ...castWithParams].map(log => ({ ...log, member: log.args.voter })),
  ]
    .map(({ args: { proposalId }, member, transactionHash: tx, logIndex, blockNumber }) => ({
      ...{ proposalId, member, tx, logIndex, blockNumber },
    }))
    .sort((a, b) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex)
}

function contractsIn({ governor, timelock, membership, treasury, votes }: Rail) {
  const all: [Address, string, string][] = [
    [timelock, 'Timelock', 'Acts for the rail, after a delay; names this document (ERC-4824)'],
    [governor, 'Governor', 'Takes proposals and votes'],
    [membership, 'Membership', 'Says who is a member (ERC-5192)'],
    [treasury, 'Treasury', 'Holds what is the rail’s'],
    ...(isAddressEqual(votes, membership)
      ? []
      : [[votes, 'Votes', 'What votes are counted in'] as [Address, string, string]]),
  ]
  return all.map(([id, name, description]) => ({ ...person(id), name, description }))
}

const span = (seconds: number) => (seconds % 86_400 === 0 ? `${seconds / 86_400} d` : `${seconds / 3_600} h`)

function thresholdBoundText({ votes, membership, settings }: RailView): string {
  if (settings.isEarlierGovernor)
    return 'That number stays if members leave: with fewer votes in the rail, nobody can propose.'
  const configured = thresholdText({ votes, membership }, settings.configuredProposalThreshold)
  return `That is ${configured} or the quorum, whichever is lower.`
}

function guardianText({ timelock, settings: { guardian } }: RailView): string {
  if (guardian === zeroAddress) return 'none'
  if (guardian === timelock) return "the rail's own timelock, which cancels only by another proposal"
  return `${guardian}, who may cancel any proposal but its own replacement`
}

function governanceText(view: RailView, consenter: string): string {
  const { name, settings, page, votes, membership } = view
  const { votingDelaySeconds, votingPeriodSeconds, lateQuorumSeconds, timelockDelaySeconds } = settings
  return [
    `# How ${name} decides`,
    '',
    `- Votes: ${isAddressEqual(votes, membership) ? 'one member, one vote' : `the token ${votes}`}, and competence by the rail's own table.`,
    `- A proposer needs ${thresholdText({ votes, membership }, settings.proposalThreshold)}. ${thresholdBoundText(view)} Voting begins ${span(votingDelaySeconds)} after the proposal and lasts ${span(votingPeriodSeconds)}; a late quorum adds ${span(lateQuorumSeconds)}.`,
    `- Quorum: ${settings.quorumPercent} %; with ${settings.superQuorumPercent} % in favour a proposal has succeeded at once.`,
    `- What has succeeded waits ${span(timelockDelaySeconds)} in the timelock. It is executed only once all evidence that it cites is final or upheld; if that is void, anyone may cancel it. If nobody queues or executes it for 60 days, it expires.`,
    `- What the rail does not decide alone needs the consent of the ${consenter}.`,
    `- A proposer may cancel its own proposal ${canProposerCancelLate(settings) ? 'until it is executed, also after it has succeeded' : 'only before voting begins'}.`,
    `- Guardian: ${guardianText(view)}.`,
    `- Fees: ${page.fees.map(({ kind, bps }) => `${kind} ${bps / 100} %`).join(', ') || 'none'}. Packs: of conformance level ${page.leastLevel} at least.`,
    `- Charter: ${page.charterHash}. Opened ${page.openedAt}.`,
    '',
  ].join('\n')
}
