import { type Asset, amountText, assetAt } from '@nexus/actions/asset'
import type { KnownRound } from '@nexus/funding/legacy/known-round'
import {
  bondsAt,
  isAnswerer,
  type JudgedPost,
  judgedPosts,
  knownAt,
  postsAt,
  readChallengeState,
  requireAnswerers,
  requireNothingUnderWay,
  requirePostNeeded,
} from '@nexus/funding/legacy/posts'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { lineBars } from '../../fund/text.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_ROUND, roundArgument } from '../../round/fields.ts'
import { flag, optional, required } from '../../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../../shared/network.ts'
import { type Row, rows } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { parseId } from './fields.ts'

const onPosts = (functionName: string, args: readonly unknown[]): NamedCall => ({
  contract: 'MatchPosts',
  function: functionName,
  args,
})

export const post = transaction({
  description:
    'Calculate the result of a round from its donations, and post it on chain with a bond. Anyone can do this. For rounds with the variant pairwise or cluster.',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  options: { uri: optional('uri', 'Web address where others can download the result; for information only') },
  legacy: true,
  plan: ({ round, uri = '', dryRun }, { network, account }) =>
    withChainErrors<NamedPlan>(async () => {
      if (!dryRun) await requireNothingUnderWay(network, account.address)
      const known = await knownAt(network, round)
      const { posting, results } = known.right
      const others = await requirePostNeeded(network, round, account.address)
      const bonds = await bondsAt(network)
      const asset = await assetAt(network, known.round.terms.asset)
      const { address } = postsAt(network)
      return {
        title: 'Post the result of a round',
        calls: [
          { contract: 'Asset', address: bonds.asset.address, function: 'approve', args: [address, bonds.post] },
          onPosts('post', [round, posting, uri]),
        ],
        effects: { round, posting, bondAssets: bonds.post, results },
        rows: [
          ['round', `${round}, ${known.round.terms.variant}`],
          ['donations', `${posting.contributionCount} to ${results.length} projects`],
          ['matched', `${amountText(posting.totals.matched, asset)} of ${amountText(known.round.poolAssets, asset)}`],
          ...capRow(known, asset),
          ...lineBars(results, asset),
          ['result hash', posting.resultRoot],
          ...others.map(
            ({ postId, poster }): Row => [
              'also posted',
              `by ${poster}, as number ${postId}; yours is used if that one fails`,
            ],
          ),
          [
            'bond',
            `${amountText(bonds.post, bonds.asset)}, returned after the challenge period, unless a challenge defeats the result`,
          ],
        ],
      }
    }),
})

export const answerer = transaction({
  description:
    'Let another account answer challenges of the results you post, for when you are away. A wrong answer of that account costs you the bond.',
  example: `${EXAMPLE_ACCOUNT}`,
  args: {
    address: required(
      'address',
      'Account that can answer for you, such as that of a watcher; name several one by one',
      parseAddress,
    ),
  },
  options: { remove: flag('Take this back') },
  legacy: true,
  plan: ({ address: account, remove }, deps) =>
    withChainErrors<NamedPlan>(async () => {
      await requireAnswerers(deps.network)
      const canAnswer = remove !== true
      if ((await isAnswerer(deps.network, deps.account.address, account)) === canAnswer)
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
    }),
})

/** No row if no project reaches the cap. */
function capRow({ right, indexed }: KnownRound, asset: Asset): Row[] {
  const { capped } = right.posting.totals
  if (capped === 0n) return []
  const cap = amountText(indexed.terms.capAssets, asset)
  return [['cap', `${cap} per project, reached by ${capped}; the rest is shared among the others`]]
}

const verdictOf = ({ isRight: right }: JudgedPost): string =>
  right === null ? 'unknown, because the round was cancelled' : right ? 'correct' : 'WRONG'

export const posts = query({
  description: 'List the posted results, whether each is correct, and until when it can be challenged',
  example: `${EXAMPLE_ROUND}`,
  args: {
    round: optional('round', 'Address of the round, from `nexus round list` (default: all rounds)', parseAddress),
  },
  legacy: true,
  read: ({ round }, network) => judgedPosts(network, round),
  json: found => ({ posts: found.map(one => ({ ...one, challengeBy: formatUtcSeconds(one.challengeBy) })) }),
  text: found =>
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
})

export type PostStep = 'conclude' | 'expire' | 'settle' | 'collect' | 'payCommons'

/** Plans a call that anyone can send. @param text its one argument: a number or an address */
export const planPostStep = (
  network: CommandNetwork,
  name: PostStep,
  title: string,
  text: string,
): Promise<NamedPlan> =>
  withChainErrors(async () => {
    const { asset } = await bondsAt(network)
    const plan = (what: string, value: unknown, more: readonly Row[] = []): NamedPlan => ({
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
    const { postId, challenger, turn, moveBy } = await readChallengeState(network, challengeId)
    return plan('challenge', challengeId, [
      ['result', `${postId}`],
      ['challenger', challenger],
      ['next move', `${turn}, until ${formatUtcSeconds(moveBy)}`],
    ])
  })

export const conclude = transaction({
  description: 'Make a posted result final after its challenge period, and return its bond. Anyone can do this.',
  example: '3',
  args: { what: required('what', 'Number of the posted result, from `nexus fund posts`') },
  legacy: true,
  plan: ({ what }, { network }) => planPostStep(network, 'conclude', 'Make a posted result final', what),
})

export const expire = transaction({
  description: 'End a challenge in which one side missed its deadline; that side loses. Anyone can do this.',
  example: '7',
  args: { what: required('what', 'Number of the challenge') },
  legacy: true,
  plan: ({ what }, { network }) =>
    planPostStep(network, 'expire', 'End a challenge in which one side missed its deadline', what),
})

export const settle = transaction({
  description:
    'Return the bond of a challenge whose posted result was defeated by another challenge. Anyone can do this.',
  example: '7',
  args: { what: required('what', 'Number of the challenge') },
  legacy: true,
  plan: ({ what }, { network }) => planPostStep(network, 'settle', 'Return the bond of a challenge', what),
})

export const collect = transaction({
  description: 'Pay an account the bonds and rewards it is owed. Anyone can do this.',
  example: `${EXAMPLE_ACCOUNT}`,
  args: { what: required('what', 'Address of the account') },
  legacy: true,
  plan: ({ what }, { network }) =>
    planPostStep(network, 'collect', 'Pay an account the bonds and rewards it is owed', what),
})

export const payCommons = transaction({
  description:
    'Pay the commons, the shared fund, its part of lost bonds, which wrong results of a round left behind. Anyone can do this.',
  example: `${EXAMPLE_ROUND}`,
  args: { what: required('what', 'Address of the round, from `nexus round list`') },
  legacy: true,
  plan: ({ what }, { network }) =>
    planPostStep(network, 'payCommons', 'Pay the commons, the shared fund, its part of lost bonds', what),
})
