import { findSold, type Published, published, type Sold } from '@nexus/cover/legacy/sold'
import type { Terms } from '@nexus/cover/terms/terms'
import type { FeedSpec } from '@nexus/kit/feed'
import type { BookFacts } from '@nexus/payout/reconstruct/book'
import { chainFactsOf } from '@nexus/payout/reconstruct/chain-facts'
import type { Address } from 'viem'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'

export type { CoverPart, Reading } from '../../../../../dapp/src/cover/read.ts'
export { type Cover, readCover } from '../../../../../dapp/src/legacy/cover/read.ts'
export type { Published }

export const feedOf = async (known: BookFacts, terms: Terms): Promise<FeedSpec> =>
  (await chainFactsOf({ known, aepId: '0x', terms: async () => terms }).feed()).spec

export const findBound = (suite: Suite, policyId: bigint): Promise<Sold | null> => findSold(suite, policyId)

export const publishedPolicy = (suite: Suite, termsIndex: number): Promise<Published> =>
  published(suite, 'policy', termsIndex)

export const publishedCover = (suite: Suite, _store: Address, termsIndex: number): Promise<Published> =>
  published(suite, 'cover', termsIndex)
