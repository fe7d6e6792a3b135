/** What a list's own column of statuses says of a person. */
import { readRecords } from '@nexus/kit/tables/records'
import { isActive, isOrdinaryStatus, readDeparture } from '@nexus/kit/tables/status-words'
import { plainWords } from '../../formats/letters.ts'
import type { Header } from './header.ts'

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
