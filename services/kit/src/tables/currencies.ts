/** Finds the currencies that signs and words in a table can mean. */
import { plainWords } from './words.ts'

/** Signs and words for money, with the currencies that they can mean. */
const SIGNS: readonly (readonly [spellings: string, codes: string])[] = [
  ['ksh,kshs,k sh,k shs', 'KES'],
  ['ush,ushs,ugsh,ug shs', 'UGX'],
  ['tsh,tshs', 'TZS'],
  ['sh,shs,shilling,shillings,shilingi', 'KES UGX TZS SOS'],
  ['cfa,fcfa,f cfa,frs cfa,franc cfa,francs cfa', 'XOF XAF'],
  ['franc,francs,faranga,فرنك', 'XOF XAF CDF RWF BIF GNF DJF KMF CHF'],
  ['frw', 'RWF'],
  ['birr,ብር', 'ETB'],
  ['naira,₦', 'NGN'],
  ['cedi,cedis,₵', 'GHS'],
  ['kwacha', 'ZMW MWK'],
  ['euro,euros,€,يورو', 'EUR'],
  ['us$,us dollars', 'USD'],
  ['$,dollar,dollars,dolar,dolares,دولار', 'USD CAD AUD NZD LRD JMD BZD GYD XCD FJD SBD NAD TTD BBD BSD SRD SGD HKD'],
  ['$,peso,pesos', 'MXN COP ARS CLP DOP CUP UYU'],
  ['peso,pesos,₱', 'PHP'],
  ['£', 'GBP EGP SSP SDG SYP LBP'],
  ['جنيه', 'EGP SSP SDG'],
  ['ليرة', 'SYP LBP TRY'],
  ['dinar,dinars,دينار', 'JOD IQD TND LYD DZD KWD BHD RSD'],
  ['dirham,dirhams,درهم', 'MAD AED'],
  ['ريال', 'YER SAR OMR QAR IRR'],
  ['rs,rupee,rupees', 'INR PKR NPR LKR MUR'],
  ['₹', 'INR'],
  ['¥', 'JPY CNY'],
]
/** Codes that are words too. In a header they count only in capitals, at its end. */
const WORDS = new Set('all,top,pen,cup,mad,try,sos,bob,gel,mop,ron,cop,rub,bam,mga'.split(','))

export const isWord = (code: string): boolean => WORDS.has(code.toLowerCase())

const tokens = (text: string): string[] => text.match(/us\$|\p{Sc}|[\p{L}\p{M}]+|\p{N}+/giu) ?? []
const keyOf = (words: readonly string[]): string =>
  words.map(word => (/\p{Sc}/u.test(word) ? word.toLowerCase() : plainWords(word))).join(' ')

let known: Map<string, string[]> | undefined
function spellings(): Map<string, string[]> {
  const all = new Map<string, string[]>()
  const add = (text: string, codes: readonly string[]) => {
    const key = keyOf(tokens(text))
    all.set(key, [...new Set([...(all.get(key) ?? []), ...codes])])
  }
  for (const [texts, codes] of SIGNS) for (const text of texts.split(',')) add(text, codes.split(' '))
  const names = ['en', 'fr', 'es', 'ar'].map(language => new Intl.DisplayNames([language], { type: 'currency' }))
  for (const code of Intl.supportedValuesOf('currency')) {
    add(code, [code])
    for (const name of names.map(one => one.of(code) ?? '').filter(one => one.includes(' '))) {
      add(name, [code])
      add(`${name}s`, [code])
    }
  }
  return all
}

/** Returns the currencies that a whole text can mean, such as `KSh` or `Ugandan shilling`. */
export function listCurrencies(text: string): readonly string[] {
  known ??= spellings()
  return known.get(keyOf(tokens(text))) ?? []
}

const MAX_WORDS = 4

/** The currencies that a header or title names, and its other words: `Montant (en FCFA)`. */
export function findCurrencies(text: string): { codes: string[]; rest: string } {
  const words = tokens(text.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
  const [codes, rest]: [string[], string[]] = [[], []]
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? ''
    const isPlain = isWord(word) && (word !== word.toUpperCase() || at < words.length - 1)
    let length = isPlain ? 0 : Math.min(MAX_WORDS, words.length - at)
    const read = () => listCurrencies(words.slice(at, at + length).join(' '))
    while (length > 0 && read().length === 0) length--
    if (length === 0) rest.push(word)
    else {
      codes.push(...read())
      at += length - 1
    }
  }
  return { codes, rest: rest.join(' ') }
}
