/** The name of a sold cover, for an operator's report. */
import { readPublishedDocument } from '@nexus/actions/published-document'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { ReadCoverName } from '@nexus/evidence/relayer/measuring'
import { readEvents } from '@nexus/runtime/events/read'
import { checkOfferDocument } from '../../terms/offer-document.ts'
import { toOfferFacts } from './document.ts'
import { readCoverPartsAt } from './parts.ts'
import { decodePoolTerms } from './pool-terms.ts'
import { coverIdOf } from './read.ts'

/** A document is published just before its pool opens. A search of the whole history would use up an operator's requests. */
const SEARCHED_BLOCKS = 10_000

export const readCoverName: ReadCoverName = async ({ client }, contracts, { coverId, pool }) => {
  const block = BigInt(pool.openedInBlock)
  const [opened] = await readEvents(client, {
    address: [...contracts],
    abi: coverPoolsAbi,
    eventName: 'PoolOpened',
    args: { poolId: BigInt(pool.id) },
    fromBlock: block,
    toBlock: block,
    strict: true,
  })
  if (!opened) return null
  const { manager, offers } = decodePoolTerms(opened.args.terms)
  const offer = offers[Number(BigInt(coverId) - BigInt(coverIdOf(pool.id, 0)))]
  if (!offer?.documentHash) return null
  const covered = await readCoverPartsAt(client, opened.address, offer)
  const network = { client, manifest: { deployedAtBlock: Math.max(0, pool.openedInBlock - SEARCHED_BLOCKS) } }
  const bytes = await readPublishedDocument(network, covered.products, offer.documentHash, { toBlock: block })
  const check = checkOfferDocument(offer.documentHash, bytes, toOfferFacts(manager, covered))
  if (check.status !== 'checked') return null
  const { name, place } = check.document
  return name.includes(place.name) ? name : `${name}, ${place.name}`
}
