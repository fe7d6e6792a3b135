import { excerpt, Refusal } from '../refusal.ts'

const shortest = (text: string): string => (/^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text)

/** Whether a text is one of the codes for a missing value. Numbers are compared as numbers: -999 is -999.0. */
export function codeTest(codes: readonly string[]): (text: string) => boolean {
  const known = new Set(codes.map(code => shortest(code.trim())))
  return text => known.has(shortest(text))
}

/** A sentence above a table, as NASA POWER and many loggers write it: `The value for missing source data …: -999`. */
const STATED =
  /(?:missing|no[ _-]?data|fill[ _]?value|fehlwert)[^\n]{0,160}?(?:[:=,;\t]|\bis|\bas|\bby|\bvalue)[ "']*(-?\d+(?:\.\d+)?)["'.,; \t\r]*$/gim

/** What publishers write for a missing value: nines, and the limits of 16 bits. */
const LIKE_A_CODE = /^(?:-?9{3,}(?:\.9+)?|-99(?:\.9+)?|99\.99|-7{3,}|-8{3,}|-?3276[78]|65535)$/
const isLikeCode = (number: string): boolean => LIKE_A_CODE.test(shortest(number))

/** The codes for missing values that the text above a table names. `Missing days: 3` names none. */
export const statedCodes = (head: string): readonly string[] =>
  [...head.matchAll(STATED)].map(([, code = '']) => code).filter(isLikeCode)

/**
 * Refuses a number that looks like a code for a missing value, and is far from all others. So a price of 999 among prices of 950 is read.
 * @param numbers as the file has them; null is missing
 * @param advice how to say that it is a measurement, if there is a way
 * @throws Refusal `implausible`
 */
export function refuseCodes(
  numbers: readonly { number: string | null; line: number }[],
  advice: (number: string) => string | null = () => '',
): void {
  let [lowest, highest] = [0, Number.NEGATIVE_INFINITY]
  const suspects: { number: string; line: number }[] = []
  for (const { number, line } of numbers) {
    if (number === null) continue
    if (isLikeCode(number)) suspects.push({ number, line })
    else [lowest, highest] = [Math.min(lowest, Number(number)), Math.max(highest, Math.abs(Number(number)))]
  }
  for (const { number, line } of suspects) {
    const value = Number(number)
    const isFar = value < 0 ? value < 3 * lowest : highest >= 0 && value > 10 * highest
    const otherwise = isFar ? advice(number) : null
    if (otherwise !== null)
      throw new Refusal(
        'implausible',
        `line ${line}: ${excerpt(number)} looks like a code for a missing value; if it is one, add missing=${excerpt(shortest(number))}${otherwise}`,
        { line },
      )
  }
}
