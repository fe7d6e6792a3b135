import { formatLines } from '@nexus/kit/tables/list'
import { excerpt } from '@nexus/kit/tables/refusal'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import {
  createRemarkRule,
  findDepartureInName,
  isAboutRelative,
  isHeld,
  isNo,
  isOrdinaryStatus,
  isYes,
  readDeparture,
  type StatusFinding,
} from '@nexus/kit/tables/status-words'
import { wordSet } from '@nexus/kit/tables/words'
import { plainWords } from '../../formats/letters.ts'
import { headerKey } from './columns.ts'
import { type Header, NAME_PARTS } from './header.ts'
import { findUsualStatus } from './status.ts'

/*
 * The programs that collect lists export rejected rows too:
 * - KoboToolbox has `_validation_status`: a label, or a code such as `validation_status_on_hold` (`ValidationStatusCopyField` in kobotoolbox/formpack).
 * - ODK Central has `ReviewState`: empty, `edited`, `approved`, `hasIssues` or `rejected` (getodk/central-backend).
 * - 121 has `status`, and pays those who are `included` (`RegistrationStatusEnum` in global-121/121-platform).
 */
const isPassed = wordSet(
  ', approved, validation_status_approved, edited, received, approuvé, approuvée, aprobado, aprobada, aprovado, aprovada, موافق عليه, تمت الموافقة, معتمد, مقبول',
)
const is121Status = wordSet(
  'new, imported, invited, registered, validated, completed, startedRegistration, selectedForValidation, noLongerEligible, inclusionEnded, duplicate',
)

/** Not a consent to photos or to another interview. */
const isConsent = (header: string): boolean =>
  /consent|موافقه/.test(header) &&
  !/photo|foto|pictur|video|record|market|research/.test(header) &&
  /^(informed )?\S+( given)?$|data|shar|pay|donnee|dato|بيانات/.test(header)

export const isRemarks = wordSet(
  'remark, remarks, comment, comments, note, notes, maoni, observations, observaciones, ملاحظات',
  'observation, obs, remarque, remarques, commentaire, commentaires, observación, comentario, comentarios, nota, notas, observação, observações, maelezo',
  'ملاحظة, الملاحظات, تعليق, አስተያየት, ማስታወሻ, ምርመራ',
)

const OTHER_MEANING = '. If the column means something else, delete it, or add --column status='
/** Statuses repeat, and names do not. */
const MAX_KNOWN = 1_000

export interface Review {
  /** Why a row's review or status keeps it from being paid, or null. */
  (fields: readonly string[], row: number): string | null
  /** The columns that it understands. */
  places: number[]
  /** Call it after all rows were reviewed. */
  listWarnings(): ListWarning[]
}

/** @param list the whole text, which shows the usual status */
export function reviewReader(header: Header, list = ''): Review {
  const { names, places, mapping } = header
  const keys = names.map(headerKey)
  const checks: { place: number; where: string; passes: (text: string) => boolean }[] = []
  for (const [place, key] of keys.entries()) {
    if (/^(submission)?validationstatus(uid|label)?$/.test(key)) checks.push({ place, where: 'Kobo', passes: isPassed })
    if (/^(system)?reviewstate$/.test(key)) checks.push({ place, where: 'ODK', passes: isPassed })
  }
  const isNotNo = (text: string) => !isNo(text) && !isHeld(text)
  // In a column that the officer chose, an unknown word holds the row too.
  for (const place of places.eligible)
    checks.push({ place, where: 'the list', passes: mapping.eligible ? isYes : isNotNo })
  const isIncluded = (text: string) => (mapping.excluded ? text.trim() === '' || isNo(text) : !isYes(text))
  for (const place of places.excluded) checks.push({ place, where: 'the list', passes: isIncluded })
  for (const [place, name] of names.entries()) {
    if (mapping.eligible !== '' && isConsent(plainWords(name)))
      checks.push({ place, where: 'the list', passes: isNotNo })
    if (keys[place] === 'duplicatestatus')
      checks.push({ place, where: '121', passes: text => plainWords(text) !== 'duplicate' })
  }
  const is121 = keys.includes('referenceid') || keys.includes('paymentamountmultiplier')
  const passes121 = (text: string) => plainWords(text) === 'included'
  const warnings: ListWarning[] = []
  for (const place of places.status) {
    const usual = is121 ? undefined : findUsualStatus(list, header, place)
    const passes = (text: string) => isOrdinaryStatus(text) || (plainWords(text) === usual && isNotNo(text))
    checks.push(is121 ? { place, where: '121', passes: passes121 } : { place, where: 'the list', passes })
    if (usual !== undefined && passes(usual))
      warnings.push({
        code: 'unknown-status',
        message: `most rows have the same unknown word in "${names[place]}", and count as active: check that they are`,
      })
  }
  const understood = checks.map(({ place }) => place)
  // A column of any other name is a status where it has a word for death, departure or refusal.
  const read = new Set([...understood, ...Object.values(places).flat()])
  const others = [...names.keys()].filter(place => !read.has(place) && !isAboutRelative(names[place] ?? ''))
  const readsStatuses = mapping.status !== ''
  // An officer who has chosen the column of the excluded, or none, has said that no other header means it.
  const readsHeaders = mapping.excluded === undefined
  const remarks = (readsStatuses ? [...places.eligible, ...places.excluded, ...others] : []).map(place => {
    const rule = createRemarkRule(readsHeaders ? (names[place] ?? '') : '')
    const known = new Map<string, StatusFinding>()
    function find(text: string): StatusFinding {
      const finding = known.get(text) ?? rule(text.trim())
      if (known.size < MAX_KNOWN) known.set(text, finding)
      return finding
    }
    return { place, name: names[place] ?? '', find, doubtful: new Set<number>() }
  })
  const namePlaces = readsStatuses ? [...places.name, ...NAME_PARTS.flatMap(part => places[part])] : []
  const verdicts = checks.map(({ place, where, passes }) => {
    const known = new Map<string, string | null>()
    return (fields: readonly string[]) => {
      const text = fields[place] ?? ''
      let problem = known.get(text)
      if (problem !== undefined) return problem
      problem = passes(text) ? null : explain(text, where, names[place] ?? '', !is121 && places.status.includes(place))
      if (known.size < MAX_KNOWN) known.set(text, problem)
      return problem
    }
  })
  function reviewRemarks(fields: readonly string[], row: number): string | null {
    for (const place of namePlaces) {
      const remark = findDepartureInName(fields[place] ?? '')
      if (remark) return explain(remark, 'the list', names[place] ?? '', false)
    }
    for (const { place, name, find, doubtful } of remarks) {
      const text = fields[place] ?? ''
      const finding = find(text)
      if (finding === 'excluded') return explain(text, 'the list', name, false) + (isRemarks(name) ? '' : OTHER_MEANING)
      if (finding === 'unknown') doubtful.add(row)
    }
    return null
  }
  const review = (fields: readonly string[], row: number) =>
    verdicts.reduce<string | null>((found, verdict) => found ?? verdict(fields), null) ?? reviewRemarks(fields, row)
  const listDoubts = () =>
    remarks.flatMap(({ name, doubtful }): ListWarning[] => {
      if (doubtful.size === 0) return []
      const message = `"${excerpt(name)}" may say that a person has died or left, and does not hold these rows. Check them: ${formatLines([...doubtful])}`
      return [{ code: 'unknown-status', message }]
    })
  return Object.assign(review, { places: understood, listWarnings: () => [...warnings, ...listDoubts()] })
}

/** The departure that `explain` has named, from a status or a remark. */
export const departureIn = (problem: string) => readDeparture(/ says "(\w+)": /.exec(problem)?.[1] ?? '')

/** Quotes known words only: a cell may hold anything, also a name. */
function explain(text: string, where: string, header: string, isStatus: boolean): string {
  const word = text.trim().replace('validation_status_', '').replaceAll('_', ' ')
  const departure = readDeparture(text)
  if (departure) {
    const step = departure === 'deceased' ? 'record the death' : 'leave them out in the register'
    return `${header} says "${departure}": if that is wrong, change it and import the new list. If this person is registered already, also ${step}`
  }
  if (isStatus && !isHeld(word))
    return `${header} is not the usual one: if this person is to be paid, change it to "active". If the column means something else, rename it`
  const state = [isHeld, is121Status, isYes, isNo].some(isKnown => isKnown(word))
    ? `is "${word}"`
    : `is not "${where === '121' ? 'included' : 'approved'}"`
  return `${header} ${state} in ${where}: if this person is to be paid, change it there and import the new list`
}
