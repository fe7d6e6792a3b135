/** Invented daily weather for any place. The same place, day and outlook always give the same value. */
import { hash } from 'node:crypto'

/** `wetDays` and `depth` multiply the usual chance and amount of rain. */
export const OUTLOOKS = {
  usual: { wetDays: 1, depth: 1, warmerBy: 0 },
  dry: { wetDays: 0.4, depth: 1, warmerBy: 6 },
  wet: { wetDays: 1.8, depth: 2.5, warmerBy: -4 },
}
export type Outlook = keyof typeof OUTLOOKS

export const isOutlook = (text: string): text is Outlook => Object.hasOwn(OUTLOOKS, text)

/** Two rainy seasons, as in East Africa. */
const WET_DAYS_BY_MONTH = [0.25, 0.25, 0.45, 0.5, 0.45, 0.25, 0.2, 0.2, 0.25, 0.4, 0.45, 0.4]
const MEAN_SHOWER_MM = 13

/** From 0 to below 1. */
const draw = (...keys: string[]): number => hash('sha256', keys.join(), 'buffer').readUInt32BE() / 2 ** 32

/** @param day such as 2027-03-15. All places share wet and dry years */
export function inventWeather(place: string, day: string, outlook: Outlook) {
  const { wetDays, depth, warmerBy } = OUTLOOKS[outlook]
  const wetness = 0.6 + 0.8 * draw(day.slice(0, 4))
  const isWet = draw(place, day) < (WET_DAYS_BY_MONTH[Number(day.slice(5, 7)) - 1] ?? 0) * wetness * wetDays
  const strength = draw(place, day, 'strength')
  const meanCelsius = (isWet ? 24 : 27) + 6 * strength - 4 * wetness + warmerBy
  return {
    rainMm: isWet ? -MEAN_SHOWER_MM * depth * Math.log(1 - strength) : 0,
    meanCelsius,
    maxCelsius: meanCelsius + 6,
    minCelsius: meanCelsius - 6,
    windMetresPerSecond: 1 + 6 * strength * depth,
    sunMegajoules: (isWet ? 10 : 19) + 7 * strength,
  }
}
export type Weather = ReturnType<typeof inventWeather>
