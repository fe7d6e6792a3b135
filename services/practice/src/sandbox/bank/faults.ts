/** The fate of a payment, by the last two digits of the recipient's account or phone number. All others are paid on the same day. */
export const FAULTS = {
  '01': 'refused',
  '02': 'refused-later',
  '03': 'not-answered',
  '04': 'answered-twice',
  '05': 'slow',
  '06': 'cut-off',
  '07': 'returned',
  '08': 'answered-first',
} as const
export type Fault = (typeof FAULTS)[keyof typeof FAULTS] | 'none'

export const faultOf = (account: string): Fault => FAULTS[account.slice(-2) as keyof typeof FAULTS] ?? 'none'

/** Days from the order until the money leaves the account; null if it never does. */
export function bookedAfter(fault: Fault): number | null {
  if (fault === 'refused' || fault === 'refused-later') return null
  return fault === 'slow' ? 3 : 0
}
export const RETURNED_AFTER = 7

/** The bank's answer about the name of an account, by the last two digits. */
export function nameResultOf(account: string): 'match' | 'close' | 'none' | 'unknown' {
  const [digits] = /..$/.exec(account) ?? []
  return digits === '01' ? 'none' : digits === '09' ? 'close' : digits === '05' ? 'unknown' : 'match'
}
