import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain } from '@nexus/runtime/chain/chain'

/** Reads the address of the terms store in which the covers of `coverPools` have their feeds. */
export const readTermsStore = async ({ client }: Chain, coverPools: Hex): Promise<Hex> =>
  client.readContract({
    address: await client.readContract({ address: coverPools, abi: coverPoolsAbi, functionName: 'products' }),
    abi: coverProductsAbi,
    functionName: 'termsStore',
  })
