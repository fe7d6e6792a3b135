/** Invented hurricanes, in the form of HURDAT2. */
import type { User } from './user.ts'

export const LATITUDES = { Anguilla: 18.3, Dominica: 15.3, Grenada: 12.1, nowhere: 35 }

/** Writes a storm of 140 kn. It goes west along a place's latitude, from 58° W to 66° W in two days. */
export function formatStorm(number: number, day: string, place: keyof typeof LATITUDES): string {
  const fixes = Array.from({ length: 9 }, (_, n) => {
    const time = new Date(Date.parse(day) + n * 6 * 3_600_000).toISOString().replaceAll(/\D/g, '')
    return `${time.slice(0, 8)}, ${time.slice(8, 12)},  , HU, ${LATITUDES[place].toFixed(1)}N, ${58 + n}.0W, 140, 930,\n`
  })
  return `AL0${number}${day.slice(0, 4)}, UNNAMED, ${fixes.length},\n${fixes.join('')}`
}

/** Writes the past, from which the cover is priced, and the season until 18 September. */
export function writeStorms({ write }: User): void {
  const past = [
    formatStorm(1, '1997-09-01', 'Grenada'),
    formatStorm(1, '2003-09-01', 'Anguilla'),
    formatStorm(1, '2009-09-01', 'Dominica'),
    formatStorm(1, '2025-09-01', 'nowhere'),
    formatStorm(1, '2026-09-01', 'nowhere'),
  ]
  write('hurdat2.txt', past.join(''))
  write('season.txt', `# complete from 2027-01-01 until 2027-09-18\n${formatStorm(1, '2027-09-05', 'Dominica')}`)
}
