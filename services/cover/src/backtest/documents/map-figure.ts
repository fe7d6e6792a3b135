import { html, type Markup } from '@nexus/kit/markup'
import { basisRisk } from '../basis-risk.ts'
import { moneyText } from '../money.ts'
import { type Place, percent } from '../report.ts'
import { findSiteCentre } from '../storms.ts'
import { basisRiskText } from './basis-risk.ts'
import { type MapPlace, type Outlines, placesMap } from './map.ts'
import { listMapTracks } from './storm-sections.ts'

/** The places of a back-test on a map, with the storms that paid. */
export function mapFigure(places: readonly Place[], outlines: Outlines | null): Markup {
  const located = places.flatMap(({ name, report, ...place }): MapPlace[] => {
    const coordinates = place.coordinates ?? (report?.storms && findSiteCentre(report))
    if (coordinates === undefined) return []
    if (report === null || report.counted === 0) return [{ ...coordinates, name, share: null, text: 'no result' }]
    const { expectedLoss, design, losses } = report
    const risk = losses === null ? '' : `. ${basisRiskText(basisRisk([losses]))}`
    const text = `expected loss ${moneyText(expectedLoss.assets, design.limit)}, ${percent(expectedLoss.share)} of the limit${risk}`
    return [{ ...coordinates, name, share: expectedLoss.share, text }]
  })
  if (located.length === 0)
    return html`<p class="kind">There is no map, because the table of places or of measurements has no columns lat and lon.</p>`
  const tracks = listMapTracks(places.flatMap(({ report }) => report ?? []))
  const { svg, isOutlined } = placesMap(located, outlines, tracks)
  const others = places.length - located.length
  const caption = [
    'Expected loss of each place, as a share of its limit.',
    ...(tracks.length === 0 ? [] : ['Lines: the storms that paid. Point at one to see its claims.']),
    ...(others === 0 ? [] : [`Not shown, without coordinates: ${others} ${others === 1 ? 'place' : 'places'}.`]),
    ...(isOutlined ? ['Coasts and borders are approximate (Natural Earth).'] : []),
  ]
  return html`<figure><div class="plot" tabindex="0" role="group" aria-label="Map">${svg}</div><figcaption>${caption.join(' ')}</figcaption></figure>`
}
