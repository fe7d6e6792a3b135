import { plainName } from '@nexus/kit/tables/dialect'
import { joinBytes } from '../../../../oracles/shared/table/v3/scan-table.ts'
import { readStart, splitLargeHistory } from '../backtest/node/history-files.ts'
import { listStations, type ReaderOptions } from './own-rows.ts'

/** The rows of the stations that these readers name. Null if they name none of the table's. */
export type Excerpt = (readers: readonly ReaderOptions[]) => Uint8Array | null

/** Opens a history that is too large for a reader. A pool needs only its own places. @throws NexusError `no-temporary-space` */
export async function openLargeTable(file: string): Promise<Excerpt> {
  const { bytes } = await readStart(file)
  // A grid records its cells there.
  const comments = new TextEncoder().encode(/^(?:#.*\r?\n)*/.exec(new TextDecoder().decode(bytes))?.[0])
  const tables = await splitLargeHistory({ bytes, parts: [file], design: { settings: [], index: { model: null } } })
  return readers => {
    const own = [...new Set(readers.flatMap(listStations).map(plainName))].flatMap(name => tables.get(name) ?? [])
    // With a column for each station, the rows are rewritten: a rehearsal would not read what operators do.
    if (!own[0]?.column) return null
    return joinBytes([comments, ...own.flatMap(({ pieces }, n) => pieces.slice(n === 0 ? 0 : 1))])
  }
}
