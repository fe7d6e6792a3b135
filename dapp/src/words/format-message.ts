import type { MessageFormatElement } from '@formatjs/icu-messageformat-parser'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { type Formatters, formatToParts } from 'intl-messageformat'
import type { Values } from './messages.ts'

/** A text with plain `{placeholders}`, or an ICU message that the build has parsed (`dapp/messages.ts`). */
export type Message = string | MessageFormatElement[]

const formatters: Formatters = {
  // The types of the library know one option more than those of TypeScript.
  getNumberFormat: (locale, options) => new Intl.NumberFormat(locale, options as Intl.NumberFormatOptions),
  getDateTimeFormat: (locale, options) => new Intl.DateTimeFormat(locale, options),
  getPluralRules: (locale, options) => new Intl.PluralRules(locale, options),
}

/** A missing value shows its placeholder: some values come from strangers' feeds, and must not take a page down. */
export function formatMessage(locale: string, message: Message = '', values: Values = {}): string {
  if (typeof message === 'string') return fillPlaceholders(message, values)
  const withPlaceholders = new Proxy(values, {
    has: () => true,
    get: (given, name: string) => given[name] ?? `{${name}}`,
  })
  return formatToParts(message, locale, formatters, { number: {}, date: {}, time: {} }, withPlaceholders)
    .map(({ value }) => value)
    .join('')
}
