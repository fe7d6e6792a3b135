import { unscaleDecimal } from '@nexus/kit/decimal'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import type { CashList } from '@nexus/payments/formats/cash/documents'
import { moment, money, utcDay } from '../src/words/formats.ts'
import ar from './words/ar.json'
import en from './words/en.json'
import es from './words/es.json'
import fr from './words/fr.json'
import sw from './words/sw.json'

export type Key = keyof typeof en
export const TEXTS: Record<string, Record<Key, string>> = { en, fr, es, sw, ar }
export const LANGUAGE_KEY = 'nexus-cash-language'

export const isKey = (key: string): key is Key => Object.hasOwn(en, key)

export const firstLanguage = (): string =>
  [localStorage.getItem(LANGUAGE_KEY) ?? '', ...navigator.languages]
    .map(tag => tag.slice(0, 2))
    .find(tag => tag in TEXTS) ?? 'en'

/** All languages are in the app, because it cannot fetch one later. */
export const wordsIn = (language: string) => ({
  language,
  say: (key: Key, values: Record<string, string | number> = {}) =>
    fillPlaceholders((TEXTS[language] ?? en)[key], values),
  cash: (units: bigint | string, { decimals, currency }: CashList) =>
    money(language, unscaleDecimal(BigInt(units), decimals), currency),
  time: (ms: number) => moment(language, ms / 1_000),
  day: (day: string) => utcDay(language, Date.parse(day) / 1_000),
})
export type Words = ReturnType<typeof wordsIn>
