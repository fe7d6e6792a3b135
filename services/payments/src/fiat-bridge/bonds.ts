import type { Address } from 'viem'
import type { OpenedOrder } from './book.ts'

interface BondDeps {
  /** The provider's free balance in the contract. */
  readDeposit(asset: Address): Promise<bigint>
  /** Whether the call that takes an order waits to be mined. */
  isUnmined(order: OpenedOrder): boolean
}

const sumAssets = (orders: readonly OpenedOrder[]) => orders.reduce((sum, { order }) => sum + order.assets, 0n)

/** Chooses the orders that the deposit can back. One order too many would fail its batch, and split it into single transactions. */
export function createBondCheck({ readDeposit, isUnmined }: BondDeps) {
  let promised: OpenedOrder[] = []
  return async (wanted: readonly OpenedOrder[]) => {
    // Before the chain is read: a call that is mined in between then counts twice, and never not at all.
    promised = promised.filter(isUnmined)
    const backed: OpenedOrder[] = []
    const shortfalls: { asset: Address; assets: bigint }[] = []
    for (const [asset, orders] of Map.groupBy(wanted, ({ order }) => order.asset)) {
      const promisedAssets = sumAssets(promised.filter(({ order }) => order.asset === asset))
      let free = (await readDeposit(asset)) - promisedAssets
      const assets = sumAssets(orders) - free
      if (assets > 0n && promisedAssets === 0n) shortfalls.push({ asset, assets })
      for (const one of orders) {
        if (one.order.assets > free) continue
        free -= one.order.assets
        backed.push(one)
      }
    }
    promised = promised.concat(backed)
    return { backed, shortfalls }
  }
}
