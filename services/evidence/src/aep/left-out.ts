import type { Hex } from '@nexus/kit/canonical'
import { parse } from '../../../../oracles/sources/stations/v2/parse.ts'
import { isMeterMetric } from '../../../../oracles/sources/stations/v5/meters.ts'
import { parse as parseMeter } from '../../../../oracles/sources/stations/v6/parse.ts'
import { parseGauges } from '../../../../oracles/sources/variables/gauges.ts'
import { findSignedDataset } from '../packs/feed-sources.ts'
import { forkOf } from '../stations/records/fork.ts'
import { parseRecords } from '../stations/records/history.ts'
import type { OpenedPack } from './pack.ts'

/** A station without which the value of a day was computed. */
export interface LeftOutStation {
  site: Hex
  /** YYYY-MM-DD */
  date: string
  reason: keyof typeof LEFT_OUT
  /** All loggers that it ever had. */
  devices: readonly Hex[]
}

export const LEFT_OUT = {
  disagreed: 'it disagreed with its neighbours',
  forked: 'its device signed two histories',
} as const

/** The stations that evidence left out. Other feeds than those of signed readings have none. */
export function stationsLeftOut({ files, documents }: Pick<OpenedPack, 'files' | 'documents'>): LeftOutStation[] {
  const { feed } = documents['claims.json']
  return [...files].flatMap(([file, bytes]) => {
    const dataset = file.startsWith('inputs/') && findSignedDataset(feed, file)
    if (!dataset) return []
    const { part, options } = dataset
    const read = part !== undefined ? parseGauges : isMeterMetric(options['metric']) ? parseMeter : parse
    const stations = new Map(parseRecords(bytes).stations.map(station => [`${station.site}`, station]))
    return read(bytes, options).observations.flatMap(({ time: date, attributes }) =>
      `${attributes['leftOut'] ?? ''}`.split(',').flatMap((name): LeftOutStation[] => {
        const station = stations.get(name)
        if (!station) return []
        const devices = station.keys.map(({ device }) => device)
        return [{ site: station.site, date, reason: forkOf(station) ? 'forked' : 'disagreed', devices }]
      }),
    )
  })
}
