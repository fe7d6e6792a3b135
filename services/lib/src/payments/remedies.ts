/** The SDK's words for the remedies of payments. */
import { quoteNames } from '@nexus/kit/refusal'
import { type Advice, type Offers, type PaymentRemedies, problemAdvice, type Remedy } from '@nexus/kit/remedies'
import type { Problem } from '@nexus/payments/people/lists/problem'
import { sdkText } from '../remedies.ts'

const pass = (name: string, value: unknown): string => `pass \`${name}: ${JSON.stringify(value)}\``
const passColumn = (field: string, column: string): string =>
  `pass \`columns: { ${field}: ${JSON.stringify(column)} }\``

export const PAYMENT_OFFERS: Offers<PaymentRemedies> = {
  chooseColumn: ({ field, column = 'HEADER', suggested = [] }) =>
    `${passColumn(field, column)}${suggested.length > 0 ? ` (${quoteNames(suggested, ' or ')}?)` : ''}`,
  chooseColumns: () => 'name the right column in `columns`',
  omitColumn: ({ field }) => passColumn(field, ''),
  amount: isGiven => `${isGiven ? 'pass' : 'leave out'} \`amount\``,
  decimalMark: () => 'pass `decimalMark`',
  releaseRow: row => pass('releasedRows', [row]),
  confirmId: () => 'pass the ID in `confirmed`',
  cooperative: () => 'name its cooperative in `cooperative`',
  earlierCooperative: name => (name ? pass('cooperative', name) : 'leave out `cooperative`'),
  purpose: purpose => (purpose === null ? 'pass a new `purpose`' : pass('purpose', purpose)),
  market: what => `pass the list's ${what === 'currency' ? '' : '`country` and '}\`currency\``,
  providerCountry: null,
  retry: () => 'import the list again with `retry: true`',
  stateRate: ({ base, quote }) => `state "1 ${base} = … ${quote}" with \`stateExchangeRate\``,
  typeRate: () => 'pass it as `rate`',
  source: example => `${pass('source', example)}, for example`,
  otherName: () => 'pass that name as `by`',
  showImports: null,
  approve: () => 'call `approvePayments`',
  send: () => 'call `sendPayments`',
  showHits: null,
  decideHits: null,
}

export const paymentText = (advice: Advice): string => sdkText(advice, PAYMENT_OFFERS)

export interface RowProblem {
  row: number
  kind: string
  /** What is wrong, and which parameter would help. */
  problem: string
  /** The same remedies as data, such as `{ name: 'releaseRow', value: 3 }`. */
  remedies?: readonly Remedy[] | undefined
}

export const toRowProblem = ({ departure: _, ...one }: Problem): RowProblem => ({
  ...one,
  problem: paymentText(problemAdvice(one)),
})
