/** How loggers say that a value is bad: by a code in its place, or by a flag beside it. */
import { plainName } from '@nexus/kit/tables/dialect'

const CODE =
  /^(?:-?(?:[679]999|9{5,}|999)(?:\.(?:0+|9+))?|-99(?:\.[09]+)?|-?3276[78]|65535|-?214748364[78]|4294967295|-777|-?8888)$/
const NEAR_SHARE = 0.05

/** The digits of codes, wherever a decoder has put the decimal point. */
const SCALED_CODE = /^(?:65535|-?3276[78]|-9{4,}|4294967295|-?214748364[78])$/
/** These are ordinary values of other metrics, such as 9.999 kW or -9.99 °C. */
const SCALED_CODES_OF: { readonly [metric: string]: RegExp } = {
  level: /^(?:9{4,}|-999)$/,
  temperature: /^9{4,}$/,
  battery: /^(?:9{4,}|-999)$/,
}

/** @param metric with it, a code that was scaled counts too, such as 65.535 */
export function isErrorCode(number: string, metric?: string): boolean {
  if (CODE.test(number)) return true
  if (metric === undefined || !number.includes('.')) return false
  const digits = number.replace(/0+$/, '').replace('.', '')
  return SCALED_CODE.test(digits) || SCALED_CODES_OF[metric]?.test(digits) === true
}

/**
 * A counter or a river can pass a number that is also an error code. Then the value before was near it, or on its way there.
 * @param earlier the value before `before`
 */
export function continues(before: number, value: number, earlier = before): boolean {
  const isNear = (expected: number) => Math.abs(value - expected) <= NEAR_SHARE * Math.abs(value)
  return isNear(before) || isNear(2 * before - earlier)
}

const BAD_FLAG =
  /^(?:sensor[ _-]?)?(?:inv[aá]lid|not[ _-]?(?:valid|ok)|bad|err|fault|fail|missing|no[ _-]?(?:data|signal)|offline|suspect|uncertain|rejected|ung[uü]ltig|fehler)/i
const GOOD_FLAG = /^(?:|ok|good|valid|normal|true|yes)$/i

export type Flag = string | number | boolean

/** @param good the flags of a good value. Without them, a flag is bad if it is a word such as `invalid` */
export function isBadFlag(flag: unknown, good?: readonly Flag[]): boolean {
  const text = typeof flag === 'object' || flag === undefined ? '' : String(flag).trim().toLowerCase()
  return good ? !good.some(one => String(one).toLowerCase() === text) : BAD_FLAG.test(text)
}

export const isKnownFlag = (text: string): boolean => GOOD_FLAG.test(text) || BAD_FLAG.test(text)

export interface FlagColumn {
  place: number
  isBad(cell: string): boolean
  /** Its maker chooses what its numbers and letters mean. */
  hasCodes?: true
}

const FLAG_WORD = /^(?:status|statut|estado|quality|qualit[aäeé]t?|calidad|flags?|qc|valid(?:ity)?)$/
const GENERAL_WORD = /^(?:data|record|sensor|value|code|is|smp)$/
const words = (name: string): string[] =>
  plainName(name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')).match(/[\p{L}\d]+/gu) ?? []

/** The columns that judge the one at `own`: `Status` and `Rain flag` judge the rain, but `Battery status` does not. */
export function findFlagColumns(columns: readonly string[], own: number): FlagColumn[] {
  const ownWords = words(columns[own] ?? '')
  return columns.flatMap((name, place): FlagColumn[] => {
    if (place === own) return []
    // A Davis console that hears nothing of its sensors still writes 0 for the rain.
    if (/^(?:iss +)?recept/i.test(name)) return [{ place, isBad: cell => /^0+(?:[.,]0*)? ?%?$/.test(cell) }]
    const all = words(name)
    const others = all.filter(word => !FLAG_WORD.test(word))
    if (others.length === all.length || !others.every(word => GENERAL_WORD.test(word) || ownWords.includes(word)))
      return []
    if (all.includes('valid')) return [{ place, isBad: cell => /^(?:0|false|no?)$/i.test(cell) || isBadFlag(cell) }]
    return [{ place, isBad: cell => isBadFlag(cell), hasCodes: true }]
  })
}
