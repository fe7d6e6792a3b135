/** Warns where the wind at one point stands for a whole country that is wider than a storm's strongest winds. */
import { plainName } from '@nexus/kit/tables/dialect'
import type { Design } from '../design/design.ts'

/** The ISO 3166 codes of the countries and territories whose people live within some 100 km of each other. */
const SMALL =
  'AD AG AI AS AW BB BH BL BM CC CW CX DM GD GG GI GP GU HK IM JE KN KY LC LI LU MC MF MO MP MQ MS MT MU NF NR NU PN RE SG SM SX VA VC VG VI YT'
const LANGUAGES = ['en', 'es', 'fr', 'pt']

let largeCountries: ReadonlySet<string> | undefined

function listLargeCountries(): Set<string> {
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
  const codes = letters.flatMap(first => letters.map(second => first + second)).filter(code => !SMALL.includes(code))
  return new Set(
    LANGUAGES.flatMap(language => {
      const names = new Intl.DisplayNames(language, { type: 'region', fallback: 'none' })
      return codes.flatMap(code => names.of(code) ?? []).map(plainName)
    }),
  )
}

/** A place is known as a country only by its name, because a point near a coast can as well stand for one port. */
export function warnOfOnePoint({ name, place, places, sheet, settings }: Design): string[] {
  const stated = settings.find(text => text.startsWith('points='))
  const points = Object.values(sheet?.variables ?? {}).flatMap(one => one.settings?.['points'] ?? stated ?? [])
  if (points.length === 0 || points.some(text => `${text}`.includes(','))) return []
  const country = places.length > 0 ? name : (place ?? name)
  largeCountries ??= listLargeCountries()
  if (!largeCountries.has(plainName(country).replace(/^the /, ''))) return []
  return [
    `Warning: one point stands for all of ${country}, so a storm can wreck another part of it and pay nothing. List up to 16 "points" for it`,
  ]
}
