/** Separates the terms that hold now from those that are adopted only for later pools, or only proposed. */
import { featuresOf } from '@nexus/actions/rail-features'
import { playbooksSchema } from '@nexus/cover/playbooks/schema'
import { describePlaybooks } from '@nexus/cover/playbooks/words'
import type { Hex } from 'viem'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { readEach } from '../../read-each.ts'
import type { ProposalState } from '../proposal.ts'
import { type FileTopic, listChangedTopics } from './changes.ts'
import { type PoolInForce, readPoolInForce } from './pools.ts'
import {
  ADOPTION,
  type AdoptedFile,
  type FileProposal,
  findMotion,
  isUnderWay,
  listVotedPools,
  motionKey,
  readFileProposals,
  readPublishedFile,
  readRailFile,
  type VotedPool,
} from './proposals.ts'
import { railSchema } from './schema.ts'
import { describeRailFile } from './words.ts'

export interface ProposedTerms {
  proposalId: bigint
  state: ProposalState
  hash: Hex
  topics: FileTopic[]
  /** The sentences that the adopted file lacks. Null if the proposed file cannot be read. */
  added: string[] | null
  removed: string[]
}

/** All sentences are English, and quote the file's authors. */
export interface TermsInForce {
  adopted: AdoptedFile | null
  /** Those of the adopted year, and others that can still pay. `sentences` state the signals and the rule of each. */
  pools: (PoolInForce & { sentences: string[] })[]
  unread: VotedPool[]
  /** The rest of the adopted file, such as warnings and the round. Null if it cannot be read. */
  general: string[] | null
  /** Adopted, but no pool pays by them yet. */
  later: string[]
  proposed: ProposedTerms[]
}

/** The sentences of some playbooks, and of their signals. */
function describeSome(json: unknown, isWanted: (name: string, kind: string) => boolean): string[] {
  const book = playbooksSchema.safeParse(json).data
  if (!book) return []
  const playbooks = Object.entries(book.playbooks).filter(([name, { kind }]) => isWanted(name, kind))
  const used = playbooks.flatMap(([, playbook]) => ('signal' in playbook ? playbook.signal : []))
  const signals = Object.entries(book.signals).filter(([name]) => used.includes(name))
  return describePlaybooks({
    ...book,
    packs: [],
    signals: Object.fromEntries(signals),
    playbooks: Object.fromEntries(playbooks),
  })
}

/** Later votes can add money and change the seller, but an open pool keeps these settings. */
const FIXED_SETTINGS = ['id', 'manager', 'salesFrom', 'waitingDays', 'fullPriceOffers'] as const

/** The adopted file, with the settings that its pools really have. Money counts as of the last vote that gave some. */
async function withPoolSettings(
  network: GovernedNetwork,
  json: unknown,
  pools: readonly PoolInForce[],
  executed: readonly FileProposal[],
): Promise<unknown> {
  const file = railSchema.safeParse(json).data
  if (!file || !featuresOf(file.version).hasProgramme) return json
  for (const { name, year, json: own } of pools.filter(pool => pool.year === file.year)) {
    const settingsIn = (one: unknown) => railSchema.safeParse(one).data?.pools[name]
    const readVoted = async (subject: string) => {
      const prefix = motionKey(subject, name, year)
      const hash = executed.findLast(({ motions }) => motions.some(({ key }) => key.startsWith(prefix)))?.fileHash
      return settingsIn(hash ? await readPublishedFile(network, hash) : own)
    }
    const first = settingsIn(own)
    if (!first && !file.pools[name]) continue
    file.pools[name] = {
      ...file.pools[name],
      ...Object.fromEntries(FIXED_SETTINGS.map(field => [field, first?.[field]])),
      capital: (await readVoted('capital'))?.capital,
      subsidy: (await readVoted('subsidy'))?.subsidy,
    }
  }
  return Object.assign({}, json, { pools: file.pools })
}

const hasPool = (kind: string) => kind !== 'warning' && kind !== 'notice'
const without = (all: readonly string[], others: readonly string[]) => all.filter(one => !others.includes(one))

export async function readTermsInForce(network: GovernedNetwork, rail: Rail): Promise<TermsInForce> {
  const [adopted, proposals] = await Promise.all([readRailFile(network, rail), readFileProposals(network, rail)])
  const json = adopted?.json
  const year = railSchema.safeParse(json).data?.year
  const executed = proposals.filter(({ state }) => state === 'executed')
  const voted = listVotedPools(executed)
  const { read, unread } = await readEach(voted, one => readPoolInForce(network, one))
  const pools = read
    .flatMap(pool => (pool && (pool.year === year || !pool.isOver) ? pool : []))
    .map(pool => ({ ...pool, sentences: pool.playbook ? describeSome(pool.json, name => name === pool.name) : [] }))

  const all = adopted ? describeRailFile(json) : []
  const real = adopted ? describeRailFile(await withPoolSettings(network, json, pools, executed)) : []
  const ofPools = describeSome(json, (_, kind) => hasPool(kind))
  const ofOthers = describeSome(json, (_, kind) => !hasPool(kind))
  const isUnknown = (name: string) =>
    [...unread, ...pools.filter(({ playbook }) => !playbook)].some(one => one.name === name)
  const proposed = proposals.map(async proposal => {
    const { proposalId, state, fileHash: hash } = proposal
    if (!hash || !isUnderWay(proposal) || !findMotion(proposal, ADOPTION)) return []
    const next = await readPublishedFile(network, hash)
    const sentences = describeRailFile(next)
    const added = sentences && without(sentences, all ?? [])
    const removed = sentences ? without(all ?? [], sentences) : []
    return { proposalId, state, hash, topics: listChangedTopics(json, next), added, removed }
  })
  return {
    adopted,
    pools,
    unread,
    general: real && without(real, without(ofPools, ofOthers)),
    later: without(
      [...describeSome(json, (name, kind) => hasPool(kind) && !isUnknown(name)), ...without(all ?? [], real ?? [])],
      pools.flatMap(({ sentences }) => sentences),
    ),
    proposed: (await Promise.all(proposed)).flat(),
  }
}
