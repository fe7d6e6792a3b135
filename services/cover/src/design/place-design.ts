/** A design at each of its places. */
import { TRACKS } from '@nexus/evidence/packs/named-sources'
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Design, DesignPlace } from './design.ts'
import { EDGES } from './region-schema.ts'
import { canBeTracks, listSharedRegion, PRESSURE_MODEL, QUAKE_MODEL, readsEvents, TRACK_REGION } from './regions.ts'

/** The design as it holds at one of its places. */
export function designAt(design: Design, { name, phases, limit, region }: DesignPlace): Design {
  const own = { ...design, name, phases, limit }
  if (region === undefined) return own
  const { sheet, adapter } = design
  const isReplaced = (key: string) => TRACK_REGION.includes(key) || key in region
  const settings = design.settings.filter(text => !isReplaced(text.replace(/=.*/s, '')))
  if (sheet === undefined)
    return { ...own, region, settings: [...settings, ...Object.entries(region).map(entry => entry.join('='))] }
  const variables = Object.entries(sheet.variables).map(([key, variable]) => {
    if (!canBeTracks(variable, adapter)) return [key, variable]
    const others = Object.entries(variable.settings ?? {}).filter(([setting]) => !isReplaced(setting))
    return [key, { ...variable, format: TRACKS, settings: { ...Object.fromEntries(others), ...region } }]
  })
  return { ...own, region, settings, sheet: { ...sheet, variables: Object.fromEntries(variables) } }
}

/**
 * Finds places that have their own coordinates, but would be paid for the same events. Reading a design does not refuse them, because a
 * stored certificate must still be repeated.
 */
export function findSharedEvents({
  index,
  sheet,
  written,
  places,
  station,
}: Design): { problem: string; remedy: string } | null {
  const design = { model: index.model, variables: sheet?.variables ?? {}, written }
  if (!readsEvents(design) || !Array.isArray(written.places)) return null
  const listed = written.places
  const located = places.flatMap((place, n) => {
    const coordinates = listed[n]?.coordinates
    return coordinates && place.region === undefined ? { ...place, at: Object.values(coordinates).join() } : []
  })
  const shared = listSharedRegion(design).join(', ')
  const [first] = located
  if (first && shared !== '')
    return {
      problem: `${first.name} has only coordinates, so it would be measured in the design's one region (${shared}), wherever it is`,
      remedy: adviseOnRegions(index.model, shared),
    }
  if (station !== null) return null
  for (const [one, ...others] of Map.groupBy(located, place => plainName(place.station)).values()) {
    const other = others.find(({ at }) => at !== one?.at)
    if (one && other)
      return {
        problem: `${one.name} and ${other.name} would both be paid for all events in ${one.station}`,
        remedy: `If it has storm tracks, add "format": "${TRACKS}" to the variable. If not, give each place its own file, or its station in the design's file`,
      }
  }
  return null
}

/** @throws NexusError `shared-region` */
export function requireOwnEvents(design: Design): void {
  const shared = findSharedEvents(design)
  if (shared) throw inputError('shared-region', `${shared.problem}. ${shared.remedy}`)
}

function adviseOnRegions(model: string | null, shared: string): string {
  const remove = `remove ${shared} from the design's settings`
  if (model === QUAKE_MODEL)
    return `Either give each place its own radiusKm, or ${remove}, so that its radiusKm counts around each place`
  if (model === PRESSURE_MODEL)
    return `Either give each place its own ${EDGES.join(', ')}, or remove the places' coordinates, so that all share that region`
  return `Either give each place its own box (${EDGES.join(', ')}), radiusKm or points, or ${remove} and write "format": "${TRACKS}", so that each place has the wind at its lat and lon`
}
