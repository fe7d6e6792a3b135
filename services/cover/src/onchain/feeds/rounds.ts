/** Reads the rounds of a feed contract and their evidence packs. The cost follows the rounds, and not the age of the chain. */
import type { Readable } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { type Answer, tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { Address, Hex, PublicClient, ReadContractParameters } from 'viem'

export interface RawRound {
  roundId: bigint
  aepId: Hex
  value: bigint
  from: number
  to: number
}

export interface FeedRounds {
  /** Newest first. */
  recorded: readonly RawRound[]
  recordedCount: number
  idOf(anchor: { to: number; sequence: number }): bigint
  /** For a round that is not recorded. */
  findPack(round: Pick<RawRound, 'roundId' | 'to'>): Promise<Hex | undefined>
}

interface FeedContract {
  address: Address
  feedId: Hex
  version: number
}

/** The `version` from which a contract is a FeedAggregator. */
const AGGREGATOR_VERSION = 3
/** The `version` from which it limits its windows, and leaves wide gaps between its IDs. */
export const LIMITS_VERSION = 4
/** One call returns so many rounds within the gas that endpoints allow. */
const MAX_RECENT_ROUNDS = 1_000

/** The registry's events are in the event index. Those of a feed contract are not, because no manifest names it. */
async function readAnchors({ client, manifest }: Readable, feedId: Hex, fromBlock: bigint, toBlock?: bigint) {
  const events = await readEvents(client, {
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    eventName: 'AepAnchored',
    args: { feedId },
    strict: true,
    fromBlock,
    toBlock,
  })
  return events.map(({ args }) => ({ aepId: args.aepId, ...unpackHeader(args.header) }))
}

/** Estimates the block of a time, as if blocks came at a steady pace. */
async function estimateBlock({ client, manifest }: Readable, time: number): Promise<bigint> {
  const first = BigInt(Math.max(1, manifest.deployedAtBlock))
  const [oldest, newest] = await Promise.all([client.getBlock({ blockNumber: first }), client.getBlock()])
  if (time <= oldest.timestamp || time >= newest.timestamp) return first
  return first + ((newest.number - first) * (BigInt(time) - oldest.timestamp)) / (newest.timestamp - oldest.timestamp)
}

/** A FeedAggregator keeps its rounds in its state. Only the pack of an unrecorded round needs events, from the end of its window on. */
async function readAggregator(
  network: Readable,
  { address, feedId, version }: FeedContract,
  maxRounds: number,
): Promise<FeedRounds> {
  const { client, manifest } = network
  const contract = { address, abi: feedAggregatorAbi } as const
  const args = [BigInt(Math.min(maxRounds, MAX_RECENT_ROUNDS))] as const
  const [recorded, recordedCount] = await Promise.all([
    client.readContract({ ...contract, functionName: 'recentRounds', args }),
    client.readContract({ ...contract, functionName: 'roundCount' }),
  ])
  const gapBits = version >= LIMITS_VERSION ? 14n : 1n
  const idOf: FeedRounds['idOf'] = ({ to, sequence }) => ((BigInt(to) << 32n) | BigInt(sequence)) << gapBits
  async function findPack({ roundId, to }: Pick<RawRound, 'roundId' | 'to'>) {
    const find = async (fromBlock: bigint, toBlock?: bigint) =>
      (await readAnchors(network, feedId, fromBlock, toBlock)).findLast(anchor => idOf(anchor) === roundId)?.aepId
    const estimate = await estimateBlock(network, to)
    return (await find(estimate)) ?? find(BigInt(manifest.deployedAtBlock), estimate)
  }
  return { recorded, recordedCount, idOf, findPack }
}

type Client = Readable['client']

const canMulticall = (client: Client): client is Client & Pick<PublicClient, 'multicall'> => 'multicall' in client

async function tryOne(client: Client, call: object): Promise<Answer<unknown>> {
  const tried = await unlessRefused(() => client.readContract(call as ReadContractParameters)) // a call of `record` is only simulated
  return 'refusal' in tried ? { ok: false, refusal: tried.refusal ?? undefined } : { ok: true, result: tried.value }
}

/** An IndexRounds lists nothing, so it is asked about each anchor of its feed. The ID of a round is the sequence of its anchor. */
async function readIndexRounds(
  network: Readable,
  { address, feedId }: FeedContract,
  maxRounds: number,
): Promise<FeedRounds> {
  const { client, manifest } = network
  const anchors = (await readAnchors(network, feedId, BigInt(manifest.deployedAtBlock)))
    .toSorted((a, b) => b.to - a.to || b.sequence - a.sequence)
    .map(({ aepId, sequence, value, from, to }): RawRound => ({ roundId: BigInt(sequence), aepId, value, from, to }))
  const calls = anchors.map(({ aepId }) => ({ address, abi: indexRoundsAbi, functionName: 'record', args: [aepId] }))
  // The client of a caller may be able to do no more than `Readable` says.
  const tried = await (canMulticall(client)
    ? tryMulticall({ client }, await client.getBlock(), calls)
    : Promise.all(calls.map(call => tryOne(client, call))))
  const recorded = anchors.filter((_, n) => tried[n]?.ok === false && tried[n].refusal === 'Rounds_AlreadyRecorded')
  return {
    recorded: recorded.slice(0, maxRounds),
    recordedCount: recorded.length,
    idOf: ({ sequence }) => BigInt(sequence),
    findPack: async ({ roundId }) => anchors.find(one => one.roundId === roundId)?.aepId,
  }
}

export const readRounds = (network: Readable, contract: FeedContract, maxRounds: number): Promise<FeedRounds> =>
  (contract.version >= AGGREGATOR_VERSION ? readAggregator : readIndexRounds)(network, contract, maxRounds)
