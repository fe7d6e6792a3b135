/** Reads the members of an index from the chain. Operators, auditors and pages all ask here. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { fromHex, type Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { historyHash } from '@nexus/runtime/unpaid/cover'
import { keccak256 } from 'viem'
import { feedSpecOf } from '../onchain/feed.ts'
import { readFeedEvents } from '../onchain/feed-events.ts'
import { hasConsent, readConsents } from './consent.ts'
import { type IndexMember, type IndexPin, isClamped, readIndexPin } from './pin.ts'
import {
  findDeadline,
  type IndexReading,
  judgePeriod,
  listMemberPeriods,
  type MemberPack,
  type MemberReading,
  type MemberRow,
} from './rows.ts'

/** Endpoints limit the requests that are open at one time. */
const PERIODS_AT_ONCE = 16

export interface IndexChain {
  client: Pick<Readable['client'], 'getBlock' | 'getContractEvents' | 'readContract'>
  /** Of the chain that the client reads. */
  chainId: number
  /** Where the search for events begins, such as the block of the network's deployment. */
  fromBlock: bigint
}

export interface IndexQuery {
  feed: FeedSpec
  window: Window
  /** The block time at which packs are judged: that of a finalized block, or the `anchoredAt` of an index's pack. Default: the latest block's. */
  asOf?: number | undefined
}

/** All state is read at one recent block. The registry's times say how it stood earlier, so no archive node is needed. */
interface Source extends IndexChain {
  pin: IndexPin
  blockNumber: bigint
}

/**
 * The rows of all members for a window. A request that fails throws, so it never makes a member missing.
 * @throws NexusError `bad-index`, `wrong-chain`, `clamped-member`; retryable: `chain-unavailable`, `history-incomplete`, `feed-unavailable`
 */
export async function readIndex(chain: IndexChain, { feed, window, asOf: asked }: IndexQuery): Promise<IndexReading> {
  const pin = readIndexPin(feed)
  if (!pin) throw inputError('bad-index', 'the feed is no index over rails')
  const { client, chainId, fromBlock } = chain
  if (chainId !== pin.chainId)
    throw inputError('wrong-chain', `the index reads rails on chain ${pin.chainId}, and the endpoint serves ${chainId}`)
  const { number: blockNumber, timestamp } = await withChainErrors(() => client.getBlock())
  const asOf = asked ?? Number(timestamp)
  if (asOf > timestamp)
    throw tryAgainError('chain-unavailable', `the endpoint has no block of ${formatUtcSeconds(asOf)} or later yet`)
  const source = { ...chain, pin, blockNumber }
  const registry = { address: pin.registry, abi: windowRegistryAbi, blockNumber } as const
  const challengeSeconds = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'challengeSeconds' }),
  )
  const [indexFeedId, deadline] = [feedIdOf(feed), findDeadline(pin, window)]

  async function readMember(member: IndexMember): Promise<MemberReading> {
    const { attestations, noticeDays } = source.pin
    const periods = listMemberPeriods(member.period, window)
    const [{ decimals }, consents] = await Promise.all([
      readMemberFeed(source, member),
      readConsents(client, { attestations, rail: member.rail, indexFeedId, fromBlock, blockNumber }),
    ])
    const known = { ...member, decimals, consents, hasConsent: hasConsent(consents, window, noticeDays), voidTimes: [] }
    if (!known.hasConsent)
      return { ...known, rows: periods.map((period): MemberRow => ({ ...period, kind: 'missing', why: 'no-consent' })) }
    const packs = await withChainErrors(() => readPacks(source, member, periods))
    const rules = { minEql: member.minEql, challengeSeconds, deadline, asOf }
    const voidTimes = packs.flat().flatMap(({ voidedAt }) => voidedAt ?? [])
    return { ...known, voidTimes, rows: periods.map((period, n) => judgePeriod(period, packs[n] ?? [], rules)) }
  }

  const members: MemberReading[] = []
  for (const member of pin.members) members.push(await readMember(member))
  return { pin, asOf, members }
}

/** The specification gives the decimals, and shows that the feed is not clamped. */
async function readMemberFeed({ client, fromBlock, pin }: Source, { variable, feedId }: IndexMember) {
  const { chainId, termsStore } = pin
  const block = await unlessRefused(() =>
    client.readContract({ address: termsStore, abi: termsStoreAbi, functionName: 'feedPublishedIn', args: [feedId] }),
  )
  const events =
    'refusal' in block
      ? []
      : await withChainErrors(() => readFeedEvents({ client, chainId, termsStore, fromBlock }, feedId, block.value))
  const event = events.find(({ args }) => keccak256(args.specification) === feedId)
  if (!event)
    throw tryAgainError(
      'feed-unavailable',
      `the feed ${feedId} of the member ${variable} is not found in the terms store ${termsStore}: its rail must publish it`,
    )
  const feed = feedSpecOf(feedId, fromHex(event.args.specification))
  if (!isClamped(feed)) return feed
  throw inputError(
    'clamped-member',
    `the feed ${feedId} of the member ${variable} has a payout, so its values are clamped: name the rail's repeating feed`,
  )
}

/** The packs of each period. The registry's hash of each window proves that the events have left none out. */
async function readPacks(source: Source, { variable, feedId }: IndexMember, periods: readonly Window[]) {
  const { client, fromBlock, pin, blockNumber } = source
  const registry = { address: pin.registry, abi: windowRegistryAbi } as const
  const events = await readEvents(client, {
    ...registry,
    eventName: 'PackListed',
    args: { feedId },
    fromBlock,
    toBlock: blockNumber,
    strict: true,
  })
  const byWindow = Map.groupBy(
    events.map(({ args }) => args),
    ({ from, to }) => `${from} ${to}`,
  )
  const packs: MemberPack[][] = []
  for (let first = 0; first < periods.length; first += PERIODS_AT_ONCE) {
    const some = periods.slice(first, first + PERIODS_AT_ONCE).map(async ({ from, to }) => {
      const listed = byWindow.get(`${from} ${to}`) ?? []
      const args = [feedId, from, to] as const
      if (
        historyHash(listed) ===
        (await client.readContract({ ...registry, functionName: 'historyOf', args, blockNumber }))
      )
        return Promise.all(listed.map(({ aepId }) => readPack(source, aepId)))
      throw tryAgainError(
        'history-incomplete',
        `the chain's events do not list all evidence of the member ${variable} from ${formatUtcSeconds(from)}: try again, or use another RPC endpoint`,
        { feedId, from, to, events: listed.length },
      )
    })
    packs.push(...(await Promise.all(some)))
  }
  return packs
}

async function readPack({ client, pin, blockNumber }: Source, aepId: Hex): Promise<MemberPack> {
  const call = { address: pin.registry, abi: windowRegistryAbi, args: [aepId], blockNumber } as const
  const [[{ value, eql, flags, finalAt }, state], { anchoredAt, voidedAt }] = await Promise.all([
    client.readContract({ ...call, functionName: 'anchorOf' }),
    client.readContract({ ...call, functionName: 'timeline' }),
  ])
  return { aepId, value, eql, flags, anchoredAt, finalAt, voidedAt: anchorStateOf(state) === 'void' ? voidedAt : null }
}
