import { existsSync, readFileSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { document } from '../cover/terms/fixture.ts'

const seattle = path.resolve('node_modules/vega-datasets/data/seattle-weather.csv')
const PAYS = '120 mm: 0 %, 50 mm: 100 %'

interface Year {
  year: number
  from: string
  to: string
  phases: { index: string | null }[]
  missingDays: number
  payout: { payoutWad: string; assets: string } | null
}

describe('nexus cover backtest', () => {
  let folder: string
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-backtest-'))
  })
  after(() => rm(folder, { recursive: true, force: true }))

  const at = (name: string) => path.join(folder, name)
  const backtest = (file: string, season: string, ...more: string[]) =>
    nexus(['cover', 'backtest', file, '--season', season, '--pays', PAYS, '--limit', '199.99 USD', ...more])
  const documentOf = async (file: string, season: string, ...more: string[]) => {
    const { stdout, stderr } = await backtest(file, season, '--json', ...more)
    return JSON.parse(stdout || stderr)
  }
  const json = async (...args: string[]) => {
    const { stdout, stderr } = await nexus([...args, '--json'])
    return JSON.parse(stdout || expect.fail(stderr))
  }
  /** 60 days from 1 January of each year, with the same rain each day. */
  const table = async (name: string, rainOf: Record<number, (day: number) => string>, header = 'date,rain (mm)') => {
    const rows = Object.entries(rainOf).flatMap(([year, rain]) =>
      Array.from({ length: 60 }, (_, day) => {
        const date = new Date(Date.UTC(Number(year), 0, 1 + day)).toISOString().slice(0, 10)
        return `${date},${rain(day)}`
      }),
    )
    await writeFile(at(name), `${header}\n${rows.join('\n')}\n`)
    return at(name)
  }

  it('pays in each year what `payout quote` says for the index of `index run`', async () => {
    const { years, phases } = await documentOf(seattle, '04-01..08-31', '--pays', '400 mm: 0 %, 101 mm: 100 %')
    expect(years.map(({ year }: Year) => year)).to.deep.equal([2012, 2013, 2014, 2015])
    const feed = {
      model: 'rain-sum-extreme',
      modelVersion: '1.1.0',
      params: { days: 153 },
      source: { adapter: 'csv', dataset: 'seattle', options: {} },
      datasetVersion: '2015',
      decimals: 1,
      uncertainty: null,
    }
    const terms = document({ feed, xDecimals: 1, formula: phases[0].formula, coverAssets: '19999' })
    await writeFile(at('terms.json'), JSON.stringify(terms))
    const paid: string[] = []
    for (const { year, phases, payout } of years as Year[]) {
      const index = phases[0]?.index
      const window = ['--from', `${year}-04-01`, '--to', `${year}-09-01`]
      const ran = await json('index', 'run', 'rain-sum-extreme', 'days=153', '--input', seattle, ...window)
      expect(index, `${year}`).to.equal(ran.index.value)
      const quoted = await json('payout', 'quote', '--terms', at('terms.json'), '--value', `${index}`)
      expect([payout?.payoutWad, payout?.assets], `${year}`).to.deep.equal([quoted.payoutWad, quoted.paidAssets])
      paid.push(quoted.paidAssets)
    }
    expect(new Set(paid)).to.have.length.above(2)
  })

  it('takes any model of `index run`, with its parameters', async () => {
    const { years, index } = await documentOf(seattle, '10-01..03-31', '--model', 'dry-spell', 'days=20')
    expect(index).to.include({ unit: 'mm', decimals: 1 })
    const whole = years.filter((one: Year) => one.phases[0]?.index !== null)
    expect(whole.map(({ year, to }: Year) => [year, to])).to.deep.equal([
      [2012, '2013-03-31'],
      [2013, '2014-03-31'],
      [2014, '2015-03-31'],
    ])
    for (const { year, phases } of whole as Year[]) {
      const window = ['--from', `${year}-10-01`, '--to', `${year + 1}-04-01`]
      const ran = await json('index', 'run', 'dry-spell', 'days=20', '--input', seattle, ...window)
      expect(phases[0]?.index, `${year}`).to.equal(ran.index.value)
    }
  })

  it('pays the same whatever the decimals of the index', async () => {
    const paid = async (...more: string[]) => {
      const pays = ['--pays', 'over 20 mm: 50 %, over 40 mm: 100 %']
      const { years } = await documentOf(
        seattle,
        '10-01..12-31',
        '--model',
        'rain-sum-extreme',
        'days=1',
        ...pays,
        ...more,
      )
      return years.map(({ payout }: Year) => payout?.assets)
    }
    expect(await paid('decimals=3')).to.deep.equal(await paid())
  })

  it('names years without a result, and never counts them as dry', async () => {
    const file = await table('gaps.csv', {
      2001: () => '3',
      2002: day => (day === 7 || day === 9 ? '' : '1'),
      2003: () => '1',
    })
    const strict = await backtest(file, '01-01..02-28')
    expect(strict.stdout)
      .to.include('Paid in 1 of 2 years: 2003 87.1 %')
      .and.include('No result for 1 year: 2002 (2 days missing)')
      .and.include('add --max-missing-days 2')
    const { years, counted } = await documentOf(file, '01-01..02-28', '--max-missing-days', '2')
    expect([counted, years[1].phases[0].index, years[1].missingDays]).to.deep.equal([3, '63.0', 2]) // two days as wet as the wettest, 3 mm
  })

  it('counts a lost dekad as the wettest one, not as dry', async () => {
    const dekads = (year: number) =>
      [1, 2, 3].flatMap(month => [1, 2, 3].map(dekad => [year, month, dekad, 10 * month + dekad]))
    const rows = [2001, 2002].flatMap(dekads).map(row => row.join().replace('2002,1,2,12', '2002,1,2,'))
    await writeFile(at('dekads.csv'), `year,month,dekad,rain (mm)\n${rows.join('\n')}\n`)
    const { years } = await documentOf(at('dekads.csv'), '01-01..02-28', '--max-missing-days', '10')
    // 11 + 12 + 13 + 21 + 22 + 23; then 10 days of 2.9 mm instead of 12: 23 mm fell in 8 days
    expect(years.map(({ phases }: Year) => phases[0]?.index)).to.deep.equal(['102.0', '119.0'])
  })

  it('moves all years to the level of the last one if it is asked to, and says what that does', async () => {
    // 1 mm less each year: 120 to 101 mm in all, so 101 mm on the level of the last year
    const years = Array.from({ length: 20 }, (_, n) => [2001 + n, (day: number) => (day === 0 ? `${120 - n}` : '0')])
    const file = await table('drier.csv', Object.fromEntries(years))
    const { stdout } = await backtest(file, '01-01..02-28', '--detrend')
    // 19 of 70 mm below 120 mm in each year; half of that as it was
    expect(stdout).to.include('The expected loss is 54.28 USD so, and 27.13 USD with the years as they were')
    expect((await backtest(file, '01-01..02-28')).stdout).to.not.include('Detrended')
  })

  it('changes the rain of all years as the climate may, and says what that does', async () => {
    const years = [2001, 2002].map(year => [year, (day: number) => (day === 0 ? '120' : '0')])
    const file = await table('now.csv', Object.fromEntries(years))
    // 108 mm, so 12 of 70 mm are missing; 199.99 USD at most
    expect((await backtest(file, '01-01..02-28', '--climate-change=-10 %')).stdout).to.include(
      'changed by -10 %. The expected loss is 34.28 USD so, and 0 USD with the years as they were',
    )
    for (const wrong of ['10 %', '-100 %', '+0 %', 'warmer'])
      expect((await backtest(file, '01-01..02-28', `--climate-change=${wrong}`)).stderr).to.include('such as \\"-10 %')
  })

  it('takes several files with the same columns as one', async () => {
    const files = await Promise.all(
      [2001, 2002, 2003].map(year => table(`of-${year}.csv`, { [year]: () => `${year - 2000}` })),
    )
    const [first = '', ...more] = files
    const { years } = await documentOf(first, '01-01..02-28', ...more)
    expect(years.map(({ phases }: Year) => phases[0]?.index)).to.deep.equal(['59.0', '118.0', '177.0'])
    await writeFile(at('other.csv'), 'day;rain\n2004-01-01;1\n')
    expect((await documentOf(first, '01-01..02-28', at('other.csv'))).message).to.include('has other columns than')
  })

  it('adds up all places, with the worst year and what a reinsurer would take', async () => {
    // per day in each year; 60 days, which pay 100 % at 50 mm and nothing at 120 mm
    const rain = { A: [3, 0, 0, 1], B: [3, 0, 3, 3], C: [3, 1, 0, 3] }
    const rows = Object.entries(rain).flatMap(([place, years]) =>
      years.flatMap((amount, n) =>
        Array.from({ length: 60 }, (_, day) => {
          const date = new Date(Date.UTC(2001 + n, 0, 1 + day)).toISOString().slice(0, 10)
          return `${place},${date},${amount}`
        }),
      ),
    )
    await writeFile(at('fund.csv'), `village,date,rain (mm)\n${rows.join('\n')}\n`)
    const { stdout, stderr } = await backtest(at('fund.csv'), '01-01..02-28', '--retain', '300 USD')
    // 59 mm pay 174.27 of 199.99; so the years cost 0, 574.25, 399.98 and 174.27
    expect(stdout, stderr)
      .to.include(
        'All places together, in the 4 years that all of them have: expected loss 287.12 USD a year, at most 599.97 USD',
      )
      .and.include('Worst year 2002: 574.25 USD, paid in 3 places')
      .and.include('above 300 USD a year would have paid in 2 years, 93.55 USD a year on average')
    // C loses a day of 2002, in which A and B paid all: so it counts as they did
    const lost = rows.filter(row => !row.startsWith('C,2002-01-05'))
    await writeFile(at('fund-with-gap.csv'), `village,date,rain (mm)\n${lost.join('\n')}\n`)
    expect((await backtest(at('fund-with-gap.csv'), '01-01..02-28')).stdout)
      .to.include(
        'in the 4 years that most of them have (in 1 of these, up to 1 has no result and counts as the others)',
      )
      .and.include('Worst year 2002: 599.97 USD, paid in 2 places')
    const one = await backtest(seattle, '01-01..02-28', '--retain', '300 USD')
    expect([one.status, one.stderr].join()).to.include('--retain has no effect')
  })

  it('refuses options that have no effect', async () => {
    const file = await table('plain.csv', { 2001: () => '3.5', 2002: () => '1' })
    const message = async (...more: string[]) =>
      JSON.parse((await backtest(file, '01-01..02-28', ...more)).stderr).message
    expect(await message('station=Kisumu')).to.include('station=Kisumu has no effect')
    expect(await message('dates=dmy')).to.include('dates=dmy has no effect')
    expect(await message('missing=-9999')).to.include('missing=-9999 has no effect')
    expect(await message('lostDayMm=5')).to.include('lostDayMm= has no effect without --max-missing-days')
    expect(await message('--detrend')).to.include('detrend has no effect: a trend needs 10 years')
    expect(await message('--overwrite', '--json')).to.include('--overwrite has no effect with --json')
    expect(await message('--income', '100 USD')).to.include('--income has no effect without --losses')
    // it is enough if one of several places has such a value
    const places = at('places.csv')
    await writeFile(places, 'town,date,rain (mm)\nA,2001-01-01,-9999\nA,2001-01-02,1\nB,2001-01-01,2\nB,2001-01-02,2\n')
    const ofPlaces = (code: number) => backtest(places, '01-01..01-02', `missing=${code}`)
    expect((await ofPlaces(-9999)).status).to.equal(0)
    await writeFile(places, 'town,date,rain (mm)\nA,2001-01-01,1\nA,2001-01-02,1\nB,2001-01-01,2\nB,2001-01-02,2\n')
    expect((await ofPlaces(-9999)).stderr).to.include('missing=-9999 has no effect')
    const storms = ['cover', 'backtest', 'standards/cases/jamaica-bond/storms.csv', '--model', 'storm-pressure']
    const box = [
      'south=17',
      'north=18',
      'west=-78',
      'east=-76',
      '--season',
      '06-01..11-30',
      '--pays',
      'up to 900 hPa: 100 %',
    ]
    const { stderr } = await nexus([...storms, ...box, '--limit', '1 USD', '--max-missing-days', '3', '--json'])
    expect(JSON.parse(stderr).message).to.include('storm-pressure has no missing days')
  })

  it('names a broken instrument, and what it does to the price', async () => {
    const wet = (day: number) => `${(day * 7) % 9}`
    const years = [2001, 2002, 2003, 2004, 2005, 2006]
    const file = await table('stuck.csv', Object.fromEntries(years.map(year => [year, year > 2004 ? () => '0' : wet])))
    const { stdout } = await backtest(file, '01-01..02-28')
    expect(stdout).to.match(
      /Broken instrument\? It said 0 mm on all \d+ days from 200[45]-\d\d-\d\d to 2006-\d\d-\d\d\. Without those 2 years, the expected loss is 0 USD a year, not 66\.66 USD/,
    )
  })

  it('asks for the unit where the file has none and mm can hardly be', async () => {
    const inches = (day: number) => `${((day * 37) % 290) / 100}`
    const file = await table('inches.csv', { 2001: inches, 2002: inches, 2003: inches, 2004: inches }, 'date,rain')
    const { status, stderr } = await backtest(file, '01-01..02-28')
    expect(status).to.equal(2)
    expect(stderr).to.match(/the wettest of \d+ days with rain would have 2.89 mm: add unit=in, unit=m/)
    expect((await backtest(file, '01-01..02-28', 'unit=in')).stdout).to.include('rain in inches')
  })

  it('names a season that crosses New Year by both years', async () => {
    const { stdout } = await backtest(seattle, '12-01..02-29', '--out', at('winter'))
    expect(stdout)
      .to.include('seasons 2011/2012 to 2015/2016')
      .and.include('2011/2012 (the data begin during the season)')
  })

  it('compares payouts with the losses that people remember', async () => {
    const file = await table('losses-of.csv', { 2001: () => '3', 2002: () => '1', 2003: () => '1', 2004: () => '3' })
    await writeFile(at('losses.csv'), 'year,loss\n2001,100\n2002,300\n2003,0\n2004,\n2005,40\n')
    const { losses } = await documentOf(file, '01-01..02-28', '--losses', at('losses.csv'))
    const { hedgingEffectiveness, relativeBenefit: _, ...amounts } = losses.amounts
    // variances of 100, 300, 0, 0 and of the same less the payouts 0, 174.27, 174.27, 0
    expect(hedgingEffectiveness).to.be.closeTo(1 - 13_879 / 15_000, 1e-4)
    expect({ ...losses, amounts }).to.deep.equal({
      hits: [2002],
      misses: [2001],
      falsePays: [2003],
      quiet: [2004],
      left: [2005],
      amounts: { lost: '400.00', covered: '174.27', income: '600.00' },
    })
  })

  it('counts phases after New Year to the year in which the first begins', async () => {
    const phases = [
      { season: '11-01..12-31', pays: PAYS },
      { season: '01-01..02-28', pays: PAYS },
    ]
    await writeFile(at('winter.json'), JSON.stringify({ name: 'x', station: seattle, limit: '200 USD', phases }))
    const { years } = await json('cover', 'backtest', at('winter.json'))
    const winter = years.find(({ year }: Year) => year === 2012)
    // sums by Python's csv module, of the end of 2012 and the beginning of 2013
    expect(winter.phases.map(({ index }: { index: string }) => index)).to.deep.equal(['384.5', '146.0'])
  })

  it('follows a season that starts with the rain', async () => {
    const starts = '25 mm in 2 days, 09-01..10-30'
    const design = { name: 'x', station: seattle, limit: '200 USD', starts, season: 'day 1..30', pays: PAYS }
    await writeFile(at('starts.json'), JSON.stringify(design))
    const { years } = await json('cover', 'backtest', at('starts.json'), '--out', at('starts'))
    // as standards/vectors/models.json has it
    expect(years[1].phases[0]).to.include({ date: '2013-09-05', index: '140.5' })
    expect(readFileSync(at('starts/starts-wording.html'), 'utf8')).to.include(
      'the first day from 1 September on by which 25 mm have fallen within 2 days; at the latest 30 October',
    )
  })

  it('takes the fallback where the station misses too many days, and says where the two differ', async () => {
    await table('gauge.csv', { 2001: () => '1', 2002: day => (day < 6 ? '' : '1'), 2003: day => (day < 5 ? '' : '1') })
    await table('satellite.csv', { 2001: () => '3', 2002: () => '1.5', 2003: () => '1' }, 'date,chirps')
    const fallback = { source: 'chirps-v3', when: 'more than 5 days missing', history: 'satellite.csv' }
    const design = { name: 'x', station: 'gauge.csv', limit: '200 USD', season: '01-01..02-28', pays: PAYS, fallback }
    await writeFile(at('fallback.json'), JSON.stringify(design))
    const { years, fallback: found } = await json('cover', 'backtest', at('fallback.json'), '--out', at('fallback'))
    // 59 mm; 88.5 mm from the satellite; 54 mm and 5 mm from the satellite, since five missing days are accepted
    expect(years.map(({ payout }: Year) => payout?.assets)).to.deep.equal(['17428', '9000', '17428'])
    expect(found).to.deep.include({ used: [2002], compared: 2 })
    expect(found.differs.map(({ year }: Year) => year)).to.deep.equal([2001])
    expect(readFileSync(at('fallback/fallback-years.csv'), 'utf8')).to.match(/^2002,.*,90\.00,by chirps-v3\r$/m)
    const certificate = at('fallback/fallback-certificate.json')
    expect((await nexus(['cover', 'verify', certificate])).status).to.equal(0)
    await table('satellite.csv', { 2001: () => '3', 2002: () => '1.4', 2003: () => '1' }, 'date,chirps')
    expect((await nexus(['cover', 'verify', certificate])).status).to.equal(3)
  })

  it('goes on with the fallback after the station has ended', async () => {
    await table('ended.csv', { 2001: () => '1', 2002: () => '2' })
    await table('goes-on.csv', {
      2000: () => '3',
      2001: () => '3',
      2002: () => '3',
      2003: () => '1',
      2004: () => '1.5',
    })
    const fallback = { source: 'chirps-v3', when: 'more than 5 days missing', history: 'goes-on.csv' }
    const design = { name: 'x', station: 'ended.csv', limit: '200 USD', season: '01-01..02-28', pays: PAYS, fallback }
    await writeFile(at('ended.json'), JSON.stringify(design))
    const { years, fallback: found } = await json('cover', 'backtest', at('ended.json'))
    expect(years.map(({ year, payout }: Year) => [year, payout?.assets])).to.deep.equal([
      ...[
        [2001, '17428'],
        [2002, '571'],
        [2003, '17428'],
        [2004, '9000'],
      ],
    ])
    expect(found).to.deep.include({ used: [2003, 2004], compared: 2 })
  })

  it('prices the same history: `cover price` adds loadings to its expected loss', async () => {
    const file = await table('price.csv', { 2001: () => '3', 2002: () => '1' })
    const options = ['--season', '01-01..02-28', '--pays', PAYS, '--limit', '200 USD', '--add', 'capital: 5 % of limit']
    // 59 mm pay 61 of 70 parts in one of two years
    const { premium, loadings, expectedLoss } = await json('cover', 'price', file, ...options)
    expect([expectedLoss.amount, premium.amount]).to.deep.equal(['87.14', '97.14'])
    expect(loadings).to.deep.equal([{ name: 'capital', assets: '1000', amount: '10.00' }])
    expect((await nexus(['cover', 'price', file, ...options])).stdout)
      .to.match(/^expected loss {2}87\.14 USD {2}43\.6 % of the limit$/m)
      .and.match(/^premium {8}97\.14 USD /m)
  })

  it('has a row for each station of a file, with the same figures as for that station alone', async () => {
    const rows = readFileSync(await table('one.csv', { 2001: () => '3', 2002: () => '1' }), 'utf8')
      .trim()
      .split('\n')
      .slice(1)
    const cellsOf = (station: string, more = '') => rows.map(row => `${station},${row}${more}`)
    const summer = '"C, summer",2001-07-01,3'
    const lines = ['station,date,rain (mm)', ...cellsOf('=A1', '0'), ...cellsOf('B'), summer]
    await writeFile(at('many.csv'), lines.join('\n'))
    const { stdout } = await backtest(at('many.csv'), '01-01..02-28')
    expect(stdout).to.match(
      /^3 places\n=A1 +pays from 120 to 50 mm +paid in 0 of 2 years.*\nB +pays .* +paid in 1 of 2 years +expected loss 87\.13 USD .*premium 87\.13 USD/,
    )
    const page = readFileSync(at('many.html'), 'utf8')
    expect(page)
      .to.include('All places together')
      .and.not.match(/<script|src=|href=/)
    const [, ...written] = readFileSync(at('many-places.csv'), 'utf8').trimEnd().split('\r\n')
    expect(written[0]).to.match(
      /^'=A1,2001,2002,120,50,2,0,199\.99,0\.00,0\.00,0\.0000,0\.0000,7\d\.\d{4},Broken instrument\?/,
    )
    expect(written[2]).to.match(/^"C, summer",{13}.*has no day of the season/)
    const { places } = await documentOf(at('many.csv'), '01-01..02-28')
    const alone = await nexus([
      'cover',
      'backtest',
      at('many.csv'),
      'station=B',
      '--season',
      '01-01..02-28',
      '--pays',
      PAYS,
      '--limit',
      '199.99 USD',
      '--json',
    ])
    expect({ ...places[1], files: [] }).to.deep.equal({
      place: 'B',
      premium: '87.13',
      ...JSON.parse(alone.stdout),
      name: 'B',
    })
  })

  it('writes a page that fetches nothing and a table, and keeps foreign text as text', async () => {
    const file = await table(
      '=<b>gauge.csv',
      { 2001: () => '3', 2002: () => '1' },
      'date,"rain <script>alert(1)</script> (mm)"',
    )
    const options = ['--out', at('out'), 'value=rain <script>alert(1)</script> (mm)']
    const ran = await nexus([
      'cover',
      'backtest',
      file,
      '--season',
      '01-01..02-28',
      '--pays',
      PAYS,
      '--limit',
      '200 USD',
      ...options,
    ])
    expect(ran.status, ran.stderr).to.equal(0)
    const page = readFileSync(at('out/=<b>gauge.html'), 'utf8')
    expect(page).to.include('&lt;script&gt;').and.include('=&lt;b&gt;gauge.csv')
    expect(page).not.to.match(/<script|<b>gauge|\b(?:src|href)=|url\(/)
    // a full payout would be 182 high
    expect(page).to.match(/2002: 87\.1 %<\/title><rect class="bar"[^>]* height="158\.6"/)
    const [header, ...rows] = readFileSync(at('out/=<b>gauge-years.csv'), 'utf8').trimEnd().split('\r\n')
    expect(header).to.equal('\ufeffyear,from,to,missing days,index (mm),payout (% of the limit),payout (USD),note')
    expect(rows).to.deep.equal([
      '2001,2001-01-01,2001-02-28,0,177.0,0.0000,0.00,',
      '2002,2002-01-01,2002-02-28,0,59.0,87.1428,174.28,',
    ])
  })

  describe('--out', () => {
    const design = { name: 'Ahero <b>', station: 'dossier.csv', limit: '200 USD', season: '01-01..02-28', pays: PAYS }
    before(async () => {
      // 59, 118, 177 and 59 mm
      await table('dossier.csv', {
        2001: () => '1',
        2002: () => '2',
        2003: () => '3',
        2004: day => (day > 58 ? '' : '1'),
      })
      await writeFile(at('dossier.json'), JSON.stringify({ ...design, loadings: { office: '2 USD' } }))
      const { status, stderr } = await nexus(['cover', 'backtest', at('dossier.json'), '--out', at('dossier')])
      expect(status, stderr).to.equal(0)
    })
    const read = (ending: string) => readFileSync(at(`dossier/dossier-${ending}`), 'utf8')

    it('writes the tables of Open Results Data', () => {
      const ept = read('ept.csv').trimEnd().split('\r\n')
      expect(ept.filter(row => !row.includes('OEP'))).to.deep.equal([
        'SummaryId,EPMethod,EPType,ReturnPeriod,Loss',
        ...['1,S_FULL,AEP,4,174.28', '1,S_FULL,AEP,2,174.28', '1,S_FULL,AEP,1.333333,5.71'],
        // the means of the worst year, the worst two and the worst three
        ...['1,S_FULL,TVAR_AEP,4,174.28', '1,S_FULL,TVAR_AEP,2,174.28', '1,S_FULL,TVAR_AEP,1.333333,118.09'],
      ])
      expect(read('plt.csv').split('\r\n')[2]).to.equal('2,0.250000000,2002,2002,2,28,0,0,1,1,5.71,200.00,1')
    })

    it('says in plain words what the cover is', () => {
      const wording = read('wording.html')
      for (const text of [
        'It pays up to 200 USD a year when it rains too little.',
        '1 January to 28 February, each year',
        '<td>50 mm or less</td><td class="number">200 USD</td>',
        '<td>85 mm</td><td class="number">100 USD</td>',
        'Between the values of the table, it pays in proportion.',
        'What it does not cover',
        'Ahero &lt;b&gt;',
      ])
        expect(wording).to.include(text)
      expect(wording).not.to.match(/<script|\b(?:src|href)=|url\(/)
    })

    it('certifies what anyone can repeat, also where the files were sent, and notices any change', async () => {
      const check = (file: string) => nexus(['cover', 'verify', file, '--json'])
      const { stdout, stderr: problem } = await check(at('dossier/dossier-certificate.json'))
      expect(JSON.parse(stdout || problem)).to.include({ repeated: true })
      await mkdir(at('sent'))
      await writeFile(at('sent/dossier.csv'), readFileSync(at('dossier.csv')))
      await writeFile(at('sent/certificate.json'), read('certificate.json'))
      expect((await check(at('sent/certificate.json'))).status).to.equal(0)
      const { certificate: _, ...other } = JSON.parse(read('certificate.json'))
      await writeFile(at('sent/other.json'), JSON.stringify(other))
      expect((await check(at('sent/other.json'))).status).to.equal(2)
      await writeFile(
        at('sent/dossier.csv'),
        readFileSync(at('dossier.csv'), 'utf8').replace('2002-01-01,2', '2002-01-01,1'),
      )
      const { status, stderr } = await check(at('sent/certificate.json'))
      const { code, details } = JSON.parse(stderr)
      expect([status, code]).to.deep.equal([3, 'differs'])
      expect(details.differences).to.include('covers.0.years.2002: "5.71" in the certificate, "8.57" here')
    })
  })

  it('replaces its own files, and no others unless asked', async () => {
    const file = await table('again.csv', { 2001: () => '3' })
    for (const _ of [1, 2]) expect((await backtest(file, '01-01..02-28')).status).to.equal(0)
    await writeFile(at('again.html'), 'my notes')
    const refused = await backtest(file, '01-01..02-28')
    expect([refused.status, JSON.parse(refused.stderr).code]).to.deep.equal([2, 'file-exists'])
    expect(readFileSync(at('again.html'), 'utf8')).to.equal('my notes')
    expect((await backtest(file, '01-01..02-28', '--overwrite')).status).to.equal(0)
    expect(readFileSync(at('again.html'), 'utf8')).to.match(/^<!doctype html>/)
  })

  it('writes nothing with --json alone', async () => {
    const file = await table('quiet.csv', { 2001: () => '3' })
    expect((await documentOf(file, '01-01..02-28')).files).to.deep.equal([])
    expect(existsSync(at('quiet.html'))).to.equal(false)
  })

  it('says what is wrong with a file or an option', async () => {
    const file = await table('short.csv', { 2001: () => '3' })
    for (const [season, more, problem] of [
      ['06-01..07-31', [], 'has no day of the season 06-01..07-31: its values are from 2001-01-01 to 2001-03-01'],
      ['01-01..02-28', ['days=3'], 'unknown parameter "days" of the rain of a season'],
      ['01-01..02-28', ['from=2001-01-01'], 'the season says which days'],
      ['01-01..02-28', ['--max-missing-days', 'few'], 'a whole number from 0 to 366'],
      ['01-01..02-28', ['--losses', at('none.csv')], 'does not exist'],
      ['01-01..02-28', ['--model', 'rain'], 'unknown model "rain"'],
    ] as const)
      expect((await documentOf(file, season, ...more)).message).to.include(problem)
  })
})
