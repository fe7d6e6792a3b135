import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import {
  highestReading,
  type PackListing,
  type PoolCover,
  type Product,
  settleCall,
} from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { openPoolsContract, type PoolsContract } from '@nexus/runtime/pools/terms'
import { type BatchReader, createBatchReader, isChainDown } from '@nexus/runtime/rpc/batch-reader'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { toHex, zeroHash } from 'viem'
import { createPackChooser, type SettlementPacks } from './choose-packs.ts'
import type { Packs } from './packs.ts'
import { readRegistryTime } from './registry-time.ts'
import { createSettling, type Possible, type SettlingDeps } from './settling.ts'

export interface PoolsWorkDeps extends SettlingDeps {
  chain: Chain
  /** The CoverPools contract. */
  pools: Hex
  registry: Hex
  /** Left out, the pools are settled as those of the first version. */
  packs?: Pick<Packs, 'ofWindow'> | undefined
  /** Left out, it makes its own. */
  contract?: PoolsContract | undefined
  log?: Log | undefined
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
  const terms = deps.contract ?? openPoolsContract(pools)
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

  /** The packs that the first version takes for each cover: of a whole window all its packs, of any reading the one that adds something. */
  async function packsFor(
    head: Head,
    coverIds: readonly bigint[],
    histories: readonly PackListing[][],
  ): Promise<PackListing[][]> {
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

  async function simulate(
    reader: BatchReader,
    coverId: bigint,
    { packs, step, lookAt }: SettlementPacks,
  ): Promise<Possible> {
    const key = `settle-pool-cover:${toHex(coverId, { size: 32 })}`
    if (step) return { call: { key, planned: step }, isNothingDue: false }
    if (!packs) return { isNothingDue: true, lookAt }
    const planned = settleCall(pools, coverId, packs)
    const answer = await reader.ask({ ...planned, abi: [...planned.abi, ...errors] })
    if (answer.ok) return { call: { key, planned }, isNothingDue: false }
    return { isNothingDue: /^(Products_TooEarly|Pools_NotOpen)$/.test(answer.refusal ?? ''), lookAt }
  }

  /** @returns a function that chooses the packs of one of these covers */
  async function chooserFor(
    head: Head,
    reader: BatchReader,
    ids: readonly bigint[],
    historiesOf: () => PackListing[][],
  ) {
    const { packs } = deps
    if (packs && (await terms.deployment(reader)).version === 2)
      return createPackChooser(
        { pools, registry, contract: terms, packs },
        reader,
        await readRegistryTime(chain, head, registry),
      )
    const chosen = await packsFor(head, ids, historiesOf())
    return async (coverId: bigint): Promise<SettlementPacks> => ({ packs: chosen[ids.indexOf(coverId)] ?? [] })
  }

  return createSettling(deps, {
    address: pools,
    check,
    readTime: head => readRegistryTime(chain, head, registry),
    async possible(head, covers, partsOf) {
      if (covers.length === 0) return []
      const reader = createBatchReader(chain, head)
      const ids = covers.map(({ policyId }) => policyId)
      const choose = await chooserFor(head, reader, ids, () =>
        covers.map(cover => partsOf(cover).flatMap(part => part.packs)),
      )
      const found = await Promise.all(
        ids.map(async (coverId): Promise<Possible> => {
          try {
            return await simulate(reader, coverId, await choose(coverId))
          } catch (error) {
            if (isChainDown(error)) throw error
            deps.log?.warn(
              { coverId: toHex(coverId, { size: 32 }), ...errorFields(error) },
              'a cover could not be checked',
            )
            return { isNothingDue: false }
          }
        }),
      )
      if (!deps.enqueue) return found
      const waiting = await deps.enqueue(
        head,
        ids.map((coverId, n) => ({ coverId, call: found[n]?.call })),
      )
      return found.map(({ isNothingDue, lookAt }, n) => ({ isNothingDue: isNothingDue || waiting[n] === true, lookAt }))
    },
  })
}
