/** Designs and seeded histories for the workbooks: each shipped template, and each kind of term sheet. */
import type { CoverData } from '@nexus/cover/backtest/from-data'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { modelTemplates, type Template, templates } from '@nexus/cover/design/templates'
import { randomOf } from '../../../contracts/cover/random.ts'

const random = randomOf(7)
const tenths = (min: number, max: number) => (min + random(10 * (max - min) + 1) / 10).toFixed(1)
const shower = () => (random(3) === 0 ? tenths(0, 18) : '0')

export const days = (first: number, last: number): string[] =>
  Array.from({ length: (Date.UTC(last + 1, 0) - Date.UTC(first, 0)) / 86_400_000 }, (_, n) =>
    new Date(Date.UTC(first, 0, n + 1)).toISOString().slice(0, 10),
  )
export const table = (header: string, times: readonly string[], row: (time: string) => unknown): string =>
  `${header}\n${times.map(time => `${time},${row(time)}\n`).join('')}`

const DAYS = days(2019, 2021)
const SPRINGS = DAYS.filter(day => /-0[34]-/.test(day))
const MONTHS = days(1995, 2021).filter(day => day.endsWith('-01'))
const YEARS = Array.from({ length: 12 }, (_, n) => `${2010 + n}`)
const HOURS = days(2019, 2021)
  .filter(day => /-06-0[1-4]/.test(day))
  .flatMap(day => Array.from({ length: 24 }, (_, hour) => `${day}T${`${hour}`.padStart(2, '0')}:00:00Z`))

/** The rains fail in 2021, so that nobody sows. */
const WEATHER = table('date,rain (mm),tmax (°C),tmin (°C),pet (mm),humidity (%)', DAYS, day => [
  /2021-0[5-7]/.test(day) ? 0 : shower(),
  day.includes('-01-') ? tenths(0, 6) : tenths(42, 48),
  day.includes('-01-') ? tenths(-12, -4) : tenths(4, 14),
  tenths(3, 6),
  tenths(85, 100),
])
const RAIN = table('date,rain (mm)', SPRINGS, shower)
const MONTHLY = table(
  'month,rain (mm)',
  MONTHS.map(day => day.slice(0, 7)),
  () => tenths(20, 150),
)
const SERIES = table('date,x', SPRINGS, () => tenths(1, 20))
const PRICES = table('date,x', MONTHS.slice(-96), () => tenths(10, 20))
const PROBES = table(
  'time,probe,x',
  HOURS.flatMap(hour => ['a', 'b', 'c'].map(probe => `${hour},${probe}`)),
  () => random(2),
)
const EVENTS = ['2018-03-01', '2019-02-03', '2019-08-09', '2019-10-01', '2021-07-07', '2022-06-01']
const QUAKES = JSON.stringify({
  type: 'FeatureCollection',
  metadata: {
    generated: Date.UTC(2024, 0),
    url: 'https://earthquake.usgs.gov/fdsnws/event/1/query?format=geojson&starttime=2018-01-01&endtime=2023-01-01',
    status: 200,
    count: EVENTS.length,
  },
  features: EVENTS.map((day, n) => ({
    type: 'Feature',
    id: `q${n}`,
    properties: {
      mag: Number(tenths(5, 8)),
      time: Date.parse(day),
      updated: Date.UTC(2023, 0),
      status: 'reviewed',
      type: 'earthquake',
      magType: 'mww',
    },
    geometry: { type: 'Point', coordinates: [121.6, 24.1, 10] },
  })),
})
const TRACKS = EVENTS.flatMap((day, n) => [`S${n},${day}T00:00:00Z,18,-77`, `S${n},${day}T06:00:00Z,18.5,-78`])
const WHOLE_YEAR = '01-01..12-31'
const OUTAGE = { history: PROBES, season: '06-01..06-03', settings: { place: 'probe' } }

/** What a user gives a template, where daily weather or a daily series does not do. */
const GIVEN: Record<string, Partial<WrittenDesign> & { history?: string }> = {
  'hot-days': { settings: { atLeast: 45 } },
  'river-level': { history: table('date,level (m)', SPRINGS, () => tenths(1, 9)) },
  storm: {
    history: table('storm,time,lat,lon,pressure', TRACKS, () => 920 + random(60)),
    season: WHOLE_YEAR,
    settings: { south: 17, north: 19, west: -79, east: -76 },
    pays: '990: 0 %, 900: 100 %',
  },
  yield: { history: table('year,yield,expected yield', YEARS, () => [tenths(1, 4), 3]), season: WHOLE_YEAR },
  earthquake: {
    history: QUAKES,
    station: 'quakes.geojson',
    season: WHOLE_YEAR,
    settings: { lat: 24, lon: 121.5, radiusKm: 100 },
  },
  'little-green': { history: table('date,x', SPRINGS, () => random(900) / 1_000) },
  outage: OUTAGE,
  'long-outage': OUTAGE,
  'low-river': { settings: { when: '< 5' } },
  'work-heat': { settings: { when: '>= 15' } },
  'food-prices': { history: PRICES },
  'crop-price': { history: PRICES },
  pasture: {
    history: table(
      'date,ndvi',
      DAYS.filter(day => /-[012]1$/.test(day)),
      () => (150 + random(200)) / 1_000,
    ),
  },
  'threshold-yield': { history: table('year,yield (kg/ha)', YEARS, () => 800 + random(2_000)) },
  'storm-wind': { history: table('date,wind (kn)', EVENTS, () => 100 + 10 * random(5)) },
  shaking: { history: table('date,pgv (cm/s)', EVENTS, () => 20 + 10 * random(3)) },
}

const PLAIN = { name: 'Cover', season: '03-01..03-31', limit: '1000 USD', pays: '0: 0 %, 700: 100 %' }

function fromTemplate(name: string, template: Template): [string, CoverData][] {
  const { index, design, namedDesign } = template
  const usual = index === 'series' ? SERIES : WEATHER
  const { history = usual, settings, ...given } = GIVEN[name] ?? GIVEN[index] ?? {}
  if (design)
    return [design, namedDesign ?? []]
      .flat()
      .map((sheet, n) => [n === 0 ? name : `${name}, in named steps`, { design: { name, ...sheet }, history }])
  const all = { ...template.settings, ...(index === 'series' && { value: 'x' }), ...settings }
  const gaps = name in modelTemplates && { gaps: {} }
  return [[name, { design: { ...PLAIN, index, settings: all, ...gaps, ...given }, history }]]
}

export const TEMPLATES = Object.entries({ ...templates, ...modelTemplates }).flatMap(entry => fromTemplate(...entry))

export const cover = (history: string, design: Partial<WrittenDesign>): CoverData => ({
  design: { ...PLAIN, ...design },
  history,
})

const phases = (history: string, season: string, indexes: string[], more: Partial<WrittenDesign> = {}): CoverData => ({
  history,
  design: {
    name: 'Cover',
    limit: '100000 USD',
    phases: indexes.map(index => ({ season, index, pays: '-50: 0 USD, 650: 6500 USD' })),
    ...more,
  },
})

export const TWENTY_STEPS = Array.from({ length: 20 }, (_, n) => `under ${160 - 7 * n} mm: ${5 * n + 5} %`).join(', ')

const EXACT = { models: { expression: '2.0.0' }, sources: { variables: '2.0.0' } }

export const KINDS = Object.entries({
  'each function of a series': phases(WEATHER, '02-20..03-20', [
    'max((tmin <= 6) * cumsum(tmin > -80))',
    'last(tmin <= 6) + last(tmin <= 6, 9) - first(tmin > 50)',
    'sum(where(rain < 1, 0, rain))',
    'sum(nlargest(runs(humidity > 90), 12))',
    'mean(nsmallest(abs(-tmin + 9), 4))',
    'count(not (rain == 0) or (rain != 3 and tmin < 6))',
    'max(resample(clip(rain, 1, 9), fortnight, mean)) + min(resample(rain, week, max))',
    'sum(max(tmax - normal(tmax, 2019, 2021), 0))',
    `sum(max(tmin - daily([${Array.from({ length: 29 }, (_, n) => n / 2)}] °C), 0))`,
    's = first(rain > 17, 9); (s > 0) * sum(slice(rain, s, 5))',
    'sum(rolling(rain, 3, max) - rolling(rain, 3, min))',
    'count(runs(rain < 1) >= 3) * sum(cumsum([1, 2, 3]))',
  ]),
  'normals across New Year': phases(WEATHER, '12-20..01-10', [
    'sum(max(tmax - normal(tmax, 2019, 2021), 0))',
    'max(normal(cumsum(rain), 2020, 2020)) - sum(rain)',
  ]),
  'hours of the day': phases(
    table('time,air (°C)', HOURS, () => tenths(10, 30)),
    '06-01..06-03',
    ['sum(resample(hours(air, 22, 6), day, min))', 'count(air > 20 and hour(air) >= 12)'],
    {
      variables: { air: { quantity: 'temperature', unit: '°C', calendar: 'hour' } },
      combine: 'largest',
      utcOffset: '+00:00',
    },
  ),
  'normals, other years and SPI': phases(
    MONTHLY,
    '04-01..07-31',
    [
      'sum(min(100 * rain / [90, 95, 100, 100], 125) * [0.3, 0.3, 0.3, 0.1])',
      '100 * sum(rain) / mean(years(sum(rain), 1995, 2004))',
      '100 + 30 * spi(rain, 3, 1995, 2020)',
    ],
    { variables: { rain: { calendar: 'month' } }, combine: 'smallest' },
  ),
  'a price with a trend': cover(MONTHLY, {
    index: 'sum(rain)',
    variables: { rain: { calendar: 'month' } },
    pricing: {},
    detrend: true,
  }),
  'a threshold in °F': cover(
    table('date,tmax (°F)', SPRINGS, () => 89 + random(3)),
    {
      index: 'max(runs(tmax >= 90 °F))',
      variables: { tmax: { unit: '°F' } },
      versions: EXACT,
    },
  ),
  'rain of -0.0 and humidity of 100.4 %': cover(
    table('date,rain (mm),humidity (%)', SPRINGS, day =>
      day.endsWith('03-09') ? '-0.0,100.4' : [shower(), tenths(85, 100)],
    ),
    { index: [{ name: 'spell', formula: 'max(runs(rain < 1 and humidity > 90))' }], versions: EXACT },
  ),
  'three gauges': cover(
    table(
      'station,date,rain (mm)',
      ['A', 'B', 'C'].flatMap(name => SPRINGS.map(day => `${name},${day}`)),
      shower,
    ),
    {
      index: 'sum(rain)',
      gauges: { register: `0x${'1'.repeat(40)}`, sites: ['1', '2', '3'].map(n => `0x${n.repeat(64)}`), metric: 'rain' },
    },
  ),
  'a line through twenty points': cover(RAIN, {
    index: 'sum(rain)',
    limit: '3000 USD',
    pays: Array.from({ length: 20 }, (_, n) => `${15 * n} mm: ${(n * n) / 4} %`).join(', '),
  }),
  'twenty steps': cover(RAIN, { index: 'sum(rain)', pays: TWENTY_STEPS }),
  'a season that starts with rain': cover(RAIN, { starts: '15 mm in 3 days, 03-01..03-20', season: 'day 2..30' }),
  'a simple model with a phase in the next year': {
    history: WEATHER,
    design: {
      name: 'Cover',
      limit: '1000 USD',
      phases: ['12-01..12-20', '01-05..01-25'].map(season => ({ season, pays: '0: 0 USD, 700: 500 USD' })),
    },
  },
  'the model rain-of-normal': cover(RAIN, {
    index: 'rain-of-normal',
    season: '03-01..04-30',
    settings: { normals: '80,90', weights: '40,60', cap: 120 },
  }),
  'a series by weeks': cover(SERIES, {
    index: 'series',
    settings: { value: 'x', by: 'week', each: 'mean', span: 2, operation: 'most', rank: 2 },
  }),
})
