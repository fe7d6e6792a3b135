import type { Remedy } from '@nexus/kit/remedies'

/** Why a person is not insured, in words for officers. */
export const reasonTexts = {
  // Her sale is under way.
  waiting: 'the sale waits for the seller',
  'awaiting-pin': 'her phone was asked for the PIN',
  buying: 'the premium is paid, and the cover is being bought',
  // Her sale has ended.
  'no-pin': 'she did not enter her PIN',
  'no-funds': 'her wallet had too little money',
  'payment-in-progress': 'her phone had another payment under way',
  'payment-failed': 'her payment failed',
  'network-down': 'her phone company was offline',
  'wrong-amount': 'she paid another amount than the price',
  'paid-late': 'her payment came too late',
  'sale-closed': 'the offer is not on sale',
  'sold-out': 'the offer is sold out',
  'no-capital': 'the pool has no capital',
  'not-bought': 'the seller could not buy her cover',
  cancelled: 'an officer cancelled the sale',
  replaced: 'a corrected sale replaced this one',
  unclear: 'an officer must check her sale',
  // She was not admitted.
  'bad-row': 'her row of the list has a mistake',
  'bad-number': 'her phone number cannot be used',
  'bad-sum': 'her sum is too small or too large',
  'no-offer': 'no offer is for her place',
  'other-place': 'she is listed or insured in another place',
  'over-cap': 'her sum is above the cap for sponsored covers',
  'shared-phone': 'her number belongs to another ID',
  'same-person': 'she seems to be listed under another ID too',
  'other-person': 'her ID belongs to another person',
  'other-number': 'the register has another number for her',
  'already-insured': 'her cover is bought, so its sum can only rise',
  deceased: 'she is recorded as deceased',
  withdrawn: 'she is not an active member',
  'left-out': 'the register leaves her out',
} as const

export type Reason = keyof typeof reasonTexts

/** Why a buyer gets no sale. It names nobody. */
export interface Objection {
  reason: Reason
  /** What is wrong and what to do, for the officer. */
  problem: string
  remedies?: readonly Remedy[] | undefined
  /** An officer can confirm the row as it is. */
  isHeld?: boolean
}
