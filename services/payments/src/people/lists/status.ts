/** What a list's own column of statuses says of a person. */
import { readRecords } from '@nexus/kit/tables/records'
import { isPlaceholder, plainWords, wordSet } from '../../formats/letters.ts'
import type { Header } from './header.ts'

const isActive = wordSet(
  'active, alive, living, current, member, active member, valid, verified, validated, confirmed, approved, accepted, registered, enrolled, included',
  'selected, eligible, insured, new, renewed, renewal, ok, yes, y, true, hai, ndiyo, ndio, actif, vivant, vivante, validé, approuvé, approuvée, oui',
  'activo, activa, vivo, viva, vigente, aprobado, aprobada, sí, نشط, فعال, مقبول, معتمد, نعم',
)
/** "Status" also heads columns about marriage or residence. */
const isUnrelated = wordSet(
  'married, single, widow, widower, widowed, divorced, separated, refugee, idp, displaced, returnee, host, host community, resident',
  'marié, mariée, célibataire, veuf, veuve, divorcé, divorcée, réfugié, réfugiée, déplacé, déplacée, casado, casada, soltero, soltera, viudo, viuda',
  'divorciado, divorciada, متزوج, متزوجة, أعزب, عزباء, أرمل, أرملة, مطلق, مطلقة, نازح, نازحة, لاجئ, لاجئة',
)

const DECEASED =
  /^(deceased|dead|died|passed (away|on)|marehemu|amefariki|alifariki|amekufa|decedee?|fallecid[oa]|متوف(ي|يه|اه))( |$)/
const WITHDRAWN =
  /^(withdrawn|withdrew|resigned|exited|expelled|inactive|not active|dormant|left$|amejiondoa|amejitoa|inactif|radiee?|inactiv[oa]|منسحب)( |$)/

/** Reads "Deceased" and "died in May", but not "husband died". */
export function readDeparture(text: string): 'deceased' | 'withdrawn' | undefined {
  const words = plainWords(text)
  return DECEASED.test(words) ? 'deceased' : WITHDRAWN.test(words) ? 'withdrawn' : undefined
}

const DATE_WORD =
  /^(\d*|\d+(st|nd|rd|th)|in|on|since|last|this|year|month|jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sept?(ember)?|oct(ober)?|(nov|dec)(ember)?)$/

/** "Deceased husband" is about somebody else, so in a remark only a date may follow. */
export function isDepartureRemark(text: string): boolean {
  const departure = readDeparture(text)
  if (!departure) return false
  const rest = plainWords(text).replace(departure === 'deceased' ? DECEASED : WITHDRAWN, '')
  return departure === 'deceased' ? rest.split(' ').every(word => DATE_WORD.test(word)) : rest === ''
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
