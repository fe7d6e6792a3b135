import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { backtestPortfolio } from '@nexus/lib/index'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const YEARS = Array.from({ length: 35 }, (_, n) => 1990 + n)
const design = { name: 'Drought', season: '07-01..07-31', pays: '120 mm: 0 %, 60 mm: 100 %', limit: '200 USD' }
/** July has from 180 to 220 mm, times `share`. */
const table = (places: readonly string[], share: (year: number, place: string) => number) =>
  `station,date,rain (mm)\n${places
    .flatMap(place =>
      YEARS.map(year => `${place},${year}-07,${((180 + (year % 5) * 10) * share(year, place)).toFixed(1)}\n`),
    )
    .join('')}`

describe('results that can hardly be true', () => {
  let cwd: string
  before(() => {
    cwd = mkdtempSync(path.join(tmpdir(), 'nexus-implausible-'))
  })
  after(() => rmSync(cwd, { recursive: true }))

  /** The first words of the answers of `backtest` and `price`, of the JSON, and of the page. */
  async function firstWords(name: string, history: string): Promise<string[]> {
    writeFileSync(path.join(cwd, `${name}.csv`), history)
    writeFileSync(path.join(cwd, `${name}.json`), JSON.stringify({ ...design, station: `${name}.csv` }))
    const run = async (...args: string[]) => (await nexus(['cover', ...args, `${name}.json`], { cwd })).stdout
    const [text, price, json] = [await run('backtest'), await run('price'), await run('backtest', '--json')]
    const page = readFileSync(path.resolve(cwd, /^To send: (.*)$/m.exec(text)?.[1] ?? ''), 'utf8')
    const [first] = Object.values<string[]>(JSON.parse(json))
    const [, heading] = />([^<\n]+)</.exec(page.slice(page.indexOf('<body>'))) ?? []
    return [text, price, first?.[0], heading].map(words => words?.split('\n')[0] ?? '')
  }

  it('come first if a cover paid in every year', async () => {
    const thirtyTimesTooSmall = table(['Niamey'], () => 1 / 30)
    for (const words of await firstWords('small', thirtyTimesTooSmall))
      expect(words).to.match(/^This can hardly be true: the cover paid in 35 of 35 years\./)
  })

  it('come first if every place had half its rain in one year', async () => {
    const halfLost = table(['Dosso', 'Maradi', 'Zinder'], year => (year === 2024 ? 0.5 : 1))
    for (const words of await firstWords('half', halfLost))
      expect(words).to.match(/^This can hardly be true: every place had about half its usual rain, or less, in 2024\./)
  })

  it('name the places that always pay, and not a drought that spared one place', async () => {
    const found = async (share: Parameters<typeof table>[1]) =>
      (await backtestPortfolio({ design, history: table(['Dosso', 'Maradi', 'Zinder'], share) })).implausible
    expect(await found((year, place) => (year === 2024 && place !== 'Zinder' ? 0.4 : 1))).to.deep.equal([])
    expect((await found((_, place) => (place === 'Maradi' ? 0.1 : 1))).join()).to.include('at Maradi (35 of 35 years).')
  })
})
