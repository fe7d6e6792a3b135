/** What each shipped template pays, by plain loops. This file uses no code of the product. */

export interface Row {
  time: string
  /** One for each column. */
  values: number[]
}

/** Its usual value, that of a disaster, and the bounds of a value that is missing. */
type Column = readonly [header: string, calm: number, severe: number, min: number, max: number]

/** The share of a phase's limit. @param past the first column in the same season, so many years before */
type Share = (values: number[], rows: Row[], past: (years: number) => number[]) => number

export interface Reference {
  calendar: string
  columns: readonly Column[]
  /** By the season of each phase. */
  phases: readonly (readonly [season: string, share: Share])[]
  /** What a user adds to the template. */
  terms?: { pays: string; settings: Record<string, string | number> }
  /** Its index compares with so many earlier years. */
  baseYears?: number
  write?(rows: readonly Row[]): string
}

export const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)
const mean = (values: readonly number[]) => sum(values) / values.length
const round = (value: number, decimals: number) => Math.round(value * 10 ** decimals + 1e-6) / 10 ** decimals
const ramp = (value: number, trigger: number, exit: number) =>
  Math.min(1, Math.max(0, (value - trigger) / (exit - trigger)))
const totals = (values: number[], length: number) =>
  values.slice(length - 1).map((_, n) => sum(values.slice(n, n + length)))
const spells = (holds: boolean[]) =>
  holds
    .map(Number)
    .join('')
    .split('0')
    .map(run => run.length)
const longest = (holds: boolean[]) => Math.max(...spells(holds))
export const wbgt = (air: number, humidity: number) =>
  0.567 * air + 0.00393 * humidity * 6.105 * Math.exp((17.27 * air) / (237.7 + air)) + 3.94
const column = (rows: Row[], n: number) => rows.map(({ values }) => Number(values[n]))

function dekads(rows: Row[], n: number): number[] {
  const byDekad = Map.groupBy(
    rows,
    ({ time }) => time.slice(0, 8) + Math.min(2, Math.floor((Number(time.slice(8)) - 1) / 10)),
  )
  return [...byDekad.values()].map(ten => round(sum(column(ten, n)), 2))
}

export const SEASONS: Readonly<Record<string, string>> = {
  '15min': '05-01..05-01',
  hour: '05-01..05-01',
  day: '05-01..05-14',
  workday: '05-01..05-14',
  pentad: '05-01..06-30',
  week: '05-01..07-09',
  dekad: '05-01..07-31',
  month: '03-01..10-31',
  year: '01-01..12-31',
  event: '01-01..12-31',
}

/** A template whose user chooses season, trigger and exit. */
export function simple(
  calendar: string,
  own: Column,
  [trigger, exit]: [number, number],
  index: Share,
  settings = {},
): Reference {
  return {
    calendar,
    columns: [own],
    phases: [[`${SEASONS[calendar]}`, (...season) => ramp(index(...season), trigger, exit)]],
    terms: { pays: `${trigger}: 0 %, ${exit}: 100 %`, settings },
  }
}

const example = (calendar: string, columns: Column[], ...phases: Reference['phases']): Reference => ({
  calendar,
  columns,
  phases,
})

const rain = (calm: number, severe: number): Column => ['rain (mm)', calm, severe, 0, 2_000]
const celsius = (name: string, calm: number, severe: number): Column => [`${name} (°C)`, calm, severe, -90, 60]
const level = (calm: number, severe: number): Column => ['level (m)', calm, severe, -100, 6_000]
const flow = (calm: number, severe: number): Column => ['flow (m³/s)', calm, severe, -500_000, 500_000]
const meanTo =
  (decimals: number): Share =>
  values =>
    round(mean(values), decimals)
const countFrom =
  (limit: number): Share =>
  values =>
    values.filter(value => value >= limit).length
const yearsBefore = (count: number, past: (years: number) => number[]) =>
  Array.from({ length: count }, (_, n) => mean(past(n + 1)))

const price = (severe: number, pays: [number, number], baseYears: number): Reference => ({
  ...simple('month', ['price', 100, severe, 0, 1e12], pays, (values, _, past) =>
    round((100 * mean(values)) / mean(yearsBefore(baseYears, past)), 1),
  ),
  baseYears,
})

/** Three probes agree. In each fifth hour one of them is silent, which cannot change their median. */
const probes = (index: (isDown: boolean[]) => number): Reference => ({
  ...simple('hour', ['down', 0, 1, 0, 1], [0, 20], values => index(values.map(value => value >= 0.5))),
  write: rows =>
    `time,probe,down\n${rows.flatMap(({ time, values }) => [...(new Date(time).getUTCHours() % 5 === 3 ? 'ab' : 'abc')].map(probe => `${time},${probe},${Math.round(sum(values))}\n`)).join('')}`,
})

const quakes = (rows: readonly Row[]) =>
  JSON.stringify({
    type: 'FeatureCollection',
    metadata: {
      generated: Date.UTC(2028, 0),
      url: 'https://earthquake.usgs.gov/fdsnws/event/1/query?format=geojson&starttime=2021-01-01&endtime=2027-06-01',
      status: 200,
      count: rows.length,
    },
    features: rows.map(({ time, values: [mag] }, n) => ({
      type: 'Feature',
      id: `us${n}`,
      properties: {
        mag,
        time: Date.parse(time),
        updated: Date.parse(time),
        status: 'reviewed',
        type: 'earthquake',
        magType: 'mww',
      },
      geometry: { type: 'Point', coordinates: [2, 1, 10] },
    })),
  })

const afterSowing = (from: number, to: number, trigger: number, exit: number): Reference['phases'][number] => [
  '05-11..11-30',
  (_, rows) => {
    const all = dekads(rows, 0)
    const start = all.slice(0, 7).findIndex(total => total >= 25)
    return start < 0
      ? 1
      : ramp(sum(all.slice(start + from, start + to).map(total => Math.min(total, 60))), trigger, exit)
  },
]

const waterBalance: Share = (_, rows) => {
  const [fallen, pet] = [dekads(rows, 0), dekads(rows, 1)]
  const start = fallen.slice(0, 8).findIndex((total, n) => total >= 25 && sum(fallen.slice(n + 1, n + 3)) >= 20)
  if (start < 0) return 1
  let [soil, met, needed] = [0, 0, 0]
  for (const [n, factor] of [0.3, 0.3, 0.45, 0.7, 1, 1.2, 1.2, 1.2, 1.2, 1.1, 0.8, 0.5].entries()) {
    const [need, water] = [factor * Number(pet[start + n]), soil + Number(fallen[start + n])]
    needed += need
    met += Math.min(need, water)
    soil = Math.min(60, Math.max(0, water - need))
  }
  return ramp(round((100 * met) / needed, 2), 80, 50)
}

const pasture =
  (trigger: number): Share =>
  values => {
    const green = round(mean(values), 3)
    return green > trigger ? 0 : Math.max(0.05, ramp(green, trigger, trigger - 0.1))
  }

export const REFERENCES: Readonly<Record<string, Reference>> = {
  drought: simple('day', rain(20, 0), [200, 40], values => round(sum(values), 1)),
  'excess-rain': simple('day', rain(0, 80), [90, 220], values => round(Math.max(...totals(values, 3)), 1)),
  'dry-spell': simple('day', rain(20, 0), [70, 10], values => round(Math.min(...totals(values, 5)), 1), { days: 5 }),
  heat: simple('day', celsius('tmax', 30, 46), [1, 12], countFrom(38), { atLeast: 38 }),
  flood: simple('day', level(2, 6), [4, 6], values => Math.max(...values)),
  storm: {
    ...simple('event', ['pressure', 1_000, 900, 850, 1_050], [970, 900], values => Math.round(Math.min(...values)), {
      south: 10,
      north: 20,
      west: -80,
      east: -70,
    }),
    write: rows =>
      `sid,time,lat,lon,pressure\n${rows.map(({ time, values }, n) => `S${n},${time},15,-75,${Math.round(sum(values))}\n`).join('')}`,
  },
  earthquake: {
    ...simple('event', ['magnitude', 5, 8, -10, 10], [6, 8], values => Math.max(...values), {
      lat: 1,
      lon: 2,
      radiusKm: 50,
    }),
    write: quakes,
  },
  yield: simple('year', ['yield (t/ha)', 4, 1, 0, 1e6], [90, 30], values => 25 * sum(values), { expected: 4 }),
  'little-green': simple('dekad', ['ndvi', 0.6, 0.1, -1, 1], [0.45, 0.1], meanTo(3)),
  'dry-soil': simple('day', ['soil', 0.6, 0.1, 0, 1], [0.45, 0.1], meanTo(3)),
  'little-wind': simple('day', ['wind (m/s)', 9, 1, 0, 120], [5.5, 1], meanTo(2)),
  'little-sun': simple('day', ['sun (kWh/m²)', 7, 1, 0, 15], [4.4, 1], meanTo(2)),
  'cold-winter': simple('day', celsius('tmean', 18, -2), [50, 200], values =>
    round(sum(values.map(value => Math.max(0, 15 - value))), 1),
  ),
  outage: probes(isDown => sum(isDown.map(Number))),
  'long-outage': probes(longest),
  'low-river': simple('day', level(3, 1), [1, 12], values => values.filter(value => value < 2).length, { when: '< 2' }),
  'high-flow': simple('day', flow(100, 900), [400, 880], values => round(Math.max(...values), 1)),
  'low-flow': simple('day', flow(100, 10), [70, 10], meanTo(1)),
  'few-ships': simple('day', ['ships', 80, 10, 0, 10_000], [60, 10], meanTo(1)),
  outbreak: simple('week', ['cases', 40, 900, 0, 1e9], [2_000, 7_000], values => round(sum(values), 1)),
  'work-heat': simple('day', celsius('tmax', 28, 44), [1, 12], countFrom(36), { when: '>= 36' }),
  'food-prices': price(400, [120, 300], 1),
  'crop-price': price(20, [90, 30], 5),
  'crop-weather': example(
    'day',
    [celsius('tmax', 38, 50), rain(6, 0), celsius('tmin', 14, 2)],
    ['04-01..04-30', values => Number(longest(values.map(value => value >= 42)) >= 5)],
    ['05-01..05-31', values => Number(longest(values.map(value => value >= 45)) >= 5)],
    [
      '07-01..08-15',
      (_, rows) =>
        (2_500 * ramp(sum(column(rows, 1)), 200, 150) + 4_000 * ramp(sum(column(rows, 1)), 150, 100)) / 6_500,
    ],
    [
      '07-01..09-15',
      (_, rows) =>
        ramp(
          sum(spells(column(rows, 1).map(mm => mm < 2.5)).map(days => (days >= 15 ? 2_500 : days >= 10 ? 1_000 : 0))),
          0,
          11_000,
        ),
    ],
    ['11-01..02-28', (_, rows) => Number(longest(column(rows, 2).map(value => value <= 8)) >= 3)],
  ),
  'sowing-phases': example(
    'day',
    [rain(5.5, 0)],
    afterSowing(0, 3, 60, 30),
    afterSowing(3, 8, 160, 30),
    afterSowing(8, 14, 100, 20),
  ),
  // The payout is lowest if a missing day had a great need for water, and the rain to meet it.
  'water-balance': example('day', [rain(6, 0), ['pet (mm)', 4, 7, 0, 1_500]], ['05-11..11-30', waterBalance]),
  pasture: example(
    'dekad',
    [['ndvi', 0.4, 0.1, -1, 1]],
    ['03-01..06-30', pasture(0.3)],
    ['10-01..12-31', pasture(0.28)],
  ),
  'threshold-yield': {
    ...example(
      'year',
      [['yield (kg/ha)', 4_000, 500, 0, 1e9]],
      [
        '01-01..12-31',
        (values, _, past) =>
          ramp(
            round(
              (100 * sum(values)) /
                mean(
                  yearsBefore(7, past)
                    .sort((a, b) => b - a)
                    .slice(0, 5),
                ),
              6,
            ),
            80,
            0,
          ),
      ],
    ),
    baseYears: 7,
  },
  'storm-wind': example(
    'event',
    [['wind (kn)', 50, 170, 0, 233]],
    [
      '01-01..12-31',
      values =>
        ramp(sum(values.map(knots => (knots >= 160 ? 100 : knots >= 130 ? 80 : knots >= 110 ? 40 : 0))), 0, 100),
    ],
  ),
  shaking: example(
    'event',
    [['pgv (cm/s)', 5, 55, 0, 1e6]],
    ['01-01..12-31', (...season) => ramp(countFrom(30)(...season), 0, 2)],
  ),
  'heat-spell': example(
    'day',
    [celsius('tmax', 38, 50)],
    ['04-01..06-30', values => ramp(Math.floor(longest(values.map(value => value > 43.7)) / 5), 0, 2)],
  ),
  'humid-heat': example(
    'day',
    [celsius('tmax', 30, 42), ['humidity (%)', 30, 60, 0, 100]],
    [
      '04-01..06-30',
      (_, rows) => ramp(rows.filter(({ values: [air = 0, humidity = 0] }) => wbgt(air, humidity) >= 35).length, 10, 40),
    ],
  ),
  'degree-days': example(
    'day',
    [celsius('tmax', 8, -4), celsius('tmin', -2, -14)],
    [
      '01-01..01-31',
      (_, rows) => ramp(round(sum(rows.map(({ values }) => Math.max(0, 18 - mean(values)))), 2), 550, 750),
    ],
  ),
  'dry-fortnight': example(
    'day',
    [rain(0.3, 0)],
    ['01-01..02-29', values => Number(round(Math.min(...totals(values, 14)), 2) <= 2)],
  ),
}
