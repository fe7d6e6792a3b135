/** The commands of a COCM round: its teller posts the match, anybody checks it, and its guard can void it. */

import { amountText } from '@nexus/actions/asset'
import { MAX_POSTING_DAYS } from '@nexus/actions/posting-times'
import { placeTellerResults } from '@nexus/chain/teller-results'
import { adoptResult, lapseRound } from '@nexus/funding/actions/payouts'
import { postMatch, voidPost } from '@nexus/funding/actions/posts'
import { dossierOf } from '@nexus/funding/chain/dossier'
import type { Difference } from '@nexus/funding/chain/forecast'
import { getToken } from '@nexus/funding/chain/tokens'
import { comparePost, computeFinalMatch, requireCocm } from '@nexus/funding/cocm/check'
import { DEFAULT_POST_DAYS, DEFAULT_WINDOW_DAYS } from '@nexus/funding/cocm/days'
import { findMissingResults } from '@nexus/funding/cocm/deploy'
import { ensureResults } from '@nexus/funding/cocm/ensure'
import { choosePosting } from '@nexus/funding/cocm/terms'
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { countFlag } from '../fund/options.ts'
import { plural, table } from '../fund/text.ts'
import { planAction } from '../shared/declared.ts'
import { optional, required, withDefault } from '../shared/fields.ts'
import { roleOptions } from '../shared/named-calls.ts'
import { listed, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'
import type { TransactOptions } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps } from '../shared/write.ts'
import { roundAt } from './chain.ts'
import { commandContext, decisionOptions, roundCommand, withRound } from './declared.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_HASH, EXAMPLE_ROUND, roundArgument } from './fields.ts'
import { postingRows, postText, type RoundView } from './text.ts'

const EXAMPLE_GUARD = '0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc'

const daysOption = (description: string, days: number) =>
  withDefault(
    optional('days', description, (text, name) => countFlag(name, text, MAX_POSTING_DAYS)),
    `${days}`,
  )

export const teller = transaction({
  description:
    'Deploy the contract of a teller and a guard, before a Safe, the seats or a rail open a COCM round. Anyone can; the contract has no owner.',
  example: `--teller ${EXAMPLE_ACCOUNT} --guard ${EXAMPLE_GUARD}`,
  options: {
    teller: required('address', 'Account that posts the match', parseAddress),
    guard: required('address', 'Another account, which can void a post', parseAddress),
    postDays: daysOption('Days after the review in which the teller can post', DEFAULT_POST_DAYS),
    windowDays: daysOption('Days after each post in which the guard can void it', DEFAULT_WINDOW_DAYS),
  },
  needsKey: true,
  async plan(input, deps) {
    const posting = choosePosting(input)
    const results = placeTellerResults(posting).address
    const plan = { calls: [], effects: { results, ...posting }, json: { transactions: undefined } }
    if (!(await findMissingResults(deps.network, { posting, results })))
      return { ...plan, text: `the contract is deployed already: ${results}` }
    return {
      ...plan,
      text: rows('Deploy the contract of a teller and a guard', postingRows(posting)),
      async execute() {
        await ensureResults(deps, posting)
        return { json: {}, text: `results: ${results}` }
      },
    }
  },
})

function matchTable(view: RoundView, computed: readonly bigint[], posted?: readonly bigint[]): string[] {
  const text = (assets: bigint | undefined) => amountText(assets ?? 0n, getToken(view, 0))
  return table([
    ['project', 'computed', ...(posted ? ['posted'] : []), ''],
    ...view.round.projects.map(project => {
      const { projectId, recipient } = project
      const name = printable(`${projectId} ${dossierOf(project).name ?? recipient}`)
      if (!posted) return [name, text(computed[projectId]), '']
      const verdict = posted[projectId] === computed[projectId] ? '' : 'DIFFERS'
      return [name, text(computed[projectId]), text(posted[projectId]), verdict]
    }),
  ])
}

/** @throws NexusError `differs` */
function requireSame({ address, round }: RoundView, differences: readonly Difference[]): void {
  const { post } = requireCocm(round)
  if (differences.length === 0 || !post.standing) return
  const { root, finalAt } = post.standing
  const remedy =
    post.status === 'pending'
      ? `Before ${formatUtcSeconds(finalAt)}, the guard must run: nexus round void-post ${address} ${root} --reason TEXT`
      : round.status === 'matched'
        ? 'The round has adopted it, and pays it'
        : 'It is final. Only `nexus round cancel` can stop it, and only until somebody adopts it'
  const message = `the post differs from the computed match for ${differences.length} of ${round.projects.length} projects. ${remedy}`
  throw verificationError('differs', message, { differences })
}

export const check = query({
  description:
    "Compute the match of a COCM round from its donations, and compare it with the teller's post. Exit status 3 if they differ.",
  example: EXAMPLE_ROUND,
  args: { round: roundArgument },
  async read({ round }, network) {
    const view = await roundAt(network, round)
    const matched = await computeFinalMatch(view.round)
    const { post, leftOut } = requireCocm(view.round)
    return {
      view,
      post,
      leftOut,
      matched,
      differences: post.standing ? comparePost(matched, post.standing.amounts) : [],
    }
  },
  json: ({ view, ...found }) => ({
    round: view.address,
    ...found,
    isPostRight: found.post.standing && found.differences.length === 0,
  }),
  text: ({ view, post, leftOut, matched, differences }) =>
    [
      rows(`Round ${view.address}`, [['post', postText(post)], ...listed('left out', leftOut)]),
      '',
      ...matchTable(view, matched, post.standing?.amounts),
      ...(post.standing && differences.length === 0 ? ['', 'Check passed: the post equals the computed match.'] : []),
    ].join('\n'),
  verify: ({ view, differences }) => requireSame(view, differences),
})

export const post = roundCommand(postMatch, {
  description:
    'Compute the match of a COCM round, and post it. Only its teller can, from the end of the review until the deadline.',
  example: EXAMPLE_ROUND,
  inputs: roleOptions,
  keys: { amounts: null },
  only: async ({ round }, { network }) => requireCocm((await roundAt(network, round)).round).teller,
  show({ planned: { amounts }, view }, { network }) {
    const { leftOut } = requireCocm(view.round)
    return {
      effects: { amounts, leftOut },
      rows: [['left out', plural(leftOut.length, 'donor')], ...listed('match', matchTable(view, amounts))],
      after: async () => postText(requireCocm((await roundAt(network, view.address)).round).post),
    }
  },
})

export const voidPostCommand = roundCommand(voidPost, {
  description: 'Void a false post of a COCM round, before it is final. Only its guard can.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_HASH} --reason "the radio gets too much"`,
  args: ['root'],
  inputs: { root: required('root', 'Hash of the post, from `nexus round check`', parseHash), ...decisionOptions },
  only: async ({ round }, { network }) => requireCocm((await roundAt(network, round)).round).guard,
  show({ input: { root }, view }) {
    const { deadline } = requireCocm(view.round).post
    const afterwards =
      view.round.timestamp < deadline
        ? `the teller can post again until ${formatUtcSeconds(deadline)}`
        : 'the deadline for posts is over, so the round lapses, and no project gets a match'
    return {
      effects: { root },
      rows: [
        ['post', root],
        ['afterwards', afterwards],
      ],
    }
  },
})

/** `round push` for a COCM round: it adopts a final post that is right, or lets the round lapse. */
export async function planConclusion(view: RoundView, options: TransactOptions, deps: Deps) {
  const round = view.address
  const { post } = requireCocm(view.round)
  if (view.round.status === 'matched') throw inputError('posted', 'the match of this round is final already', { round })
  const matched = await computeFinalMatch(view.round)
  const spec = { values: { round }, context: commandContext(options) }
  if (post.status === 'failed') return planAction(deps, options, lapseRound, { ...spec, show: () => withRound(view) })
  if (post.standing) requireSame(view, comparePost(matched, post.standing.amounts))
  if (post.status !== 'final') throw tryAgainError('too-early', postText(post), { round })
  const show = () => withRound(view, { after: async () => 'The match is final and correct.' })
  return planAction(deps, options, adoptResult, { ...spec, show })
}

export const adopt = roundCommand(adoptResult, {
  description: 'Apply the final posted result to a round whose match is calculated off chain. Anyone can do this.',
  example: EXAMPLE_ROUND,
})

export const lapse = roundCommand(lapseRound, {
  description:
    'End a round without a match, if no valid result was posted in time. Projects keep their donations. Anyone can do this.',
  example: EXAMPLE_ROUND,
})
