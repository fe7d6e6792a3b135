/** Commands for the register of arbiters. */

import type { ActionPlan } from '@nexus/actions/action'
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
import { declaredCommand } from '../shared/declared.ts'
import { required } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { paying } from './declared.ts'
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

const join = declaredCommand(joinRegister, {
  description:
    'Join as an arbiter and pay the bond. Needs a competence credential for arbitration. If you resigned or were dropped, you pay only what your bond lacks.',
  example: '',
  ...paying,
  show: ({ planned: { bondAssets, paidAssets, token } }) => ({
    effects: { bondAssets, paidAssets },
    rows: [['bond', `${amountText(bondAssets, token)}, held as long as a case can draw you`]],
  }),
})

const topUp = declaredCommand(topUpStake, {
  description: 'Replace what penalties have taken from your bond as an arbiter. You keep your place on the list.',
  example: '',
  ...paying,
  show: ({ planned: { paidAssets } }) => ({ effects: { paidAssets } }),
})

const show = ({ planned }: { planned: ActionPlan }) => ({ effects: { args: planned.calls[0]?.args } })

const enlist = declaredCommand(enlistArbiter, {
  description:
    'Add an arbiter who joined at least a week ago to the list that panels are drawn from. Anyone can do this.',
  example: ADDRESS,
  args: ['arbiter'],
  show,
})

const resign = declaredCommand(leaveRegister, {
  description: 'Resign as an arbiter. Your bond stays until no open case can draw you any more.',
  example: '',
  show,
})

const parseTopic = (text: string): Hex => (isHash(text) ? text : pad(parseAddress(text).toLowerCase() as Hex)) // still hex

const conflict = declaredCommand(declareConflict, {
  description:
    'Declare a conflict of interest, so that you are not drawn for later cases that involve it. Only arbiters can do this.',
  example: ADDRESS,
  args: ['topic'],
  inputs: {
    topic: required('topic', 'Address of an account, or ID of a component, feed, policy or evidence pack', parseTopic),
  },
  show,
})

const release = declaredCommand(releaseStake, {
  description:
    'Release the bond of an arbiter who resigned, once no case can draw them. `nexus complaint collect` then pays it out. Anyone can do this.',
  example: ADDRESS,
  args: ['arbiter'],
  show,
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
