import { setTimeout } from 'node:timers/promises'
import { amountText } from '@nexus/actions/asset'
import { planAnswer, planChallenge, playChallenge, readPostStatus } from '@nexus/funding/legacy/challenge'
import { requireNothingUnderWay } from '@nexus/funding/legacy/posts'
import { formatUtcSeconds } from '@nexus/kit/time'
import { flag } from '../../shared/fields.ts'
import { withChainErrors } from '../../shared/network.ts'
import { type Row, rows } from '../../shared/output.ts'
import { sentText } from '../../shared/transact.ts'
import { transaction } from '../../shared/transaction.ts'
import type { Plan } from '../../shared/write.ts'
import { challengeArgument, postArgument } from './fields.ts'

const POLL_MS = 2_000

export const challenge = transaction({
  description:
    'Challenge a wrong result, and make every further move until it is defeated, which can take days. Anyone can do this. If interrupted, run it again to continue.',
  example: '3',
  args: { post: postArgument },
  options: { once: flag('Make one move and stop, without waiting for the answer') },
  legacy: true,
  async plan({ post: postId, once }, deps) {
    const { network, account } = deps
    const plan = await planChallenge(deps, postId)
    const { post, known, challengeId, opens, bond, calls } = plan
    const isNew = challengeId === undefined
    const lines: Row[] = [
      ['result', `${postId}, posted by ${post.poster}, ${post.status}`],
      ['posted hash', post.posting.resultRoot],
      ['correct hash', known.right.posting.resultRoot],
      ['challenge by', formatUtcSeconds(post.challengeBy)],
    ]
    const bondText = bond ? `${amountText(bond.assets, bond.asset)}, returned if you win` : 'none: one proof is enough'
    if (isNew) lines.push(['first move', opens], ['bond', bondText])
    return {
      calls,
      effects: { postId, round: post.round, poster: post.poster, opens, challengeId },
      text: rows(isNew ? 'Challenge a posted result' : `Continue challenge ${challengeId}`, lines),
      json: { status: post.status },
      unsentText: `nothing was sent\nposted result ${postId} is ${post.status}`,
      async before() {
        if (isNew) await withChainErrors(() => requireNothingUnderWay(network, account.address))
      },
      async execute(opening) {
        const moves =
          once && isNew
            ? []
            : await playChallenge(deps, plan, {
                once: once === true,
                report: line => process.stderr.write(`${line}\n`),
                wait: () => setTimeout(POLL_MS),
              })
        const status = await readPostStatus(network, postId)
        return {
          json: { status, transactions: [...opening, ...moves] },
          text: `${sentText(true, moves)}\nposted result ${postId} is ${status}`.trimStart(),
        }
      },
    } satisfies Plan
  },
})

export const answer = transaction({
  description:
    'Answer the next move of a challenge against a correct result. Only the account that posted it can, and accounts that it named with `nexus fund answerer`.',
  example: '7',
  args: { challenge: challengeArgument },
  legacy: true,
  async plan({ challenge: challengeId }, { network }) {
    const { postId, turn, call } = await planAnswer(network, challengeId)
    return {
      calls: [call],
      effects: { challengeId, postId, move: call.functionName },
      text: rows('Answer a challenge', [
        ['challenge', `${challengeId}, of posted result ${postId}`],
        ['question', turn],
        ['answer', call.functionName],
      ]),
    }
  },
})
