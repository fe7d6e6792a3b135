/** What the readers of buyers' payouts share. */
import type { Asset } from '@nexus/actions/asset'
import { max, min } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { type Chain, headOf } from '@nexus/runtime/chain/chain'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import type { Hex } from 'viem'
import { currencyDecimals } from '../../formats/currency.ts'
import { dustAssets } from '../../store/onchain/chain.ts'
import type { Sale } from './sale-types.ts'

/** Money of a buyer that has no order. */
export interface Owed {
  recipientId: Hex
  asset: Asset
  assets: bigint
  /** Nobody has collected it, so no officer can order it yet. */
  isInPool: boolean
}

/** About five requests. Each step takes a new head, because full nodes forget the state of old ones. */
const READS_AT_ONCE = 400

export async function readAll<T>(chain: Chain, calls: readonly object[]): Promise<T[]> {
  const results: T[] = []
  for (let first = 0; first < calls.length; first += READS_AT_ONCE)
    for (const result of await readMulticall<T>(
      chain,
      await headOf(chain),
      calls.slice(first, first + READS_AT_ONCE),
    )) {
      if (result === undefined) throw tryAgainError('chain-refused', 'what a buyer is owed cannot be read')
      results.push(result)
    }
  return results
}

/** Rounding can leave up to one unit of her currency for each offer. @param sales one for each of her offers */
export const maxLeftover = (sales: readonly Sale[], asset: Asset): bigint =>
  sales.reduce((sum, { sumAssets, sumAmount, currency }) => {
    const unit = (sumAssets * 10n ** BigInt(currencyDecimals(currency))) / sumAmount
    return sum + min(dustAssets(asset), max(unit, dustAssets(asset) / 20n))
  }, 0n)
