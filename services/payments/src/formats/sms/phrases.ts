import { fillPlaceholders } from '@nexus/kit/placeholders'
import { type SmsLanguage, smsLanguages } from '@nexus/kit/sms-languages'
import { moneyText } from '../currency.ts'
import phrases from './phrases.json' with { type: 'json' }
import { localMoney } from './text.ts'

export type Phrase = keyof typeof phrases.en

/** The sentences of menus and messages in one language. */
export interface Voice {
  language: SmsLanguage
  say(phrase: Phrase, values?: Readonly<Record<string, string>>): string
  money(units: bigint, currency: string): string
}

export const createVoice = (language: SmsLanguage): Voice => ({
  language,
  // A missing value is left out, so that a message has the bytes of its stored copy.
  say: (phrase, values = {}) => fillPlaceholders(phrases[language][phrase], name => values[name] ?? ''),
  money: (units, currency) => localMoney(language, moneyText(units, currency)),
})

export const inEachLanguage = <T>(write: (voice: Voice) => T): Record<SmsLanguage, T> =>
  Object.fromEntries(smsLanguages.map(one => [one, write(createVoice(one))])) as Record<SmsLanguage, T> // it has each
