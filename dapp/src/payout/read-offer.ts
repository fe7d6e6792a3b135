import { describeDocument } from '@nexus/cover/onchain/pools/document'
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { coverAt, coverIdOf, poolIdOf, readOpening } from '@nexus/cover/onchain/pools/read'
import { findSeller } from '@nexus/cover/onchain/pools/read-seller'
import { readPoolsVersion } from '@nexus/cover/onchain/pools/version'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'

/** Only the document and the seller. `describeOffer` would also load the rules of a sale. */
export async function readOfferHead(suite: Suite, coverId: Hex) {
  const poolId = poolIdOf(coverId)
  const [{ terms, opening }, version, covered] = await Promise.all([
    readOpening(suite, poolId),
    readPoolsVersion(suite),
    coverAt(suite, coverId).then(({ offer }) => readCoverParts(suite, offer)),
  ])
  const pool = {
    poolId,
    opening,
    manager: terms.manager,
    documentHashes: terms.offers.map(offer => offer.documentHash),
  }
  const [seller, { untrustedDocument }] = await Promise.all([
    findSeller(suite, pool, version),
    describeDocument(suite, pool, Number(BigInt(coverId) - BigInt(coverIdOf(poolId, 0))), covered),
  ])
  return { seller, untrustedDocument }
}
