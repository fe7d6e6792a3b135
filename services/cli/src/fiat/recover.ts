import { planParsed } from '@nexus/actions/action'
import { planDenial, planPack } from '@nexus/payments/bridge/recovery'
import { recoverOrders } from '@nexus/payments/payouts/duties/orders'
import { ordersAt } from '@nexus/payments/store/onchain/contract'
import { count } from '../pay/shared.ts'
import { required, requiredList } from '../shared/fields.ts'
import { readJson, requireAbsent, writeJson } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { unlessDone } from './unless-done.ts'

const countBoth = (orders: number, runs: number): string =>
  [(orders > 0 || runs === 0) && count(orders, 'order'), runs > 0 && count(runs, 'run')].filter(Boolean).join(' and ')

export const recover = transaction({
  description:
    'Get back the money of orders that no provider took in time, give the bonds of providers that did not answer to the commons, and collect their debts as far as their deposits reach. Anyone can do this.',
  example: '',
  requires: ordersAt,
  actions: [recoverOrders],
  async plan(_, deps) {
    const planned = await unlessDone(
      planParsed({ chain: deps.network, account: deps.account.address }, recoverOrders, {}),
    )
    if (!planned) return { calls: [], effects: { returned: 0, bonds: 0 }, text: 'no provider is late' }
    const { returned, bonds, debts, runs } = planned.late
    return {
      calls: planned.calls,
      effects: { returned, bonds, ...(debts > 0 && { debts }), ...(Object.values(runs).some(Boolean) && { runs }) },
      text: rows('Act on providers that are late', [
        ['money comes back', countBoth(returned, runs.returned)],
        ['bonds are lost', countBoth(bonds, runs.bonds)],
        ...(debts + runs.debts > 0 ? [['debts are collected', countBoth(debts, runs.debts)] as const] : []),
      ]),
    }
  },
})

export const unpaid = transaction({
  description:
    'Have the payment committee state that orders were not paid, also after a false "paid", so that the money is owed to the people again. Once the provider’s bond is released, it comes back only as far as the provider’s deposit reaches',
  example: '0x… --member https://member-1.example.org https://member-2.example.org --out answers.json',
  args: { orders: requiredList('orders', 'IDs of the orders, or of one run for all its open payments') },
  options: {
    member: requiredList('urls', 'URLs of the members of the committee'),
    out: required('file', 'New file for the answers, which `nexus fiat apply` needs'),
  },
  requires: ordersAt,
  async plan({ orders: ids, member, out }, { network }) {
    await requireAbsent(out)
    const { call, pack, orders, signatures } = await planDenial(network, ids, member)
    return {
      calls: [call],
      effects: { orders, signatures },
      text: rows('State that orders were not paid', [
        ['orders', `${orders}`],
        ['confirmed by', count(signatures, 'member')],
        ['next', `once nobody can dispute it any more: nexus fiat apply ${out}`],
      ]),
      before: () => writeJson(out, pack),
    }
  },
})

export const apply = transaction({
  description: 'Apply answers of the payment committee, once nobody can dispute them any more. Anyone can do this.',
  example: 'answers.json',
  args: { file: required('file', 'File from `nexus fiat unpaid`') },
  requires: ordersAt,
  async plan({ file }, { network }) {
    const { calls, orders } = await planPack(network, await readJson(file), file)
    return {
      calls,
      effects: { orders },
      text: orders === 0 ? 'all these orders have an answer' : `Answer ${count(orders, 'order')}`,
    }
  },
})
