import { basename } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Place } from './grid.ts'
import type { Polygon } from './polygons.ts'

interface Feature {
  properties?: Record<string, unknown> | null
  geometry?: { type?: string; coordinates?: unknown } | null
}

/** The points and areas of a GeoJSON file, each with a name of its own. @throws NexusError `bad-area`, `which-name` */
export function readFeatures(
  text: string,
  file: string,
  nameField: string | null,
): { name: string; shape: Place | Polygon[] }[] {
  const bad = (what: string) => inputError('bad-area', `${file}: ${what}`, { file })
  let json: ({ type?: string; features?: (Feature | null)[] } & Feature) | null
  try {
    json = JSON.parse(text)
  } catch (cause) {
    throw inputError('bad-area', `${file} is not JSON: ${(cause as Error).message}`, { file }, cause)
  }
  const listed = json?.features ?? (json?.type === 'Feature' ? [json] : [{ geometry: json }])
  if (!Array.isArray(listed) || listed.length === 0) throw bad('it has no areas')
  const features = listed.map((feature): Feature => feature ?? {})
  const names = featureNames(features, file, nameField)
  return features.map(({ geometry }, n) => {
    const name = names[n] ?? ''
    const { type, coordinates } = geometry ?? {}
    const depth = type === 'Point' ? 0 : type === 'Polygon' ? 2 : type === 'MultiPolygon' ? 3 : null
    if (depth === null) throw bad(`${name} is a ${type ?? 'nothing'}, expected a Point, Polygon or MultiPolygon`)
    if (!hasDegrees(coordinates, depth))
      throw bad(`${name} has no coordinates in degrees: export the file in WGS 84 (EPSG:4326)`)
    // hasDegrees has checked the nesting
    if (type !== 'Point') return { name, shape: (type === 'Polygon' ? [coordinates] : coordinates) as Polygon[] }
    const [lon = 0, lat = 0] = coordinates as number[]
    return { name, shape: { lat, lon } }
  })
}

function hasDegrees(value: unknown, depth: number): boolean {
  if (!Array.isArray(value) || value.length === 0) return false
  if (depth > 0) return value.every(part => hasDegrees(part, depth - 1))
  const [lon, lat] = value
  return typeof lon === 'number' && typeof lat === 'number' && Math.abs(lon) <= 360 && Math.abs(lat) <= 90
}

/** Levels of administration: GADM has `NAME_2`, the UN's files `ADM2_EN` or `admin2Name`. */
const LEVEL = /^(?:name_(\d)|adm(?:in)?(\d)_?(?:en|fr|es|pt|name(?:_[a-z]{2})?))$/i
const levelOf = (key: string): number => {
  const [, gadm, un] = LEVEL.exec(key) ?? []
  return Number(gadm ?? un ?? -1)
}
const NAMES = [/^(?:name|shapename)$/i, LEVEL, /^district(?:_?name)?$/i, /name/i]

function featureNames(features: readonly Feature[], file: string, nameField: string | null): readonly string[] {
  const valuesOf = (key: string) =>
    features.map(({ properties }) => {
      const value = properties?.[key]
      return typeof value === 'string' || typeof value === 'number' ? `${value}`.replace(/\s+/g, ' ').trim() : ''
    })
  const keys = [...new Set(features.flatMap(({ properties }) => Object.keys(properties ?? {})))]
  const complete = keys.filter(key => !valuesOf(key).includes(''))
  const isUnique = (names: readonly string[]) => new Set(names.map(plainName)).size === names.length
  const ask = (problem: string) => {
    const choices = complete.filter(key => isUnique(valuesOf(key)))
    if (choices.length === 0)
      return refusal('which-name', `${file}: ${problem}: give each area a name`, { file, choices })
    return refusal('which-name', `${file}: ${problem}`, { file, choices }, [
      byInput('add', 'nameField', ` with one of: ${choices.join(', ')}`),
    ])
  }
  const finestFirst = keys.filter(key => valuesOf(key).some(Boolean)).sort((a, b) => levelOf(b) - levelOf(a))
  const key = nameField ?? NAMES.flatMap(pattern => finestFirst.filter(one => pattern.test(one)))[0]
  if (key !== undefined && !complete.includes(key)) throw ask(`not every area has "${key}"`)
  if (key === undefined) {
    const id = complete.find(one => /^id$/i.test(one))
    if (id !== undefined) return valuesOf(id)
    return features.map((_, n) => (features.length === 1 ? basename(file).replace(/\.[^.]*$/, '') : `area ${n + 1}`))
  }
  const names = valuesOf(key)
  if (isUnique(names)) return names
  // two provinces can each have a district "Central"
  const parent = finestFirst.find(one => levelOf(one) >= 0 && levelOf(one) === levelOf(key) - 1)
  const parents = parent === undefined ? [] : valuesOf(parent)
  const plain = names.map(plainName)
  const isShared = (n: number) => plain.indexOf(plain[n] ?? '') !== plain.lastIndexOf(plain[n] ?? '')
  const qualified = names.map((name, n) => (parent !== undefined && isShared(n) ? `${name} (${parents[n]})` : name))
  if (isUnique(qualified)) return qualified
  throw ask(`several areas have the same "${key}"`)
}
