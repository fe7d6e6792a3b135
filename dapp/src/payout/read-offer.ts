import { readCoverDocument } from '@nexus/cover/onchain/pools/document'
import { findSeller } from '@nexus/cover/onchain/pools/read-seller'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'

/** Only the document and the seller. `describeOffer` would also load the rules of a sale. */
export async function readOfferHead(suite: Suite, coverId: Hex) {
  const [{ pool, untrustedDocument }, version] = await Promise.all([
    readCoverDocument(suite, coverId),
    readPoolsVersion(suite),
  ])
  return { seller: await findSeller(suite, pool, version), untrustedDocument }
}
