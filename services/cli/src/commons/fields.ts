import { optional, required } from '../shared/fields.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { reasonOptions } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'

export const AMOUNT = 'Amount with its symbol, such as "12.50 nxUSD", or "12500000 base units"'

export const assetOptions = {
  asset: optional('asset', "Symbol or address of the asset (default: the suite's only asset)"),
}

export const recipientOptions = {
  to: required('address', 'Recipient', parseAddress),
  assets: required('amount', AMOUNT),
}

/** A decision goes by its hash, or by the text with that hash. */
export const decisionOptions = {
  ...reasonOptions,
  decision: optional(
    'hash',
    "Hash of the decision behind this, instead of --reason: the ID of a decision of the seats, or keccak256 of a rail proposal's description",
  ),
}

export const fundCall = (name: string, ...args: unknown[]): NamedCall => ({
  contract: 'CommonsFund',
  function: name,
  args,
})
