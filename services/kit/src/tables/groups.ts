/** Finds the rows that a person has named by a column's value, by a mark or by their line. */
import { excerpt, Refusal } from '../refusal.ts'
import { nameLine, plainValue } from './answers.ts'
import { findLabels } from './header-words.ts'
import { hasEntry } from './rival-columns.ts'
import type { Mark } from './workbook-marks.ts'

interface Named {
  /** The rows with any entry are meant. */
  isAny: boolean
  values: Set<string>
}

/** Cells repeat, and making one plain is slow. */
const MAX_KNOWN = 1_000

/** @param groups each as `nameRows` spells it @throws Refusal `no-column` */
export function openGroups(names: readonly string[], groups: readonly string[] = []) {
  /** By the place of a column, or the name of a mark. */
  const named = new Map<number | string, Named>()
  function findColumn(label: string): number | string | undefined {
    const place = findLabels(names, [label])[0] ?? -1
    if (/^\([a-z\d ]+\)$/.test(label) && !names.includes(label)) return label
    return place === -1 ? undefined : place
  }
  for (const group of groups) {
    // A header can have an equals sign too.
    const ends = [...group.matchAll(/=/g)].map(({ index }) => index).concat(group.length)
    const end = ends.find(at => findColumn(group.slice(0, at).trim()) !== undefined)
    const column = end === undefined ? undefined : findColumn(group.slice(0, end).trim())
    if (column === undefined || end === undefined)
      throw new Refusal(
        'no-column',
        `no column is called "${excerpt(group.split('=')[0] ?? '')}": check the name in the header`,
      )
    const one = named.get(column) ?? { isAny: false, values: new Set() }
    named.set(column, one)
    if (end === group.length) one.isAny = true
    else one.values.add(plainValue(group.slice(end + 1)))
  }
  const known = new Map<string, string>()
  function hasValue(column: number | string, text: string): boolean {
    const values = named.get(column)?.values
    if (!values?.size) return false
    const plain = known.get(text) ?? plainValue(text)
    if (known.size < MAX_KNOWN) known.set(text, plain)
    return values.has(plain)
  }
  const hasAny = (column: number | string): boolean => named.get(column)?.isAny === true
  const has = (column: number | string, text: string): boolean =>
    hasValue(column, text) || (hasAny(column) && (typeof column === 'string' || hasEntry(text)))
  const hasLine = (line: number): boolean => named.size > 0 && named.has(nameLine(line))
  const places = [...named.keys()].filter(column => typeof column === 'number')
  return {
    places,
    has,
    hasAny,
    hasValue,
    hasLine,
    hasRow: (fields: readonly string[], line: number, marks: readonly Mark[]): boolean =>
      named.size > 0 &&
      (hasLine(line) ||
        marks.some(({ column, value }) => has(column, value)) ||
        places.some(place => has(place, fields[place]?.trim() ?? ''))),
  }
}
