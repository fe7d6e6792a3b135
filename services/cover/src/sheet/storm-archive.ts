import { isHurdat2 } from '../../../../oracles/sources/variables/v5/storms/nhc.ts'
import type { Reader } from './schema.ts'

const SEASON_OF_STORM = /^[A-Z]{2}\d\d(\d{4}) *,/gm

/**
 * How a back-test reads a history. HURDAT2 is published after a season, so it is complete to the end of its last year. Operators never
 * assume that: for a sold cover, a file is complete only to its last row or closing row.
 */
export function forArchive(reader: Reader, bytes: Uint8Array): Reader {
  if (reader.adapter !== 'storms' || 'completeUntil' in reader.options) return reader
  const text = new TextDecoder().decode(bytes)
  if (!isHurdat2(text)) return reader
  const lastYear = Math.max(...Array.from(text.matchAll(SEASON_OF_STORM), ([, year]) => Number(year)))
  return { ...reader, options: { ...reader.options, finalAfterDays: 0, completeUntil: `${lastYear}-12-31` } }
}
