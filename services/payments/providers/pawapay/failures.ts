import type { FailureCause } from '@nexus/payments/provider'

const RETRY = 'try again'

/** The failure codes of https://docs.pawapay.io/v2/docs/failure_codes, two that other guides list, and three of our own, with what to do about each. */
const FAILURES: Readonly<Record<string, string>> = {
  NO_AUTHENTICATION: 'pawaPay needs an API token: add "tokenFile" to the connection',
  AUTHENTICATION_ERROR: 'pawaPay does not accept the API token: make a new one in its dashboard',
  AUTHORISATION_ERROR: 'the API token may not do this: check its rights in the dashboard of pawaPay',
  HTTP_SIGNATURE_ERROR:
    'pawaPay takes only signed requests: check "signing" in the connection, the key in its dashboard, and this computer\'s clock',
  PAYOUTS_NOT_ALLOWED: `payouts are not enabled for this phone company: ask pawaPay, and ${RETRY}`,
  PAWAPAY_WALLET_OUT_OF_FUNDS: `the wallet is empty: fill it, and ${RETRY}`,
  INVALID_AMOUNT: `the phone company takes no such decimals: round the amount, and ${RETRY}`,
  AMOUNT_OUT_OF_BOUNDS: `the amount is outside the limits of the phone company: correct it, and ${RETRY}`,
  INVALID_CURRENCY: `the phone company does not pay this currency: use a provider with another currency, and ${RETRY}`,
  INVALID_PHONE_NUMBER: 'no phone company has this number: correct it, and import the list again',
  INVALID_PROVIDER: `your account cannot pay this phone company: ask pawaPay or correct the network, and ${RETRY}`,
  PROVIDER_TEMPORARILY_UNAVAILABLE: `the phone company is offline: wait, and ${RETRY}`,
  RECIPIENT_NOT_FOUND: `the number has no wallet at this phone company: correct the number or network, and ${RETRY}`,
  WALLET_LIMIT_REACHED: `the person's wallet is full: ask them to withdraw money, and ${RETRY}`,
  RECIPIENT_LIMIT_REACHED: `the person's wallet is at a limit: ask them to withdraw money or wait a day, and ${RETRY}`,
  TRANSACTION_ALREADY_IN_PROCESS: `the phone is busy with another transaction: wait, and ${RETRY}`,
  MANUALLY_CANCELLED: `the payout was cancelled at pawaPay: if it is still owed, ${RETRY}`,
  UNSPECIFIED_FAILURE: `the phone company gave no reason: ${RETRY}`,
  DEPOSITS_NOT_ALLOWED: 'deposits are not enabled for this phone company: ask pawaPay',
  REFUNDS_NOT_ALLOWED: 'refunds are not enabled for this phone company: ask pawaPay',
  INVALID_CALLBACK_URL: 'pawaPay does not take the callback: set "pawapay.statementCallbackUrl" in the connection',
  UNKNOWN_ERROR: 'pawaPay had an error of its own',
  UNKNOWN_NETWORK: `pawaPay does not know this phone company: correct the network, and ${RETRY}`,
  NOT_FOUND: `the payout never reached pawaPay: ${RETRY}`,
  EARLIER_PAYOUT_STANDS: 'not sent: the earlier payment was not refused after all',
}

/** `the wallet is empty: fill it, … (PAWAPAY_WALLET_OUT_OF_FUNDS)`. The list of codes is open. */
export const failureText = (code: string): string =>
  `${Object.hasOwn(FAILURES, code) ? FAILURES[code] : 'ask pawaPay what this code means'} (${code})`

export const CAUSES: Readonly<Record<string, FailureCause>> = {
  PAYMENT_NOT_APPROVED: 'not-approved',
  INSUFFICIENT_BALANCE: 'low-balance',
  PAYMENT_IN_PROGRESS: 'phone-busy',
  REFUND_IN_PROGRESS: 'phone-busy',
  TRANSACTION_ALREADY_IN_PROCESS: 'phone-busy',
  PAYER_NOT_FOUND: 'no-wallet',
  RECIPIENT_NOT_FOUND: 'no-wallet',
  INVALID_PHONE_NUMBER: 'no-wallet',
  UNKNOWN_NETWORK: 'no-wallet',
  PAYER_LIMIT_REACHED: 'wallet-limit',
  RECIPIENT_LIMIT_REACHED: 'wallet-limit',
  WALLET_LIMIT_REACHED: 'wallet-limit',
  PROVIDER_TEMPORARILY_UNAVAILABLE: 'network-down',
  INVALID_AMOUNT: 'bad-amount',
  AMOUNT_OUT_OF_BOUNDS: 'bad-amount',
  AMOUNT_TOO_LARGE: 'bad-amount',
  PAWAPAY_WALLET_OUT_OF_FUNDS: 'out-of-funds',
  NO_AUTHENTICATION: 'account-setup',
  AUTHENTICATION_ERROR: 'account-setup',
  AUTHORISATION_ERROR: 'account-setup',
  HTTP_SIGNATURE_ERROR: 'account-setup',
  DEPOSITS_NOT_ALLOWED: 'account-setup',
  PAYOUTS_NOT_ALLOWED: 'account-setup',
  REFUNDS_NOT_ALLOWED: 'account-setup',
  INVALID_CURRENCY: 'account-setup',
  INVALID_PROVIDER: 'account-setup',
  DEPOSIT_ALREADY_REFUNDED: 'already-refunded',
  MANUALLY_CANCELLED: 'cancelled',
}
