/** The moves of a user in a challenge of a posted result. The watcher has its own plan, for many challenges at once. */

import type { Asset } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, type SentCall, sendCalls } from '@nexus/actions/send-calls'
import { approveCall } from '@nexus/chain/token'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { expectedOf, isRight, type KnownRound } from './known-round.ts'
import { attack, openAgainst } from './posted/attack.ts'
import { defend } from './posted/defend.ts'
import { type PostOnChain, readChallenge, readPost } from './posted/read.ts'
import type { Turn } from './posted/view.ts'
import { bondsAt, knownAt, postsAt, readChallengeState } from './posts.ts'

type Network = Sender['network']

export interface ChallengePlan {
  postId: bigint
  post: PostOnChain
  known: KnownRound
  /** The sender's open challenge of this post, if it has one. */
  challengeId: bigint | undefined
  /** The function that opens a challenge. */
  opens: string
  /** Null if one proof defeats the post. */
  bond: { assets: bigint; asset: Asset } | null
  /** The calls that open the challenge; none if it is open. */
  calls: PlannedCall[]
}

const toCall = (network: Network, { functionName, args }: Pick<PlannedCall, 'functionName' | 'args'>): PlannedCall => ({
  ...postsAt(network),
  label: functionName,
  functionName,
  args,
})

const getPost = (network: Network, postId: bigint) =>
  withChainErrors(() => readPost({ client: network.client, address: postsAt(network).address }, postId))

export const readPostStatus = async (network: Network, postId: bigint) => (await getPost(network, postId)).status

async function readPostAndRound(network: Network, postId: bigint) {
  const post = await getPost(network, postId)
  if (post.status === 'none')
    throw inputError('no-such-post', `posted result ${postId} does not exist: see \`nexus fund posts\``, { postId })
  return { post, known: await withChainErrors(() => knownAt(network, post.round)) }
}

function readView(network: Network, challengeId: bigint) {
  const { client, manifest } = network
  const at = { client, address: postsAt(network).address, fromBlock: BigInt(manifest.deployedAtBlock) }
  return withChainErrors(() => readChallenge(at, challengeId))
}

/** The sender's first open challenge of a post. */
const findOwnChallenge = ({ network, account }: Sender, postId: bigint): Promise<bigint | undefined> =>
  withChainErrors(async () => {
    const opened = await readEvents(network.client, {
      ...postsAt(network),
      eventName: 'ChallengeOpened',
      args: { postId, challenger: account.address },
      fromBlock: BigInt(network.manifest.deployedAtBlock),
      strict: true,
    } as const)
    for (const { args } of opened)
      if ((await readChallengeState(network, args.challengeId)).isOpen) return args.challengeId
    return undefined
  })

/** @throws NexusError `no-such-post`, `no-right-result`, `post-is-right` */
export async function planChallenge(sender: Sender, postId: bigint): Promise<ChallengePlan> {
  const { network } = sender
  const { post, known } = await readPostAndRound(network, postId)
  const opening = openAgainst(postId, post.posting, expectedOf(known, post.posting))
  if (!opening)
    throw verificationError(
      'post-is-right',
      `posted result ${postId} is correct: a challenge would fail and cost you the bond`,
      { postId },
    )
  const challengeId = await findOwnChallenge(sender, postId)
  const { challenge: assets, asset } = await withChainErrors(() => bondsAt(network))
  const opens = opening.functionName
  const bond = opens === 'demand' || opens === 'dispute' ? { assets, asset } : null
  const approve: PlannedCall = {
    label: 'approve',
    ...approveCall(asset.address, postsAt(network).address, assets),
  }
  const calls = challengeId === undefined ? [...(bond ? [approve] : []), toCall(network, opening)] : []
  return { postId, post, known, challengeId, opens, bond, calls }
}

export interface PlayOptions {
  /** Stops after one move, without waiting for the poster. */
  once: boolean
  report(line: string): void
  /** Resolves when it is time to poll again. */
  wait(): Promise<unknown>
}

/** Makes the challenger's moves until the post is defeated. Each move follows from the chain, so an interrupted run continues. */
export async function playChallenge(
  sender: Sender,
  { postId, post: { posting }, known }: ChallengePlan,
  { once, report, wait }: PlayOptions,
): Promise<SentCall[]> {
  const { network } = sender
  const sent: SentCall[] = []
  let reported: string | undefined
  while ((await readPostStatus(network, postId)) === 'live') {
    const challengeId = await findOwnChallenge(sender, postId)
    if (challengeId === undefined) break
    const view = await readView(network, challengeId)
    const [{ moveBy }, { timestamp }] = await withChainErrors(() =>
      Promise.all([readChallengeState(network, challengeId), network.client.getBlock()]),
    )
    const expire = timestamp > moveBy ? { functionName: 'expire', args: [challengeId] } : undefined
    const move = view.turn.startsWith('poster') ? expire : attack(view, posting, expectedOf(known, posting), known.sums)
    if (move) {
      report(`challenge ${challengeId}: ${move.functionName}`)
      sent.push(...(await sendCalls(sender, [toCall(network, move)])))
    } else {
      const waiting = `challenge ${challengeId}: waiting for the poster (${view.turn}) until ${formatUtcSeconds(moveBy)}`
      if (waiting !== reported) report(waiting)
      reported = waiting
    }
    if (once) break
    if (!move) await wait()
  }
  // If another challenge defeated the post, or its round was cancelled, the bond comes back.
  const open = await findOwnChallenge(sender, postId)
  if (open !== undefined && ['defeated', 'void'].includes(await readPostStatus(network, postId)))
    sent.push(...(await sendCalls(sender, [toCall(network, { functionName: 'settle', args: [open] })])))
  return sent
}

/** Plans the poster's next move. @throws NexusError `no-such-post`, `post-is-wrong`, `not-posters-turn` */
export async function planAnswer(
  network: Network,
  challengeId: bigint,
): Promise<{ postId: bigint; turn: Turn; call: PlannedCall }> {
  const { postId } = await withChainErrors(() => readChallengeState(network, challengeId))
  const { post, known } = await readPostAndRound(network, postId)
  if (!isRight(known, post.posting))
    throw verificationError('post-is-wrong', `posted result ${postId} is wrong: it cannot be defended`, { postId })
  const view = await readView(network, challengeId)
  const { turn } = view
  const move = defend(view, known.right, known.sums)
  if (move) return { postId, turn, call: toCall(network, move) }
  throw inputError(
    'not-posters-turn',
    `nothing to answer in challenge ${challengeId} now: the next move is "${turn}"`,
    { turn },
  )
}
