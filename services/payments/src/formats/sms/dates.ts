import type { SmsLanguage } from '@nexus/kit/sms-languages'
import { preferGsm } from '@nexus/kit/sms-length'

/** Who reads Amharic keeps the Ethiopian calendar. */
const LOCALES: Readonly<Record<SmsLanguage, string>> = {
  en: 'en-GB',
  fr: 'fr',
  es: 'es',
  pt: 'pt-BR', // in pt-PT, a short month is a number
  sw: 'sw',
  ar: 'ar-u-ca-gregory-nu-latn',
  am: 'am-u-ca-ethiopic',
}
const STYLE = { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' } as const
const formats = new Map<SmsLanguage, Intl.DateTimeFormat>()

function dateParts(language: SmsLanguage, seconds: number): { day: string; year: string } {
  const format = formats.get(language) ?? new Intl.DateTimeFormat(LOCALES[language], STYLE)
  formats.set(language, format)
  const parts = format.formatToParts(seconds * 1_000)
  const [day, month, year = ''] = ['day', 'month', 'year'].map(type => parts.find(one => one.type === type)?.value)
  return language === 'am'
    ? { day: `${month} ${day}`, year: `${year} ዓ.ም` }
    : { day: preferGsm(`${day} ${month}`), year }
}

/** `1 Feb 2018`. The month is a word, so nobody takes it for the day. */
export function dateText(language: SmsLanguage, seconds: number): string {
  const { day, year } = dateParts(language, seconds)
  return `${day} ${year}`
}

/** The first and the last day, with one year if they share it. @param endsAt exclusive */
export function periodDates(language: SmsLanguage, startsAt: number, endsAt: number): { from: string; to: string } {
  const first = dateParts(language, startsAt)
  const isOneYear = first.year === dateParts(language, endsAt - 1).year
  return { from: isOneYear ? first.day : dateText(language, startsAt), to: dateText(language, endsAt - 1) }
}
