/// <reference path="../pictures/maps.d.ts" />
import type { FeedSpec } from '@nexus/kit/feed'
import { kmFrom, type Point, tilesAround } from '../pictures/geometry.ts'

interface City extends Point {
  name: string
  country: string
}

/** Beyond this distance, a city says nothing about a place. */
const MAX_KM = 250

const cities = new Map<string, City>()

/** The point that a feed measures around; null where it has none. */
export function pointOf({ params, source }: FeedSpec): Point | null {
  const { lat, lon } = { ...source.options, ...params }
  const point = { lat: Number(lat ?? Number.NaN), lon: Number(lon ?? Number.NaN) }
  return Math.abs(point.lat) <= 90 && Math.abs(point.lon) <= 360 ? point : null
}

/** Makes cities known. @param table lines as in `dapp/cities.ts` */
export function addCities(table: string): void {
  for (const [country = '', ...all] of table.split('\n').map(line => line.split(';')))
    for (const city of all) {
      const [name = '', lat, lon] = city.split(',')
      cities.set(city, { name, country, lat: Number(lat), lon: Number(lon) })
    }
}

/** Loads the names of the cities around a feed. Without them its place is shown by its numbers. */
export const loadPlaces = (feed: FeedSpec): Promise<void> => loadCities(pointOf(feed))

export async function loadCities(point: Point | null): Promise<void> {
  if (!point) return
  try {
    const { tiles } = await import('map:cities')
    await Promise.all(tilesAround(point, MAX_KM).map(({ name }) => tiles[name]?.().then(({ text }) => addCities(text))))
  } catch {
    // the page can do without
  }
}

/** The nearest first. */
export function citiesNear(point: Point, maxKm = MAX_KM): City[] {
  const all = [...cities.values()].map(city => {
    const { east, north } = kmFrom(point, city)
    return { city, km: Math.hypot(east, north) }
  })
  return all
    .filter(({ km }) => km <= maxKm)
    .sort((a, b) => a.km - b.km)
    .map(({ city }) => city)
}

/** The nearest large city and its country, in the reader's language; else the latitude and longitude. Null for feeds without a place. */
export function placeOf(locale: string, feed: FeedSpec): string | null {
  const point = pointOf(feed)
  if (!point) return null
  const { lat, lon } = point
  const [first] = citiesNear(point)
  if (!first) return `\u2066${lat}°, ${lon}°\u2069`
  return `${first.name} (${new Intl.DisplayNames(locale, { type: 'region' }).of(first.country)})`
}
