import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Sender } from '@nexus/actions/send-calls'
import { matchPostsAbi } from '@nexus/chain/abi/MatchPosts'
import { requireMatchPosts } from '@nexus/chain/frozen'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, toFunctionSelector } from 'viem'
import { roundsOn } from '../chain/network.ts'
import { isRight, type KnownRound, knowRound } from './known-round.ts'
import { type PostOnChain, readPost } from './posted/read.ts'
import { type Turn, turns } from './posted/view.ts'

type Network = Sender['network']

export const postsAt = ({ manifest }: Network) =>
  ({ address: requireMatchPosts(manifest), abi: matchPostsAbi }) as const

/** @throws NexusError `no-right-result` while a round has no result that can be posted */
export async function knownAt(network: Network, round: Address): Promise<KnownRound> {
  const known = await knowRound(roundsOn(network), round)
  if (known) return known
  throw inputError(
    'no-right-result',
    `round ${round} has no result to post: donations are still open, it was cancelled, or its match is calculated on chain. The teller of a COCM round runs \`nexus round post\``,
    {
      round,
    },
  )
}

/** The token and the amounts of bonds. Both never change. */
export async function bondsAt(network: Network): Promise<{ asset: Asset; post: bigint; challenge: bigint }> {
  const { client } = network
  const at = postsAt(network)
  const [address, post, challenge] = await Promise.all([
    client.readContract({ ...at, functionName: 'asset' }),
    client.readContract({ ...at, functionName: 'postBondAssets' }),
    client.readContract({ ...at, functionName: 'challengeBondAssets' }),
  ])
  return { asset: await assetAt(network, address), post, challenge }
}

/** @throws NexusError `no-answerers`: the first version of MatchPosts has none */
export async function requireAnswerers(network: Network): Promise<void> {
  const { address } = postsAt(network)
  const code = await network.client.getCode({ address })
  if (code?.includes(toFunctionSelector('setAnswerer(address,bool)').slice(2))) return
  throw inputError(
    'no-answerers',
    `the contract for posted results on this chain, ${address}, is an older version in which only the poster can answer: run \`nexus fund watch\` with the account that posts`,
    { address },
  )
}

/**
 * Before a bond is put down: one that was sent and not seen mined may be on its way.
 * @throws NexusError `on-its-way`, exit 75
 */
export async function requireNothingUnderWay({ client }: Network, address: Address): Promise<void> {
  const count = (blockTag: 'pending' | 'latest') => client.getTransactionCount({ address, blockTag })
  const [pending, latest] = await Promise.all([count('pending'), count('latest')])
  if (pending > latest)
    throw tryAgainError(
      'on-its-way',
      `${address} has transactions that are not in a block yet: wait for them, then try again`,
      {
        pending: pending - latest,
      },
    )
}

export interface JudgedPost extends PostOnChain {
  postId: bigint
  /** Null where it cannot be known: the round was cancelled. */
  isRight: boolean | null
}

/** Posts, each judged by the gifts of its round. */
export async function judgedPosts(network: Network, round?: Address): Promise<JudgedPost[]> {
  const { client, manifest } = network
  const at = postsAt(network)
  const posted = await readEvents(client, {
    ...at,
    eventName: 'Posted',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
    ...(round ? { args: { round } } : {}),
  } as const)
  const known = new Map<Address, KnownRound | undefined>()
  const judged: JudgedPost[] = []
  for (const { args } of posted) {
    if (!known.has(args.round)) known.set(args.round, await knowRound(roundsOn(network), args.round))
    const found = known.get(args.round)
    const post = await readPost({ client, address: at.address }, args.postId)
    judged.push({ ...post, postId: args.postId, isRight: found ? isRight(found, post.posting) : null })
  }
  return judged
}

export const isAnswerer = (network: Network, poster: Address, account: Address): Promise<boolean> =>
  network.client.readContract({ ...postsAt(network), functionName: 'isAnswerer', args: [poster, account] })

/** The state of a challenge. `moveBy` is the deadline of the next move, in unix seconds. */
export async function readChallengeState(
  network: Network,
  challengeId: bigint,
): Promise<{ postId: bigint; challenger: Address; turn: Turn | undefined; isOpen: boolean; moveBy: number }> {
  const [postId, challenger, turn, moveBy] = await network.client.readContract({
    ...postsAt(network),
    functionName: 'challengeOf',
    args: [challengeId],
  })
  return { postId, challenger, turn: turns[turn], isOpen: turn !== 0, moveBy: Number(moveBy) }
}

/** The correct posts of other accounts that are still open to challenge. @throws NexusError `posted-already` if another post would gain nothing */
export async function requirePostNeeded(network: Network, round: Address, poster: Address): Promise<JudgedPost[]> {
  const earlier = await judgedPosts(network, round)
  const live = earlier.filter(one => one.isRight && one.status === 'live')
  const enough = earlier.find(one => one.status === 'final') ?? live.find(one => one.poster === poster)
  if (!enough) return live
  throw inputError(
    'posted-already',
    enough.status === 'final'
      ? `this round already has a final result, number ${enough.postId}: posting another one would gain nothing`
      : `you already posted this result, as number ${enough.postId}: posting it again would gain nothing`,
    { postId: enough.postId },
  )
}
