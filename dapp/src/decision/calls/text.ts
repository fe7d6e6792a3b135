/** The sentences of `@nexus/governance/sentences/texts` in the reader's language, as plain text. */

import type { DecodedCall } from '@nexus/governance/decode'
import { callSentences, type SentenceKey } from '@nexus/governance/sentences/texts'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { printable } from '@nexus/kit/printable'
import { parseUtcSeconds } from '@nexus/kit/time'
import type { useRailWords } from '../../rail/words.ts'
import { exactDuration } from '../../words/exact-duration.ts'
import * as formats from '../../words/formats.ts'

type Words = ReturnType<typeof useRailWords>
type Sentence = NonNullable<DecodedCall['sentence']>

export const isCallSentence = (key: string): key is SentenceKey => Object.hasOwn(callSentences, key)

export const isAmount = (name: string): boolean => /^amount$|assets$/i.test(name)

const PAYERS = ['Safe', 'RailTimelock', 'RailTreasury'] as const

/** The accounts that pay go by plain words, and not by the names of their contracts. */
export function payerText({ say }: Words, name: string): string {
  const payer = PAYERS.find(one => one === name)
  return payer ? say(`payer.${payer}`) : name
}

export function valueText(words: Words, { values }: Sentence, name: string): string {
  const { say, locale } = words
  const value = values[name] ?? ''
  if (name === 'payer' || (name === 'to' && /^Rail(Timelock|Treasury)$/.test(value))) return payerText(words, value)
  const seconds = values[`${name}.seconds`]
  if (seconds) return exactDuration(locale, Number(seconds))
  if (/^\d{4}-[\d-]+T[\d:]+Z$/.test(value)) return formats.moment(locale, parseUtcSeconds(value))
  if (name === 'percent') return formats.number(locale, value)
  if (name === 'proposalId') return formats.short(value)
  if (name === 'reading' || name === 'threshold') return `\u2068${value}\u2069`
  const money = (amount: string) => {
    const [decimal = '', ...symbol] = amount.split(' ')
    return formats.money(locale, decimal, printable(symbol.join(' ')))
  }
  if (isAmount(name)) return money(value)
  if (name === 'milestones')
    return value
      .split(/ \+ (?=[\d.]+ )/)
      .map(money)
      .join(' + ')
  if (name !== 'phrases') return value
  const phrases = value.split('; ')
  const keys = Object.keys(callSentences).filter(isCallSentence)
  return new Intl.ListFormat(locale).format(
    keys.filter(key => phrases.includes(callSentences[key])).map(key => say(`call.${key}`)),
  )
}

export function sentenceText(words: Words, sentence: Sentence | undefined): string | undefined {
  if (!sentence || !isCallSentence(sentence.key)) return undefined
  const values = Object.keys(sentence.values).map(name => [name, valueText(words, sentence, name)])
  return words.say(`call.${sentence.key}`, Object.fromEntries(values))
}

/** Without the consequences, which follow a semicolon or a colon. A name that has one of those cuts nothing off. */
export function sentenceHead(words: Words, sentence: Sentence | undefined): string | undefined {
  if (!sentence || !isCallSentence(sentence.key)) return undefined
  const [head] = words.say(`call.${sentence.key}`).split(/ ?[;؛:] /)
  return head && fillPlaceholders(head, name => valueText(words, sentence, name))
}

export const capitalize = (locale: string, text: string): string =>
  `${text.charAt(0).toLocaleUpperCase(locale)}${text.slice(1)}`
