/** The documents of a pool state its rehearsal, so its ID depends on the period that was rehearsed. */

import { readPublishedDocument } from '@nexus/actions/published-document'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { canonicalBytes } from '@nexus/kit/canonical'
import { readEvents } from '@nexus/runtime/events/read'
import { keccak256 } from 'viem'
import { decodeDocument, type RehearsalStatement } from '../../terms/offer-document.ts'
import type { ParsedPool, PoolDefinition } from './pool-file.ts'
import { decodePoolTerms, encodeOpening, type PoolTerms } from './pool-terms.ts'
import { coverPoolsOf } from './read.ts'

/** One for each offer. Undefined: its document says nothing of a rehearsal, or it has none. */
export type Statements = readonly (RehearsalStatement | null | undefined)[]

/** Puts each statement into the document of its offer, in place of any other. */
export const withStatements = (pool: PoolDefinition, statements: Statements): PoolDefinition => ({
  ...pool,
  offers: pool.offers.map((offer, n) =>
    offer.document ? { ...offer, document: restate(offer.document, statements[n]) } : offer,
  ),
})

function restate(document: object, rehearsal: Statements[number]): object {
  const { rehearsal: _, ...others } = { rehearsal: undefined, ...document }
  return rehearsal === undefined ? others : { ...others, rehearsal }
}

/**
 * The statements of an open pool that differs from this one in nothing else; null if there is none. Without this, a repeated call would
 * open a second pool as soon as the source has a later period.
 */
export async function findOpenedStatements(network: Readable, pool: ParsedPool): Promise<Statements | null> {
  const { client, manifest } = network
  const { terms } = pool
  const opened = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'PoolOpened',
      args: { asset: terms.asset, manager: terms.manager },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  for (const { args } of opened) {
    const other = decodePoolTerms(args.terms)
    const offers = terms.offers.map((offer, n) => ({ ...offer, documentHash: other.offers[n]?.documentHash ?? null }))
    if (encodeOpening({ ...terms, offers }).poolId !== args.poolId) continue
    const statements = await readStatements(network, pool, other)
    if (statements) return statements
  }
  return null
}

/** Null if a document differs in more than its statement. */
async function readStatements(network: Readable, pool: ParsedPool, other: PoolTerms): Promise<Statements | null> {
  const pools = coverPoolsOf(network.manifest)
  const products = await withChainErrors(() => network.client.readContract({ ...pools, functionName: 'products' }))
  const statements: Statements[number][] = []
  for (const [n, { publicDocument }] of pool.offers.entries()) {
    const hash = other.offers[n]?.documentHash ?? null
    const bytes = hash && (await readPublishedDocument(network, products, hash))
    const statement = bytes ? decodeDocument(bytes)?.rehearsal : undefined
    const own = publicDocument && decodeDocument(publicDocument.bytes)
    if ((own && keccak256(canonicalBytes(restate(own, statement)))) !== hash) return null
    statements.push(statement)
  }
  return statements
}
