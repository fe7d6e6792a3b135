/** What a list's own column of statuses says of a person. */
import { smsLanguages } from '@nexus/kit/sms-languages'
import { readRecords } from '@nexus/kit/tables/records'
import { isPlaceholder, plainWords, wordSet } from '../../formats/letters.ts'
import type { Header } from './header.ts'

const isActive = wordSet(
  'active, alive, living, current, member, active member, valid, verified, validated, confirmed, approved, accepted, registered, enrolled, included',
  'selected, eligible, insured, new, renewed, renewal, ok, yes, y, true, hai, ndiyo, ndio, actif, vivant, vivante, validé, approuvé, approuvée, oui',
  'activo, activa, vivo, viva, vigente, aprobado, aprobada, sí, نشط, فعال, مقبول, معتمد, نعم, ንቁ, አባል, በሕይወት, በህይወት, አዎ',
)
/** "Status" also heads columns about marriage or residence. */
const isUnrelated = wordSet(
  'married, single, widow, widower, widowed, divorced, separated, refugee, idp, displaced, returnee, host, host community, resident',
  'marié, mariée, célibataire, veuf, veuve, divorcé, divorcée, réfugié, réfugiée, déplacé, déplacée, casado, casada, soltero, soltera, viudo, viuda',
  'divorciado, divorciada, متزوج, متزوجة, أعزب, عزباء, أرمل, أرملة, مطلق, مطلقة, نازح, نازحة, لاجئ, لاجئة, ያገባ, ያገባች, ያላገባ, ያላገባች',
)

/** The words are as `plainWords` spells them. Those of other languages than English are model-translated. */
const DECEASED =
  /^((he|she|il|elle|member|membre|is|has|est|ha) )*(deceased|dead|died|passed (away|on)|marehemu|a(me|li)(fariki|aga dunia|kufa)( dunia)?|decede( ?e)?|deces|dcd|morte?|defunte?|fallecid[oa]( a)?|fallecio|murio|muert[oa]|difunt[oa]|متوف(ي|يه|اه)|توف(ي|يت|ت)|وفاه|ሟች)( |$)/
/** Amharic has its verb last. */
const DECEASED_LAST = /(^| )(ሞቷል|ሞታለች|ሞተዋል|የ?ሞተች?|አርፏል|አርፋለች|አርፈዋል)$/
const WITHDRAWN =
  /^(withdrawn|withdrew|resigned|exited|expelled|inactive|not active|dormant|left$|a(me|li)ji(ondoa|toa)|inactif|radiee?|(a )?demission(naire|nee?)?|inactiv[oa]|renuncio|dad[oa] de baja|منسحبه?|مستقيله?|የለቀቀች?|ለቋል|ለቃለች)( |$)/

const DATE_NUMBER = /^(\d*|በ?\d+(st|nd|rd|th|er)?)$/
const DATE_WORDS = `in, on, since, last, this, year, month, sept, le, en, depuis, au, de, d, l, ce, cette, an, année, mois, dernier, dernière,
  el, del, desde, este, año, mes, pasado, tarehe, mnamo, tangu, mwezi, mwaka, wa, huu, jana, uliopita, في, يوم, بتاريخ, منذ, شهر, عام, سنة,
  العام, الشهر, الماضي, ቀን, ወር, ዓመት, ዓ, ም, ባለፈው`
/** Arabic countries and Ethiopia's calendar have their own names of months. */
const MONTH_LOCALES = [...smsLanguages, 'ar-SY', 'ar-MA', 'ar-DZ', 'am-u-ca-ethiopic']

function listMonthNames(locale: string): string[] {
  return (['long', 'short'] as const).flatMap(month => {
    const { format } = new Intl.DateTimeFormat(locale, { month, timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, n) => format(Date.UTC(2027, n, 20)))
  })
}

let dateWords: Set<string> | undefined
/** Also true of an empty text. In Amharic, በ before a month means "in". */
function isDate(words: string): boolean {
  dateWords ??= new Set(plainWords([DATE_WORDS, ...MONTH_LOCALES.flatMap(listMonthNames)].join()).split(' '))
  return words.split(' ').every(word => DATE_NUMBER.test(word) || dateWords?.has(word.replace(/^በ/, '')))
}

/** Reads "Deceased" and "died in May", but not "husband died". */
export function readDeparture(text: string): 'deceased' | 'withdrawn' | undefined {
  const words = plainWords(text)
  if (DECEASED.test(words) || (DECEASED_LAST.test(words) && isDate(words.replace(DECEASED_LAST, '')))) return 'deceased'
  return WITHDRAWN.test(words) ? 'withdrawn' : undefined
}

/** "Deceased husband" is about somebody else, so in a remark only a date may follow. */
export function isDepartureRemark(text: string): boolean {
  const departure = readDeparture(text)
  if (!departure) return false
  const words = plainWords(text)
  if (departure === 'withdrawn') return words.replace(WITHDRAWN, '') === ''
  return isDate(words.replace(DECEASED, '').replace(DECEASED_LAST, ''))
}

export const isOrdinaryStatus = (text: string): boolean =>
  text.trim() === '' || isPlaceholder(text.trim()) || isActive(text) || isUnrelated(text)

/** The list's own word for "active": one that most rows have, in a column without a known word for it. @returns it as `plainWords` */
export function findUsualStatus(text: string, header: Header, place: number): string | undefined {
  const counts = new Map<string, number>()
  let rows = 0
  readRecords(text, header, (fields, line) => {
    if (line <= header.headerLine || fields.every(field => field.trim() === '')) return
    const word = plainWords(fields[place] ?? '')
    counts.set(word, (counts.get(word) ?? 0) + 1)
    rows++
  })
  if (counts.keys().some(isActive)) return undefined
  return counts
    .entries()
    .find(([word, count]) => 2 * count > rows && !isOrdinaryStatus(word) && !readDeparture(word))?.[0]
}
