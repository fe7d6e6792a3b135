/** FeedAggregator and IndexRounds, the contracts through which other contracts read a feed. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Refusal, unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import { publishedFeed } from '@nexus/evidence/onchain/feed'
import { readLatestAnchor } from '@nexus/evidence/onchain/latest-anchor'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { takesWindow, type WindowLimits } from '@nexus/evidence/scope/feeds/window-limits'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex } from 'viem'
import { LIMITS_VERSION, type RawRound, readRounds } from './feeds/rounds.ts'

export interface Round {
  roundId: string
  /** The evidence pack. Null if the chain's events do not show it. */
  aepId: Hex | null
  /** In the unit of the index. */
  value: string
  from: string
  to: string
}

/** The time from an anchor until it is final. A feed contract must accept readings that are older than this. */
export const readChallengeSeconds = ({ client, manifest }: Readable): Promise<number> =>
  withChainErrors(() =>
    client.readContract({ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'challengeSeconds' }),
  )

async function readWindowLimits({ client }: Readable, address: Address): Promise<WindowLimits> {
  const contract = { address, abi: feedAggregatorAbi } as const
  const [minWindowSeconds, maxWindowSeconds] = await Promise.all([
    client.readContract({ ...contract, functionName: 'minWindowSeconds' }),
    client.readContract({ ...contract, functionName: 'maxWindowSeconds' }),
  ])
  return { minWindowSeconds, maxWindowSeconds }
}

/** What a feed contract was deployed with. @throws NexusError `no-feed-contract`, `wrong-contract` */
export async function readFeedSettings(network: Readable, address: Address) {
  const { client, manifest } = network
  const contract = { address, abi: indexRoundsAbi } as const
  const settings = await unlessRefused(() =>
    Promise.all([
      client.readContract({ ...contract, functionName: 'description' }),
      client.readContract({ ...contract, functionName: 'feedId' }),
      client.readContract({ ...contract, functionName: 'registry' }),
      client.readContract({ ...contract, functionName: 'decimals' }),
      client.readContract({ ...contract, functionName: 'maxAgeSeconds' }),
      client.readContract({ ...contract, functionName: 'minEql' }),
      client.readContract({ ...contract, functionName: 'acceptsProvisional' }),
      client.readContract({ ...contract, functionName: 'version' }),
    ]),
  )
  if ('refusal' in settings)
    throw inputError(
      'no-feed-contract',
      `${address} does not serve a feed: give the address that \`nexus feed open\` printed`,
      { address },
    )
  const [name, feedId, registry, decimals, maxAgeSeconds, minEql, acceptsProvisional, version] = settings.value
  if (getAddress(registry) !== manifest.registry)
    throw inputError(
      'wrong-contract',
      `${address} takes its evidence from the registry ${registry}, not from that of this deployment, ${manifest.registry}: do not rely on it`,
      { expected: manifest.registry, actual: registry },
    )
  const windowLimits =
    Number(version) >= LIMITS_VERSION ? await withChainErrors(() => readWindowLimits(network, address)) : null
  return {
    address,
    name,
    feedId,
    decimals,
    version: Number(version),
    windowLimits,
    maxAgeSeconds,
    minEql,
    acceptsProvisional,
  }
}

export type FeedSettings = Awaited<ReturnType<typeof readFeedSettings>>

/**
 * The settings of a feed contract, its current answer, and the rounds that it has recorded, newest first.
 * @param maxRounds the most recorded rounds to return
 * @throws NexusError `no-feed-contract`, `wrong-contract`
 */
export async function readFeedContract(network: Readable, address: Address, maxRounds = Number.POSITIVE_INFINITY) {
  const settings = await readFeedSettings(network, address)
  const { feedId, decimals, windowLimits, maxAgeSeconds } = settings
  const [published, rounds, newest, answer] = await Promise.all([
    publishedFeed(network, feedId),
    withChainErrors(() => readRounds(network, settings, maxRounds)),
    readLatestAnchor(network, feedId),
    unlessRefused(() => network.client.readContract({ address, abi: indexRoundsAbi, functionName: 'latestRoundData' })),
  ])
  const toRound = ({ roundId, aepId, value, from, to }: Omit<RawRound, 'aepId'> & Pick<Round, 'aepId'>): Round => ({
    roundId: `${roundId}`,
    aepId,
    value: unscaleDecimal(value, decimals),
    from: formatUtcSeconds(from),
    to: formatUtcSeconds(to),
  })
  async function withPack(round: Omit<RawRound, 'aepId'>): Promise<Round> {
    const known = rounds.recorded.find(({ roundId }) => roundId === round.roundId)?.aepId
    return toRound({ ...round, aepId: known ?? (await withChainErrors(() => rounds.findPack(round))) ?? null })
  }
  const [roundId = 0n, value = 0n, from, to] = 'value' in answer ? answer.value : []
  const state = newest?.state
  const isWaiting = state === 'anchored' || state === 'disputed'
  return {
    ...settings,
    unit: published && unitOfFeed(published.spec),
    latest: 'refusal' in answer ? null : await withPack({ roundId, value, from: Number(from), to: Number(to) }),
    whyNone: 'refusal' in answer ? explainNoAnswer(answer, newest !== null, maxAgeSeconds) : null,
    waiting:
      newest && isWaiting && takesWindow(windowLimits, newest)
        ? {
            ...(await withPack({ ...newest, roundId: rounds.idOf(newest) })),
            state,
            finalFrom: formatUtcSeconds(newest.finalAt),
          }
        : null,
    recorded: rounds.recorded.map(toRound),
    recordedCount: rounds.recordedCount,
  }
}

/** As in RoundFlaw. */
const flaws = [
  '',
  'is not final yet',
  'has a lower evidence quality than this contract takes',
  'is provisional',
  'has a window of another length than this contract takes',
]

function explainNoAnswer({ refusal, args }: Refusal, hasEvidence: boolean, maxAgeSeconds: number): string {
  if (!hasEvidence) return 'there is no evidence of this feed yet'
  if (refusal === 'Rounds_Stale')
    return `the last evidence is of ${formatUtcSeconds(Number(args[0]))}, older than ${maxAgeSeconds / DAY} days`
  if (refusal === 'Rounds_Flawed')
    return `the newest evidence ${flaws[Number(args[1])]}, and no earlier evidence is recorded`
  return `the contract answers ${refusal ?? 'with an error'}`
}
