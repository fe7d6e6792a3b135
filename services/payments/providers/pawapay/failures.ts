const RETRY = 'import the list again with --retry'

/** The failure codes of https://docs.pawapay.io/v2/docs/failure_codes, and three of our own, with what to do about each. */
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
  INVALID_CURRENCY: `the phone company does not pay this currency: correct --currency, and ${RETRY}`,
  INVALID_PHONE_NUMBER: 'no phone company has this number: correct it, and import the list again',
  INVALID_PROVIDER: `your account cannot pay this phone company: ask pawaPay or correct the network, and ${RETRY}`,
  PROVIDER_TEMPORARILY_UNAVAILABLE: `the phone company is offline: wait, and ${RETRY}`,
  RECIPIENT_NOT_FOUND: `the number has no wallet at this phone company: correct the number or network, and ${RETRY}`,
  WALLET_LIMIT_REACHED: `the person's wallet is full: ask them to withdraw money, and ${RETRY}`,
  MANUALLY_CANCELLED: `the payout was cancelled at pawaPay: if it is still owed, ${RETRY}`,
  UNSPECIFIED_FAILURE: `the phone company gave no reason: ${RETRY}`,
  UNKNOWN_ERROR: 'pawaPay had an error of its own',
  UNKNOWN_NETWORK: `pawaPay does not know this phone company: correct the network, and ${RETRY}`,
  NOT_FOUND: `the payout never reached pawaPay: ${RETRY}`,
  EARLIER_PAYOUT_STANDS: 'not sent: the earlier payment was not refused after all',
}

/** `the wallet is empty: fill it, … (PAWAPAY_WALLET_OUT_OF_FUNDS)`. The list of codes is open. */
export const failureText = (code: string): string =>
  `${Object.hasOwn(FAILURES, code) ? FAILURES[code] : 'ask pawaPay what this code means'} (${code})`

/** `the wallet is empty (PAWAPAY_WALLET_OUT_OF_FUNDS)`, without the advice for lists. */
export const failureCause = (code: string): string =>
  Object.hasOwn(FAILURES, code) ? `${FAILURES[code]?.split(':')[0]} (${code})` : code || 'no reason'

/** The code in a text of `failureText`, or a bare code. */
export const failureCodeIn = (text: string): string | undefined => /(?:^|\()([A-Z]+(?:_[A-Z]+)+)\)?$/.exec(text)?.[1]
