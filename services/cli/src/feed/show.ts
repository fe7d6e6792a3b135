import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import { anchorStateOf } from '@nexus/chain/states'
import { type Refusal, unlessRefused } from '@nexus/cover/onchain/unless-refused'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events'
import { type Address, getAddress, type Hex } from 'viem'
import { type LookOptions, look } from '../shared/look.ts'
import type { Network } from '../shared/network.ts'
import { emit, listed, type Row, rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { publishedFeed } from './specification.ts'

export interface ShowOptions extends LookOptions {
  address: string
  rounds: string
}

interface Round {
  roundId: string
  /** In the unit of the index. */
  value: string
  from: string
  to: string
}

/** Prints the contract's current answer, and the answers that it keeps. */
export async function show(options: ShowOptions): Promise<void> {
  const address = parseAddress(options.address)
  if (!/^\d{1,4}$/.test(options.rounds))
    throw inputError('usage', `invalid --rounds "${options.rounds}": expected a whole number up to 9999`)
  const feed = await look(options, network => viewFeed(network, address))
  const earlier = feed.recorded.filter(({ roundId }) => roundId !== feed.latest?.roundId)
  const rounds = earlier.slice(0, Number(options.rounds))
  const { recorded, ...document } = feed
  emit(options.json === true, { ...document, recordedRounds: recorded.length, earlier: rounds }, () => {
    const text = ({ roundId, value, from, to }: Round) =>
      `${value}${feed.unit ? ` ${feed.unit}` : ''}, ${from} to ${to} (round ${roundId})`
    const waiting: Row[] = feed.waiting
      ? [['not final yet', `${text(feed.waiting)}: ${feed.waiting.state}, final from ${feed.waiting.finalFrom}`]]
      : []
    return rows(`${feed.name}, read at ${address}`, [
      ['feed', feed.feedId],
      ['latest', feed.latest ? text(feed.latest) : `none: ${feed.whyNone}`],
      ...waiting,
      ...listed('earlier', rounds.length === 0 ? ['none recorded'] : rounds.map(text)),
      ...(earlier.length > rounds.length
        ? ([['', `and ${earlier.length - rounds.length} more: add --rounds ${earlier.length}`]] as const)
        : []),
      ['max age', `${feed.maxAgeSeconds / 86_400} days after the end of the measured window`],
    ])
  })
}

async function viewFeed(network: Network, address: Address) {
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
    ]),
  )
  if ('refusal' in settings)
    throw inputError(
      'no-feed-contract',
      `${address} does not serve a feed: give the address that \`nexus feed open\` printed`,
      { address },
    )
  const [name, feedId, registry, decimals, maxAgeSeconds, minEql, acceptsProvisional] = settings.value
  if (getAddress(registry) !== manifest.registry)
    throw inputError(
      'wrong-contract',
      `${address} takes its readings from the registry ${registry}, not from that of this deployment, ${manifest.registry}: do not rely on it`,
      { expected: manifest.registry, actual: registry },
    )
  const roundOf = (roundId: bigint | number, value: bigint, from: bigint | number, to: bigint | number): Round => ({
    roundId: `${roundId}`,
    value: unscaleDecimal(value, decimals),
    from: formatUtcSeconds(Number(from)),
    to: formatUtcSeconds(Number(to)),
  })
  const [published, events, newest, answer] = await Promise.all([
    publishedFeed(network, feedId),
    readEvents(client, {
      ...{ ...contract, eventName: 'RoundRecorded', strict: true },
      fromBlock: BigInt(manifest.deployedAtBlock),
    }),
    newestOf(network, feedId),
    unlessRefused(() => client.readContract({ ...contract, functionName: 'latestRoundData' })),
  ])
  const recorded = events
    .map(({ args: { roundId, value, from, to } }) => ({ to, round: roundOf(roundId, value, from, to) }))
    .sort((a, b) => b.to - a.to || Number(b.round.roundId) - Number(a.round.roundId))
    .map(({ round }) => round)
  const state = newest && anchorStateOf(newest.state)
  const isWaiting = state === 'anchored' || state === 'disputed'
  return {
    ...{ address, name, feedId, decimals, unit: published?.unit ?? null },
    ...{ maxAgeSeconds, minEql, acceptsProvisional },
    latest: 'refusal' in answer ? null : roundOf(answer.value[0], answer.value[1], answer.value[2], answer.value[3]),
    whyNone: 'refusal' in answer ? whyNone(answer, newest !== null, maxAgeSeconds) : null,
    waiting:
      newest && isWaiting
        ? {
            ...roundOf(newest.anchor.sequence, newest.anchor.value, newest.anchor.from, newest.anchor.to),
            ...{ state, finalFrom: formatUtcSeconds(newest.anchor.finalAt) },
          }
        : null,
    recorded,
  }
}

/** The feed's newest evidence, final or not; null before the first. */
async function newestOf({ client, manifest }: Network, feedId: Hex) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const found = await unlessRefused(() =>
    client.readContract({ ...registry, functionName: 'latestOf', args: [feedId] }),
  )
  return 'refusal' in found ? null : { anchor: found.value[0], state: found.value[1] }
}

/** As in Flaw. */
const flaws = ['', 'is not final yet', 'has a lower evidence quality than this contract takes', 'is provisional']

function whyNone({ refusal, args }: Refusal, hasEvidence: boolean, maxAgeSeconds: number): string {
  if (!hasEvidence) return 'there is no evidence of this feed yet'
  if (refusal === 'Rounds_Stale')
    return `the last reading is of ${formatUtcSeconds(Number(args[0]))}, older than ${maxAgeSeconds / 86_400} days`
  if (refusal === 'Rounds_Flawed') return `the newest reading ${flaws[Number(args[1])]}, and no earlier one is recorded`
  return `the contract answers ${refusal ?? 'with an error'}`
}
