/** What a cover insures: the parts of a basket, or a single product as one part. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { type ContractReader, type PoolsVersion, readPoolsVersionAt } from '@nexus/runtime/pools/version'
import { type Address, type Hex, zeroHash } from 'viem'
import { type Combine, combineModes, type Period, type Windows } from './basket.ts'
import type { Product } from './product.ts'
import { coverPoolsOf } from './read.ts'

export interface PartProduct {
  productId: Hex
  product: Product
  /** Null if the product pays on the whole period. Also null in the first version, where any window within the period counts. */
  windows: Windows | null
}

export interface CoverPart extends PartProduct, Period {
  /** What its full payout is worth, in the unit of the cover's limit. */
  limit: bigint
  /** The products that count, one after the other, if there is no evidence. */
  fallbacks: PartProduct[]
}

export interface CoverParts {
  version: PoolsVersion
  /** The contract that has the products. */
  products: Address
  isBasket: boolean
  combine: Combine
  /** Stands for the sum insured. It is 1 for a single product. */
  limit: bigint
  parts: [CoverPart, ...CoverPart[]]
}

export type OfferedProduct = Period & { productId: Hex }

/** What a caller has read already, to save requests. */
export interface KnownDeployment {
  version?: PoolsVersion | undefined
  products?: Address | undefined
}

/** @throws NexusError `no-cover-pools`; `would-revert` for a product that is not published */
export const readCoverParts = async (
  network: { client: ContractReader; manifest: Pick<Readable['manifest'], 'contracts'> },
  offer: OfferedProduct,
  known: KnownDeployment = {},
): Promise<CoverParts> => readCoverPartsAt(network.client, coverPoolsOf(network.manifest).address, offer, known)

export function readCoverPartsAt(
  client: ContractReader,
  coverPools: Address,
  { productId, from, to }: OfferedProduct,
  known: KnownDeployment = {},
): Promise<CoverParts> {
  return withChainErrors(async () => {
    const [version, products] = await Promise.all([
      known.version ?? readPoolsVersionAt(client, coverPools),
      known.products ?? client.readContract({ address: coverPools, abi: coverPoolsAbi, functionName: 'products' }),
    ])
    const contract = { address: products, abi: coverProductsAbi } as const

    async function readProduct(id: Hex): Promise<PartProduct> {
      const product = await client.readContract({ ...contract, functionName: 'productOf', args: [id] })
      if (version === 1 || !product.paysAnyReading) return { productId: id, product, windows: null }
      const windows = await client.readContract({ ...contract, functionName: 'windowsOf', args: [id] })
      return { productId: id, product, windows }
    }

    async function readPart(part: OfferedProduct & { limit: bigint }): Promise<CoverPart> {
      const first = await readProduct(part.productId)
      const fallbacks: PartProduct[] = []
      // A fallback is published before its product, so the chain of them ends.
      for (let last = first; last.product.insteadId !== zeroHash; fallbacks.push(last))
        last = await readProduct(last.product.insteadId)
      return { ...part, ...first, fallbacks }
    }

    const basket =
      version === 1 ? null : await client.readContract({ ...contract, functionName: 'basketOf', args: [productId] })
    const [first, ...others] = basket?.parts ?? []
    if (!basket || !first) {
      const part = await readPart({ productId, from, to, limit: 1n })
      return { version, products, isBasket: false, combine: 'sum', limit: 1n, parts: [part] }
    }
    const combine = combineModes[basket.combine]
    if (!combine) throw new Error(`basket ${productId} combines its parts in the unknown way ${basket.combine}`)
    const parts = await Promise.all([readPart(first), ...others.map(readPart)])
    return { version, products, isBasket: true, combine, limit: basket.limit, parts }
  })
}
