import { amountText } from '@nexus/cover/onchain/asset'
import { lineOf } from '@nexus/funding/chain/line'
import { planProjectPayouts } from '@nexus/funding/chain/payouts'
import { getToken } from '@nexus/funding/chain/tokens'
import { toAccount } from 'viem/accounts'
import { optional, required } from '../shared/fields.ts'
import { type NamedPlan, roleOptions } from '../shared/named-calls.ts'
import type { Row } from '../shared/output.ts'
import { reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { onRound, planStep, projectOf, roundAt, tokenNamed, toNamedCall } from './chain.ts'
import { BY_REVIEWER, EXAMPLE_ACCOUNT, EXAMPLE_ROUND, projectArgument, roundArgument, tokenField } from './fields.ts'

export const collect = transaction({
  description:
    'Pay a project its donations and the released part of its match. Anyone can do this; only the recipient can choose another address with --to.',
  example: `${EXAMPLE_ROUND} 0`,
  args: { round: roundArgument, project: projectArgument },
  options: { to: optional('address', 'Pay to this address instead of the recipient', parseAddress) },
  async plan(input, { network, abi }) {
    const view = await roundAt(network, input.round)
    const { projectId, recipient } = projectOf(view, input.project)
    const { round, to = recipient } = input
    const payouts = await planProjectPayouts({ network, abi, account: toAccount(recipient) }, view.round, projectId, to)
    return {
      title: 'Pay a project',
      calls: payouts.map(({ call }) => toNamedCall(call)),
      effects: {
        round,
        projectId,
        to,
        pays: payouts.map(({ call, token, assets }) => ({ what: call.functionName, token, assets })),
      },
      rows: [
        ['project', `${projectId} ${recipient}`],
        ['paid to', to],
        ...payouts.map(
          ({ call, token, assets }): Row => [
            call.functionName === 'collectMatch' ? 'match' : 'donations',
            amountText(assets, getToken(view, token)),
          ],
        ),
      ],
    } satisfies NamedPlan
  },
})

export const forfeit = transaction({
  description: `Cancel all milestone payments of a project that are not released yet. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} 1 --reason "no seed was sown"`,
  args: { round: roundArgument, project: projectArgument },
  options: { ...roleOptions, ...reasonOptions },
  async plan(input, { network }) {
    const { round } = input
    const reasonHash = await reasonHashOf(input)
    const view = await roundAt(network, round)
    const { projectId, recipient } = projectOf(view, input.project)
    const { leaf, path } = lineOf(view.round, projectId)
    return {
      title: 'Cancel the milestone payments that are not released yet',
      calls: [onRound(round, 'forfeit', [projectId, leaf, path, reasonHash])],
      effects: { round, projectId, recipient, reasonHash },
      rows: [
        ['project', `${projectId} ${recipient}`],
        ['reason hash', reasonHash],
      ],
      only: view.terms.reviewer,
      result: assets => ({
        effects: { assets },
        rows: [['left over', amountText(assets as bigint, getToken(view, 0))]], // what forfeit returns
      }),
    } satisfies NamedPlan
  },
})

export const owed = transaction({
  description:
    'Repeat a payment that failed earlier, such as a refused token transfer. Anyone can do this; only the account it is owed to can choose another address with --to.',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: {
    round: roundArgument,
    from: required('from', 'Address of the account that the payment is owed to', parseAddress),
  },
  options: { token: tokenField, to: optional('address', 'Pay to this address instead', parseAddress) },
  plan: ({ round, from, to = from, token: named }, { network }) =>
    planStep(network, round, view => {
      const token = getToken(view, tokenNamed(view, named))
      return {
        title: 'Repeat a failed payment',
        calls: [onRound(round, 'collectOwed', [token.address, from, to])],
        effects: { token: token.address, from, to },
        rows: [
          ['owed to', from],
          ['paid to', to],
        ],
        result: assets => ({ effects: { assets }, rows: [['amount', amountText(assets as bigint, token)]] }), // as it returns
      }
    }),
})
