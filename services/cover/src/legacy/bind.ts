import type { PlannedCall } from '@nexus/actions/planned-call'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import type { SignedCoverQuote } from './cover/quote-file.ts'
import type { SignedQuote } from './policy/quote-file.ts'

/** Buys the policy or cover that a quote offers, after its pool was allowed to take the premium. */
export const bindCall = ({ book, quote, underwriter, signature }: SignedQuote | SignedCoverQuote): PlannedCall => ({
  label: 'bind',
  address: book,
  abi: 'coverHash' in quote ? coverBookAbi : policyBookAbi,
  functionName: 'bind',
  args: [quote, underwriter, signature],
})
