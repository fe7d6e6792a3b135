import { readAccount } from '@nexus/kit/destination'
import { ibanProblem, isBic, isSepa, looksLikeIban, usesIban } from './iban.ts'
import { latinText } from './latin.ts'
import type { BankSettings } from './settings.ts'

/** Where a payment goes, as its bank needs it. `bank` is the BIC; within SEPA the IBAN is enough, and it is empty. */
export interface Payee {
  name: string
  to: string
  bank: string
  town: string
  country: string
}
type Column = 'name' | 'account' | 'bic' | 'clearing' | 'town' | 'country'
export type PayeeProblem = { kind: 'wrong number' | 'missing field'; problem: string; column?: Column }

const wrong = (problem: string, column: Column = 'account'): PayeeProblem => ({ kind: 'wrong number', problem, column })
const missing = (problem: string, column: Column): PayeeProblem => ({ kind: 'missing field', problem, column })

/** Whether an account is paid as SEPA credit transfer. */
export const isSepaPayment = (account: string, currency: string): boolean =>
  currency === 'EUR' && looksLikeIban(account) && isSepa(account.slice(0, 2))

/**
 * Reads the account of one person. Problems never repeat what is in the row.
 * @param checkIban `storedIbanProblem` for a payee that was accepted earlier
 */
export function readPayee(
  cells: { name: string; account: string; bic: string; town: string; country: string; clearing?: string },
  { currency, debtor, clearingSystem, letters }: BankSettings,
  checkIban = ibanProblem,
): Payee | PayeeProblem {
  const name = letters === 'all' ? cells.name.normalize('NFC').trim() : latinText(cells.name)
  if (!name)
    return missing(
      'write the name in Latin letters, as the bank of this person knows it. If your bank takes other scripts, set "letters": "all" in its file',
      'name',
    )
  if (name.length > 70) return missing('the name is too long: banks take at most 70 characters', 'name')
  const account = readAccount(cells.account.replace(/^iban[: ]*/i, ''))
  if ('problem' in account) return wrong(account.problem)
  const { to } = account
  const bic = cells.bic.replace(/\s/g, '').toUpperCase()
  const isIban = looksLikeIban(to) && usesIban(to.slice(0, 2))
  const problem = isIban ? checkIban(to) : null
  if (problem) return wrong(problem)
  if (isSepaPayment(to, currency)) return { name, to, bank: '', town: '', country: '' }
  const member = (cells.clearing ?? '').replace(/[\s-]/g, '').toUpperCase()
  if (bic === '' && clearingSystem !== undefined && member !== '')
    return /^[A-Z0-9]{1,28}$/.test(member)
      ? { name, to, bank: member, ...(clearingSystem.startsWith(debtor.country) ? NO_ADDRESS : listedAddress(cells)) }
      : wrong('the bank code has other characters than letters and digits', 'clearing')
  if (bic === '')
    return missing('the BIC is missing: it names the bank of this person, and only SEPA payments go without', 'bic')
  if (!isBic(bic)) return wrong('the BIC is wrong: it has 8 or 11 letters and digits, such as KCBLKENX', 'bic')
  const bankCountry = bic.slice(4, 6)
  if (!isIban && isSepa(bankCountry))
    return wrong(`banks of ${bankCountry} need the IBAN instead of the account number`)
  const bank = bic.replace(/XXX$/, '') // both name the head office
  if (bankCountry === debtor.country) return { name, to, bank, town: '', country: '' }
  const town = latinText(cells.town)
  const country = cells.country.toUpperCase()
  if (!town) return missing('the town is missing, or not in Latin letters: payments to other countries need it', 'town')
  if (town.length > 35) return missing('the town is too long: banks take at most 35 characters', 'town')
  if (!/^[A-Z]{2}$/.test(country))
    return missing(
      'the country must be its code of two letters, such as KE: payments to other countries need it',
      'country',
    )
  return { name, to, bank, town, country }
}

const NO_ADDRESS = { town: '', country: '' }

/** The address for a bank code of another country, if the list has a whole one. */
function listedAddress(cells: { town: string; country: string }): Pick<Payee, 'town' | 'country'> {
  const town = latinText(cells.town)
  const country = cells.country.toUpperCase()
  return town && /^[A-Z]{2}$/.test(country) ? { town: town.slice(0, 35), country } : NO_ADDRESS
}
