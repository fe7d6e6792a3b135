/** What to do with a file that names its zone by an abbreviation, as in `Date-Time (EAT)`. */
import type { InstrumentTable } from '@nexus/evidence/stations/instrument'
import { findZoneAbbreviation, type TimedRows } from '@nexus/evidence/stations/instrument-times'
import { offsetOfAbbreviation } from '@nexus/evidence/stations/zones'
import { inputError } from '@nexus/kit/errors'
import type { FolderConfig } from './config.ts'

/** The zone for a new mapping, if the abbreviation has only one meaning. */
export const findAbbreviatedZone = (table: InstrumentTable): string | undefined =>
  offsetOfAbbreviation(findZoneAbbreviation(table) ?? '')

/** @returns what to ask for, if the times would be taken as UTC although the file names another zone */
export function askForZone(
  table: InstrumentTable,
  { hasOwnOffsets }: TimedRows,
  { zone }: Pick<FolderConfig, 'zone'>,
): string | undefined {
  const name = findZoneAbbreviation(table)
  const offset = findAbbreviatedZone(table)
  if (name === undefined || zone !== undefined || hasOwnOffsets || offset === '+00:00') return undefined
  const advice = offset ? `--zone ${offset}` : '--zone and an offset such as -06:00, or a name such as America/Chicago'
  return `its times are in ${name}: import it with ${advice}`
}

/**
 * Earlier releases took such times as UTC. Their mappings go on as they are, since a silent change would skip rows or sign them twice.
 * @returns a note for such a mapping. @throws NexusError `bad-zone` for any other
 */
export function checkZone(table: InstrumentTable, timed: TimedRows, config: FolderConfig, until: number): string[] {
  const question = askForZone(table, timed, config)
  if (question === undefined) return []
  if (!config.confirmed && until === 0) throw inputError('bad-zone', question)
  return [`it is signed as UTC, but ${question}`]
}
