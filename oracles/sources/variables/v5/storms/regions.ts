/** The storm's own wind while its centre is in a region. */
import { type Place, waysBetween } from '../../../../models/storm-pressure/v2/place.ts'
import type { Region } from '../../../../models/storm-pressure/v2/region.ts'
import { along, distanceKm, minDistanceKm } from './sphere.ts'
import { type Fix, type Passage, windBetween } from './track.ts'

const HOUR_MS = 3_600_000
/** Some services report places every 3 hours and winds every 6, and one of them may be missing. */
const MAX_BETWEEN_MS = 12 * HOUR_MS
/** Before the first and after the last wind of a storm, that one counts for so long. */
const MAX_BEYOND_MS = 6 * HOUR_MS
/** So many steps find a share of a way to less than a metre. */
const SEARCH_STEPS = 40

/** The region within a distance of a place. A way between two fixes is short, so it comes nearest once, and is inside in one piece. */
export const circleAround =
  (centre: Place, radiusKm: number): Region =>
  (a, b) => {
    if (minDistanceKm(a, b, centre, radiusKm) > radiusKm) return []
    const kmAt = (share: number) => distanceKm(along(a, b, share), centre)
    let [low, high] = [0, 1]
    for (let n = 0; n < SEARCH_STEPS; n++) {
      const third = (high - low) / 3
      if (kmAt(low + third) < kmAt(high - third)) high -= third
      else low += third
    }
    const nearest = [low, 0, 1].find(share => kmAt(share) <= radiusKm)
    if (nearest === undefined) return []
    function edgeTowards(end: number, start: number): number {
      if (kmAt(end) <= radiusKm) return end
      let [inside, outside] = [start, end]
      for (let n = 0; n < SEARCH_STEPS; n++) {
        const middle = (inside + outside) / 2
        if (kmAt(middle) <= radiusKm) inside = middle
        else outside = middle
      }
      return inside
    }
    return [{ from: edgeTowards(0, nearest), to: edgeTowards(1, nearest) }]
  }

/** The highest wind of one storm while its centre is in a region. It is null if the centre never is. */
export function passageInRegion(reported: readonly Fix[], region: Region): Passage | null {
  const fixes = reported.some(({ wind }) => wind === null) ? bridgeShortGaps(reported) : reported
  const passage = { arrivalMs: Infinity, wind: 0, isKnown: true }
  for (const [n, a] of fixes.entries()) {
    const b = fixes[n + 1] ?? a
    for (const way of waysBetween(a, b))
      for (const at of region(way.a, way.b).flatMap(({ from, to }) => [from, to])) {
        const share = way.from + (way.to - way.from) * at
        const wind = windBetween(a, b, share)
        passage.arrivalMs = Math.min(passage.arrivalMs, a.ms + Math.floor((b.ms - a.ms) * share))
        if (wind === null) passage.isKnown = false
        else passage.wind = Math.max(passage.wind, wind)
      }
  }
  return passage.arrivalMs === Infinity ? null : passage
}

function bridgeShortGaps(fixes: readonly Fix[]): Fix[] {
  const known = fixes.filter(({ wind }) => wind !== null)
  let next = 0
  return fixes.map(fix => {
    if (fix.wind !== null) return fix
    while ((known[next]?.ms ?? Infinity) < fix.ms) next++
    const [before, after] = [known[next - 1], known[next]]
    if (before && after) {
      const gapMs = after.ms - before.ms
      return gapMs > MAX_BETWEEN_MS ? fix : { ...fix, wind: windBetween(before, after, (fix.ms - before.ms) / gapMs) }
    }
    const only = before ?? after
    return only && Math.abs(only.ms - fix.ms) <= MAX_BEYOND_MS ? { ...fix, wind: only.wind } : fix
  })
}
