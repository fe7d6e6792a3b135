/** Commands for the register of arbiters. */

import { amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import {
  declareConflict,
  enlistArbiter,
  joinRegister,
  leaveRegister,
  releaseStake,
  topUpStake,
} from '@nexus/governance/grievance/actions/register'
import { arbiterBond, listArbiters } from '@nexus/governance/grievance/case'
import { type Hex, isHash, pad } from 'viem'
import { flag, required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { planAction } from './declared.ts'
import { ADDRESS, AMOUNT } from './options.ts'

const list = query({
  description: 'List the arbiters, and whether each can be drawn for a panel',
  example: '',
  read: (_, network) => listArbiters(network),
  text: all =>
    all.length === 0
      ? 'No arbiters found.'
      : all
          .map(
            one =>
              `${one.arbiter}  ${one.leftAt ? 'resigned or dropped' : one.listed ? 'listed: can be drawn' : 'joined: not listed yet'}`,
          )
          .join('\n'),
})

const join = transaction({
  description:
    'Join as an arbiter and pay the bond. Needs a competence credential for arbitration. If you resigned or were dropped, you pay only what your bond lacks.',
  example: '',
  async plan(input, deps) {
    const { calls, bondAssets, paidAssets, token } = await planAction(deps, input, joinRegister, {})
    const rows: Row[] = [['bond', `${amountText(bondAssets, token)}, held as long as a case can draw you`]]
    if (paidAssets !== bondAssets)
      rows.push(['you pay', `${amountText(paidAssets, token)}; the register still holds the rest`])
    return {
      title: 'Join as an arbiter',
      calls,
      effects: { bondAssets: `${bondAssets}`, paidAssets: `${paidAssets}` },
      rows,
    }
  },
})

const topUp = transaction({
  description: 'Replace what penalties have taken from your bond as an arbiter. You keep your place on the list.',
  example: '',
  async plan(input, deps) {
    const { calls, paidAssets, token } = await planAction(deps, input, topUpStake, {})
    return {
      title: 'Top up your bond as an arbiter',
      calls,
      effects: { paidAssets: `${paidAssets}` },
      rows: [['you pay', amountText(paidAssets, token)]],
    }
  },
})

const toRegisterPlan = (title: string, { calls }: Pick<NamedPlan, 'calls'>, ...rows: Row[]): NamedPlan => ({
  title,
  calls,
  effects: { args: calls[0]?.args },
  rows,
})

const arbiterArgument = { arbiter: required('address', 'Account of the arbiter', parseAddress) }

const enlist = transaction({
  description:
    'Add an arbiter who joined at least a week ago to the list that panels are drawn from. Anyone can do this.',
  example: ADDRESS,
  args: arbiterArgument,
  plan: async (input, deps) =>
    toRegisterPlan('Add an arbiter to the list', await planAction(deps, input, enlistArbiter, input), [
      'arbiter',
      input.arbiter,
    ]),
})

const resign = transaction({
  description: 'Resign as an arbiter. Your bond stays until no open case can draw you any more.',
  example: '',
  plan: async (input, deps) => toRegisterPlan('Resign as an arbiter', await planAction(deps, input, leaveRegister, {})),
})

const parseTopic = (text: string): Hex => (isHash(text) ? text : pad(parseAddress(text).toLowerCase() as Hex)) // still hex

const conflict = transaction({
  description:
    'Declare a conflict of interest, so that you are not drawn for later cases that involve it. Only arbiters can do this.',
  example: ADDRESS,
  args: {
    topic: required('topic', 'Address of an account, or ID of a component, feed, policy or evidence pack', parseTopic),
  },
  options: { end: flag('The conflict is over') },
  async plan(input, deps) {
    const { topic, end } = input
    const title = end ? 'End a conflict of interest' : 'Declare a conflict of interest'
    return toRegisterPlan(title, await planAction(deps, input, declareConflict, { topic, end }), ['topic', topic])
  },
})

const release = transaction({
  description:
    'Release the bond of an arbiter who resigned, once no case can draw them. `nexus complaint collect` then pays it out. Anyone can do this.',
  example: ADDRESS,
  args: arbiterArgument,
  plan: async (input, deps) =>
    toRegisterPlan('Release the bond of an arbiter', await planAction(deps, input, releaseStake, input), [
      'arbiter',
      input.arbiter,
    ]),
})

const setBond = transaction({
  description:
    'Set the bond for arbiters who join from now on. Needs the role GRIEVANCE_TERMS, which sets the rules for cases.',
  example: '"600 nxUSD"',
  args: { amount: required('amount', AMOUNT) },
  sender: 'role',
  async plan({ amount }, { network }) {
    const { bondAssets: before, asset } = await withChainErrors(() => arbiterBond(network))
    const token = await assetAt(network, asset)
    const bondAssets = parseAmount(amount, token)
    return {
      title: 'Set the bond for new arbiters',
      calls: [{ contract: 'ArbiterRegister', function: 'setBond', args: [bondAssets] }],
      effects: { before: `${before}`, bondAssets: `${bondAssets}` },
      rows: [
        ['bond', `${amountText(before, token)} → ${amountText(bondAssets, token)}, for arbiters who join from now on`],
      ],
    }
  },
})

export const arbiters = { list, join, 'top-up': topUp, enlist, resign, conflict, release, 'set-bond': setBond }
