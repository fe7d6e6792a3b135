/** What officers and providers do about orders to pay people by bank or phone. */

import { type ActionCall, type ActionContext, actionCall, defineAction } from '@nexus/actions/action'
import { assetAt } from '@nexus/actions/asset'
import { type ActionField, choiceField, hashField, textField } from '@nexus/actions/fields'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { riskField } from '@nexus/actions/risk'
import { toSender } from '@nexus/actions/sender'
import { amountValue } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import { ordersAt, readEach } from '../../store/onchain/contract.ts'
import { STATES } from '../../store/onchain/known-orders.ts'
import { type Approval, planApproval } from '../approve-orders.ts'
import { planRecovery } from '../late-orders.ts'
import { type OrderFile, readOrderFile } from '../order-file.ts'
import { say } from './messages.ts'

const inSteps = (name: 'approveCall' | 'recoverCall', calls: readonly PlannedCall[]): ActionCall[] =>
  calls.map((call, n) => ({ ...call, sentence: say(name, { step: n + 1, steps: calls.length }) }))

const ORDERS_NAME = 'the file of orders'

const ordersField: ActionField<OrderFile> = {
  ...textField(say('orders'), Number.MAX_SAFE_INTEGER),
  parse: text => readOrderFile(ORDERS_NAME, JSON.parse(text)),
}

/** What a command adds to the context: the name of the file, the approver's vault, and the runs that it has read. */
export type OwnRecords = Partial<Pick<Approval, 'name' | 'vault' | 'view'>>

export const approveOrders = defineAction({
  name: 'payments.approve',
  title: say('approve'),
  about: say('approveAbout'),
  who: say('approver'),
  done: say('approved'),
  fields: { orders: ordersField, reversed: riskField(say('reversed')) },
  async plan(context: ActionContext & OwnRecords, { orders: file, reversed }) {
    const { chain, account, name = ORDERS_NAME, vault, view } = context
    const { calls, orders, listed } = await planApproval(chain, {
      name,
      file,
      approver: account,
      vault,
      view,
      reversed,
    })
    if (calls.length === 0) throw refusal('nothing-due', say('allApproved'))
    const count = listed?.confirmedAgain ?? 0
    const warnings = count > 0 ? [say('confirmedAgain', { count })] : []
    return { calls: inSteps('approveCall', calls), warnings, orders, listed }
  },
})

export const recoverOrders = defineAction({
  name: 'payments.recover',
  title: say('recover'),
  about: say('recoverAbout'),
  who: say('anyone'),
  done: say('recovered'),
  fields: {},
  async plan(context) {
    const { calls, ...late } = await planRecovery(toSender(context).network)
    if (calls.length === 0) throw refusal('nothing-due', say('noneLate'))
    return { calls: inSteps('recoverCall', calls), late }
  },
})

/** The orders that a provider has taken and not answered, whose time for that ends in `(after, until]`. The most urgent comes first. */
export async function listUnanswered(network: Readable, provider: Address, after: number, until: number) {
  const { client, manifest } = network
  const events = await readEvents(client, {
    ...ordersAt(manifest),
    eventName: 'OrderOpened',
    args: { provider },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const ending = events.map(({ args }) => args).filter(({ order }) => order.answerBy > after && order.answerBy <= until)
  const progress = await readEach(
    network,
    'progressOf',
    ending.map(({ orderId }) => orderId),
  )
  return ending
    .filter((_, n) => {
      const [state = 0, , isReported] = progress[n] ?? []
      return STATES[state] === 'sent' && !isReported
    })
    .sort((a, b) => a.order.answerBy - b.order.answerBy)
}

export const answerOrder = defineAction({
  name: 'payments.answer',
  title: say('answer'),
  about: say('answerAbout'),
  who: say('provider'),
  done: say('answered'),
  fields: {
    order: hashField(say('order')),
    outcome: choiceField(say('outcome'), { paid: say('paid'), unpaid: say('unpaid') }),
  },
  async plan({ chain, account }, { order: orderId, outcome }) {
    const unanswered = await listUnanswered(chain, account, 0, Number.POSITIVE_INFINITY)
    const order = unanswered.find(one => one.orderId === orderId)?.order
    if (!order) throw refusal('wrong-order', say('notTaken'))
    const values = { order: orderId, amount: amountValue(order.assets, await assetAt(chain, order.asset)) }
    const functionName = outcome === 'paid' ? 'reportPaid' : 'giveBack'
    const call = { ...ordersAt(chain.manifest), functionName, args: [order] }
    return { calls: [actionCall(say(`${outcome}Call`, values), call)] }
  },
})
