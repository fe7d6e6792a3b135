import { createStudy } from '@nexus/cover/backtest/from-data'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { exampleSheets } from '../../../../services/cover/src/sheet/examples.ts'
import { LANGUAGES, WORDS } from '../../../../services/cover/src/sheet/language.ts'
import { sheetWording } from '../../../../services/cover/src/sheet/wording.ts'
import { wbgt } from '../playbooks/references.ts'
import { type Day, makeWeather, seeded, weatherTable } from './weather.ts'

const YEARS = Array.from({ length: 10 }, (_, n) => 2011 + n)
const days = makeWeather('2011-01-01', '2021-02-28')
const weather = weatherTable(days)
const random = seeded(7_654_321)

const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)
const between = (first: string, last: string) => days.filter(({ date }) => date >= first && date <= last)
const season = (year: number, first: string, last: string) => between(`${year}-${first}`, `${year}-${last}`)
const spells = (some: readonly Day[], holds: (day: Day) => boolean) =>
  some
    .map(day => (holds(day) ? 'x' : ' '))
    .join('')
    .split(' ')
    .map(run => run.length)
const longest = (some: readonly Day[], holds: (day: Day) => boolean) => Math.max(...spells(some, holds))
const dekadName = ({ date }: Day) => `${date.slice(0, 7)} ${Math.min(2, Math.floor((Number(date.slice(8)) - 1) / 10))}`
const dekads = (year: number, what: 'rain' | 'pet') =>
  [...Map.groupBy(season(year, '05-11', '11-30'), dekadName).values()].map(ten => sum(ten.map(day => day[what])))
/** In whole cents. */
const ramp = (value: number, trigger: number, exit: number, cents: number) =>
  Math.min(cents, Math.max(0, Math.floor((cents * (value - trigger)) / (exit - trigger))))

const humidity = ({ pet }: Day) => pet - 27

const green = days
  .filter(({ date }) => /[012]1$/.test(date))
  .map(({ date }) => ({ date, ndvi: 150 + 19 * (Number(date.slice(0, 4)) % 10) + Math.floor(random() * 30) }))
const yields = [4500, 3750, 2000, 4250, 1800, 4300, 1750, 2000, 4100, 3900, 1200, 4400, 2900, 4000, 4600, 100, 3300]
const events: Readonly<Record<number, number[]>> = {
  2012: [110],
  2013: [109, 20],
  2015: [115, 129],
  2016: [130],
  2018: [160, 140, 30],
  2019: [29],
}
const eventTable = (column: string) =>
  `# complete from 2011-01-01 until 2020-12-31\ntime,${column}\n${Object.entries(events)
    .flatMap(([year, values]) => values.map((value, n) => `${year}-0${n + 6}-15T04:00:00Z,${value}\n`))
    .join('')}`

/** Each history, and the cents of a year by plain loops. */
const REFERENCES: Record<string, [history: string, cents: (year: number) => number]> = {
  'crop-weather': [
    weather,
    year => {
      const rain = sum(season(year, '07-01', '08-15').map(day => day.rain))
      const dry = spells(season(year, '07-01', '09-15'), day => day.rain < 25)
      const rupees = [
        longest(season(year, '04-01', '04-30'), day => day.tmax >= 420) >= 5 ? 35_000 : 0,
        longest(season(year, '05-01', '05-31'), day => day.tmax >= 450) >= 5 ? 43_500 : 0,
        5 * Math.min(500, Math.max(0, 2000 - rain)) + 8 * Math.min(500, Math.max(0, 1500 - rain)),
        ...dry.map(length => (length >= 15 ? 2500 : length >= 10 ? 1000 : 0)),
        longest(between(`${year}-11-01`, `${year + 1}-02-28`), day => day.tmin <= 80) >= 3 ? 26_500 : 0,
      ]
      return 100 * Math.min(100_000, sum(rupees))
    },
  ],
  'sowing-phases': [
    weather,
    year => {
      const rain = dekads(year, 'rain')
      const start = rain.slice(0, 7).findIndex(total => total >= 250)
      if (start < 0) return 600_000
      const pays = (from: number, to: number, trigger: number, exit: number) =>
        ramp(sum(rain.slice(start + from, start + to).map(total => Math.min(total, 600))), trigger, exit, 600_000)
      return Math.min(600_000, pays(0, 3, 600, 300) + pays(3, 8, 1600, 300) + pays(8, 14, 1000, 200))
    },
  ],
  'water-balance': [
    weather,
    year => {
      const [rain, pet] = [dekads(year, 'rain'), dekads(year, 'pet')]
      const start = rain.slice(0, 8).findIndex((total, n) => total >= 250 && sum(rain.slice(n + 1, n + 3)) >= 200)
      if (start < 0) return 20_000
      let [soil, met, needed] = [0, 0, 0]
      for (const [n, percent] of [30, 30, 45, 70, 100, 120, 120, 120, 120, 110, 80, 50].entries()) {
        const [need, water] = [percent * Number(pet[start + n]), soil + 100 * Number(rain[start + n])]
        needed += need
        met += Math.min(need, water)
        soil = Math.min(60_000, Math.max(0, water - need))
      }
      return ramp(Math.round((10_000 * met) / needed), 8000, 5000, 20_000)
    },
  ],
  pasture: [
    `date,ndvi\n${green.map(({ date, ndvi }) => `${date},0.${ndvi}\n`).join('')}`,
    year => {
      function pays(first: string, last: string, trigger: number, cents: number): number {
        const own = green.filter(({ date }) => date >= `${year}-${first}` && date <= `${year}-${last}`)
        const mean = Math.round(sum(own.map(({ ndvi }) => ndvi)) / own.length)
        return mean > trigger ? 0 : Math.max(cents / 20, ramp(mean, trigger, trigger - 100, cents))
      }
      return pays('03-01', '06-30', 300, 812_000) + pays('10-01', '12-31', 280, 588_000)
    },
  ],
  'threshold-yield': [
    `year,yield (kg/ha)\n${yields.map((value, n) => `${2004 + n},${value}\n`).join('')}`,
    year => {
      const bestFive = sum(
        yields
          .slice(year - 2011, year - 2004)
          .sort((a, b) => b - a)
          .slice(0, 5),
      )
      return ramp(25 * Number(yields[year - 2004]), 4 * bestFive, 0, 4_000_000)
    },
  ],
  'storm-wind': [
    eventTable('wind (kn)'),
    year =>
      100_000 *
      Math.min(
        100,
        sum((events[year] ?? []).map(wind => (wind >= 160 ? 100 : wind >= 130 ? 80 : wind >= 110 ? 40 : 0))),
      ),
  ],
  shaking: [eventTable('pgv'), year => 1_000_000 * Math.min(2, (events[year] ?? []).filter(pgv => pgv >= 30).length)],
  'heat-spell': [
    weather,
    year => 150_000 * Math.min(2, Math.floor(longest(season(year, '04-01', '06-30'), day => day.tmax > 437) / 5)),
  ],
  'humid-heat': [
    `date,tmax (°C),humidity (%)\n${days.map(day => `${day.date},${day.tmax / 10},${humidity(day)}\n`).join('')}`,
    year =>
      ramp(
        season(year, '04-01', '06-30').filter(day => wbgt(day.tmax / 10, humidity(day)) >= 35).length,
        10,
        40,
        300_000,
      ),
  ],
  'degree-days': [
    weather,
    year =>
      ramp(
        sum(season(year, '01-01', '01-31').map(day => Math.max(0, 360 - day.tmax - day.tmin))),
        11_000,
        15_000,
        400_000,
      ),
  ],
  'dry-fortnight': [
    weather,
    year => {
      const rain = season(year, '01-01', '02-29').map(day => day.rain)
      return rain.slice(13).some((_, n) => sum(rain.slice(n, n + 14)) <= 20) ? 10_000_000 : 0
    },
  ],
}

describe('the example term sheets', () => {
  const catalogue = loadCatalogue()
  function backtest(name: string, form: 'design' | 'namedDesign' = 'design') {
    const sheet = exampleSheets[name]?.[form] ?? expect.fail(name)
    const [history] = REFERENCES[name] ?? expect.fail(`${name} has no reference`)
    return requireSinglePlace(
      createStudy(catalogue, { design: { ...sheet, name, place: 'Tal', source: 'Met' }, history }),
    )
  }

  for (const name of Object.keys(exampleSheets))
    it(`${name} equals plain loops in every season, and has words in each language`, async () => {
      const report = await backtest(name)
      const expected = YEARS.map(year => REFERENCES[name]?.[1](year))
      expect(new Set(expected).size, 'different payouts').to.be.above(1)
      expect(YEARS.map(year => Number(report.years.find(one => one.year === year)?.payout?.assets))).to.deep.equal(
        expected,
      )
      for (const language of LANGUAGES)
        expect(sheetWording(report, language).join(' ')).not.to.match(/[{}<>=×÷]|\w\(|undefined/)
    })

  for (const name of ['crop-weather', 'sowing-phases', 'water-balance', 'threshold-yield', 'humid-heat'])
    it(`${name} equals them as named steps too`, async () => {
      const named = await backtest(name, 'namedDesign')
      const { years, design } = named
      for (const language of LANGUAGES)
        expect(sheetWording(named, language).join(' ')).not.to.match(/[{}<>=]|\([^)]*\(|undefined/)
      expect(design.phases.map(({ peril }) => peril)).not.to.include(undefined)
      for (const year of YEARS)
        expect(Number(years.find(one => one.year === year)?.payout?.assets)).to.equal(REFERENCES[name]?.[1](year))
    })

  it('say what is measured, where, in which unit, and what a gap does', async () => {
    const report = await backtest('heat-spell')
    expect(sheetWording(report).join(' '))
      .to.include('measured at Tal. Source: Met.')
      .and.include('From 1 April to 30 June, we measure: most days in a row with maximum temperature above 43.7 °C.')
      .and.include(
        'From 5 days to 9 days, it pays 1,500 INR. At 10 days or more, it pays 3,000 INR. It pays as soon as',
      )
      .and.include('the premium of that part returns')
      .and.not.include('long-term average')
    expect(sheetWording(report, 'sw').join(' ')).to.include('joto la juu ni zaidi ya 43.7 °C').and.include('siku 10')
  })

  it('lose no number in translation', () => {
    const holes = ({ indexes, sentences }: (typeof WORDS)['en']) =>
      [indexes, sentences].flatMap(Object.entries).map(([key, text]) => `${key} ${text.match(/\{.+?\}/g)?.sort()}`)
    for (const language of LANGUAGES) expect(holes(WORDS[language])).to.deep.equal(holes(WORDS.en))
  })
})
