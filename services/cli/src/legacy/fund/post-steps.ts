import { type Asset, amountText, assetAt } from '@nexus/cover/onchain/asset'
import type { KnownRound } from '@nexus/funding/legacy/known-round'
import { turns } from '@nexus/funding/legacy/posted/view'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { lineBars } from '../../fund/text.ts'
import { act, type RecordCall, type RecordPlan, type WriteOptions } from '../../shared/act-by-role.ts'
import { type LookOptions, look } from '../../shared/look.ts'
import { emit, type Row, rows } from '../../shared/output.ts'
import { parseAddress } from '../../shared/suite.ts'
import {
  bondsAt,
  type JudgedPost,
  judgedPosts,
  knownAt,
  parseId,
  postsAt,
  requireAnswerers,
  requireNothingUnderWay,
} from './posted.ts'

const onPosts = (functionName: string, args: readonly unknown[]): RecordCall => ({
  ...{ contract: 'MatchPosts', function: functionName, args },
})

/** Computes the one right result from the round's events, bonds it and posts it. */
export async function post(text: string, options: WriteOptions & { uri?: string }): Promise<void> {
  await act(options, async (network, account) => {
    const round = parseAddress(text)
    const self = await account()
    if (!options.dryRun) await requireNothingUnderWay(network, self)
    const known = await knownAt(network, round)
    const { posting, results } = known.right
    const before = await judgedPosts(network, round)
    const live = before.filter(one => one.isRight && one.status === 'live')
    const enough = before.find(one => one.status === 'final') ?? live.find(one => one.poster === self)
    if (enough)
      throw inputError(
        'posted-already',
        enough.status === 'final'
          ? `this round already has a final result, number ${enough.postId}: posting another one would gain nothing`
          : `you already posted this result, as number ${enough.postId}: posting it again would gain nothing`,
        { postId: enough.postId },
      )
    const bonds = await bondsAt(network)
    const asset = await assetAt(network, known.round.terms.asset)
    const { address } = postsAt(network)
    return {
      title: 'Post the result of a round',
      calls: [
        { contract: 'Asset', address: bonds.asset.address, function: 'approve', args: [address, bonds.post] },
        onPosts('post', [round, posting, options.uri ?? '']),
      ],
      effects: { round, posting, bondAssets: bonds.post, results },
      rows: [
        ['round', `${round}, ${known.round.terms.variant}`],
        ['donations', `${posting.contributionCount} to ${results.length} projects`],
        ['matched', `${amountText(posting.totals.matched, asset)} of ${amountText(known.round.poolAssets, asset)}`],
        ...capRow(known, asset),
        ...lineBars(results, asset),
        ['result hash', posting.resultRoot],
        ...live.map(
          ({ postId, poster }): Row => [
            'also posted',
            `by ${poster}, as number ${postId}; yours is used if that one fails`,
          ],
        ),
        ['bond', `${amountText(bonds.post, bonds.asset)}, returned after the challenge period`],
      ],
    }
  })
}

/** Lets somebody answer challenges of the signer's posts, or stops it. */
export async function answerer(text: string, options: WriteOptions & { remove?: true }): Promise<void> {
  await act(options, async (network, signer) => {
    const account = parseAddress(text)
    await requireAnswerers(network)
    const canAnswer = options.remove !== true
    const args = [await signer(), account] as const
    if ((await network.client.readContract({ ...postsAt(network), functionName: 'isAnswerer', args })) === canAnswer)
      throw inputError(
        'no-change',
        canAnswer
          ? `${account} can already answer for you`
          : `${account} cannot answer for you: there is nothing to remove`,
        { account },
      )
    return {
      title: canAnswer ? 'Let an account answer for you' : 'Stop an account from answering for you',
      calls: [onPosts('setAnswerer', [account, canAnswer])],
      effects: { account, canAnswer },
      rows: [
        ['account', account],
        ...(canAnswer
          ? ([
              ['can', 'answer challenges of every result that you posted or will post'],
              ['risk', 'a wrong answer costs you the bond: name only an account that you trust'],
            ] as const)
          : []),
      ],
    }
  })
}

/** Nothing where nobody is over the cap. */
function capRow({ right, indexed }: KnownRound, asset: Asset): Row[] {
  const { capped } = right.posting.totals
  if (capped === 0n) return []
  const cap = amountText(indexed.terms.capAssets, asset)
  return [['cap', `${cap} per project, reached by ${capped}; the rest is shared among the others`]]
}

const verdictOf = ({ isRight: right }: JudgedPost): string =>
  right === null ? 'unknown, because the round was cancelled' : right ? 'correct' : 'WRONG'

export async function posts(text: string | undefined, options: LookOptions): Promise<void> {
  const found = await look(options, network =>
    judgedPosts(network, text === undefined ? undefined : parseAddress(text)),
  )
  const document = found.map(one => ({ ...one, challengeBy: formatUtcSeconds(one.challengeBy) }))
  emit(options.json === true, { posts: document }, () =>
    found.length === 0
      ? 'no posted results'
      : found
          .map(one =>
            rows(`Posted result ${one.postId}: ${verdictOf(one)}`, [
              ['round', one.round],
              ['posted by', one.poster],
              ['status', one.status],
              ['challenge by', formatUtcSeconds(one.challengeBy)],
              ['challenges', `${one.openChallenges} open`],
              ['result hash', one.posting.resultRoot],
            ]),
          )
          .join('\n\n'),
  )
}

interface Simple {
  name: 'conclude' | 'expire' | 'settle' | 'collect' | 'payCommons'
  title: string
}

/** A step for anyone: one call that needs nothing but a number or an address. */
export const simply =
  ({ name, title }: Simple) =>
  (text: string, options: WriteOptions): Promise<void> =>
    act(options, async network => {
      const { client } = network
      const at = postsAt(network)
      const { asset } = await bondsAt(network)
      const plan = (what: string, value: unknown, more: readonly Row[] = []): RecordPlan => ({
        title,
        calls: [onPosts(name, [value])],
        effects: { [what]: value },
        rows: [[what, `${value}`], ...more],
        result: assets =>
          typeof assets === 'bigint'
            ? { effects: { assets }, rows: [['pays', amountText(assets, asset)]] }
            : { effects: {}, rows: [] },
      })
      if (name === 'collect') return plan('account', parseAddress(text))
      if (name === 'payCommons') return plan('round', parseAddress(text))
      if (name === 'conclude') {
        const postId = parseId(text, 'post')
        const [judged] = (await judgedPosts(network)).filter(one => one.postId === postId)
        if (judged?.isRight === false)
          throw inputError(
            'post-is-wrong',
            `posted result ${postId} is wrong: challenge it with \`nexus fund challenge ${postId}\``,
            { postId },
          )
        return plan('post', postId, judged ? [['status', judged.status]] : [])
      }
      const challengeId = parseId(text, 'challenge')
      const [postId, challenger, turn, moveBy] = await client.readContract({
        ...{ ...at, functionName: 'challengeOf', args: [challengeId] },
      } as const)
      return plan('challenge', challengeId, [
        ['result', `${postId}`],
        ['challenger', challenger],
        ['next move', `${turns[turn]}, until ${formatUtcSeconds(Number(moveBy))}`],
      ])
    })
