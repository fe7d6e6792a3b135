/** Invented, and like nothing else in a run, so that a search finds them wherever they should not be. */
const FIRST = ['Achieng', 'Baraka', 'Chebet', 'Dalmas', 'Esinam', 'Furaha', 'Gathoni', 'Halima']
const LAST = ['Okwaro', 'Mutiso', 'Lagat', 'Nyambura', 'Wekesa']

export interface Listed {
  id: string
  name: string
  /** Phone number, or IBAN. */
  to: string
}

export const household: Listed = { id: 'H-1', name: 'Zuhura Makokha', to: '+254712000345' }

/** @param account the last ten digits */
function iban(account: number): string {
  const bban = `12030000${`${account}`.padStart(10, '0')}`
  const digits = 98n - (BigInt(`${bban}131400`) % 97n) // D = 13, E = 14
  return `DE${`${digits}`.padStart(2, '0')}${bban}`
}

/** The last two digits of an account tell the practice bank what to do. */
const WRONG = 7_000_101
const UNANSWERED = 7_000_203
const FIRST_GOOD = 7_000_310

/** The forty members of a cooperative. The account of the first does not exist, and the bank's answer on the second is lost. */
export const members: readonly Listed[] = LAST.flatMap(last => FIRST.map(first => `${first} ${last}`)).map(
  (name, place) => {
    const account = [WRONG, UNANSWERED][place] ?? FIRST_GOOD + place
    return { id: `M-${place + 1}`, name, to: iban(account) }
  },
)

/** The account that the first of them really has. */
export const correctAccount = iban(FIRST_GOOD)
