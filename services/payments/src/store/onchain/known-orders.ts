import type { Sender } from '@nexus/actions/send-calls'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { zeroAddress } from 'viem'
import { inTurns } from '../../formats/in-turns.ts'
import type { Order } from '../../formats/orders/order.ts'
import { receiptCodeOf } from '../../formats/orders/receipt-code.ts'
import { ordersAt, readBondSeconds, readEach } from './contract.ts'

export type SenderNetwork = Sender['network']

/** As in OrderState. */
export const STATES = ['none', 'open', 'sent', 'paid', 'returned'] as const

export interface KnownOrder {
  orderId: `0x${string}`
  /** Code of its receipt. */
  code: string
  order: Order
  state: (typeof STATES)[number]
  /** The contract lets anyone give the money back: the provider did not take it in time, or took it and vanished. */
  isLeft: boolean
  /** There is no answer yet, and there should be. */
  isLate: boolean
  /** The provider said nothing, so its bond can be taken. */
  isSilent: boolean
  /** What the provider still owes for a "paid" that was corrected. */
  unpaidAssets: bigint
}

/** All orders that were ever opened, or those of one recipient, oldest first. */
export async function knownOrders(
  { client, manifest }: SenderNetwork,
  recipientId?: `0x${string}`,
): Promise<KnownOrder[]> {
  const at = ordersAt(manifest)
  const { timestamp } = await client.getBlock()
  const hasDebts = (await readBondSeconds({ client }, at.address)) !== undefined
  /** Earlier contracts return fewer orders, so this is simulated, not computed. */
  const isReturnable = async (order: Order) => {
    const call = { ...at, functionName: 'giveBack', args: [order], account: zeroAddress } as const
    try {
      await client.simulateContract(call)
      return true
    } catch (error) {
      if (revertDataOf(error) === undefined) throw error
      return false
    }
  }
  const events = await readEvents(client, {
    ...at,
    eventName: 'OrderOpened',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
    ...(recipientId ? { args: { recipientId } } : {}),
  } as const)
  const network = { client, manifest }
  const progress = await readEach(
    network,
    'progressOf',
    events.map(({ args }) => args.orderId),
  )
  const orders = events.map(({ args: { orderId, order }, blockNumber }, n): KnownOrder => {
    const [index = 0, hasBond = false, isReported] = progress[n] ?? []
    const state = STATES[index] ?? 'none'
    const isLate = state === 'sent' && timestamp >= BigInt(order.answerBy)
    const isSilent = isLate && hasBond && !isReported
    return {
      orderId,
      code: receiptCodeOf(blockNumber, orderId),
      order,
      state,
      isLeft: false,
      isLate,
      isSilent,
      unpaidAssets: 0n,
    }
  })
  const overdue = orders.filter(
    ({ isLate, state, order }) => isLate || (state === 'open' && timestamp >= BigInt(order.sendBy)),
  )
  await inTurns(overdue, async one => {
    one.isLeft = await isReturnable(one.order)
    one.isSilent &&= !one.isLeft
  })
  const returned = orders.filter(({ state }) => hasDebts && state === 'returned')
  const debts = await readEach(
    network,
    'unpaidOf',
    returned.map(({ orderId }) => orderId),
  )
  for (const [n, one] of returned.entries()) one.unpaidAssets = debts[n] ?? 0n
  return orders
}
