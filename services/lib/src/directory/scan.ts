/** The directory's facts from the chain's events: one scan for all lists, then only the new blocks. */
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { MAX_DOCUMENT_BYTES } from '@nexus/cover/terms/offer-document'
import { max } from '@nexus/kit/bigint'
import { decodeFormula } from '@nexus/kit/formula'
import { queues } from '@nexus/runtime/service/queues'
import { type Hex, hexToBytes, size, zeroHash } from 'viem'
import type { DirectoryChain, Head, RawEvent } from './chain.ts'
import { decodeBasket, decodeFeed, decodeProduct, decodeTitle, hasProduct } from './library.ts'
import { createDecoder, decodePoolEvents, findMovements, findReadings, replayMarket } from './pool-events.ts'
import type { Market, Source } from './source.ts'

/** An endpoint may give the events of its last blocks late, so they are read again. */
const LATE_BLOCKS = 64n

const decodeProductEvents = /* @__PURE__ */ createDecoder(coverProductsAbi)
const decodeTermsEvents = /* @__PURE__ */ createDecoder(termsStoreAbi)

export function createScan(chain: DirectoryChain): (head: Head) => Promise<Source> {
  const firstBlock = BigInt(chain.manifest.deployedAtBlock)
  const inTurn = queues()
  let last: { head: Head; events: RawEvent[]; source: Source } | undefined
  return head =>
    inTurn('events', async () => {
      if (last?.head.hash === head.hash) return last.source
      // Otherwise the chain was reorganised.
      const kept = last && (await chain.hasBlock(last.head)) ? last : undefined
      if (kept && kept.head.number >= head.number) return kept.source
      const from = kept ? max(firstBlock, kept.head.number - LATE_BLOCKS) : firstBlock
      const earlier = kept?.events.filter(event => Number(event.blockNumber) < from) ?? []
      const events = earlier.concat(await chain.events({ from, to: head.number }))
      last = { head, events, source: toSource(chain, events) }
      return last.source
    })
}

export async function findDecisions(
  { manifest }: DirectoryChain,
  events: readonly RawEvent[],
): ReturnType<Source['decisions']> {
  const { nexusValidationModuleAbi } = await import('@nexus/chain/abi/NexusValidationModule')
  return createDecoder(nexusValidationModuleAbi)(events, manifest.governance?.nvm).flatMap(
    ({ eventName, args, raw }) => (eventName === 'DecisionOpened' ? { ...args, tx: raw.transactionHash } : []),
  )
}

function toSource(chain: DirectoryChain, events: readonly RawEvent[]): Source {
  const { manifest } = chain
  const poolEvents = () => decodePoolEvents(events, manifest.contracts?.['CoverPools'])
  let market: Market | undefined
  return {
    market: async () => (market ??= replayMarket(poolEvents())),
    load: createLoader(chain, events),
    movements: async account => findMovements(poolEvents(), account),
    readings: async () => findReadings(poolEvents()),
    decisions: () => findDecisions(chain, events),
    async rounds() {
      const { roundFactoryAbi } = await import('@nexus/chain/abi/RoundFactory')
      return createDecoder(roundFactoryAbi)(events, manifest.funding?.factory).flatMap(({ eventName, args }) =>
        eventName === 'RoundOpened' ? { address: args.round, metadataURI: args.metadataURI } : [],
      )
    },
  }
}

/** Documents are most of the scan's bytes, so only the wanted ones are decoded. */
function createLoader(chain: DirectoryChain, events: readonly RawEvent[]): Source['load'] {
  let byHash: Map<Hex | undefined, RawEvent[]> | undefined
  function about(hash: Hex): RawEvent[] {
    byHash ??= Map.groupBy(events, ({ topics }) => topics[1])
    return byHash.get(hash) ?? []
  }
  const ofTerms = (hash: Hex) => decodeTermsEvents(about(hash), chain.manifest.termsStore)

  return async (library, wanted) => {
    const address = await chain.productsAddress()
    const ofProducts = (hash: Hex) => decodeProductEvents(about(hash), address)
    function findDocument(hash: Hex): Uint8Array | undefined {
      const document = ofProducts(hash).find(event => event.eventName === 'DocumentPublished')?.args.document
      return document && size(document) <= MAX_DOCUMENT_BYTES ? hexToBytes(document) : undefined
    }

    // The set grows by parts and fallbacks.
    const productIds = new Set(wanted.products)
    for (const productId of productIds) {
      for (const { eventName, args } of hasProduct(library, productId) ? [] : ofProducts(productId)) {
        if (eventName === 'BasketPublished') {
          const basket = decodeBasket(args.basket)
          library.baskets.set(productId, basket)
          for (const part of basket.parts) productIds.add(part.productId)
        } else if (eventName === 'ProductPublished') {
          const { product, windows } = decodeProduct(args.product)
          const formula = ofTerms(product.formulaId).find(event => event.eventName === 'FormulaPublished')
          const published = ofTerms(product.feedId).find(event => event.eventName === 'FeedPublished')
          const feed = published ? decodeFeed(product.feedId, hexToBytes(published.args.specification)) : null
          if (formula)
            library.products.set(productId, { productId, product, windows, feed, formula: decodeFormula(formula.args) })
          if (product.insteadId !== zeroHash) productIds.add(product.insteadId)
        }
      }
    }
    for (const hash of wanted.documents) {
      const document = findDocument(hash)
      if (document) library.documents.set(hash, document)
    }
    for (const hash of wanted.titles) {
      const document = findDocument(hash)
      if (document) library.titles.set(hash, decodeTitle(document))
    }
  }
}
