import { accounts } from './accounts.ts'
import { SEAT_NAMES } from './institutions.ts'
import { payerNames } from './people.ts'
import { playNames } from './play/cast.ts'

/** The names by which the web app shows the accounts of a local network. */
export const siteNames: Readonly<Record<string, string>> = {
  ...Object.fromEntries(accounts.operators.map(({ address }, index) => [address, `Example Operator ${index + 1}`])),
  ...Object.fromEntries(accounts.seats.map(({ address }, seat) => [address, SEAT_NAMES[seat] ?? `Seat ${seat}`])),
  ...payerNames,
  ...playNames,
  [accounts.underwriter.address]: 'Example Insurance',
  [accounts.reviewer.address]: 'Example Review Board',
  [accounts.city.address]: 'Example City',
}
