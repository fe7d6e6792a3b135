/** One resident's number is often typed with and without its hyphens. Pseudonyms follow from the spelling, so she would count twice. */

import { excerpt, Refusal } from '@nexus/kit/refusal'
import { type ListOptions, printWarning } from '@nexus/kit/tables/list'

interface Entry {
  /** As `plainPerson` spells it. */
  person: string
  name?: string
  line: number
}

/** A register of households and their members has thousands of similar numbers. */
const MAX_WARNINGS = 20
const MARKS = /[\s\p{Pd}\u00ad\u2212._/]+/gu

const withoutMarks = (text = '') => text.toLowerCase().replace(MARKS, '')
const similarityKey = (person: string) => withoutMarks(person).replace(/^0+(?=\d+$)/, '')
/** Marks between digits can matter: member 3 of household 12 is not member 23 of household 1. */
const withDigitGroups = (person: string) => person.replace(MARKS, '-').replace(/(?<!\d)-|-(?!\d)/g, '')

const isLikelySame = (a: Entry, b: Entry): boolean =>
  a.name && b.name
    ? withoutMarks(a.name) === withoutMarks(b.name)
    : withDigitGroups(a.person) === withDigitGroups(b.person)

/** Checks each entry against those before it. It refuses a likely duplicate, and warns of the first doubtful ones. @throws Refusal */
export function createDuplicateCheck({ onWarning = printWarning }: ListOptions): (entry: Entry) => void {
  const seen = new Map<string, Entry[]>()
  let warnings = 0
  return entry => {
    const { person, line } = entry
    const key = similarityKey(person)
    const similar = seen.get(key) ?? []
    const same = similar.find(one => isLikelySame(one, entry))
    const compare = (verb: string, other: Entry) =>
      `line ${line}: "${excerpt(person)}" ${verb} the person on line ${other.line}, "${excerpt(other.person)}"`
    if (same) throw new Refusal('duplicate-person', `${compare('is likely', same)}: remove one of the rows`, { line })
    const [first] = similar
    if (first && warnings++ < MAX_WARNINGS)
      onWarning({ code: 'similar-rows', message: `${compare('may be', first)}: if so, remove one of the rows` })
    seen.set(key, [...similar, entry])
  }
}

/** The same for bare numbers. Only names could tell two people apart, so it only warns. */
export const listSimilarPersons = (persons: readonly string[]): string[] =>
  [...Map.groupBy(persons, similarityKey).values()]
    .filter(similar => similar.length > 1)
    .slice(0, MAX_WARNINGS)
    .map(similar => `${similar.map(one => `"${excerpt(one)}"`).join(' and ')} may be one person: if so, list her once`)
