/** States where a storm must pass, and which wind counts, so that nobody takes it for the wind at an instrument. */

import { TRACKS } from '@nexus/evidence/packs/named-sources'
import type { Params } from '@nexus/kit/observation'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import type { Report } from '../backtest/report.ts'
import { type Language, lookUp, numberText, quantityText, quote } from './language.ts'
import { STORM_WORDS } from './words/storms.ts'

type Priced = Pick<Report, 'design' | 'readers' | 'understood'>

/** How the reader names the formats whose winds are means of 1 minute. */
const OF_ONE_MINUTE = /\b(?:HURDAT2|b-deck|USA_WIND) in kn\b/i

export const stormSentence = (
  language: Language,
  key: keyof (typeof STORM_WORDS)['en'],
  values: Readonly<Record<string, string>> = {},
): string => fillPlaceholders(STORM_WORDS[language][key], values)

/** The variables that are read from tracks, with the options of their readers. */
export const listTrackVariables = ({ design, readers = {} }: Omit<Priced, 'understood'>): [string, Params][] =>
  Object.entries(readers).flatMap(([name, { adapter, options }]) =>
    adapter === TRACKS && lookUp(design.sheet?.variables ?? {}, name) ? [[name, options]] : [],
  )

/** One paragraph for each variable that is read from tracks. */
export function stormParagraphs(report: Priced, language: Language): string[] {
  return listTrackVariables(report).map(([variable, options]) => {
    const name = quote(language, variable)
    const once = stormSentence(language, 'once')
    if (options['points'])
      return `${stormSentence(language, 'points', { name, points: pointsText(options['points'], language) })} ${once}`
    const minutes = findMinutes(report, variable)
    return [
      stormSentence(language, 'region', { name, region: regionText(options, language) }),
      ...(options['at'] === 'entry' ? [stormSentence(language, 'entry')] : []),
      minutes === undefined
        ? stormSentence(language, 'unknownMean')
        : stormSentence(language, 'mean', { time: quantityText(language, `${minutes}`, 'minute') }),
      once,
    ].join(' ')
  })
}

/** Over how many minutes the winds that operators read are averaged, if the source or the design says so. */
function findMinutes({ design: { written }, understood }: Priced, variable: string): number | undefined {
  const { feed } = lookUp(written.tables ?? {}, variable) ?? written
  return feed !== undefined || OF_ONE_MINUTE.test(understood) ? 1 : written.windMinutes
}

function regionText(options: Params, language: Language): string {
  const { south, north, west, east, circle, area, gate } = options
  if (area || gate)
    return stormSentence(language, area ? 'area' : 'gate', { points: pointsText(area || gate, language) })
  if (circle) {
    const km = numberText(language, `${circle}`.trim().split(/\s+/)[2] ?? '')
    return stormSentence(language, 'circle', { km, points: pointsText(circle, language) })
  }
  return stormSentence(language, 'box', {
    south: latitudeText(south, language),
    north: latitudeText(north, language),
    west: longitudeText(west, language),
    east: longitudeText(east, language),
  })
}

function pointsText(points: unknown, language: Language): string {
  const pairs = `${points}`.split(',').map(point => point.trim().split(/\s+/))
  return pairs.map(([lat, lon]) => `${latitudeText(lat, language)} ${longitudeText(lon, language)}`).join('; ')
}

function degreesText(degrees: number, side: 'north' | 'south' | 'east' | 'west', language: Language): string {
  return stormSentence(language, side, { n: numberText(language, `${Number(Math.abs(degrees).toFixed(6))}`) })
}

const latitudeText = (degrees: unknown, language: Language): string =>
  degreesText(Number(degrees), Number(degrees) < 0 ? 'south' : 'north', language)

function longitudeText(given: unknown, language: Language): string {
  const degrees = Math.abs(Number(given)) > 180 ? Number(given) - Math.sign(Number(given)) * 360 : Number(given)
  return degreesText(degrees, degrees < 0 ? 'west' : 'east', language)
}
