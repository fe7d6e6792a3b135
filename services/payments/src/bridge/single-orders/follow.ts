import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Hex } from '@nexus/kit/canonical'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import { blockTimes } from '@nexus/runtime/chain/reader'
import type { Store } from '@nexus/runtime/database/sqlite'
import { cursorOf, type Followed, follow, LATE_BLOCKS } from '@nexus/runtime/events/follow'
import type { Blocks } from '@nexus/runtime/events/logs'
import { readEvents } from '@nexus/runtime/events/read'
import type { ContractEventName, GetContractEventsReturnType } from 'viem'
import { inTurns } from '../../formats/name-check.ts'
import { paymentIdOf } from '../../formats/orders/order.ts'
import { addOrder, applyEvent, type OpenedOrder } from '../../store/orders.ts'

type FiatLog = GetContractEventsReturnType<
  typeof fiatOrdersAbi,
  ContractEventName<typeof fiatOrdersAbi>,
  true
>[number] & {
  at: number
}

export interface OrdersAt {
  address: Hex
  fromBlock: number
  /** Lower case; orders of others are left out. */
  providers: readonly Hex[]
}

/** Each pass reads the last blocks again. While they are full of orders, the book rests between two passes. */
const MANY_EVENTS = 500
const MAX_REST_MS = 20_000

/** Brings in what is permanent on chain. Nothing is paid for an order that a reorganisation could take back, though `fresh` tells of it. */
export function createBook(chain: Chain, store: Store, { address, fromBlock, providers }: OrdersAt) {
  const timeOf = blockTimes(chain)
  let restUntilMs = 0
  const followed: Followed<FiatLog> = {
    name: 'fiat-orders',
    fromBlock,
    async read(from, to) {
      const logs = await readChain(() =>
        readEvents(chain.client, { address, abi: fiatOrdersAbi, fromBlock: from, toBlock: to, strict: true }),
      )
      const times = new Map<bigint, number>()
      await inTurns(
        [...new Set(logs.map(log => log.blockNumber))],
        async block => void times.set(block, await readChain(() => timeOf(block))),
      )
      restUntilMs = logs.length > MANY_EVENTS ? performance.now() + Math.min(2 * logs.length, MAX_REST_MS) : 0
      return logs.map(log => ({ ...log, at: times.get(log.blockNumber) as number })) // each was read
    },
    forget() {}, // all that is read is permanent
    apply({ eventName, args, transactionHash, logIndex, at }) {
      if (!('orderId' in args)) return
      const { orderId } = args
      if (eventName === 'OrderOpened' && 'order' in args) {
        const { order } = args
        if (!providers.includes(order.provider.toLowerCase() as Hex)) return
        const origin = { chainId: chain.config.chainId, contract: address, txHash: transactionHash, logIndex }
        addOrder(store, { orderId, order, paymentId: paymentIdOf(origin), since: at })
      } else applyEvent(store, eventName, orderId, at)
    },
  }
  let [permanent, seen, settled] = [-1n, -1n, -1n]
  return {
    /** -1 before the first `sync`. */
    finalBlock: (): bigint => permanent,
    /** @param onFinal told of the blocks that have become final, before the book has them; of some again after a restart */
    async sync(head: Head, onFinal?: (blocks: Blocks) => Promise<void>): Promise<void> {
      if (performance.now() < restUntilMs) return
      const final = await permanentBlock(chain, head)
      if (final < 0n || final === settled) return
      const last = permanent < 0n ? BigInt(cursorOf(store, followed)) : permanent
      if (final > last) await onFinal?.({ from: last + 1n, to: final })
      permanent = final
      // Where blocks are final at once, an endpoint can have a final block and not yet its events.
      const config = { ...chain.config, confirmations: LATE_BLOCKS }
      await follow({ ...chain, config }, store, { ...head, number: permanent }, followed)
      if (head.number - final >= LATE_BLOCKS) settled = final
    },
    /** Orders in new blocks, each once. What is missed here comes with `sync`. */
    async fresh({ number: toBlock }: Head): Promise<OpenedOrder[]> {
      const oldest = toBlock - BigInt(chain.config.logBlocks)
      const last = [permanent, seen, oldest].reduce((a, b) => (a > b ? a : b))
      if (last >= toBlock) return []
      const logs = await readChain(() =>
        readEvents(chain.client, {
          ...{ address, abi: fiatOrdersAbi, eventName: 'OrderOpened', fromBlock: last + 1n, toBlock, strict: true },
        } as const),
      )
      seen = toBlock
      return logs.flatMap(({ args: { orderId, order } }) =>
        providers.includes(order.provider.toLowerCase() as Hex) ? [{ orderId, order }] : [],
      )
    },
  }
}
