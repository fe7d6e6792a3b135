import { countrySpecs, ValidationErrorsIBAN, validateIBAN } from 'ibantools'

// These two lists decide how a payment is written and grouped in pain.001. A stored payment must give the same file again, so they
// do not follow the library.

/**
 * The countries of SWIFT's IBAN registry. ibantools knows 35 more, such as SN and CI, whose domestic account numbers also begin with
 * the country's letters and two digits.
 */
const IBAN_COUNTRIES = new Set(
  `AD AE AL AT AZ BA BE BG BH BI BR BY CH CR CY CZ DE DJ DK DO EE EG ES FI FK FO FR GB GE GI GL GR GT HN HR HU IE IL IQ IS IT JO KW KZ LB
   LC LI LT LU LV LY MC MD ME MK MN MR MT MU NI NL NO OM PK PL PS PT QA RO RS RU SA SC SD SE SI SK SM SO ST SV TL TN TR UA VA VG XK YE`.split(
    /\s+/,
  ),
)
/** ibantools lacks AL, MD, ME, MK and RS. */
const SEPA_COUNTRIES = new Set(
  'AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT LU LV MC MD ME MK MT NL NO PL PT RO RS SE SI SK SM VA'.split(
    ' ',
  ),
)

/** The registry allows these forms, and ibantools refuses them. Only their length and their international check digits are checked. */
const UNKNOWN_TO_LIBRARY =
  /^(BY\d\d[A-Z\d]{4}\d{4}|DO\d\d[A-Z\d]{4}\d+$|P[KS]\d\d[A-Z]{4}|MK\d{5}\d*[A-Z][A-Z\d]*\d\d$)/

export const usesIban = (country: string): boolean => IBAN_COUNTRIES.has(country)
export const isSepa = (country: string): boolean => SEPA_COUNTRIES.has(country)
/** Whether this is written like an IBAN; accounts of other kinds begin with digits or more letters. */
export const looksLikeIban = (account: string): boolean => /^[A-Z]{2}\d{2}/.test(account)

const WRONG_CHECK_DIGITS = 'the check digits of the IBAN do not fit: a character is wrong or two are swapped'

/** Checks a new IBAN without spaces by all rules. @returns the rule that it breaks, or null. The text never repeats the number. */
export function ibanProblem(iban: string): string | null {
  const problem = storedIbanProblem(iban)
  if (problem !== null || UNKNOWN_TO_LIBRARY.test(iban)) return problem
  const country = iban.slice(0, 2)
  const { valid, errorCodes } = validateIBAN(iban)
  if (errorCodes.includes(ValidationErrorsIBAN.WrongBBANFormat))
    return `the IBAN has a letter where ${country} has digits, or the reverse: copy it again`
  if (errorCodes.includes(ValidationErrorsIBAN.WrongAccountBankBranchChecksum))
    return `the national check digits of the IBAN do not fit, so no bank of ${country} has this account: ask its holder for the IBAN`
  return valid ? null : WRONG_CHECK_DIGITS // 00, 01 and 99 pass modulo 97, and no IBAN has them
}

/**
 * Checks only the country, the length and the international check digits. Vaults and settings hold IBANs that were accepted by these
 * rules, and must keep working.
 */
export function storedIbanProblem(iban: string): string | null {
  const country = iban.slice(0, 2)
  if (!looksLikeIban(iban) || !usesIban(country))
    return 'this is no IBAN: it begins with the letters of a country and two digits'
  const length = countrySpecs[country]?.chars
  if (iban.length !== length)
    return `an IBAN of ${country} has ${length} characters, and this one has ${iban.length}: copy it again`
  // ISO 7064: letters count from A = 10, and the whole number is 1 modulo 97. The library has this check only together with the others.
  const digits = (iban.slice(4) + iban.slice(0, 4)).replace(/[A-Z]/g, letter => `${letter.charCodeAt(0) - 55}`)
  return /^\d+$/.test(digits) && BigInt(digits) % 97n === 1n ? null : WRONG_CHECK_DIGITS
}

export const isBic = (text: string): boolean => /^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$/.test(text)
