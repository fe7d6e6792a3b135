import { quoteFormat, type Signed } from '../quote-file.ts'
import { type Quote, quoteTypedData } from './quote.ts'

export type SignedQuote = Signed<Quote>

const format = quoteFormat<Quote>('termsHash', quoteTypedData)
export const quoteDocument = (signed: SignedQuote) => format.render(signed)
export const readQuote = (json: unknown): Promise<SignedQuote> => format.read(json)
