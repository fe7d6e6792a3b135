/** What a vote changes in a rail's file. It compares the published files, and trusts no word of the proposer. */
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { canonicalJson } from '@nexus/kit/canonical'
import { encodeFunctionData, type Hex, isAddressEqual } from 'viem'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import type { DecodedCall } from '../../decode.ts'
import { callSentences } from '../../sentences/texts.ts'
import { createdProposals } from '../list.ts'
import type { Content } from '../proposal.ts'
import {
  ADOPTION,
  findMotion,
  hasFailed,
  PAYEES,
  parseProposalText,
  readPublishedFile,
  withState,
} from './proposals.ts'

const TOPICS = ['signals', 'payouts', 'payees', 'pools', 'year', 'warnings', 'round', 'other'] as const
export type FileTopic = (typeof TOPICS)[number]

export interface FileChange {
  /** Of its sentence. */
  key: 'file.first' | 'file.changes' | 'file.same' | 'file.unread' | 'file.list'
  topics: FileTopic[]
}

const fieldsOf = (value: unknown): Record<string, unknown> => (typeof value === 'object' ? { ...value } : {})

/** Every field belongs to a topic, also one that this release does not know. */
function byTopic(json: unknown): Record<FileTopic, unknown> {
  const { signals = {}, playbooks, pools = {}, year, round, projects = {}, dividend, ...other } = fieldsOf(json)
  const entries = Object.entries(fieldsOf(playbooks)).map(([name, one]) => [name, fieldsOf(one)] as const)
  const pick = (part: (playbook: Record<string, unknown>) => unknown) =>
    Object.fromEntries(entries.map(([name, playbook]) => [name, part(playbook) || undefined]))
  const tells = (kind: unknown) => kind === 'warning' || kind === 'notice'
  return {
    signals,
    // A project moves a trigger.
    payouts: [pick(({ payees: _, message: __, ...terms }) => !tells(terms['kind']) && terms), projects],
    payees: pick(({ payees }) => payees),
    pools,
    year,
    warnings: pick(playbook => (tells(playbook['kind']) ? playbook : playbook['message'])),
    round: [round, dividend],
    other,
  }
}

export function listChangedTopics(before: unknown, after: unknown): FileTopic[] {
  const [a, b] = [byTopic(before), byTopic(after)]
  const text = (value: unknown) => canonicalJson(JSON.parse(JSON.stringify([value])))
  return TOPICS.filter(topic => text(a[topic]) !== text(b[topic]))
}

/** The files that a proposal can replace: the one adopted before it, and those whose votes were still under way. */
async function listReplaced(network: GovernedNetwork, rail: Rail, description: string): Promise<Hex[]> {
  const all = await createdProposals(network, rail)
  const place = all.findLastIndex(one => one.description === description)
  const hashes: Hex[] = []
  for (const created of all.slice(0, place < 0 ? all.length : place).toReversed()) {
    if (!findMotion(parseProposalText(created.description), ADOPTION)) continue
    const proposal = await withState(network, rail, created)
    if (proposal.fileHash && !hasFailed(proposal)) hashes.push(proposal.fileHash)
    if (proposal.state === 'executed') break
  }
  return hashes
}

/** Null if the proposal neither adopts a file nor names payees. */
export async function readFileChange(
  network: GovernedNetwork,
  rail: Rail,
  description: string,
): Promise<FileChange | null> {
  const { fileHash, motions } = parseProposalText(description)
  const namesPayees = motions.some(({ key }) => key.startsWith(`${PAYEES}:`))
  if (!fileHash || !findMotion({ motions }, ADOPTION)) return namesPayees ? { key: 'file.list', topics: [] } : null
  const hashes = [fileHash, ...(await listReplaced(network, rail, description))]
  const [after, ...before] = await Promise.all(hashes.map(hash => readPublishedFile(network, hash)))
  if (!after) return { key: 'file.unread', topics: [] }
  if (before.length === 0) return { key: 'file.first', topics: [] }
  const changed = before.flatMap(one => listChangedTopics(one, after))
  const topics = TOPICS.filter(topic => changed.includes(topic) || (topic === 'payees' && namesPayees))
  return { key: topics.length > 0 ? 'file.changes' : 'file.same', topics }
}

/** In English, and for pages to translate. */
export function describeFileChange({ key, topics }: FileChange): NonNullable<DecodedCall['fileChange']> {
  const phrases = topics.map(topic => callSentences[`file.${topic}`])
  return {
    words: callSentences[key].replace('{phrases}', new Intl.ListFormat('en').format(phrases)),
    sentence: { key, values: { phrases: phrases.join('; ') } },
  }
}

/** A governor takes no proposal without a call. So a vote on the file alone sets the rail's web address to what it is. */
export async function hasOnlyIdleCall(
  { client }: GovernedNetwork,
  { timelock }: Rail,
  { calls }: Content,
): Promise<boolean> {
  const [call, ...others] = calls
  if (!call || others.length > 0 || call.value > 0n || !isAddressEqual(call.to, timelock)) return false
  const uri = await client.readContract({ address: timelock, abi: railTimelockAbi, functionName: 'daoURI' })
  return call.data === encodeFunctionData({ abi: railTimelockAbi, functionName: 'setDaoURI', args: [uri] })
}

/** Gives the first call what its proposal changes in the file. An idle call has no other meaning. */
export async function withFileChange(
  network: GovernedNetwork,
  rail: Rail,
  content: Content,
  calls: DecodedCall[],
): Promise<DecodedCall[]> {
  const [first, ...others] = calls
  const change = await readFileChange(network, rail, content.description)
  if (!first || !change) return calls
  const fileChange = describeFileChange(change)
  return [{ ...first, fileChange, ...((await hasOnlyIdleCall(network, rail, content)) && fileChange) }, ...others]
}
