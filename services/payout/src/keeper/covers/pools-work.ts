import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { highestReading, type Pack, type PoolCover, type Product, settleCall } from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain'
import { readMulticall, tryMulticall } from '@nexus/runtime/multicall'
import { zeroHash } from 'viem'
import { readRegistryTime } from './registry-time.ts'
import { createSettling, type Possible, type SettlingDeps } from './settling.ts'

export interface PoolsWorkDeps extends SettlingDeps {
  chain: Chain
  /** The CoverPools contract. */
  pools: Hex
  registry: Hex
  /**
   * Queues calls under a gas budget, instead of `submit`. `call` is undefined for a cover that cannot be settled now.
   * @returns for each cover, whether its call has been waiting for gas since an earlier pass
   */
  enqueue?: Enqueue | undefined
}

export type Enqueue = (head: Head, covers: readonly { coverId: bigint; call: Possible['call'] }[]) => Promise<boolean[]>

/** `settle` asks CoverProducts, whose errors pass through. */
const errors = coverProductsAbi.filter(({ type }) => type === 'error')

/** Settles the covers of pools with fixed offers. */
export function createPoolsWork(deps: PoolsWorkDeps): (head: Head) => Promise<number> {
  const { chain, pools, registry } = deps
  const contract = { address: pools, abi: coverPoolsAbi } as const
  let products: Hex = pools

  async function check(head: Head): Promise<void> {
    const [address] = await readMulticall<Hex>(chain, head, [{ ...contract, functionName: 'products' }])
    const [found] = address
      ? await readMulticall<Hex>(chain, head, [{ address, abi: coverProductsAbi, functionName: 'registry' }])
      : []
    if (!address || !found) throw tryAgainError('chain-unavailable', `the pools ${pools} cannot be read now`)
    const expected = found.toLowerCase()
    if (expected !== registry)
      throw inputError(
        'wrong-contract',
        `the pools ${pools} work with the registry ${expected}, the configuration names ${registry}`,
        { expected, actual: registry },
      )
    products = address
  }

  /** The packs that `settle` takes for each cover: of a whole window all its packs, of any reading the one that adds something. */
  async function packsFor(head: Head, coverIds: readonly bigint[], histories: readonly Pack[][]): Promise<Pack[][]> {
    const covers = await readMulticall<PoolCover>(
      chain,
      head,
      coverIds.map(coverId => ({ ...contract, functionName: 'coverOf', args: [coverId] })),
    )
    const found = await readMulticall<Product>(
      chain,
      head,
      covers.map(cover => ({
        address: products,
        abi: coverProductsAbi,
        functionName: 'productOf',
        args: [cover?.offer.productId ?? zeroHash],
      })),
    )
    const readAll = (calls: readonly object[]) => readMulticall<unknown>(chain, head, calls)
    return Promise.all(
      histories.map(async (packs, n) => {
        const cover = covers[n]
        if (!cover || !found[n]?.paysAnyReading) return packs
        const accepted = packs.map(({ aepId }) => aepId)
        return highestReading(readAll, { registry, products }, cover, accepted)
      }),
    )
  }

  return createSettling(deps, {
    address: pools,
    check,
    readTime: head => readRegistryTime(chain, head, registry),
    async possible(head, covers, partsOf) {
      const ids = covers.map(({ policyId }) => policyId)
      const histories = covers.map(cover => partsOf(cover).flatMap(part => part.packs))
      const packs = await packsFor(head, ids, histories)
      const calls = ids.map((coverId, n) => ({ coverId, planned: settleCall(pools, coverId, packs[n] ?? []) }))
      const answers = await tryMulticall<unknown>(
        chain,
        head,
        calls.map(({ planned }) => ({ ...planned, abi: [...planned.abi, ...errors] })),
      )
      const found = calls.map(({ coverId, planned }, n): Possible => {
        const answer = answers[n]
        return {
          call: answer?.ok ? { key: `settle-pool-cover:${coverId}`, planned } : undefined,
          isNothingDue: answer?.ok === false && /^(Products_TooEarly|Pools_NotOpen)$/.test(answer.refusal ?? ''),
        }
      })
      if (!deps.enqueue) return found
      const waiting = await deps.enqueue(
        head,
        ids.map((coverId, n) => ({ coverId, call: found[n]?.call })),
      )
      return found.map(({ isNothingDue }, n) => ({ isNothingDue: isNothingDue || waiting[n] === true }))
    },
  })
}
