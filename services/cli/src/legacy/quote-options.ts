import { asPayee, flag, type Input, optional, required } from '../shared/fields.ts'
import { networkOptions } from '../shared/network-options.ts'
import { signerOptions } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'

/** The options of `nexus policy quote` and `nexus cover quote`. */
export const quoteOptions = (what: 'policy' | 'cover', termsHelp: string) => ({
  terms: required('file', termsHelp),
  holder: asPayee(required('address', `Account that will own the ${what} and receive its payouts`, parseAddress)),
  premium: required('amount', `Price of the ${what}: base units or, with --rpc, an amount such as "12.50 USD"`),
  pool: required('name|address', `Pool whose capital backs the ${what}`),
  expires: required('time', `Last moment to buy the ${what}, in UTC, such as 2018-01-15T12:00:00Z`),
  nonce: optional('n', `Number of the ${what}, unique within the pool (default: random)`),
  ...networkOptions,
  ...signerOptions,
  json: flag('No effect: the quote is always printed as JSON'),
})

export type QuoteOptions = Input<ReturnType<typeof quoteOptions>>
