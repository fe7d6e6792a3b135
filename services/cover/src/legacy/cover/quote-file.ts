import { quoteFormat, type Signed } from '../quote-file.ts'
import { type CoverQuote, coverQuoteTypedData } from './quote.ts'

export type SignedCoverQuote = Signed<CoverQuote>

const format = quoteFormat<CoverQuote>('coverHash', coverQuoteTypedData)
export const quoteDocument = (signed: SignedCoverQuote) => format.render(signed)
export const readQuote = (json: unknown): Promise<SignedCoverQuote> => format.read(json)
