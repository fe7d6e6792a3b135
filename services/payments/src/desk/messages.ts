/** The desk's words for refusals and their remedies. */

import { NexusError } from '@nexus/kit/errors'
import { adviceOf } from '@nexus/kit/refusal'
import {
  type Advice,
  adviceText,
  type ChainRemedies,
  type Offers,
  type PaymentRemedies,
  type SaleRemedies,
  type TableRemedies,
} from '@nexus/kit/remedies'
import { causeOf } from '@nexus/runtime/rpc/failures'
import { describeFailure } from '../transfers/connections/failure.ts'
import { capital } from './parts.ts'

/** A remedy for which the page shows a form, a box or a button needs no words. */
const HAS_CONTROL = null

const OFFERS: Offers<Pick<ChainRemedies, 'acceptRisk'> & TableRemedies & PaymentRemedies & SaleRemedies> = {
  acceptRisk: () => 'to go on anyway, tick the box below',

  sheet: HAS_CONTROL,
  encoding: HAS_CONTROL,
  ignoreColumn: HAS_CONTROL,
  includeRows: () => 'let its group count, under More',
  reading: HAS_CONTROL,

  chooseColumn: () => 'choose other columns',
  chooseColumns: HAS_CONTROL,
  omitColumn: HAS_CONTROL,
  amount: HAS_CONTROL,
  decimalMark: HAS_CONTROL,
  releaseRow: HAS_CONTROL,
  confirmId: () => 'have the list imported with the command, which can confirm an ID',
  cooperative: () => 'upload it with the name of its cooperative',
  earlierCooperative: name => `upload the list with ${name ? `"${name}"` : 'nothing'} under Cooperative`,
  purpose: purpose => `enter ${purpose === null ? 'another purpose' : `the purpose "${purpose}"`}`,
  market: what => `choose a provider with the list's ${what}`,
  providerCountry: null,
  retry: () => 'try again',
  stateRate: () => 'an officer enters it under Rules',
  typeRate: () => 'enter it under Rate',
  source: null,
  otherName: null,
  showImports: null,
  approve: HAS_CONTROL,
  send: HAS_CONTROL,
  showHits: HAS_CONTROL,
  decideHits: number => `an approver answers in import ${number}`,

  confirmSale: HAS_CONTROL,
  chooseOffer: offers =>
    `choose the offer when you upload the list: ${offers.map(({ name }) => `"${name}"`).join(' or ')}`,
  sellOffer: id =>
    id === null ? 'upload the list without choosing an offer' : 'choose that offer when you upload the list',
  sellSecondOffer: () => 'choose the offer when you upload the list',
  changeNumber: () => 'enter the new one on her page',
  sellAtNewNumber: () => 'change her number on her page',
}

/** Returns a reason with the desk's remedies, for a cell of a table. */
export const deskText = (advice: Advice): string => capital(adviceText(OFFERS, advice))

/** Returns the same as a sentence. */
export const pageMessage = (advice: Advice): string => {
  const text = deskText(advice)
  return /[.?!]$/.test(text) ? text : `${text}.`
}

const NO_CONNECTION = /^E(?:CONN[A-Z]+|NOTFOUND|AI_AGAIN|TIMEDOUT|HOSTUNREACH|NETUNREACH|PIPE)$/

/** Returns what an error says to an officer. The system's own words for a network's failure give way to plain ones. */
export function explainError(error: NexusError): Advice {
  const failure = causeOf(error, (at): at is NodeJS.ErrnoException => NO_CONNECTION.test(`${Object(at).code}`))
  if (!failure) return adviceOf(error)
  const request = causeOf(error, (at): at is NexusError => at instanceof NexusError && at.code === 'peer-unreachable')
  const host = request && URL.parse(`${request.details['url']}`)?.host
  if (host) return error.message.replace(request.message, `there is no connection to ${host}`)
  return error.code === 'chain-unavailable' ? 'the chain did not answer: no connection' : adviceOf(error)
}

/** Says why a payment failed, with words for a provider's code. */
export const reasonWords = (reason: string): string => deskText(describeFailure(reason))
