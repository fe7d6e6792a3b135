import { fillPlaceholders } from '@nexus/kit/placeholders'
import { ar } from './words/ar.ts'
import { en, type SheetWords } from './words/en.ts'
import { es } from './words/es.ts'
import { fr } from './words/fr.ts'
import { pt } from './words/pt.ts'
import { sw } from './words/sw.ts'

/** Those of the pages and of a term sheet's document. */
export const LANGUAGES = ['en', 'es', 'fr', 'sw', 'ar'] as const
/** Texts to phones are in Portuguese too. */
export const PHONE_LANGUAGES = [...LANGUAGES, 'pt'] as const
export type Language = (typeof PHONE_LANGUAGES)[number]

export const WORDS: Readonly<Record<Language, SheetWords>> = { en, es, fr, sw, ar, pt }

export const sentence = (
  language: Language,
  key: keyof SheetWords['sentences'],
  values: Readonly<Record<string, string | number>> = {},
): string => fillPlaceholders(WORDS[language].sentences[key], values)

export const lookUp = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

export const periodsText = (language: Language, calendar: string): string =>
  lookUp(WORDS[language].periods, calendar) ?? `${WORDS[language].periods.reading} (${calendar})`

/** With every digit, and without groups, so that a year stays a year. */
export const numberText = (language: Language, decimal: string): string =>
  ['es', 'fr', 'pt'].includes(language) ? decimal.replace('.', ',') : decimal

const INTL_UNITS = ['minute', 'hour', 'day', 'week', 'month', 'year']

/** A number with its unit. Units of time are translated. */
export function quantityText(language: Language, decimal: string, unit: string): string {
  const period = unit.replace(/s$/, '')
  if (INTL_UNITS.includes(period))
    return Number(decimal).toLocaleString(`${language}-u-nu-latn`, {
      style: 'unit',
      unit: period,
      unitDisplay: 'long',
      maximumFractionDigits: 9,
    })
  const n = numberText(language, decimal)
  if (Object.hasOwn(en.periods, period) || /^\d+min$/.test(period))
    return sentence(language, 'counted', { n, periods: periodsText(language, period) })
  return `${n} ${unit === 'percent' ? '%' : unit}`.trim()
}

/** Numbers of one unit. Semicolons part them, since a comma can be the decimal mark. */
export function listText(language: Language, decimals: readonly string[], unit: string): string {
  // "3; 1 day" would give the whole list a singular.
  const repeatsUnit = decimals.at(-1) === '1' && INTL_UNITS.includes(unit.replace(/s$/, ''))
  return decimals
    .map((decimal, n) => quantityText(language, decimal, repeatsUnit || n === decimals.length - 1 ? unit : ''))
    .join('; ')
}

/** An author's text. It cannot close its quotation marks, and so pass for a generated one. */
export const quote = (language: Language, text: string): string =>
  sentence(language, 'quoted', { text: text.replace(/["“”«»]/g, "'") })

export const dateLocale = (language: Language): string => (language === 'en' ? 'en-GB' : `${language}-u-nu-latn`)

export const dateText = (language: Language, { month, day }: { month: number; day: number }): string =>
  new Date(Date.UTC(2000, month - 1, day)).toLocaleDateString(dateLocale(language), {
    day: 'numeric',
    month: 'long',
    timeZone: 'UTC',
  })
