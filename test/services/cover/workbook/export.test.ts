import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createWorkbook } from '@nexus/lib/index'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'
import { openWorkbook } from '../../../support/spreadsheet.ts'
import { cover, days, table } from './designs.ts'

const MARCH = days(2020, 2021).filter(day => day.includes('-03-'))
const rain = (amount: (day: string) => unknown) => table('date,rain (mm)', MARCH, amount)
const STATIONS = table(
  'station,date,rain (mm)',
  ['Dosso', 'Tal'].flatMap(name => MARCH.map(day => `${name},${day}`)),
  row => (row.startsWith('Tal') ? 7 : 2),
)

describe('the workbook of a design', () => {
  it("keeps the author's words as text, beside each step's formula", async () => {
    const [name, says] = ['=1+1', '@SUM(A1) </t> & "dry"']
    const index = [
      { name: 'dry day', formula: 'rain < 1', says },
      { name: 'dry days', formula: 'count(dry_day)' },
    ]
    const design = {
      name,
      limit: '9 USD',
      phases: [{ name, season: '03-01..03-31', index, pays: 'from 3 days: 100 %' }],
    }
    const { names, cells, column } = openWorkbook(await createWorkbook({ design, history: rain(() => 3) }))
    const all = names.flatMap(cells)
    expect(all.map(({ value }) => value)).to.include.members([name, `rain < 1\n${says}`])
    expect(all.filter(({ formula = '' }) => /=1\+1|^1\+1|dry/.test(formula))).to.deep.equal([])
    expect(column('1 by day', 'dry day').filter(cell => cell?.formula)).to.have.length(62)
  })

  const history = rain(day => (day === '2021-03-02' ? '' : 30))
  for (const [kind, design] of Object.entries({
    'a term sheet': { index: 'sum(rain)' },
    'a simple model': { maxMissingDays: 1 },
    'a fallback': { fallback: { source: 'satellite', history: 'satellite.csv', when: 'more than 0 days missing' } },
  }))
    it(`shows a gap as such, and its season as a constant: ${kind}`, async () => {
      const files = { 'satellite.csv': rain(() => 40) }
      const { values, column } = openWorkbook(await createWorkbook({ ...cover(history, design), files }))
      expect(values('index' in design ? '1 by day' : '1 data', 'rain').slice(31, 34)).to.deep.equal([30, 'gap', 30])
      const [whole, lacking] = column('1 index', 'Payout')
      expect(whole?.formula).to.be.a('string')
      expect(lacking).to.include({ value: 1000, formula: undefined })
      expect(values('Years', 'Note')[1]).to.match(/^Constant.*missing/)
    })

  it('shows the chosen place with its own file and limit', async () => {
    const places = [
      { name: 'Dosso', station: 'a.csv' },
      { name: 'Tal', station: 'b.csv', limit: '100 USD' },
    ]
    const files = { 'a.csv': rain(() => 2), 'b.csv': rain(() => 7) }
    const { design } = cover('', { index: 'sum(rain)', places })
    const { values } = openWorkbook(await createWorkbook({ design, files, place: 'Tal' }))
    expect(values('Years', 'Payout by Nexus')).to.deep.equal([31, 31])
  })

  describe('from the command line', () => {
    let cwd: string
    const terms = ['--season', '03-01..03-31', '--pays', '0 mm: 0 %, 700 mm: 100 %', '--limit', '100 USD']
    const run = (command: string, ...args: string[]) =>
      nexus(['cover', command, 'rain.csv', ...terms, ...args], { cwd })
    const indexes = async () =>
      openWorkbook(await readFile(path.join(cwd, 'a.xlsx'))).values('1 index', 'Index by Nexus')
    before(async () => {
      cwd = await mkdtemp(path.join(tmpdir(), 'nexus-workbook-'))
      await writeFile(path.join(cwd, 'rain.csv'), STATIONS)
    })
    after(() => rm(cwd, { recursive: true }))

    it('is written by backtest and price, and replaced only on request', async () => {
      const { stdout, stderr } = await run('backtest', '--workbook', 'a.xlsx', '--place', 'tal', '--json')
      expect(stdout, stderr).to.include('"a.xlsx"')
      expect((await run('price', '--workbook', 'a.xlsx', '--place', 'Dosso')).stderr).to.include('--overwrite')
      expect(await indexes()).to.deep.equal([217, 217])
      await run('price', '--workbook', 'a.xlsx', '--place', 'Dosso', '--overwrite')
      expect(await indexes()).to.deep.equal([62, 62])
    })

    for (const [args, problem] of [
      ['--workbook b.xlsx', 'choose one with --place, such as "Dosso", "Tal"'],
      ['--workbook b.xlsx --place Tall', 'no place is called "Tall"'],
      ['--workbook rain.csv --overwrite', 'ends in .xlsx'],
      ['--place Tal', 'no effect without --workbook'],
    ] as const)
      it(`refuses ${args}`, async () => {
        const { status, stderr } = await run('backtest', ...args.split(' '))
        expect(JSON.parse(stderr).message).to.include(problem)
        expect(status).to.equal(2)
      })
  })
})
