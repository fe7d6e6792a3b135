/** Designs whose storms operators read from a publisher of tracks. */

import { bindSource, type NamedSource, TRACKS } from '@nexus/evidence/packs/named-sources'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { isBDeck, isHurdat2 } from '../../../../oracles/sources/variables/v5/storms/nhc.ts'
import type { WrittenDesign } from './schema.ts'

const USE_WIND = byInput('use', 'template', ' storm-wind')

/** Gives a drafted design the feed of a publisher of tracks. Its own history still gives the price. @throws NexusError `wrong-source`, `bad-param` */
export function withTrackFeed(source: NamedSource, { name, ...design }: WrittenDesign): WrittenDesign {
  const [variable, ...others] = Object.entries(design.variables ?? {})
  if (variable === undefined || others.length > 0 || variable[1].calendar !== 'event' || variable[0] !== 'wind')
    throw refusal('wrong-source', `${source.id} gives only the wind of storms`, {}, [USE_WIND])
  const { finalAfterDays, ...settings } = design.settings ?? {}
  const choices = finalAfterDays === undefined ? {} : { finalAfterDays: `${finalAfterDays}` }
  bindSource(source, choices)
  return {
    name,
    source: source.title.replace(/:.*/, ''),
    feed: { source: source.id, ...choices },
    ...design,
    ...(design.settings && { settings }),
    variables: { wind: { ...variable[1], format: TRACKS } },
  }
}

const FIRST_LINE_BYTES = 1_000

/** The index of pressures reads only tables with a header. @throws NexusError `wrong-format` */
export function refuseNhcFormat(file: string, bytes: Uint8Array): void {
  const start = new TextDecoder().decode(bytes.subarray(0, FIRST_LINE_BYTES))
  const format = isHurdat2(start) ? 'HURDAT2' : isBDeck(start) ? 'a b-deck' : null
  if (format === null) return
  throw refusal(
    'wrong-format',
    `${file} is ${format} of the National Hurricane Center, of which winds are read, but no pressures`,
    {},
    [USE_WIND],
  )
}
