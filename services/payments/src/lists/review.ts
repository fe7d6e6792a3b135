import { headerKey } from './columns.ts'
import type { Header } from './header.ts'
import { plainWords, wordSet } from './letters.ts'

/*
 * The programs that collect lists export rejected rows too:
 * - KoboToolbox has `_validation_status`: a label, or a code such as `validation_status_on_hold` (`ValidationStatusCopyField` in kobotoolbox/formpack).
 * - ODK Central has `ReviewState`: empty, `edited`, `approved`, `hasIssues` or `rejected` (getodk/central-backend).
 * - 121 has `status`, and pays those who are `included` (`RegistrationStatusEnum` in global-121/121-platform).
 */
const isPassed = wordSet(
  ', approved, validation_status_approved, edited, received, approuvé, approuvée, aprobado, aprobada, موافق عليه, تمت الموافقة, معتمد, مقبول',
)
/** In other lists, `status` can mean anything, such as "married". Only these words keep a row back. */
const isHeld = wordSet(
  'rejected, not approved, on hold, has issues, hasIssues, declined, paused, suspended, deleted, ineligible, not eligible, excluded, cancelled, canceled',
  'rejeté, rejetée, refusé, refusée, non approuvé, suspendu, inéligible, non éligible, rechazado, rechazada, no aprobado, en espera, suspendido',
  'no elegible, مرفوض, غير موافق عليه, معلق, موقوف',
)
const is121Status = wordSet(
  'new, imported, invited, registered, validated, completed, startedRegistration, selectedForValidation, noLongerEligible, inclusionEnded, duplicate',
)

const isYes = wordSet('yes, y, true, 1, x, ok, eligible, oui, vrai, sí, verdadero, ndiyo, ndio, نعم')
const isNo = wordSet('no, n, false, 0, non, faux, falso, hapana, لا')
/** Not a consent to photos or to another interview. */
const isConsent = (header: string): boolean =>
  /consent|موافقه/.test(header) &&
  !/photo|foto|pictur|video|record|market|research/.test(header) &&
  /^(informed )?\S+( given)?$|data|shar|pay|donnee|dato|بيانات/.test(header)

/** @returns a function that says why a row's review keeps it from being paid, or null */
export function reviewReader({ names, places, mapping }: Header): (fields: readonly string[]) => string | null {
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
  const passes = (text: string) => !isHeld(text)
  for (const place of places.status)
    checks.push(is121 ? { place, where: '121', passes: passes121 } : { place, where: 'the list', passes })
  const verdicts = checks.map(({ place, where, passes }) => {
    const known = new Map<string, string | null>()
    return (fields: readonly string[]) => {
      const text = fields[place] ?? ''
      if (!known.has(text)) known.set(text, passes(text) ? null : explain(text, where, names[place] ?? ''))
      return known.get(text) ?? null
    }
  })
  return fields => verdicts.reduce<string | null>((found, verdict) => found ?? verdict(fields), null)
}

/** Quotes known words only: a cell may hold anything, also a name. */
function explain(text: string, where: string, header: string): string {
  const word = text.trim().replace('validation_status_', '').replaceAll('_', ' ')
  const state = [isHeld, is121Status, isYes, isNo].some(isKnown => isKnown(word))
    ? `is "${word}"`
    : `is not "${where === '121' ? 'included' : 'approved'}"`
  return `${header} ${state} in ${where}: if this person is to be paid, change it there and import the new list`
}
