import type { PlannedCall } from '@nexus/actions/planned-call'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf, isFinal } from '@nexus/chain/states'
import { type Address, type ContractFunctionReturnType, decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import type { ListedPack } from '../../terms/covers/counted.ts'

/** A cover of `CoverPools`, as the contract has it. */
export type PoolCover = ContractFunctionReturnType<typeof coverPoolsAbi, 'view', 'coverOf'>
export type Product = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'productOf'>
type Answer = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'answerOf'>
export type PackListing = Pick<ListedPack, 'aepId' | 'listedAt'>

/** Names of a cover's status, in the order of the contract's `CoverStatus`. */
export const coverStatuses = ['open', 'paid', 'refunded'] as const

/** Applies evidence to a cover, for all its holders. @param packs as the contract's `answerOf` takes them */
export const settleCall = (pools: Address, coverId: bigint, packs: readonly PackListing[]): PlannedCall => ({
  label: 'settle the cover',
  address: pools,
  abi: coverPoolsAbi,
  functionName: 'settle',
  args: [coverId, packs.map(({ aepId, listedAt }) => ({ aepId, listedAt }))],
})

/** The same call, to be simulated: `coverAfter` reads from its result what the cover would be. */
export const trySettleCall = (pools: Address, coverId: bigint, packs: readonly PackListing[]): PlannedCall => ({
  label: 'settle the cover',
  address: pools,
  abi: coverPoolsAbi,
  functionName: 'multicall',
  args: [
    [
      encodeFunctionData(settleCall(pools, coverId, packs)),
      encodeFunctionData({ abi: coverPoolsAbi, functionName: 'coverOf', args: [coverId] }),
    ],
  ],
})

export function coverAfter(results: readonly Hex[]): PoolCover {
  const data = results[1]
  if (data === undefined) throw new Error('the contract did not answer each call')
  return decodeFunctionResult({ abi: coverPoolsAbi, functionName: 'coverOf', data })
}

/** Reads many calls of one block. What a node does not answer, or a contract refuses, may be undefined. */
export type ReadAll = (calls: readonly Omit<PlannedCall, 'label'>[]) => Promise<readonly unknown[]>

/**
 * For a product that pays any reading: the final one that pays most. Empty if none adds to what the cover has counted.
 * @param accepted readings within the cover's window that the product accepts, final or not
 */
export async function highestReading(
  readAll: ReadAll,
  { registry, products }: { registry: Address; products: Address },
  { offer, hasReading, payoutWad }: PoolCover,
  accepted: readonly Hex[],
): Promise<PackListing[]> {
  const states = await readAll(
    accepted.map(aepId => ({ address: registry, abi: evidenceRegistryAbi, functionName: 'stateOf', args: [aepId] })),
  )
  const packs = accepted
    .filter((_, n) => isFinal(anchorStateOf(Number(states[n] ?? 0))))
    .map(aepId => ({ aepId, listedAt: 0 })) // the product does not look at the time
  if (packs.length === 0) return []
  const args = [offer.productId, offer.from, offer.to, 0, packs]
  const [found] = await readAll([{ address: products, abi: coverProductsAbi, functionName: 'answerOf', args }])
  const answer = found as Answer | undefined // what `answerOf` returns
  const addsNothing = !answer?.hasReading || (hasReading && answer.payoutWad <= payoutWad)
  return addsNothing ? [] : [{ aepId: answer.aepId, listedAt: 0 }]
}
