import { answersSchema } from '@nexus/payments/fiat-bridge/answers'
import { ordersAt } from '@nexus/payments/fiat-bridge/contract'
import { planAnswers, planRecovery, planUnpaid } from '@nexus/payments/fiat-bridge/recovery'
import { parseConfig } from '@nexus/runtime/config'
import { count } from '../pay/shared.ts'
import { required, requiredList } from '../shared/fields.ts'
import { readJson, requireAbsent, writeJson } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'

export const recover = transaction({
  description:
    'Get back the money of orders that no provider took in time, take the bonds of providers that did not answer, and collect their debts. Anyone can do this.',
  example: '',
  requires: ordersAt,
  async plan(_, { network }) {
    const { calls, returned, bonds, debts } = await planRecovery(network)
    return {
      calls,
      effects: { returned, bonds, ...(debts > 0 && { debts }) },
      text:
        calls.length === 0
          ? 'no provider is late'
          : rows('Act on providers that are late', [
              ['money comes back', count(returned, 'order')],
              ['bonds are lost', count(bonds, 'order')],
              ...(debts > 0 ? [['debts are collected', count(debts, 'order')] as const] : []),
            ]),
    }
  },
})

export const unpaid = transaction({
  description:
    'Have the payment committee state that orders were not paid, also after a false "paid", so that the money comes back',
  example: '0x… --member https://member-1.example.org https://member-2.example.org --out answers.json',
  args: { orders: requiredList('orders', 'IDs of the orders') },
  options: {
    member: requiredList('urls', 'URLs of the members of the committee'),
    out: required('file', 'New file for the answers, which `nexus fiat apply` needs'),
  },
  requires: ordersAt,
  async plan({ orders: ids, member, out }, { network }) {
    await requireAbsent(out)
    const { call, answers, signatures } = await planUnpaid(network, ids, member)
    const orders = answers.answers.length
    return {
      calls: [call],
      effects: { orders, signatures },
      text: rows('State that orders were not paid', [
        ['orders', `${orders}`],
        ['confirmed by', count(signatures, 'member')],
        ['next', `once nobody can dispute it any more: nexus fiat apply ${out}`],
      ]),
      before: () => writeJson(out, answers),
    }
  },
})

export const apply = transaction({
  description: 'Apply answers of the payment committee, once nobody can dispute them any more. Anyone can do this.',
  example: 'answers.json',
  args: { file: required('file', 'File from `nexus fiat unpaid`') },
  requires: ordersAt,
  async plan({ file }, { network }) {
    const { calls, orders } = await planAnswers(network, parseConfig(await readJson(file), answersSchema, file))
    return {
      calls,
      effects: { orders },
      text: orders === 0 ? 'all these orders have an answer' : `Answer ${count(orders, 'order')}`,
    }
  },
})
