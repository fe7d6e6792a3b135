import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import type { Address } from 'viem'
import type { OpenedOrder } from '../store/orders.ts'

export interface Shortfall {
  asset: Address
  assets: bigint
}

/** A single order or a run. */
type Bonded = { order: { asset: Address; assets: bigint } }

/** FiatOrders and PayoutRuns each keep their own deposits, behind the same view. */
export const depositReader =
  ({ client }: Chain, address: Address, provider: Address) =>
  (asset: Address) =>
    readChain(() =>
      client.readContract({ address, abi: fiatOrdersAbi, functionName: 'balanceOf', args: [asset, provider] }),
    )

interface BondDeps<T> {
  /** The provider's free balance in the contract. */
  readDeposit(asset: Address): Promise<bigint>
  /** Whether the call that takes an order waits to be mined. */
  isUnmined(order: T): boolean
}

const sumAssets = (orders: readonly Bonded[]) => orders.reduce((sum, { order }) => sum + order.assets, 0n)

/** Chooses the orders that the deposit can back. One order too many would fail its batch, and split it into single transactions. */
export function createBondCheck<T extends Bonded = OpenedOrder>({ readDeposit, isUnmined }: BondDeps<T>) {
  let promised: T[] = []
  return async (wanted: readonly T[]) => {
    // Before the chain is read: a call that is mined in between then counts twice, and never not at all.
    promised = promised.filter(isUnmined)
    const backed: T[] = []
    const shortfalls: Shortfall[] = []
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
