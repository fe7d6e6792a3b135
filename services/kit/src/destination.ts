import {
  type CountryCode,
  getCountries,
  getCountryCallingCode,
  parsePhoneNumberFromString,
} from 'libphonenumber-js/mobile'
import { isAddress } from 'viem/utils'

/** Where money goes, in one spelling, or what is wrong with it. The problem never repeats the number. */
export type Destination = { to: string } | { problem: string }

/** Calling code and mobile numbers, without the 0 that people dial first. A library knows the other countries. */
const PLANS: Readonly<Record<string, { code: string; mobile: RegExp }>> = {
  KE: { code: '254', mobile: /^[17]\d{8}$/ },
  RW: { code: '250', mobile: /^7\d{8}$/ },
  TN: { code: '216', mobile: /^[2459]\d{7}$/ },
  TZ: { code: '255', mobile: /^[67]\d{8}$/ },
  UG: { code: '256', mobile: /^7\d{8}$/ },
}
export const phoneCountries: readonly string[] = getCountries()

const ROUNDED = 'a spreadsheet rounded the number: format the column as text, and enter the number again'

/** Reads a mobile number as people and spreadsheets write it. `to` is as in E.164: `+254712345678`. */
export function readPhone(text: string, country: string): Destination {
  if (text === '') return { problem: 'the phone number is missing' }
  const whole = withoutExponent(text)
  if (whole === null) return { problem: ROUNDED }
  const [, international, digits] = /^(\+|00)?(\d+)$/.exec(whole.replace(/^'|[\s().,-]/g, '')) ?? []
  if (digits === undefined) return { problem: 'the phone number has other characters than digits' }
  const plan = PLANS[country]
  if (!plan) return readByLibrary(digits, international !== undefined, country as CountryCode) // the template was checked
  const { code, mobile } = plan
  if (international && !digits.startsWith(code))
    return { problem: `the phone number is of another country than ${country} (+${code})` }
  const prefixes = international ? [code, `${code}0`] : ['', '0', code, `${code}0`]
  const found = prefixes
    .filter(prefix => digits.startsWith(prefix))
    .map(prefix => digits.slice(prefix.length))
    .filter(number => mobile.test(number))
  const [number] = found
  if (number === undefined)
    return { problem: `this is no mobile number of ${country}: check that no digit is missing, wrong or too many` }
  if (found.length > 1) return { problem: `the phone number can be read in two ways: write it with +${code}` }
  return { to: `+${code}${number}` }
}

/** Countries for which we have no rules of our own. In some, the first zero belongs to the number, so one that a spreadsheet removed is tried too. */
function readByLibrary(digits: string, isInternational: boolean, country: CountryCode): Destination {
  const code = getCountryCallingCode(country)
  if (isInternational && !digits.startsWith(code))
    return { problem: `the phone number is of another country than ${country} (+${code})` }
  const spellings = isInternational ? [`+${digits}`] : [digits, `0${digits}`, `+${digits}`]
  const found = spellings.flatMap(spelling => {
    const number = parsePhoneNumberFromString(spelling, { defaultCountry: country, extract: false })
    return number?.isValid() && number.countryCallingCode === code ? [number.number] : []
  })
  const [to, other] = new Set(found)
  if (other !== undefined) return { problem: `the phone number can be read in two ways: write it with +${code}` }
  return to === undefined
    ? { problem: `this is no mobile number of ${country}: check that no digit is missing, wrong or too many` }
    : { to }
}

/** Reads a bank account; its digits are kept as they are. */
export function readAccount(text: string, length?: number): Destination {
  if (text === '') return { problem: 'the account number is missing' }
  if (/^0x/i.test(text.trim())) return readAddress(text.trim())
  const account = withoutExponent(text)
    ?.replace(/^'|[\s-]/g, '')
    .toUpperCase()
  // Spreadsheets keep 15 digits of a number, and write zeros for the others.
  if (account === undefined || /^\d{15}0+$/.test(account)) return { problem: ROUNDED }
  if (!/^[A-Z0-9]{4,34}$/.test(account))
    return { problem: 'the account number has other characters than letters and digits, or a wrong length' }
  if (length !== undefined && account.length !== length)
    return {
      problem: `the account number has ${account.length} characters instead of ${length}: look whether a spreadsheet removed zeros at its beginning`,
    }
  return { to: account }
}

/** An account on a chain. Capital letters are its check digits, where there are any. */
function readAddress(text: string): Destination {
  const lower = text.toLowerCase()
  if (!/^0x[0-9a-f]{40}$/.test(lower)) return { problem: 'an address on a chain has 40 digits and letters after 0x' }
  const isPlain = text === lower || text.slice(2) === lower.slice(2).toUpperCase()
  if (isPlain || isAddress(text)) return { to: lower }
  return { problem: 'the address has a wrong character: copy it again' }
}

/** Undoes `7.12345678E+08` and `712345678.0`. Null if digits are lost, as in `7.12E+08`. */
function withoutExponent(text: string): string | null {
  const [, first, decimals = '', exponent] = /^(\d)(?:[.,](\d+))?e\+?(\d+)$/i.exec(text) ?? []
  if (first === undefined) return text.replace(/^(\d+)\.0$/, '$1')
  return decimals.length === Number(exponent) ? first + decimals : null
}
