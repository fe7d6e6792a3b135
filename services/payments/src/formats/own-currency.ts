/**
 * The signs and names by which a currency's own users write it, such as MT, K or meticais. Many of them mean other things elsewhere, so they
 * count only where the currency is known already.
 */
import { plainWords } from './letters.ts'

/** Usual signs that the Unicode data (CLDR) lacks. Blanks separate them. */
const MORE_SIGNS: Readonly<Record<string, string>> = {
  AFN: 'Af Afs',
  AOA: 'Kzs Akz',
  BDT: 'Tk Taka টাকা',
  BIF: 'FBu',
  BOB: 'Bs',
  CDF: 'FC',
  CVE: 'Esc',
  DZD: 'DA',
  EGP: 'LE E£',
  ETB: 'Br',
  GHS: 'GH₵ GH¢ GHC ¢',
  GNF: 'FG',
  HTG: 'G Gdes',
  JOD: 'JD',
  LRD: 'L$ LD',
  LSL: 'M Maloti',
  MAD: 'DH Dhs',
  MMK: 'K Ks',
  MWK: 'K MK',
  MZN: 'MT MTn Mts',
  NGN: 'N',
  NPR: 'NRs रू',
  PEN: 'S/',
  PHP: 'P',
  PYG: 'Gs',
  RWF: 'RF',
  SLE: 'Le NLe',
  SZL: 'E Emalangeni',
  TND: 'DT',
  VND: 'đ VNĐ',
  ZMW: 'K ZK',
  ZWG: 'ZiG',
}
const LANGUAGES = ['en', 'fr', 'es', 'pt', 'sw', 'ar']
/** After a number, these mean thousands, millions or billions. */
const MULTIPLIER = /^(k|m|b|mn|bn)$/
/** In these languages, a currency's name begins with its unit. In English it ends with it. */
const UNIT_FIRST = ['fr', 'es', 'pt', 'sw', 'ar']

const keyOf = (text: string): string =>
  (text.match(/\p{Sc}|[^\p{Sc}]+/gu) ?? []).map(part => (/\p{Sc}/u.test(part) ? part : plainWords(part))).join('')

function listSpellings(currency: string): Set<string> {
  const region = currency.slice(0, 2)
  const languages = new Set([...LANGUAGES, new Intl.Locale('und', { region }).maximize().language])
  const texts = MORE_SIGNS[currency]?.split(' ') ?? []
  for (const language of languages) {
    const write = (currencyDisplay: 'symbol' | 'narrowSymbol' | 'name', count: number) =>
      new Intl.NumberFormat(`${language}-${region}`, {
        style: 'currency',
        currency,
        currencyDisplay,
        minimumFractionDigits: 0,
      })
        .formatToParts(count)
        .find(({ type }) => type === 'currency')?.value ?? ''
    const names = [write('name', 1), write('name', 5)]
    const place = language === 'en' ? -1 : UNIT_FIRST.includes(language) ? 0 : undefined
    const units = place === undefined ? [] : names.map(name => name.split(' ').at(place) ?? '')
    texts.push(write('symbol', 1), write('narrowSymbol', 1), ...names, ...units)
  }
  return new Set(texts.map(keyOf).filter(Boolean))
}

const known = new Map<string, Set<string>>()

/** @param mayBeMultiplier whether the text stands where K could mean thousands: after a number, or in a header */
export function isOwnSign(text: string, currency: string, mayBeMultiplier = false): boolean {
  const key = keyOf(text)
  if (!/^[A-Z]{3}$/.test(currency) || (mayBeMultiplier && MULTIPLIER.test(key))) return false
  const spellings = known.get(currency) ?? listSpellings(currency)
  known.set(currency, spellings)
  return spellings.has(key)
}
