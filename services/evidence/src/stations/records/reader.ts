import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import type { StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import type { ReadStations } from '../../packs/fetch.ts'
import { forkOf } from './fork.ts'
import type { RecordsWindow } from './history.ts'
import { metricOf, obtainRecords, PATIENCE_SECONDS, type RecordsDeps, recordsBytes } from './obtain.ts'
import { type SharingDeps, withRecords, withRecordsOfOthers } from './share.ts'

/** Records that an operator has obtained so far, by feed and window. */
export interface HeldRecords {
  read(feedId: Hex, window: RecordsWindow): StationRecords | undefined
  keep(feedId: Hex, window: RecordsWindow, bytes: Uint8Array): Promise<void>
}

export interface ReaderDeps extends Omit<RecordsDeps, 'receivers'> {
  sharing: SharingDeps
  /** Of an operator. Whoever makes packs has none: it takes in all that it is shown. */
  held?: HeldRecords
}

/**
 * How a service with a chain obtains the input of a feed of stations. The register is the one that the feed names.
 *
 * INV-DEV-11: an operator's first look after the time for late readings is its last. What it is shown later does not count against a pack,
 * so an owner cannot hold up an index by showing one more reading each time.
 */
export const stationReader =
  ({ client, fromBlock, warn = () => {}, sharing, held }: ReaderDeps): ReadStations =>
  async (feed, { from, to }, receivers) => {
    const { register, sites, metric } = feed.source.options // the schema of the source has checked their form
    const [feedId, window] = [feedIdOf(feed), { from, to }]
    const isLast = ({ asOf }: StationRecords) => asOf >= to + PATIENCE_SECONDS
    const before = held?.read(feedId, window)
    const isClosed = before !== undefined && isLast(before)
    const found = await obtainRecords(
      { client, fromBlock, receivers: isClosed ? [] : receivers, warn },
      {
        register: String(register) as Hex,
        sites: String(sites).split(',') as Hex[],
        metric: metricOf(String(metric)),
        window,
      },
    )
    const known = before ? withRecords(found, before, ({ message }) => warn(`stored records: ${message}`)) : found
    if (isClosed) return recordsBytes(known)
    const records = await withRecordsOfOthers(sharing, feedId, known)
    const bytes = recordsBytes(records)
    // an operator without a network has not looked
    const hasLooked = records.stations.some(station => station.batches.length > 0 || forkOf(station))
    if (hasLooked) await held?.keep(feedId, window, bytes)
    return bytes
  }
