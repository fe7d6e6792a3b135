import { backtest } from '@nexus/cover/backtest/backtest'
import { exactText } from '@nexus/cover/backtest/money'
import { seasonDays, seasonText } from '@nexus/cover/backtest/season'
import { type Design, isDesign, readDesign } from '@nexus/cover/design/design'
import { expect } from 'chai'

const sources = {
  indexOf: () => ({ title: 'Rain', unit: 'mm', decimals: 1 }),
  tableIn: (file: string) => TABLES[file] ?? '',
}
const TABLES: Record<string, string> = {
  'one.csv': 'Village;Station;Trigger (mm);Exit (mm);Limit\nAhero;Kisumu;60,5;20;\nBondo;;;;"90 USD"\n',
  'two.csv': 'place,phase 1 trigger,phase 1 exit,flowering pays\nAhero,50,10,under 9 mm: 100 %\nBondo,,,\n',
  'half.csv': 'place,trigger,exit\nAhero,60,\n',
  'sheet.csv': 'place\tstation\ttrigger\texit\nAhero\tKisumu\t1.505E+02\t2.00E+01\nTotal\t\t\t\n',
  'empty.csv': 'place,trigger,exit\n',
}
const read = (text: string) => readDesign(text, 'cover.json', sources)
const TWO_PHASES = `{
  "name": "Long rains", "station": "kisumu.csv", "limit": "200 USD",
  "phases": [
    { "season": "03-01..04-15", "pays": { "60 mm": "0 %", "20 mm": "100 %" } },
    { "name": "flowering", "season": "16 Apr to 31 May", "pays": "under 30 mm: 100 %", "limit": "150 USD" }
  ],
  "fallback": { "source": "chirps-v3", "when": "more than 5 days missing" },
  "loadings": { "capital": "5 % of limit", "office": "2 USD" }
}`
const problemsOf = (text: string): string[] => {
  try {
    read(text)
  } catch (error) {
    expect(error).to.include({ code: 'bad-design', exitCode: 2 })
    return (error as { details: { problems: string[] } }).details.problems
  }
  return []
}

/** The payout of a design in one year, by the index of each phase in tenths of a mm. */
function paid(design: Design, ...indexes: (bigint | null)[]): string | null {
  const phases = design.phases.map((phase, n) => {
    const x = indexes[n] ?? null
    return {
      ...phase,
      seasons: [{ ...seasonDays(phase.season, 2001), x, missingDays: 0, reason: x === null ? 'gone' : '' }],
    }
  })
  const { years } = backtest({ ...design, phases, losses: null })
  return years[0]?.payout ? exactText(years[0].payout.assets, design.limit) : null
}

describe('a design', () => {
  it('is a cover in the words of an analyst', () => {
    const { phases, limit, maxMissingDays, combination, loadings } = read(TWO_PHASES)
    expect(phases.map(({ name, season, limit }) => [name, seasonText(season), limit.assets])).to.deep.equal([
      ['phase 1', '03-01..04-15', 20_000n],
      ['flowering', '04-16..05-31', 15_000n],
    ])
    expect([limit.assets, maxMissingDays, combination]).to.deep.equal([20_000n, 5, 'sum'])
    expect(loadings.map(({ name }) => name)).to.deep.equal(['capital', 'office'])
    const short = read(
      '{"name":"Short","station":"a.csv","limit":"9 KES","season":"11-01..02-28","pays":"over 9: 100 %"}',
    )
    expect(short.phases).to.have.length(1)
  })

  it('pays the sum of its phases up to the limit, or the largest or smallest of them', () => {
    const design = read(TWO_PHASES)
    expect(paid(design, 400n, 400n)).to.equal('100.00')
    expect(paid(design, 400n, 100n)).to.equal('200.00')
    expect(paid({ ...design, combination: 'largest' }, 400n, 100n)).to.equal('150.00')
    expect(paid({ ...design, combination: 'smallest' }, 400n, 100n)).to.equal('100.00')
    expect(paid(design, 0n, null)).to.equal(null)
  })

  it('is told from measurements in JSON', () => {
    expect(isDesign(TWO_PHASES)).to.equal(true)
    for (const text of ['{"type": "FeatureCollection"}', 'date,rain', '[{"a": 1}]', ''])
      expect(isDesign(text)).to.equal(false)
    expect([isDesign('', 'cover.json'), isDesign('{"type": "FeatureCollection"}', 'quakes.json')]).to.deep.equal([
      true,
      false,
    ])
  })

  it('has all its mistakes named at once, each with its line', () => {
    expect(
      problemsOf(`{ "name": "Long rains", "limit": 200,
  "combine": "average",
  "phases": [
    { "season": "March", "pays": { "60 mm": "0 %", "20 mm": "100" } },
    { "season": "04-16..05-31", "pays": "under 30 in: 100 %", "limit": "150 KES" }
  ],
  "station": "kisumu.csv", "maxMissingDays": 3,
  "fallback": { "source": "chirps-v3", "when": "5 days" }
}`),
    ).to.deep.equal([
      'line 1: limit: "200" must be an amount with its currency, such as "200 USD"',
      'line 2: combine: unknown "average"; use one of: sum, largest, smallest, max, min',
      'line 4: invalid season "March": expected its first and last day as month and day, such as 03-01..05-31 or "1 Mar to 31 May"',
      'line 4: pays: "20 mm: 100" must say how many per cent of the limit it pays, such as "50 %"',
      'line 5: pays: "under 30 in: 100 %" is in "in", the index is in mm: convert it, and write "mm"',
      'line 7: remove maxMissingDays: the fallback already says from when on the station does not count',
      'line 8: when: cannot read "5 days": write it as "more than 5 days missing"',
    ])
    expect(
      problemsOf(
        '{ "name": "x", "station": "a.csv",\n "limit": "1 USD",\n "phases": [{ "seson": "a", "pays": "b" }] }',
      ),
    ).to.deep.equal([
      'line 3: phase 1: season is missing',
      'line 3: phase 1 has an unknown field "seson": use name, season, peril, index, decimals, pays, limit, early, tolerance',
    ])
  })

  for (const [text, problem] of [
    ['{ "name": "x",\n}', 'line 2: remove the comma before }'],
    ['{ "name": "x"\n "limit": "2" }', 'line 2: a comma or } is missing before "limit"'],
    ['{ name: "x" }', 'line 1: write texts in double quotes: name'],
    ['{ “name”: "x" }', 'line 1: use straight double quotes (") for “name”'],
    ['{ "name": "x }', 'line 1: a text has no closing double quote'],
    ['{ "pays": { "60 mm": "0 %",\n "60 mm": "20 %" } }', 'line 2: "60 mm" comes twice: remove one of them'],
    ['{ "name": "x" } }', 'line 1: nothing can follow the closing bracket before }'],
    ['{ "name": ', 'line 1: a value is missing at the end of the file'],
    ['// my cover\n{ }', 'line 1: remove what is not JSON, such as comments: //'],
    ['', 'line 1: a value is missing at the end of the file'],
  ] as const)
    it(`is refused with its remedy: ${JSON.stringify(text)}`, () => expect(problemsOf(text)).to.deep.equal([problem]))

  it('has places with their own triggers, limits and stations, in a list or a table', () => {
    const about = (places: string) =>
      `{"name":"x","station":"all.csv","limit":"80 USD","season":"03-01..05-31","pays":"60: 0 %, 20: 100 %","places":${places}}`
    const described = (text: string) =>
      read(text).places.map(({ name, station, limit, phases }) => [
        name,
        station,
        `${limit.assets}`,
        ...phases.map(({ pays }) => pays),
      ])
    const same = [
      ['Ahero', 'Kisumu', '8000', '60,5: 0 %, 20: 100 %'],
      ['Bondo', 'Bondo', '9000', '60: 0 %, 20: 100 %'],
    ]
    const list =
      '[{"name":"Ahero","station":"Kisumu","pays":{"60,5":"0 %","20":"100 %"}},{"name":"Bondo","limit":"90 USD"}]'
    expect(described(about('"one.csv"'))).to.deep.equal(same)
    // names that are numbers come first in an object
    expect(described(about(list))).to.deep.equal([['Ahero', 'Kisumu', '8000', '20: 100 %, 60,5: 0 %'], same[1]])
    expect(described(TWO_PHASES.replace('"name"', '"places": "two.csv", "name"'))).to.deep.equal([
      ['Ahero', 'Ahero', '20000', '50: 0 %, 10: 100 %', 'under 9 mm: 100 %'],
      ['Bondo', 'Bondo', '20000', '60 mm: 0 %, 20 mm: 100 %', 'under 30 mm: 100 %'],
    ])
    expect(problemsOf(about('"half.csv"'))[0]).to.include('half.csv, line 2: write both the trigger and the exit')
    expect(described(about('"sheet.csv"'))).to.deep.equal([['Ahero', 'Kisumu', '8000', '150.5: 0 %, 20.0: 100 %']])
    expect(problemsOf(about('"empty.csv"'))[0]).to.include('empty.csv: there is no place below')
    expect(problemsOf(about('"none.csv"').replace(/"pays":"[^"]*",/, ''))).to.deep.equal([
      'line 1: none.csv: no column of places: the first row must name the columns, such as place,station,trigger,exit',
    ])
    expect(problemsOf(about('[{"name":"Ahero","pays":"60 in: 0 %, 20: 100 %"}]'))[0]).to.include(
      'Ahero: pays: "60 in: 0 %"',
    )
    expect(problemsOf(about('"one.csv"').replace('"station":"all.csv",', ''))[0]).to.include(
      'Bondo: station is missing',
    )
  })

  it('can start with the rain; its phases are counted from then', () => {
    const about = (starts: string, season: string, more = '') =>
      `{"name":"x","station":"a.csv","limit":"8 USD","starts":"${starts}","season":"${season}","pays":"60: 0 %, 20: 100 %"${more}}`
    const { index, phases } = read(about('20 mm in 2 days, 11-01..12-31', 'day 1..60'))
    expect([index.model, phases[0]?.params]).to.deep.equal([
      'rain-after-start',
      { startMm: '20', startDays: '2', searchDays: '61', fromDay: '1', toDay: '60' },
    ])
    // 60 days after New Year's Eve, in a year without 29 February
    expect(phases.map(({ season }) => seasonText(season))).to.deep.equal(['11-01..03-01'])
    expect(problemsOf(about('20 mm, 11-01..12-31', 'day 1..60'))[0]).to.include('cannot read "20 mm, 11-01..12-31"')
    expect(problemsOf(about('20 mm in 2 days, 11-01..12-31', '11-01..12-31'))[0]).to.include('such as "day 1..35"')
    expect(problemsOf(about('2 mm in 2 days, 11-01..12-31', 'day 1..9', ',"index":"spi"'))[0]).to.include(
      'index must be rain-sum',
    )
  })

  it('has its phases in the order of their dates, also across New Year', () => {
    const phases = (...seasons: string[]) =>
      `{"name":"x","station":"a","limit":"1 USD","phases":[${seasons.map(season => `{"season":"${season}","pays":"over 1: 100 %"}`)}]}`
    expect(problemsOf(phases('11-01..12-31', '01-01..02-28'))).to.deep.equal([])
    expect(problemsOf(phases('03-01..03-31', '05-01..05-31', '04-01..04-30'))[0]).to.include('phase 3 begins before')
  })
})
