/** The proposals that come from a rail's file. Their texts name the file and each motion, so the chain is the only record. */

import { readDocument } from '@nexus/actions/documents'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { type Hex, isHash } from 'viem'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { type Created, createdProposals } from '../list.ts'
import { type ProposalState, proposalStates } from '../proposal.ts'

/** The key of the motion that adopts the file. */
export const ADOPTION = 'file'
/** Begins the key of a motion that fixes the payees of a plan. */
export const PAYEES = 'payees'

export interface StatedMotion {
  /** Its subject, such as `capital:flood:2027`. */
  key: string
  text: string
  poolId?: Hex | undefined
}

export interface FileProposal extends Created {
  state: ProposalState
  /** Null if it was made without a file. */
  fileHash: Hex | null
  motions: StatedMotion[]
}

export const isUnderWay = ({ state }: Pick<FileProposal, 'state'>): boolean =>
  state === 'pending' || state === 'active' || state === 'succeeded' || state === 'queued'
export const hasPassed = ({ state }: Pick<FileProposal, 'state'>): boolean =>
  state === 'succeeded' || state === 'queued' || state === 'executed'
export const hasFailed = (proposal: Pick<FileProposal, 'state'>): boolean =>
  proposal.state !== 'executed' && !isUnderWay(proposal)

/** A name in the file must not begin a line of its own. */
export const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()
export const motionKey = (...parts: readonly (string | number | bigint)[]): string =>
  parts.map(part => encodeURIComponent(`${part}`)).join(':')

export function formatProposal(proposal: {
  title: string
  motions: readonly StatedMotion[]
  notes: readonly string[]
  fileHash: Hex
}): string {
  const lines = proposal.motions.map(
    ({ key, text, poolId }) => `- ${oneLine(text)} [${key}${poolId ? ` ${poolId}` : ''}]`,
  )
  const notes = proposal.notes.map(note => `Note: ${oneLine(note)}`)
  return [oneLine(proposal.title), lines.join('\n'), ...notes, `Rail file: ${proposal.fileHash}`].join('\n\n')
}

export function parseProposalText(description: string): Pick<FileProposal, 'fileHash' | 'motions'> {
  const fileHash = /^Rail file: (0x[\da-f]{64})$/m.exec(description)?.[1] ?? ''
  if (!isHash(fileHash)) return { fileHash: null, motions: [] }
  const lines = [...description.matchAll(/^- (.+) \[([^\s\]]+)(?: (0x[\da-f]{64}))?\]$/gm)]
  return {
    fileHash,
    motions: lines.map(([, text = '', key = '', id = '']) => ({ key, text, poolId: isHash(id) ? id : undefined })),
  }
}

export async function withState(
  { client }: GovernedNetwork,
  { governor }: Rail,
  created: Created,
): Promise<FileProposal> {
  const { proposalId, description } = created
  const index = await client.readContract({
    address: governor,
    abi: railGovernorAbi,
    functionName: 'state',
    args: [proposalId],
  })
  const state = proposalStates[index]
  if (!state) throw new Error(`proposal ${proposalId} has state ${index}`)
  return { ...created, state, ...parseProposalText(description) }
}

/** All proposals of a rail, oldest first. */
export const readFileProposals = async (network: GovernedNetwork, rail: Rail): Promise<FileProposal[]> =>
  Promise.all((await createdProposals(network, rail)).map(created => withState(network, rail, created)))

export const findMotion = ({ motions }: Pick<FileProposal, 'motions'>, key: string) =>
  motions.find(one => one.key === key)

export interface VotedPool {
  /** Of its playbook. */
  name: string
  year: number
  poolId: Hex
  proposalId: bigint
  /** The file from which it was made. */
  fileHash: Hex
  /** The salted hash of a plan's payees, as last voted. */
  payeesHash: Hex | null
}

/** A motion on payees ends with their hash. */
export function payeesHashIn(motion: StatedMotion | undefined): Hex | null {
  const hash = motion?.text.split(' ').at(-1) ?? ''
  return isHash(hash) ? hash : null
}

/** The pools that these proposals endorse. The first for a playbook and a year counts. @param proposals oldest first */
export function listVotedPools(proposals: readonly Omit<FileProposal, 'state'>[]): VotedPool[] {
  const pools = new Map<string, VotedPool>()
  const all = proposals.flatMap(({ motions }) => motions)
  for (const { proposalId, fileHash, motions } of proposals)
    for (const { key, poolId } of motions) {
      const [, name, year] = /^pool:([^:]+):(\d+)$/.exec(key) ?? []
      if (!name || !year || !poolId || !fileHash || pools.has(key)) continue
      const payeesHash = payeesHashIn(all.findLast(one => one.key === motionKey(PAYEES, name, year)))
      pools.set(key, { name, year: Number(year), poolId, proposalId, fileHash, payeesHash })
    }
  return [...pools.values()]
}

export interface AdoptedFile {
  hash: Hex
  proposalId: bigint
  /** Unchecked. Null if it is not published, or no JSON. */
  json: unknown
}

/** The newest file that the members have adopted, or null. */
export async function readRailFile(network: GovernedNetwork, rail: Rail): Promise<AdoptedFile | null> {
  for (const created of (await createdProposals(network, rail)).toReversed()) {
    if (!findMotion(parseProposalText(created.description), ADOPTION)) continue
    const { state, fileHash: hash, proposalId } = await withState(network, rail, created)
    if (state === 'executed' && hash) return { hash, proposalId, json: await readPublishedFile(network, hash) }
  }
  return null
}

export async function readPublishedFile(network: GovernedNetwork, hash: Hex): Promise<unknown> {
  const bytes = await readDocument(network, hash)
  try {
    return bytes && JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    return null
  }
}
