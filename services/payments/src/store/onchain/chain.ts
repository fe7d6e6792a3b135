/** What the chain says of many people at once. */
import { withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeFunctionData, type Hex, zeroAddress } from 'viem'
import { type Order, type Recipient, recipientIdOf } from '../../formats/orders/order.ts'
import { ordersAt, readOwed } from './contract.ts'
import type { SenderNetwork } from './known-orders.ts'

export interface ChainOrder {
  orderId: Hex
  order: Order
  state: 'open' | 'paid' | 'returned'
  blockNumber: bigint
}

/** All orders, oldest first. `open` includes those that a provider has taken. */
export async function readOrders({ client, manifest }: SenderNetwork): Promise<Map<Hex, ChainOrder>> {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const { address, abi: whole } = ordersAt(manifest)
  const abi = whole.filter(item => item.type === 'event' && /^Order(Opened|Paid|Returned)$/.test(item.name))
  const events = await withChainErrors(() => readEvents(client, { address, abi, fromBlock, strict: true }))
  const orders = new Map<Hex, ChainOrder>()
  for (const event of events) {
    if (event.eventName === 'OrderOpened') {
      const { orderId, order } = event.args
      orders.set(orderId, { orderId, order, state: 'open', blockNumber: event.blockNumber })
    } else if (event.eventName === 'OrderPaid' || event.eventName === 'OrderReturned') {
      const known = orders.get(event.args.orderId)
      if (known) known.state = event.eventName === 'OrderPaid' ? 'paid' : 'returned'
    }
  }
  return orders
}

/** Rounding leaves up to two cents in an account. They go with the next payout, and are none by themselves. */
export const dustAssets = ({ decimals }: { decimals: number }): bigint => 10n ** BigInt(decimals) / 50n

/** About 7 million gas if each of them has money. */
const PEOPLE_AT_ONCE = 50

/** The base units that each recipient is owed. One simulated call collects and reads them for many. */
export async function readAllOwed(
  network: SenderNetwork,
  recipients: readonly Recipient[],
  asset: Address,
): Promise<bigint[]> {
  const at = ordersAt(network.manifest)
  const owed: bigint[] = []
  for (let first = 0; first < recipients.length; first += PEOPLE_AT_ONCE) {
    const some = recipients.slice(first, first + PEOPLE_AT_ONCE)
    const calls = some.flatMap(recipient => [
      encodeFunctionData({ abi: at.abi, functionName: 'collect', args: [recipient, asset] }),
      encodeFunctionData({ abi: at.abi, functionName: 'owedOf', args: [recipientIdOf(recipient), asset] }),
    ])
    const read = await unlessRefused(() =>
      network.client.simulateContract({ ...at, functionName: 'multicall', args: [calls], account: zeroAddress }),
    )
    if ('value' in read) owed.push(...read.value.result.filter((_, n) => n % 2 === 1).map(BigInt))
    // A token can block one account.
    else for (const recipient of some) owed.push(await readOwed(network, recipientIdOf(recipient), asset))
  }
  return owed
}
