import type { Hex } from '@nexus/kit/canonical'
import { parse } from '../../../../oracles/sources/stations/v2/parse.ts'
import { isMeterMetric } from '../../../../oracles/sources/stations/v5/meters.ts'
import { parse as parseMeter } from '../../../../oracles/sources/stations/v6/parse.ts'
import { forkOf } from '../stations/records/fork.ts'
import { parseRecords } from '../stations/records/history.ts'
import { SIGNED_SOURCE } from './eql.ts'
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
  const { adapter, options } = documents['claims.json'].feed.source
  if (adapter !== SIGNED_SOURCE) return []
  const inputs = [...files].filter(([name]) => name.startsWith('inputs/')).map(([, bytes]) => bytes)
  const read = isMeterMetric(options['metric']) ? parseMeter : parse
  return inputs.flatMap(bytes => {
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
