import type { Store } from '@nexus/runtime/database/sqlite'
import { importOf } from '../../store/ledger.ts'
import { countScreened, type Screenings } from '../../transfers/screening/screen-import.ts'

/** An import's sanctions check, without anybody's name. */
export interface ScreeningRecord {
  /** Empty if the ledger has no record: earlier releases kept none. */
  checks: { service: string; version: string; from: string; to: string }[]
  /** By the last answer about each person. */
  people: Omit<Screenings, 'problems'>
}

/** Null if the import has no sanctions check. */
export function screeningRecord(store: Store, number: number): ScreeningRecord | null {
  if (importOf(store, number).layout.screening === undefined) return null
  const { problems: _, ...people } = countScreened(store, number)
  const checks = store.all<{ service: string; version: string; firstAt: string; lastAt: string }>(
    `SELECT service, version, min(at) AS firstAt, max(at) AS lastAt FROM screenings JOIN payments ON id = payment
     WHERE import = ? AND result <> 'unknown' GROUP BY service, version ORDER BY min(at)`,
    number,
  )
  return {
    checks: checks.map(({ service, version, firstAt, lastAt }) => ({ service, version, from: firstAt, to: lastAt })),
    people,
  }
}

const STANDINGS = [
  ['clear', 'clear'],
  ['cleared', 'cleared by a person'],
  ['confirmed', 'confirmed on a list'],
  ['hit', 'with an undecided hit'],
  ['unknown', 'without a clear answer'],
  ['unchecked', 'not checked'],
] as const

export function screeningText(record: ScreeningRecord | null): string {
  if (record === null) return 'none'
  if (record.checks.length === 0) return 'required, but the ledger has no record of it'
  const counts = STANDINGS.filter(([name]) => record.people[name] > 0).map(
    ([name, words]) => `${record.people[name]} ${words}`,
  )
  const checks = record.checks.map(({ service, version, from, to }) => {
    const days = [...new Set([from.slice(0, 10), to.slice(0, 10)])].join(' to ')
    return `${service}${version && ` (${version})`}, ${days}`
  })
  return `${counts.join(', ')}; by ${checks.join('; ')}`
}
