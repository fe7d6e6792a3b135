import type { Address, Hex } from 'viem'
import { hashTypedData } from 'viem/utils'
import type { Quote } from '../policy/quote.ts'

/** An underwriter's offer: a quote as for a policy, of a cover's terms. */
export interface CoverQuote extends Omit<Quote, 'termsHash'> {
  coverHash: Hex
}

const quoteTypes = {
  CoverQuote: [
    { name: 'coverHash', type: 'bytes32' },
    { name: 'holder', type: 'address' },
    { name: 'premium', type: 'uint256' },
    { name: 'pool', type: 'address' },
    { name: 'nonce', type: 'uint96' },
    { name: 'expiry', type: 'uint40' },
  ],
} as const

export const coverQuoteTypedData = (chainId: number, book: Address, quote: CoverQuote) =>
  ({
    domain: { name: 'Nexus Cover', version: '1', chainId, verifyingContract: book },
    types: quoteTypes,
    primaryType: 'CoverQuote',
    message: quote,
  }) as const

/** As the book's `quoteDigest`. */
export const coverQuoteDigest = (chainId: number, book: Address, quote: CoverQuote): Hex =>
  hashTypedData(coverQuoteTypedData(chainId, book, quote))
