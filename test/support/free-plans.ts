/** The free plans of RPC providers. docs/explanation/scaling.md has their sources. */

interface FreePlan {
  /** Units in 30 days. */
  free: number
  /** It gives the events of so many blocks at once. */
  maxBlocks: number
  /** The units of a request, unless `others` names its method. */
  each: number
  others: Readonly<Record<string, number>>
}

export const FREE_PLANS = {
  infura: { free: 90_000_000, maxBlocks: 10_000, each: 80, others: { eth_getLogs: 255, eth_chainId: 5 } },
  alchemy: {
    free: 30_000_000,
    maxBlocks: 10,
    each: 20,
    others: { eth_getLogs: 60, eth_call: 26, eth_blockNumber: 10, eth_chainId: 0 },
  },
  chainstack: { free: 3_000_000, maxBlocks: 100, each: 1, others: {} },
} satisfies Record<string, FreePlan>

/** @param requests of one day, by method */
export const shareOfPlan = ({ free, each, others }: FreePlan, requests: ReadonlyMap<string, number>): number =>
  (30 * [...requests].reduce((units, [method, count]) => units + count * (others[method] ?? each), 0)) / free
