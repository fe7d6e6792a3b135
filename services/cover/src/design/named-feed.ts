/** The feed of a design whose values operators get from a named source. */

import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import {
  type BoundSource,
  bindSource,
  type Datasets,
  isTrackSource,
  type NamedSource,
  namedSource,
} from '@nexus/evidence/packs/named-sources'
import { MAX_WAIT_DAYS } from '@nexus/evidence/packs/revisions'
import { inputError } from '@nexus/kit/errors'
import { EXPRESSION } from '../sheet/schema.ts'
import type { Design } from './design.ts'
import type { WrittenFeed } from './schema.ts'

const SERIES = 'series'
/** What the models of daily values read. Any other reads no series. */
const DAILY_UNITS: Readonly<Record<string, string>> = {
  'rain-sum': 'mm',
  'rain-sum-extreme': 'mm',
  'rain-after-start': 'mm',
  'dry-spell': 'mm',
  'hot-days': '°C',
  'river-level': 'm',
}

interface Point {
  latitude: number
  longitude: number
}

/** What a design computes, and in which unit it reads its history. */
interface Reading {
  model: string | null
  unit: string | null
}

/** Binds a source to a place, and checks that the index can be computed from it. @throws NexusError `bad-param`, `unknown-source`, `wrong-source` */
export function bindFeed(
  catalogue: Datasets,
  { source: name, ...choices }: WrittenFeed,
  point: Point | undefined,
  reading: Reading,
): BoundSource & { adapter: string } {
  const source = namedSource(catalogue, name)
  const refuse = (problem: string) => inputError('wrong-source', problem, { source: name })
  if (isTrackSource(source) && reading.model !== EXPRESSION)
    throw refuse(`${name} gives only the wind of storms, for a term sheet such as the template storm-wind`)
  if (!isTrackSource(source) && (source.adapter !== SERIES || source.options['address'] === undefined))
    throw refuse(`${name} is a grid, of which operators cut a table: remove feed from the design`)
  const isPoint = takesPoint(catalogue, name)
  if (isPoint && point === undefined) throw refuse(`${name} needs the coordinates of the place`)
  const degrees = (value: number) => `${Number(value.toFixed(6))}`
  const at = isPoint && point ? { latitude: degrees(point.latitude), longitude: degrees(point.longitude) } : {}
  const bound = bindSource(source, { ...choices, ...at })
  const what = `${bound.choices['variable']} of ${name}`
  if (bound.variable.forecast)
    throw refuse(`${what} lies ahead, so it suits a plan and no cover: see \`nexus plan new\``)
  const model = reading.model ?? 'rain-sum'
  // An expression converts the unit, and checks the calendar itself.
  const unit =
    model === EXPRESSION ? (bound.options['unit'] ?? null) : model === SERIES ? reading.unit : DAILY_UNITS[model]
  if (unit === undefined) throw refuse(`the index ${model} cannot be computed from ${name}`)
  if (model !== SERIES && model !== EXPRESSION && (bound.variable.step ?? source.service.step) !== 'day')
    throw refuse(`the index ${model} needs one value a day, which ${name} does not give: use the index series`)
  if (model !== EXPRESSION && unit !== bound.options['unit'])
    throw refuse(`${what} is in ${bound.options['unit']}, and the design reads its history in ${unit ?? 'no unit'}`)
  const { delayDays } = source.service
  if (delayDays + Number(bound.options['finalAfterDays'] ?? 0) > MAX_WAIT_DAYS)
    throw refuse(
      `evidence on ${name} would come too late to pay: use at most finalAfterDays=${MAX_WAIT_DAYS - delayDays}`,
    )
  return { ...bound, adapter: source.adapter }
}

/** As the wording names it. */
export function describeFeed({ title }: NamedSource, { variable, choices }: BoundSource, isSeveral: boolean): string {
  const hidden = ['variable', 'finalAfterDays', 'dataset', 'resource', ...(isSeveral ? ['latitude', 'longitude'] : [])]
  const chosen = Object.entries(choices).filter(([name]) => !hidden.includes(name))
  const describe = ([name, value]: (typeof chosen)[number]) =>
    name === 'absent' && value === '0' ? 'a period without a report counts as 0' : `${name} ${value}`
  return `${title.split(':')[0]} (${[variable.title, ...chosen.map(describe)].join('; ')})`
}

/** Whether a source has values for any latitude and longitude. */
export const takesPoint = (catalogue: Datasets, name: string): boolean =>
  Object.hasOwn(namedSource(catalogue, name).service.choices, 'latitude')

/** Null for a design without `feed`. @param design of one place, as its back-test has it */
export function feedOfDesign(catalogue: Catalogue, { name, written, index }: Design) {
  const { feed, places, settings = {} } = written
  if (feed === undefined) return null
  const isOneOfMany = places !== undefined || name !== written.name
  const listed = Array.isArray(places) ? places.find(place => place.name === name) : undefined
  const point = isOneOfMany ? listed?.coordinates : written.coordinates
  const source = `${feed.source}`
  // Tracks are the same for all places. Each has its own site in them.
  const needsPoint = isOneOfMany && !isTrackSource(namedSource(catalogue, source))
  if (needsPoint && (point === undefined || !takesPoint(catalogue, source)))
    throw inputError(
      'wrong-source',
      `${name} would be measured by the same feed as other places: give each place its coordinates, or a design of its own`,
    )
  const unit = settings['unit'] === undefined ? null : `${settings['unit']}`
  const texts = Object.fromEntries(Object.entries(feed).map(([key, value]) => [key, `${value}`]))
  return bindFeed(catalogue, { ...texts, source }, point, { model: index.model, unit })
}
