/** People know a cover by its name, and not by its ID. */
import type { Readable } from '@nexus/actions/reading'
import { readFeed } from '@nexus/evidence/onchain/feed'
import type { Hex } from 'viem'
import { nameIndex } from '../../wording/index-name.ts'
import { offerName } from '../../wording/offer-name.ts'
import { readCoverDocument } from '../pools/document.ts'
import { readCoverParts } from '../pools/parts.ts'
import { coverAt } from '../pools/read.ts'

/** The name and the place that its seller gave it, or else its first index. Null if nobody has published either. It is a stranger's text. */
export async function readCoverName(network: Readable, coverId: Hex): Promise<string | null> {
  const { untrustedDocument: said } = await readCoverDocument(network, coverId)
  if (said) return offerName(said)
  const { parts } = await readCoverParts(network, (await coverAt(network, coverId)).offer)
  const feed = await readFeed(network, parts[0].product.feedId)
  return feed && nameIndex(feed, 'en', true)
}
