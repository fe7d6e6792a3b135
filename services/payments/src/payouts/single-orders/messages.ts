/** What the officers sign for a batch's single orders, and the calls that bring them on chain. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Store } from '@nexus/runtime/database/sqlite'
import { concat, encodeFunctionData, type Hex, keccak256, type TypedDataDefinition, zeroHash } from 'viem'
import { orderTypedData } from '../../formats/orders/order.ts'
import { eachOrder, requireBatch } from '../../store/batches.ts'

const types = {
  Batch: [
    { name: 'initiator', type: 'address' },
    { name: 'approver', type: 'address' },
    { name: 'provider', type: 'address' },
    { name: 'asset', type: 'address' },
    { name: 'maxAssets', type: 'uint256' },
    { name: 'root', type: 'bytes32' },
  ],
} as const

/** The levels of a Merkle tree with sorted pairs, from the leaves to the root. A node without a sibling moves up. */
function buildLevels(level: readonly Hex[]): (readonly Hex[])[] {
  if (level.length <= 1) return [level]
  const parents = level.flatMap((node, n) => {
    const sibling = level[n + 1]
    return n % 2 === 1 ? [] : sibling ? keccak256(concat([node, sibling].sort())) : node
  })
  return [level, ...buildLevels(parents)]
}

function openBatch(store: Store, number: number) {
  const batch = requireBatch(store, number)
  const orders = [...eachOrder(store, number, 'single')]
  const [first] = orders
  if (!first) return undefined
  const levels = buildLevels(orders.map(({ orderId }) => orderId))
  const message = {
    initiator: first.recipient.initiator,
    approver: first.recipient.approver,
    provider: first.order.provider,
    asset: first.order.asset,
    maxAssets: orders.reduce((sum, { order }) => sum + order.assets, 0n),
    root: levels.at(-1)?.[0] ?? zeroHash,
  }
  return { batch, orders, levels, message, domain: orderTypedData(batch.chainId, batch.contract, first.order).domain }
}

/** One message, but for the initiator of a contract of an earlier release: that takes one for each order. */
export function listOrderMessages(
  store: Store,
  number: number,
  officer: 'initiator' | 'approver',
): TypedDataDefinition[] {
  const opened = openBatch(store, number)
  if (!opened) return []
  const { batch, orders, message, domain } = opened
  if (batch.signsOnce || officer === 'approver') return [{ domain, types, primaryType: 'Batch', message }]
  return orders.map(({ order }) => ({ ...orderTypedData(batch.chainId, batch.contract, order), message: { ...order } }))
}

/** About 8 million gas, if each person's account is new. */
const ORDERS_AT_ONCE = 40

/**
 * The orders of an approved batch that are not on chain yet, as transactions. Only the approver can send those for a contract of an earlier release.
 * @returns each call, and the same orders one by one
 */
export function planOrders(store: Store, number: number): { call: PlannedCall; singly(): PlannedCall[] }[] {
  const opened = openBatch(store, number)
  if (!opened) return []
  const { batch, orders, levels, message } = opened
  const { signatures, approval, contract: address } = batch
  if (!signatures || !approval) return []
  const abi = fiatOrdersAbi
  const pending = [...orders.entries()].filter(([, { isPending }]) => isPending)
  const toCall = (some: typeof pending): PlannedCall => {
    const label = `open ${some.length} orders of import ${number}`
    if (!batch.signsOnce) {
      const data = some.map(([n, { recipient, order }]) =>
        encodeFunctionData({ abi, functionName: 'open', args: [recipient, order, signatures[n] ?? '0x'] }),
      )
      return { label, address, abi, functionName: 'multicall', args: [data] }
    }
    const proved = some.map(([n, { recipient, order }]) => ({
      id: recipient.id,
      order,
      proof: levels.flatMap((level, depth) => level[(n >> depth) ^ 1] ?? []),
    }))
    return { label, address, abi, functionName: 'openBatch', args: [message, proved, signatures[0], approval] }
  }
  return [...Map.groupBy(pending, (_, n) => Math.floor(n / ORDERS_AT_ONCE)).values()].map(some => ({
    call: toCall(some),
    singly: () => some.map(one => toCall([one])),
  }))
}
