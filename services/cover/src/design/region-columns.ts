/** Reads the box, circle or points of a place from its row in a table of places. */
import { EDGES, REGION_FORMS, type Region, regionSchema } from './region-schema.ts'

const RADIUS = /^radius[ _]?(?:km|\(km\))$/
/** Names that say where a cover is, but that no cover reads. */
const UNUSED =
  /^(?:radius|circle|b?box|bounds|polygon|gate|geometry|wkt)(?![a-z])|^(?:south|north|west|east)(?:ern)?(?:[ _](?:edge|bound|limit|lat|lon)| ?\()|^(?:(?:min|max)[ _]?(?:lat|lon|x|y)|(?:lat|lon|x|y)[ _]?(?:min|max))(?:g?itude)?$/
/** These often hold something else, such as hectares, so only their cells show whether they place the cover. */
const UNUSED_WITH_DEGREES = /^(?:area|region|point|coordinates)$/
const PAIR = /\d\.\d+[ ,;]+-?\d+\.\d/

const toNumber = (text: string): number => (/^-?\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : NaN)

/**
 * @param row the cells that are not empty, by the plain name of their column
 * @param hasEvents whether the design reads events. If not, only a whole region counts, since `north` can mean something else
 */
export function readRegionCells(
  row: ReadonlyMap<string, string>,
  hasEvents: boolean,
  refuse: (problem: string) => Error,
): Region | undefined {
  const radius = [...row].find(([name]) => RADIUS.test(name))?.[1]
  const points = row.get('points')
  const box = Object.fromEntries(EDGES.map(edge => [edge, toNumber(row.get(edge) ?? '')]))
  const given = [
    EDGES.some(edge => row.has(edge)) && { form: REGION_FORMS.box, region: regionSchema.safeParse(box).data },
    radius !== undefined && {
      form: REGION_FORMS.circle,
      // 1,200 can mean thousands.
      region: /,\d{3}$/.test(radius) ? undefined : regionSchema.safeParse({ radiusKm: toNumber(radius) }).data,
    },
    points !== undefined && { form: REGION_FORMS.points, region: regionSchema.safeParse({ points }).data },
  ].filter(one => one !== false)
  if (!hasEvents) return given.find(({ region }) => region)?.region
  const [unused] =
    [...row].find(
      ([name, cell]) =>
        (UNUSED.test(name) && !RADIUS.test(name)) || (UNUSED_WITH_DEGREES.test(name) && PAIR.test(cell)),
    ) ?? []
  if (unused !== undefined)
    throw refuse(
      `the column "${unused}" would not place the cover: use ${EDGES.join(', ')}, or radiusKm, or points, or remove it`,
    )
  const [first, second] = given
  if (second) throw refuse('a place has one region: write a box, radiusKm or points, and leave the others empty')
  if (first && !first.region) throw refuse(`write ${first.form}`)
  return first?.region
}
