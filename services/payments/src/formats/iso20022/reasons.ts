/** Reasons of refusals and returns, from the external code sets of ISO 20022. */
const REASONS: Readonly<Record<string, string>> = {
  AB05: 'the bank of the recipient did not answer in time',
  AB08: 'the bank of the recipient is offline',
  AC01: 'the account number is wrong',
  AC03: 'the account number of the recipient is wrong',
  AC04: 'the account is closed',
  AC06: 'the account is blocked',
  AC13: 'the account is of the wrong kind',
  AG01: 'payments to this account are not allowed',
  AG02: 'the bank does not offer this kind of payment',
  AM01: 'the amount is zero',
  AM02: 'the amount is not allowed',
  AM03: 'the currency is not allowed',
  AM04: 'the balance is too low',
  AM05: 'the bank has it already',
  AM09: 'the amount is wrong',
  AM10: 'the control sum is wrong',
  BE04: 'the address of the recipient is missing',
  BE05: 'the sender is unknown',
  BE06: 'the recipient is unknown',
  BE07: 'the address of the sender is missing',
  CNOR: 'the bank of the recipient does not take part',
  CUST: 'somebody asked for it',
  DNOR: 'the bank of the sender does not take part',
  DT01: 'the date is wrong',
  DU01: 'the bank has a file with this ID already',
  DU02: 'the bank has a group with this ID already',
  DU03: 'the bank has it already',
  DU04: 'the bank has a payment with this ID already',
  DU05: 'the bank has an order with this ID already',
  DUPL: 'it was paid twice',
  FF01: 'the format of the file is wrong',
  FOCR: 'it was recalled',
  FRAD: 'fraud is suspected',
  MD07: 'the recipient has died',
  MS02: 'the recipient gave no reason',
  MS03: 'the bank gave no reason',
  RC01: 'the BIC is wrong',
  RC04: 'the BIC of the recipient is wrong',
  RR01: 'the law asks for the account of the sender',
  RR02: 'the law asks for the name or address of the sender',
  RR03: 'the law asks for the name or address of the recipient',
  RR04: 'the law does not allow it',
  TM01: 'it came after the closing time of the bank',
}

/** `the account is closed (AC04)`, with what the bank added in its own words. */
export const reasonText = (code: string, more = ''): string =>
  [code in REASONS ? `${REASONS[code]} (${code})` : code, more].filter(Boolean).join(': ') || 'no reason given'

export const isReason = (code: string): boolean => code in REASONS

/** Whether a code names a cause that a refused copy cannot have. Words alone do not: nobody has a list of them in each language. */
export const isCause = (code: string): boolean =>
  code in REASONS && !isDuplicate(code, '') && !['DUPL', 'MS02', 'MS03'].includes(code)

/**
 * The bank refuses what it has already. It may well pay the first one, so this is no refusal of the payment. Some banks say it in words only.
 * @param reason from `reasonText`
 */
export const isDuplicate = (code: string, reason: string): boolean =>
  /^(AM05|DU0[1-5])$/.test(code) || /dupl/i.test(reason)

/** The part of a reason that comes from our own list. What a bank or provider adds in its words can name people; null if that is all there is. */
export function listedReason(reason: string): string | null {
  const code = [...reason.matchAll(/\(([A-Z]{2,4}\d{0,2})\)/g)]
    .map(([, found = '']) => found)
    .find(one => one in REASONS)
  return code === undefined ? null : `${REASONS[code]} (${code})`
}
