/** Why a premium, a refund or a payout failed, and what an officer does about it. */
export const CAUSES = {
  'not-approved': ['the PIN was not entered in time', 'tell the farmer to keep the phone at hand, and ask again'],
  'low-balance': ["the farmer's wallet has too little money", 'ask again when the farmer has topped it up'],
  'phone-busy': ['the phone has another payment under way', 'wait ten minutes, and ask again'],
  'no-wallet': ['the number has no wallet at this phone company', 'correct the number or the network'],
  'wallet-limit': ["the farmer's wallet has reached a limit", 'try again after a withdrawal, or on another day'],
  'network-down': ['the phone company is offline', 'try again later'],
  'bad-amount': [
    'the phone company does not take this amount',
    'correct the amount of a sale or list, or order a payout on chain again',
  ],
  'out-of-funds': ['the wallet is empty', 'top up your wallet at the provider, and try again'],
  'account-setup': ['your account at the provider does not allow this', 'check the connection, and ask the provider'],
  'already-refunded': ['the premium was refunded already', "look for the refund in the provider's statement"],
  cancelled: ['the payment was cancelled at the provider', 'try again if it is still due'],
  unknown: ['the reason is not known', 'try again, and ask the provider if it fails again'],
} as const

export type FailureCause = keyof typeof CAUSES
