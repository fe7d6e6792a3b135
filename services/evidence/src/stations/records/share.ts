import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import type { Transport } from '@nexus/runtime/http/transport'
import type { StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import { MAX_INPUT_BYTES } from '../../packs/limits.ts'
import { parseRecords, type RecordsWindow } from './history.ts'
import { joinReadings } from './join.ts'

/** Where operators show each other the records that they have obtained. */
export const recordsPath = (feedId: Hex, { from, to }: RecordsWindow): string => `/records/${feedId}/${from}/${to}`

export interface SharingDeps {
  transport: Transport
  /** URLs of relayers. They may be hostile: what they show is bounded and checked. */
  relayers: readonly string[]
  /** Told why something that a relayer showed does not count. */
  onRefused: (relayer: string, error: NexusError) => void
}

const TIMEOUT_MS = 10_000
/** The relayer is down or has nothing: that is no refusal. */
const NO_ANSWER: ReadonlySet<string> = new Set(['peer-unreachable', 'peer-timeout'])

/** Adds what other operators were shown. It asks one after the other, so only one large answer is in memory. */
export async function withRecordsOfOthers(
  { transport, relayers, onRefused }: SharingDeps,
  feedId: Hex,
  own: StationRecords,
): Promise<StationRecords> {
  let records = own
  for (const relayer of relayers)
    try {
      const url = `${relayer.replace(/\/+$/, '')}${recordsPath(feedId, own)}`
      const answer = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: MAX_INPUT_BYTES })
      if (answer.status === 200)
        records = withRecords(records, parseRecords(answer.bytes), error => onRefused(relayer, error))
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      if (!NO_ANSWER.has(error.code)) onRefused(relayer, error)
    }
  return records
}

/** Adds the readings in other records of the same stations. If one of a station is wrong, none of this station's counts. */
export function withRecords(
  own: StationRecords,
  others: StationRecords,
  onRefused: (error: NexusError) => void,
): StationRecords {
  const stations = own.stations.map(mine => {
    const theirs = others.stations.find(({ site }) => site === mine.site)
    try {
      return theirs === undefined ? mine : joinReadings(mine, theirs, own)
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      onRefused(error)
      return mine
    }
  })
  return { ...own, stations }
}
