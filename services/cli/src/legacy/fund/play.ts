import { matchPostsAbi } from '@nexus/chain/abi/MatchPosts'
import { amountText } from '@nexus/cover/onchain/asset'
import { expectedOf, isRight, type KnownRound } from '@nexus/funding/legacy/known-round'
import { attack, openAgainst } from '@nexus/funding/legacy/posted/attack'
import { defend } from '@nexus/funding/legacy/posted/defend'
import type { Move } from '@nexus/funding/legacy/posted/moves'
import { type PostOnChain, readChallenge, readPost } from '@nexus/funding/legacy/posted/read'
import type { ChallengeView } from '@nexus/funding/legacy/posted/view'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events'
import type { Abi, Address } from 'viem'
import { erc20Abi } from 'viem'
import { sentText, type WriteOptions } from '../../shared/act.ts'
import { type Network, openNetwork, reading } from '../../shared/network.ts'
import { emit, type Row, rows } from '../../shared/output.ts'
import { asVerdict } from '../../shared/refusal.ts'
import { signerOf } from '../../shared/signer.ts'
import { consent, type Deps, type PlannedCall, type SentCall, send } from '../../shared/write.ts'
import { bondsAt, knownAt, parseId, postsAt, requireNothingUnderWay } from './posted.ts'

const POLL_MS = 2_000
const say = (line: string) => process.stderr.write(`${line}\n`)
const sleep = (ms: number) => new Promise(resolve => setTimeout(resolve, ms))

interface Game {
  deps: Deps
  postId: bigint
  post: PostOnChain
  known: KnownRound
}

async function gameOf(options: WriteOptions, postId: bigint, network: Network): Promise<Game> {
  const account = await signerOf(options)
  return reading(async () => {
    const post = await readPost({ client: network.client, address: postsAt(network).address }, postId)
    if (post.status === 'none')
      throw inputError('no-such-post', `posted result ${postId} does not exist: see \`nexus fund posts\``, { postId })
    return {
      deps: { network, account, abi: eventsAndErrorsAbi },
      postId,
      post,
      known: await knownAt(network, post.round),
    }
  })
}

const callOf = (address: Address, { functionName, args }: Move): PlannedCall => ({
  ...{ label: functionName, address, abi: matchPostsAbi as Abi, functionName, args },
})

/** The own challenges of a post that are still open; a run that was cut off goes on with the first. */
async function ownChallenge({ deps: { network, account }, postId }: Game): Promise<bigint | undefined> {
  const at = postsAt(network)
  const opened = await readEvents(network.client, {
    ...{ ...at, eventName: 'ChallengeOpened', args: { postId, challenger: account.address } },
    ...{ fromBlock: BigInt(network.manifest.deployedAtBlock), strict: true },
  } as const)
  for (const { args } of opened) {
    const [, , turn] = await network.client.readContract({
      ...{ ...at, functionName: 'challengeOf', args: [args.challengeId] },
    } as const)
    if (turn !== 0) return args.challengeId
  }
  return undefined
}

const onChain = ({ network }: Deps) => ({
  ...{ client: network.client, address: postsAt(network).address },
  fromBlock: BigInt(network.manifest.deployedAtBlock),
})

const deadlineOf = async ({ network }: Deps, challengeId: bigint) => {
  const [[, , , moveBy], { timestamp }] = await Promise.all([
    network.client.readContract({ ...postsAt(network), functionName: 'challengeOf', args: [challengeId] }),
    network.client.getBlock(),
  ])
  return { moveBy: Number(moveBy), isOver: timestamp > moveBy }
}

const statusOf = async ({ deps: { network }, postId }: Game) =>
  (await reading(() => readPost({ client: network.client, address: postsAt(network).address }, postId))).status

/**
 * Opens the right challenge against a post, with what is wrong in it first, and plays it to its end: until the post is defeated. Cut off
 * at any moment it goes on from what the chain says. `--once`: one move, and what is next.
 */
export async function challenge(text: string, options: WriteOptions & { once?: true }): Promise<void> {
  const postId = parseId(text, 'post')
  await asVerdict(async () => {
    const network = await openNetwork(options)
    const game = await gameOf(options, postId, network)
    const { post, known, deps } = game
    if (isRight(known, post.posting))
      throw verificationError(
        'post-is-right',
        `posted result ${postId} is correct: a challenge would fail and cost you the bond`,
        {
          postId,
        },
      )
    const present = await reading(() => ownChallenge(game))
    const opening = openAgainst(postId, post.posting, expectedOf(known, post.posting))
    if (!opening) throw new Error(`posted result ${postId} is wrong, but no challenge can prove it`)
    const bonds = await reading(() => bondsAt(network))
    const isGame = opening.functionName === 'demand' || opening.functionName === 'dispute'
    const effects = {
      postId,
      round: post.round,
      poster: post.poster,
      opens: opening.functionName,
      challengeId: present,
    }
    const go = await consent(
      options,
      rows(present === undefined ? 'Challenge a posted result' : `Continue challenge ${present}`, [
        ['result', `${postId}, posted by ${post.poster}, ${post.status}`],
        ['posted hash', post.posting.resultRoot],
        ['correct hash', known.right.posting.resultRoot],
        ['challenge by', formatUtcSeconds(post.challengeBy)],
        ...(present === undefined
          ? ([
              ['first move', opening.functionName],
              [
                'bond',
                isGame
                  ? `${amountText(bonds.challenge, bonds.asset)}, returned if you win`
                  : 'none: one proof is enough',
              ],
            ] as Row[])
          : []),
      ]),
    )
    const sent: SentCall[] = []
    if (go && present === undefined) {
      await reading(() => requireNothingUnderWay(network, deps.account.address))
      const { address } = postsAt(network)
      const approve: PlannedCall = {
        ...{ label: 'approve', address: bonds.asset.address, abi: erc20Abi as Abi, functionName: 'approve' },
        args: [address, bonds.challenge],
      }
      sent.push(...(await send(deps, [...(isGame ? [approve] : []), callOf(address, opening)])))
    }
    if (go && !(options.once && present === undefined)) sent.push(...(await play(game, options.once === true)))
    const status = await statusOf(game)
    emit(options.json === true, { effects, sent: go, status, transactions: sent }, () =>
      [sentText(go, sent), `posted result ${postId} is ${status}`].join('\n'),
    )
  })
}

async function play(game: Game, once: boolean): Promise<SentCall[]> {
  const { deps, post, known } = game
  const { address } = postsAt(deps.network)
  const sent: SentCall[] = []
  let waited: string | undefined
  while ((await statusOf(game)) === 'live') {
    const challengeId = await reading(() => ownChallenge(game))
    if (challengeId === undefined) break
    const view = await reading(() => readChallenge(onChain(deps), challengeId))
    const { moveBy, isOver } = await reading(() => deadlineOf(deps, challengeId))
    const next = moveIn(view, post, known, isOver)
    if (next) {
      say(`challenge ${challengeId}: ${next.label}`)
      sent.push(...(await send(deps, [{ ...next, address }])))
    } else {
      const waiting = `challenge ${challengeId}: waiting for the poster (${view.turn}) until ${formatUtcSeconds(moveBy)}`
      if (waiting !== waited) say(waiting)
      waited = waiting
    }
    if (once) break
    if (!next) await sleep(POLL_MS)
  }
  const open = await reading(() => ownChallenge(game))
  if (open !== undefined && ['defeated', 'void'].includes(await statusOf(game)))
    // it fell to something else, or its round was cancelled: the bond comes back
    sent.push(...(await send(deps, [{ ...onGame('settle', open), address }])))
  return sent
}

const onGame = (functionName: 'settle' | 'expire', challengeId: bigint): Omit<PlannedCall, 'address'> => ({
  ...{ label: functionName, abi: matchPostsAbi as Abi, functionName, args: [challengeId] },
})

function moveIn(
  view: ChallengeView,
  { posting }: PostOnChain,
  known: KnownRound,
  isOver: boolean,
): Omit<PlannedCall, 'address'> | undefined {
  if (view.turn.startsWith('poster')) return isOver ? onGame('expire', view.challengeId) : undefined
  const move = attack(view, posting, expectedOf(known, posting), known.sums)
  return move && { label: move.functionName, abi: matchPostsAbi as Abi, ...move }
}

/** Answers one move of a challenge, as the poster of what is right. */
export async function answer(text: string, options: WriteOptions): Promise<void> {
  const challengeId = parseId(text, 'challenge')
  await asVerdict(async () => {
    const network = await openNetwork(options)
    const [postId] = await reading(() =>
      network.client.readContract({ ...postsAt(network), functionName: 'challengeOf', args: [challengeId] }),
    )
    const { deps, post, known } = await gameOf(options, postId, network)
    if (!isRight(known, post.posting))
      throw verificationError('post-is-wrong', `posted result ${postId} is wrong: it cannot be defended`, {
        postId,
      })
    const view = await reading(() => readChallenge(onChain(deps), challengeId))
    const move = defend(view, known.right, known.sums)
    if (!move)
      throw inputError(
        'not-posters-turn',
        `nothing to answer in challenge ${challengeId} now: the next move is "${view.turn}"`,
        { turn: view.turn },
      )
    const go = await consent(
      options,
      rows('Answer a challenge', [
        ['challenge', `${challengeId}, of posted result ${postId}`],
        ['question', view.turn],
        ['answer', move.functionName],
      ]),
    )
    const sent = go ? await send(deps, [callOf(postsAt(network).address, move)]) : []
    const effects = { challengeId, postId, move: move.functionName }
    emit(options.json === true, { effects, sent: go, transactions: sent }, () => sentText(go, sent))
  })
}
