/** Products and documents from the subgraph. Each is checked against its hash, so a subgraph cannot change what an offer insures. */
import { decodeFormula, formulaId } from '@nexus/kit/formula'
import { type Hex, hexToBytes, keccak256, stringToBytes, zeroHash } from 'viem'
import { z } from 'zod'
import type { Head } from './chain.ts'
import { hex, PAGE_SIZE, type ReadCollections, whole } from './graphql.ts'
import { decodeBasket, decodeFeed, decodeProduct, emptyLibrary, hasProduct, joinTitle } from './library.ts'
import { type Library, SubgraphError, type Wanted } from './source.ts'

/** Less than a page, so that one request tells that there are no more. */
const MAX_IDS = PAGE_SIZE - 1

const published = z.object({ id: hex, encoded: hex })
const lastProductRow = published.extend({
  feed: z.object({ specification: z.string().nullable() }),
  formula: z.object({ header: hex, words: z.array(whole) }),
})
const productRow = lastProductRow.extend({ instead: lastProductRow.nullable() })
// A basket has at most 32 parts, and graph-node gives 100.
const basketRow = published.extend({ parts: z.array(z.object({ product: productRow })) })
const titleRow = z.object({ id: hex, name: z.string().nullable(), place: z.string().nullable() })

function requireHash(actual: Hex, expected: Hex): void {
  if (actual !== expected) throw new SubgraphError('a product or document does not match its hash')
}

function toProduct({ id, encoded, feed, formula: { header, words } }: z.output<typeof lastProductRow>) {
  requireHash(keccak256(encoded), id)
  const { product, windows } = decodeProduct(encoded)
  const formula = decodeFormula({ header: BigInt(header), words })
  requireHash(formulaId(formula), product.formulaId)
  // Bytes that are no text do not survive in the subgraph, and are no valid feed either.
  const bytes = stringToBytes(feed.specification ?? '')
  const spec = keccak256(bytes) === product.feedId ? decodeFeed(product.feedId, bytes) : null
  return { productId: id, product, windows, formula, feed: spec }
}

export async function loadLibrary(read: ReadCollections, head: Head, library: Library, wanted: Wanted): Promise<void> {
  const [products, documents, titles] = [[...wanted.products], [...wanted.documents], [...wanted.titles]]
  const take = (ids: Hex[]) => (ids.length > 0 ? [`id_in: ${JSON.stringify(ids.splice(0, MAX_IDS))}`] : [])
  // A product enters the library only with all its parts and fallbacks.
  const loaded = emptyLibrary()
  while (products.length + documents.length + titles.length > 0) {
    const where = take(products)
    const found = await read(head, {
      coverProducts: { row: productRow, where },
      coverBaskets: { row: basketRow, where },
      documents: { row: published, where: take(documents) },
      documentTitles: { row: titleRow, where: take(titles) },
    })
    for (const { id, encoded } of found.coverBaskets) {
      requireHash(keccak256(encoded), id)
      loaded.baskets.set(id, decodeBasket(encoded))
    }
    const ofBaskets = found.coverBaskets.flatMap(({ parts }) => parts.map(part => part.product))
    const rows = [...found.coverProducts, ...ofBaskets].flatMap(row => (row.instead ? [row.instead, row] : [row]))
    for (const row of rows) {
      if (hasProduct(loaded, row.id)) continue
      const one = toProduct(row)
      loaded.products.set(row.id, one)
      const { insteadId } = one.product
      if (insteadId !== zeroHash && !hasProduct(loaded, insteadId)) products.push(insteadId)
    }
    for (const { id, encoded } of found.documents) {
      requireHash(keccak256(encoded), id)
      library.documents.set(id, hexToBytes(encoded))
    }
    for (const { id, name, place } of found.documentTitles) library.titles.set(id, joinTitle(name, place))
  }
  if (!wanted.products.every(id => hasProduct(loaded, id))) throw new SubgraphError('it lacks the product of an offer')
  for (const [id, product] of loaded.products) library.products.set(id, product)
  for (const [id, basket] of loaded.baskets) library.baskets.set(id, basket)
}
