/** Decodes what was published under its hash. Anyone can publish any feed or document. */
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { combineModes } from '@nexus/cover/onchain/pools/basket'
import type { CoverPart, CoverParts, OfferedProduct } from '@nexus/cover/onchain/pools/parts'
import { feedSpecOf, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { decodeAbiParameters, getAbiItem, type Hex, size, zeroHash } from 'viem'
import { DAILY_WINDOWS, type Library } from './source.ts'

const PRODUCT_BYTES = 7 * 32
const MAX_TITLE = 200

export const emptyLibrary = (): Library => ({
  products: new Map(),
  baskets: new Map(),
  documents: new Map(),
  titles: new Map(),
})

export const hasProduct = ({ products, baskets }: Library, id: Hex): boolean => products.has(id) || baskets.has(id)

export function decodeProduct(encoded: Hex) {
  const types = getAbiItem({ abi: coverProductsAbi, name: 'publishWithWindows' }).inputs
  const [product, windows = DAILY_WINDOWS] =
    size(encoded) > PRODUCT_BYTES ? decodeAbiParameters(types, encoded) : decodeAbiParameters([types[0]], encoded)
  return { product, windows: product.paysAnyReading ? windows : null }
}

export function decodeBasket(encoded: Hex) {
  const [basket] = decodeAbiParameters(getAbiItem({ abi: coverProductsAbi, name: 'publishBasket' }).inputs, encoded)
  const combine = combineModes[basket.combine]
  if (!combine) throw new Error(`a basket combines its parts in the unknown way ${basket.combine}`)
  return { ...basket, combine }
}

export function decodeFeed(feedId: Hex, specification: Uint8Array): FeedSpec | null {
  try {
    return feedSpecOf(feedId, specification)
  } catch (error) {
    return unlessUnreadable(error)
  }
}

export const joinTitle = (name: unknown, place: unknown): string =>
  [name, place].filter(text => typeof text === 'string' && text.length <= MAX_TITLE).join(' ')

export function decodeTitle(document: Uint8Array): string {
  try {
    const { name, place } = JSON.parse(new TextDecoder().decode(document))
    return joinTitle(name, place?.name)
  } catch {
    return ''
  }
}

/** @throws NexusError `events-missing` */
export function productIn({ products }: Library, productId: Hex) {
  const product = products.get(productId)
  if (product) return product
  throw tryAgainError('events-missing', `product ${productId} was not found: use an endpoint that keeps all events`)
}

/** What `readCoverParts` reads from the chain. */
export function coverPartsIn(
  library: Library,
  { productId, from, to }: OfferedProduct,
  deployment: Pick<CoverParts, 'version' | 'products'>,
): CoverParts {
  function toProduct(id: Hex) {
    const { product, windows } = productIn(library, id)
    return { productId: id, product, windows: deployment.version === 1 ? null : windows }
  }
  function toPart(part: OfferedProduct & { limit: bigint }): CoverPart {
    const first = toProduct(part.productId)
    const fallbacks = []
    for (let last = first; last.product.insteadId !== zeroHash; fallbacks.push(last))
      last = toProduct(last.product.insteadId)
    return { ...part, ...first, fallbacks }
  }
  const basket = library.baskets.get(productId)
  const [first = { productId, from, to, limit: 1n }, ...others] = basket?.parts ?? []
  return {
    ...deployment,
    isBasket: basket !== undefined,
    combine: basket?.combine ?? 'sum',
    limit: basket?.limit ?? 1n,
    parts: [toPart(first), ...others.map(toPart)],
  }
}
