/** Finds the rows of a list whose person has died, has left or was refused. It drops none: the same table must give the same list. */
import { excerpt, Refusal } from './refusal.ts'
import {
  createRemarkRule,
  isAboutRelative,
  isHeld,
  isNo,
  isOrdinaryStatus,
  isYes,
  readDeparture,
  STATUS_HEADERS,
  type StatusFinding,
} from './status-words.ts'
import { plainWords, wordSet } from './words.ts'

const [isStatus, isEligible, isExcluded] = [
  wordSet(STATUS_HEADERS.status),
  wordSet(STATUS_HEADERS.eligible),
  wordSet(STATUS_HEADERS.excluded),
]
/** Statuses repeat, and names do not. */
const MAX_KNOWN = 1_000

function chooseRule(name: string): (text: string) => StatusFinding {
  const header = name.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
  const isOut = (text: string) => isHeld(text) || readDeparture(text) !== undefined
  if (isStatus(header)) return text => (isOut(text) ? 'excluded' : isOrdinaryStatus(text) ? 'counts' : 'unknown')
  if (isEligible(header)) return text => (isNo(text) || isOut(text) ? 'excluded' : 'counts')
  const ofRemark = createRemarkRule(header)
  return isExcluded(header) ? text => (isYes(text) || isOut(text) ? 'excluded' : ofRemark(text)) : ofRemark
}

/**
 * @param read the places of the columns that the caller reads itself
 * @param ignored the headers of columns that mean something else
 * @throws Refusal `no-column`
 */
export function createStatusCheck(names: readonly string[], read: readonly number[], ignored: readonly string[] = []) {
  const keys = names.map(plainWords)
  const absent = ignored.find(name => !keys.includes(plainWords(name)))
  if (absent !== undefined)
    throw new Refusal('no-column', `no column is called "${excerpt(absent)}": check the name in the header`)
  const isIgnored = (name: string) => isAboutRelative(name) || ignored.map(plainWords).includes(plainWords(name))
  const columns = names.flatMap((name, place) =>
    read.includes(place) || isIgnored(name)
      ? []
      : {
          name: excerpt(name.trim()),
          place,
          rule: chooseRule(name),
          known: new Map<string, StatusFinding>(),
          unknown: [] as number[],
        },
  )
  return {
    /** @returns why the row's person does not count, or undefined */
    findExclusion(fields: readonly string[], line: number): { column: string; text: string } | undefined {
      for (const { name, place, rule, known, unknown } of columns) {
        const text = fields[place]?.trim() ?? ''
        const finding = known.get(text) ?? rule(text)
        if (known.size < MAX_KNOWN) known.set(text, finding)
        if (finding === 'unknown') unknown.push(line)
        if (finding === 'excluded') return { column: name, text: excerpt(text) }
      }
      return undefined
    },
    /** The columns of statuses with unknown words, after all rows were checked. */
    listDoubts: () =>
      columns.flatMap(({ name, unknown }) => (unknown.length > 0 ? { column: name, lines: unknown } : [])),
  }
}
