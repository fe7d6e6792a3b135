import type { Readable } from '@nexus/actions/reading'
import type { Hex } from 'viem'
import { settlementsIn } from './sold.ts'

/** The transactions that paid, by the ID of the policy or cover, oldest first. */
export async function payoutTransactions(network: Readable): Promise<ReadonlyMap<bigint, readonly Hex[]>> {
  const paid = (await settlementsIn(network)).filter(({ args }) => args.paidAssets > 0n)
  const byPolicy = Map.groupBy(paid, ({ args }) => args.policyId)
  return new Map([...byPolicy].map(([policyId, all]) => [policyId, all.map(({ transactionHash }) => transactionHash)]))
}
