import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Observation } from '../../../types.ts'
import type { Row } from '../rows.ts'
import { refuse } from '../values.ts'
import { type Cell, textOf } from './cells.ts'
import type { Document } from './document.ts'
import type { Settings } from './settings.ts'
import { isLocalTime, readTime, type Time, timeFormOf } from './times.ts'

/** The USGS's letters, and FHIR's word. */
const QUALITIES: ReadonlyMap<string, string> = new Map([
  ['p', 'provisional'],
  ['a', 'approved'],
  ['e', 'estimated'],
])

/** The time of each cell. @throws Refusal, also for two values of one time and place */
export function readTimes(cells: readonly Cell[], document: Document, settings: Settings): readonly Time[] {
  const form = timeFormOf(settings.dates, cells)
  const zone = zoneOf(cells, document, settings)
  const seen = new Map<string, Cell>()
  return cells.map(cell => {
    const read = readTime(cell.date, form, zone)
    if (read === null)
      throw refuse(
        cell.row,
        'bad-date',
        `"${excerpt(cell.date)}" is not a time such as 2023-03-01, 2023-03-01T12:00Z or 2023-W09`,
      )
    const id = idOf(cell.place, read.time)
    const before = seen.get(id)
    if (before !== undefined) throw twice(before, cell, id)
    seen.set(id, cell)
    return read
  })
}

export const idOf = (place: string, time: string): string => (place === '' ? time : `${place} ${time}`)

export function observationOf(
  { row, place }: Cell,
  time: string,
  value: string | null,
  settings: Settings,
): Observation {
  return {
    id: idOf(place, time),
    time,
    value,
    // evidence needs a unit: 1 is that of a plain number
    unit: settings.unit || '1',
    quality: qualityOf(row, settings.quality),
    attributes: place === '' ? {} : { place },
  }
}

/** Of several flags, the first counts. */
function qualityOf(row: Row, field: string): string {
  const [word = ''] = field === '' ? [] : textOf(row, field).toLowerCase().split(/[:,;]/)
  return QUALITIES.get(word) ?? (word.slice(0, 40) || 'as-given')
}

/** What the file says goes before `zone`, unless it only says that its time is the sun's. */
function zoneOf(cells: readonly Cell[], document: Document, { zone }: Settings): number {
  const stated = document.zone
  if (stated === null || !cells.some(({ date }) => isLocalTime(date))) return zone ?? 0
  if (stated === 'solar') {
    if (zone !== null) return zone
    throw new Refusal(
      'missing-param',
      'the hours of this file are in local solar time: ask for time-standard=UTC, or say the offset with zone=',
      { param: 'zone' },
    )
  }
  if (zone === null || zone === stated) return stated
  throw new Refusal('source-changed', `the file says that its times are ${stated} minutes from UTC: leave out zone=`, {
    param: 'zone',
  })
}

/** Names a field that tells the two rows apart, so that one of them can be chosen. */
function twice(first: Cell, second: Cell, id: string): Refusal {
  const differing = first.row.names.filter(
    name => first.row.cell(name) !== second.row.cell(name) && first.value !== first.row.cell(name),
  )
  // the number of a record tells any two apart
  const name = differing.find(one => !/(?:^|\.)(?:id|objectid|fullUrl)$/i.test(one)) ?? differing[0]
  const help =
    name === undefined
      ? 'rows must differ in time or place'
      : `say which one counts with where=, such as where="${name}=${first.row.cell(name)}"`
  return refuse(
    second.row,
    'duplicate-time',
    `there are two values for ${excerpt(id)}, also in row ${first.line}: ${help}`,
  )
}
