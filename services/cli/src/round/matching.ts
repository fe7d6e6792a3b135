import { amountText, parseAmount } from '@nexus/actions/asset'
import { adoptResult, lapseRound, MAX_BATCH, tallyRound } from '@nexus/funding/actions/payouts'
import { fundPool, recoverTransfer, refundPool as refundAction, sendLeftover } from '@nexus/funding/actions/pool'
import { matchDifferences } from '@nexus/funding/chain/compare'
import { type DoubtedDonors, findDoubtedDonors } from '@nexus/funding/chain/doubted-donors'
import { type Forecast, forecast } from '@nexus/funding/chain/forecast'
import { overTheCap } from '@nexus/funding/chain/heaviest'
import { matchingCalls } from '@nexus/funding/chain/matching'
import { roundsOn } from '@nexus/funding/chain/network'
import { isPosted } from '@nexus/funding/chain/terms'
import { getToken } from '@nexus/funding/chain/tokens'
import { readRevocations } from '@nexus/funding/cocm/donors'
import { inputError, verificationError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { countFlag } from '../fund/options.ts'
import { planAction } from '../shared/declared.ts'
import { optional, required, withDefault } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { sentText } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import { type SentCall, send, simulate } from '../shared/write.ts'
import { contextOf, roundAt } from './chain.ts'
import { commandContext, roundCommand, showAssets, withRound } from './declared.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_ROUND, roundArgument } from './fields.ts'
import { planConclusion } from './teller.ts'
import { doubtedLines } from './text.ts'

const say = (line: string) => process.stderr.write(`${line}\n`)
const parseBatch = (text: string, name: string) => countFlag(name, text, MAX_BATCH)

export const fund = transaction({
  description:
    'Pay into the matching pool of a round. Anyone can do this. With the amount 0, add money that was sent to the address of the round by a plain transfer; once the payouts have ended, send it to the commons.',
  example: `${EXAMPLE_ROUND} "500 nxUSD"`,
  args: {
    round: roundArgument,
    amount: required('amount', 'Amount with its token, such as "12.50 nxUSD"'),
  },
  actions: [fundPool, recoverTransfer],
  async plan(input, deps) {
    const { round } = input
    const view = await roundAt(deps.network, round)
    const { poolAssets } = view.round
    const asset = getToken(view, 0)
    const assets = parseAmount(input.amount, asset)
    const effects = { assets, poolAssets: poolAssets + assets }
    const context = commandContext(input)
    if (assets > 0n)
      return planAction(deps, input, fundPool, {
        values: { round, amount: assets },
        context,
        show: () => withRound(view, { effects, rows: [['new pool', amountText(effects.poolAssets, asset)]] }),
      })
    return planAction(deps, input, recoverTransfer, {
      values: { round },
      context,
      show({ transfer }) {
        const rest = transfer?.isReturnable ? 'can be returned by the reviewer' : 'goes to the commons'
        const target =
          transfer?.goesTo === 'commons' ? 'the commons' : `the matching pool; what is not matched of it ${rest}`
        return withRound(view, {
          effects,
          rows: [
            ['amount', amountText(transfer?.assets ?? 0n, asset)],
            ['goes to', target],
          ],
        })
      },
    })
  },
})

export const push = transaction({
  description:
    'Calculate the match of every project on chain, in as many transactions as it takes. In a COCM round, check and apply the final post, or let the round lapse. Anyone can do this once the review has ended.',
  example: `${EXAMPLE_ROUND} --batch 50`,
  args: { round: roundArgument },
  options: { batch: withDefault(optional('n', 'Projects per transaction, 1 to 1000', parseBatch), '200') },
  actions: [tallyRound, adoptResult, lapseRound],
  async plan(input, deps) {
    const { round, batch } = input
    const view = await roundAt(deps.network, round)
    const { round: state } = view
    if (state.cocm) return planConclusion(view, input, deps)
    if (isPosted(state.terms.variant))
      throw inputError(
        'posted',
        `the match of this round is calculated off chain: post the result with \`nexus fund post ${round}\`, and apply it with \`nexus round adopt ${round}\` once it is final`,
      )
    await simulate(deps, (await tallyRound.prepare(contextOf(deps), { round, batch })).calls[0])
    const asset = getToken(view, 0)
    const expected = forecast(state)
    const freezes = overTheCap(state)
    const projects = state.projects.length
    const matchedAssets = expected.matched.reduce((sum, one) => sum + one, 0n)
    const chain = roundsOn(deps.network)
    const stillCounted = await withChainErrors(async () =>
      findDoubtedDonors(chain, state, await readRevocations(chain, state)),
    )
    return {
      calls: [],
      effects: {
        round,
        projects,
        batch,
        freezes,
        matchedAssets,
        ...(stillCounted.donors.length > 0 && { stillCounted }),
      },
      text: [
        rows('Calculate the match of all projects', [
          ['round', round],
          ['projects', `${projects}, at most ${batch} per transaction`],
          ['reach the cap', `${freezes.length}`],
          [
            'total match',
            `${amountText(matchedAssets, asset)}, ${amountText(expected.leftoverAssets, asset)} left over`,
          ],
        ]),
        ...doubtedLines(view, stillCounted),
      ].join('\n'),
      async execute() {
        const transactions: SentCall[] = []
        for await (const { call, progress } of matchingCalls(deps.network, state, batch)) {
          say(progress)
          transactions.push(...(await send(deps, [call])))
        }
        return { json: { transactions }, text: sentText(true, transactions) }
      },
      verify: () => verifyMatch(deps.network, round, expected, stillCounted),
    }
  },
})

/** @throws NexusError `differs` */
async function verifyMatch(
  network: CommandNetwork,
  round: Address,
  expected: Forecast,
  stillCounted: DoubtedDonors,
): Promise<void> {
  const view = await roundAt(network, round)
  const differences = await withChainErrors(() => matchDifferences(network, view.round, expected))
  if (differences.length > 0)
    throw verificationError('differs', 'the match on chain differs from the match calculated from the donations', {
      projects: differences.map(({ projectId, computed, onChain }) => ({ projectId, computed, onChain })),
    })
  const leftover = amountText(view.round.leftoverAssets, getToken(view, 0))
  const warnings = doubtedLines(view, stillCounted)
  const verdict = warnings.length === 0 ? 'final and correct' : 'final'
  say([`The match is ${verdict}; ${leftover} of the pool left over.`, ...warnings].join('\n'))
}

export const refundPool = roundCommand(refundAction, {
  description:
    'Refund an account its part of what is left of the matching pool, or all it paid if the round was cancelled or accepted no project. Anyone can do this.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: ['funder'],
  inputs: { funder: required('funder', 'Address of the account that paid into the pool', parseAddress) },
  show: ({ planned: { assets }, input: { funder } }) => ({ effects: { funder, assets } }),
})

export const leftover = roundCommand(sendLeftover, {
  description: 'Send what projects forfeited to the commons or the funders, as the terms say. Anyone can do this.',
  example: `${EXAMPLE_ROUND}`,
  show({ planned: { funders }, view }) {
    const asset = getToken(view, 0)
    const assets = view.round.leftoverAssets
    if (!funders) return { result: showAssets('amount', asset) }
    return { effects: { assets, funders }, rows: [['amount', amountText(assets, asset)]] }
  },
})
