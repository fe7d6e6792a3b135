/** Reads an offer's public document from the chain, and checks it against the offer's terms. */
import { readPublishedDocument } from '@nexus/actions/published-document'
import type { Readable } from '@nexus/actions/reading'
import type { Address, Hex } from 'viem'
import {
  checkOfferDocument,
  type DocumentCheck,
  type OfferDocument,
  type OfferFacts,
} from '../../terms/offer-document.ts'
import type { BasketLimits, WindowedPeriod } from './basket.ts'
import type { PoolDescription } from './describe-pool.ts'
import { type CoverParts, readCoverParts } from './parts.ts'
import type { Product } from './product.ts'
import { coverAt, coverIdOf, poolIdOf, readOpening } from './read.ts'

export interface DocumentDescription {
  /** The hash to which the offer commits; null if it has no document. */
  documentHash: Hex | null
  documentStatus: DocumentCheck['status']
  /** Why there is no document to show. It quotes no stranger's text. */
  documentProblem: string | null
  /** Null unless it is published and agrees with the terms. Its name, place, wording and back-test are still a stranger's claims. */
  untrustedDocument: OfferDocument | null
}

type Covered = Omit<BasketLimits, 'parts'> & {
  parts: readonly (WindowedPeriod & { limit: bigint; product: Product })[]
}

export const toOfferFacts = (manager: Address, { combine, limit, parts }: Covered): OfferFacts => ({
  manager,
  combine,
  limit,
  parts: parts.map(part => {
    const { from, to, windows, product } = part
    return { from, to, limit: part.limit, feedId: product.feedId, formulaId: product.formulaId, windows }
  }),
})

/** @param current what the cover insures now */
export async function describeDocument(
  network: Readable,
  pool: Pick<PoolDescription, 'poolId' | 'manager' | 'documentHashes'>,
  offer: number,
  current: CoverParts,
): Promise<DocumentDescription> {
  const documentHash = pool.documentHashes[offer] ?? null
  const [bytes, offered] = documentHash
    ? await Promise.all([
        readPublishedDocument(network, current.products, documentHash),
        readOfferedParts(network, pool.poolId, offer, current),
      ])
    : [null, current]
  const check = checkOfferDocument(documentHash, bytes, toOfferFacts(pool.manager, offered))
  const facts = { documentHash, documentStatus: check.status }
  return check.status === 'checked'
    ? { ...facts, documentProblem: null, untrustedDocument: check.document }
    : { ...facts, documentProblem: check.problem, untrustedDocument: null }
}

/** A cover's checked document and its pool's opening, without the rules of a sale that `describeOffer` loads. */
export async function readCoverDocument(network: Readable, coverId: Hex) {
  const poolId = poolIdOf(coverId)
  const [{ terms, opening }, covered] = await Promise.all([
    readOpening(network, poolId),
    coverAt(network, coverId).then(({ offer }) => readCoverParts(network, offer)),
  ])
  const pool = {
    poolId,
    opening,
    manager: terms.manager,
    documentHashes: terms.offers.map(offer => offer.documentHash),
  }
  const offer = Number(BigInt(coverId) - BigInt(coverIdOf(poolId, 0)))
  return { pool, ...(await describeDocument(network, pool, offer, covered)) }
}

/** The document describes the product that was offered, which a fallback may have replaced. */
async function readOfferedParts(network: Readable, poolId: Hex, offer: number, current: CoverParts) {
  if (current.isBasket) return current
  const offered = (await readOpening(network, poolId)).terms.offers[offer]
  if (!offered || offered.productId === current.parts[0].productId) return current
  return readCoverParts(network, offered, current)
}
