/** Files as users write them. All values are made up. */

import { readFileSync } from 'node:fs'
import { fixture } from '../run-folder.ts'
import { terms } from '../surface/documents.ts'

export const ACCOUNT = `0x${'12'.repeat(20)}`

/** Twelve years. A day without a value has no row. */
function daily(header: string, value: (day: Date, n: number) => number | string | null): string {
  const rows = Array.from({ length: 4383 }, (_, n) => {
    const day = new Date(Date.UTC(2001, 0, 1 + n))
    const cell = value(day, n)
    return cell === null ? '' : `${day.toISOString().slice(0, 10)},${cell}\n`
  })
  return `date,${header}\n${rows.join('')}`
}

const level = (day: Date, n: number) => ((n * 7) % 11) + ((day.getUTCFullYear() * 5) % 7)
const rain = (day: Date, n: number) => (n % 3 === 0 ? level(day, n) : 0)
const onWeekdays = (day: Date, n: number) => (day.getUTCDay() % 6 === 0 ? null : level(day, n))

const cover = { name: 'Valley', limit: '1000 USD', season: '03-01..05-31' }
const drought = { ...cover, station: 'rain.csv', pays: '220 mm: 0 %, 120 mm: 100 %' }
const gaps = { ...drought, station: 'gaps.csv' }
const fallback = { source: 'Airport', when: 'more than 3 days missing', history: 'rain.csv' }
const port = { ...cover, index: 'series', pays: 'under 130: 100 %' }
const ships = { value: 'calls', unit: 'ships', operation: 'least', by: 'month', each: 'sum' }

export const designs: Readonly<Record<string, object>> = {
  drought,
  gaps: { ...gaps, maxMissingDays: 3 },
  fallback: { ...gaps, fallback },
  spell: { ...gaps, fallback, index: 'dry-spell', settings: { days: 30 }, pays: '60 mm: 0 %, 30 mm: 100 %' },
  heat: { ...cover, station: 'heat.csv', index: 'hot-days', settings: { atLeast: 35 }, pays: '20: 0 %, 50: 100 %' },
  river: { ...cover, station: 'river.csv', index: 'river-level', pays: '3 m: 0 %, 4 m: 100 %' },
  weekdays: { ...port, station: 'port.csv', settings: ships },
  ports: { ...port, settings: ships, places: ['North', 'South'].map(name => ({ name, station: 'port.csv' })) },
  wind: {
    ...port,
    station: 'wind.csv',
    pays: 'under 7: 100 %',
    settings: { value: 'wind (Meter/Sekunde)', unit: 'm/s', operation: 'mean' },
  },
}

export function userFiles(): Record<string, string | Uint8Array> {
  const json = {
    ...designs,
    terms,
    feed: {
      model: 'dry-spell',
      params: { days: 5 },
      source: { adapter: 'csv', dataset: 'gauge' },
      datasetVersion: '1',
      uncertainty: null,
    },
    provider: {
      title: 'Dollar wallets',
      country: 'KE',
      currency: 'USD',
      file: {
        maxRows: 100,
        columns: [
          { name: 'Ref', value: 'reference' },
          { name: 'To', value: 'internationalPhone' },
          { name: 'Sum', value: 'amount' },
        ],
      },
      results: { reference: 'Ref', status: 'Status', paid: ['ok'], refused: ['failed'] },
    },
  }
  return {
    ...Object.fromEntries(Object.entries(json).map(([name, value]) => [`${name}.json`, JSON.stringify(value)])),
    'rain.csv': daily('precipitation', rain),
    'gaps.csv': daily('precipitation', (day, n) => (n % 51 === 0 || (n > 440 && n < 450) ? null : rain(day, n))),
    'heat.csv': daily('tmax', (day, n) => 25 + level(day, n)),
    'river.csv': daily('level (m)', (day, n) => level(day, n) / 4),
    'port.csv': daily('calls', onWeekdays),
    'wind.csv': daily('wind (Meter/Sekunde)', level),
    'sun.csv': daily('sun', level),
    'quakes.geojson': readFileSync(fixture('quakes.geojson')),
    'kenya.csv': 'id,name,phone,amount\nK1,Amina Otieno,0712345611,4500\nK2,Ben Mwangi,0712345612,3000\n',
    'uganda.csv': 'id,name,phone,amount\nU1,Grace Nakato,0772345621,20\nU2,Paul Okello,0772345622,30\n',
    'helpers.csv': 'id,name,phone,amount\nH1,Ruth Achieng,0712345631,100\n',
    'people.csv': 'id,name,phone,amount\nP1,John Kamau,0712345632,50\n',
    'households.csv': `account,amount\n${ACCOUNT},200\n0x${'34'.repeat(20)},100\n`,
    'sites.csv': `name,site\nWell,0x${'56'.repeat(32)}\n`,
    'round.csv': 'project,contributor,amount\nA,a,1000000\nA,b,4000000\nB,a,1000000\nB,c,9000000\n',
  }
}
