import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'chai'
import { backtestHistory } from '../../../services/cover/src/backtest/backtest-history.ts'
import { loadStudy } from '../../../services/cover/src/backtest/node/load-study.ts'
import type { Report } from '../../../services/cover/src/backtest/report.ts'
import type { Questions } from '../../../services/cover/src/design/questions.ts'
import { compileDesign } from '../../../services/cover/src/playbooks/compile.ts'
import { findPlaybookRisks } from '../../../services/cover/src/playbooks/risks.ts'
import { fitToHistory } from '../../../services/cover/src/sheet/fit-history.ts'
import { askForWeeks } from '../../../services/cover/src/sheet/weeks.ts'
import { nexus } from '../../support/nexus.ts'
import { catalogue, context, resolve } from './playbooks/city.ts'

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, n) => from + n)
const dayAt = (ms: number) => new Date(ms).toISOString().slice(0, 10)
const DAY_MS = 86_400_000

/** 2016 is a drought whose April was never reported. */
function monthlyRain(firstYear: number, months = 12): string {
  const rows = range(firstYear, 2020).flatMap(year =>
    range(1, months).map(
      month => `${dayAt(Date.UTC(year, month - 1)).slice(0, 7)},${year === 2016 ? 10 : 140 + ((year + month) % 9)}\n`,
    ),
  )
  return `month,rain (mm)\n${rows.filter(row => !row.startsWith('2016-04')).join('')}`
}

/** Weeks from Sunday, each numbered in the year of its Wednesday. The first of 2015 has an outbreak. */
const WEEKS = range(0, 313).map(n => {
  const sunday = Date.UTC(2015, 0, 4) + 7 * n * DAY_MS
  const year = new Date(sunday + 3 * DAY_MS).getUTCFullYear()
  const week = Math.floor((sunday + 3 * DAY_MS - Date.UTC(year, 0)) / (7 * DAY_MS)) + 1
  return { year, week, day: dayAt(sunday), cases: n === 0 ? 2_390 : 10 }
})
const weekly = (header: string, time: (one: (typeof WEEKS)[number]) => string, firstYear = 2015) =>
  `${header},cases\n${WEEKS.flatMap(one => (one.year < firstYear ? [] : `${time(one)},${one.cases}\n`)).join('')}`
const apart = ({ year, week }: (typeof WEEKS)[number]) => `${year},${week}`

describe("a new design on an insurer's own table", () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'nexus-own-tables-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  const terms = { season: '01-01..04-30', pays: '400 mm: 0 %, 200 mm: 100 %', limit: '5000 MZN' }
  const drought = { name: 'drought', station: 'rain.csv', ...terms }
  const study = (design: object) => loadStudy(JSON.stringify(design), join(folder, 'design.json'), catalogue)
  const backtest = async (design: object) => backtestHistory(await study(design))
  const paid = ({ years }: Report) =>
    years.flatMap(({ year, payout }) => (payout?.wad ? `${year} ${payout.wad / 10n ** 16n} %` : [])).join()
  async function draft(table: string, fields: object = {}) {
    writeFileSync(join(folder, 'rain.csv'), table)
    const past = await study({ ...drought, ...fields })
    const { design, notes } = await fitToHistory({ ...drought, ...fields }, past)
    const versions = { models: { expression: '2.0.0' }, sources: { variables: '3.0.0' } }
    return { design: { ...design, versions, pricing: {} }, notes: notes.join('\n') }
  }

  it('pays a drought in which one month is missing, and names the filled season', async () => {
    const { design } = await draft(monthlyRain(2005))
    expect(design.gaps).to.deep.equal({ maxFilled: 1 })
    const report = await backtest(design)
    expect([paid(report), report.gaps]).to.deep.equal(['2016 100 %', [{ year: 2016, phase: 0, step: 'filled' }]])
    expect(report.codeWarnings).to.deep.equal([])
  })

  it('names a season that the price counts and the terms refund, but adds nothing to a stored design', async () => {
    const { design } = await draft(monthlyRain(2005))
    const unfilled = await backtest({ ...design, gaps: {} })
    expect(`${unfilled.codeWarnings}`).to.include('The price counts 2016')
    const stored = await backtest({
      ...design,
      gaps: {},
      versions: { ...design.versions, sources: { variables: '2.1.0' } },
    })
    expect([paid(stored), stored.gaps?.[0]?.step, stored.codeWarnings]).to.deep.equal(['', 'refund', []])
  })

  it('states no number where it would narrow the default or lack five seasons, and warns where nothing is filled', async () => {
    const days = range(0, 6 * 365).map(n => `${dayAt(Date.UTC(2015, 0, 1 + n))},${n % 7}\n`)
    const daily = `date,rain (mm)\n${days.join('')}`
    const phases = [terms.season, '05-01..05-05'].map(season => ({ season, pays: terms.pays }))
    const cases: [string, object, string][] = [
      [daily, {}, ''],
      [daily, { season: undefined, pays: undefined, phases }, '"minFilled": 1'],
      [daily, { index: 'max(rain)', season: '05-01..05-05' }, 'never filled, because a mean cannot stand in'],
      [monthlyRain(2017), {}, 'never filled, because its history has fewer than 5 seasons'],
      [monthlyRain(2005), { season: '01-01..02-28' }, 'never filled, because its season has fewer than three values'],
    ]
    for (const [table, fields, warning] of cases) {
      const { design, notes } = await draft(table, fields)
      expect(design.gaps?.maxFilled, warning).to.equal(undefined)
      expect(warning ? notes : notes || 'none').to.include(warning || 'none')
    }
    expect((await draft(monthlyRain(2005), { gaps: { maxFilled: 0 } })).design.gaps).to.deep.equal({ maxFilled: 0 })
  })

  it('says when a value is final, and warns of a table that stops with its season', async () => {
    for (const fields of [
      { settings: { finalAfterDays: 30 } },
      { variables: { rain: { settings: { finalAfterDays: 30 } } } },
    ]) {
      const { design, notes } = await draft(monthlyRain(2005), fields)
      const report = await backtest(design)
      expect([paid(report), report.readers?.['rain']?.options['finalAfterDays']]).to.deep.equal(['2016 100 %', 31])
      expect(design.gaps?.waitDays, 'May comes in June or July').to.be.above(62)
      expect(notes).to.not.include('stops with its season')
      expect((await draft(monthlyRain(2005, 4), fields)).notes).to.include('stops with its season')
    }
    const until = (last: string) => {
      const days = range(0, 6 * 365).map(n => dayAt(Date.UTC(2015, 0, 1 + n)))
      return `date,rain (mm)\n${days.flatMap((day, n) => (day.slice(5) > last ? [] : `${day},${n % 7}\n`)).join('')}`
    }
    const notes = async (last: string) => (await draft(until(last), { settings: { finalAfterDays: 30 } })).notes
    expect(await notes('05-29')).to.include('stops with its season')
    expect(await notes('05-30')).to.equal('')
  })

  it('fills one month in a rail file of version 5, and keeps the terms of version 4', async () => {
    const signals = { rain: { history: 'rain.csv', calendar: 'month' } }
    const book = (version: number) => resolve({ version, packs: ['climate'], signals, playbooks: { drought: terms } })
    const design = (version: number) => compileDesign(book(version), 'drought', context)
    writeFileSync(join(folder, 'rain.csv'), monthlyRain(2005))
    expect([paid(await backtest(design(4))), paid(await backtest(design(5)))]).to.deep.equal(['', '2016 100 %'])
    expect([4, 5].map(version => design(version).versions?.sources?.['variables'])).to.deep.equal(['2.1.0', '3.0.0'])
    writeFileSync(join(folder, 'rain.csv'), monthlyRain(2016).replace(/^2020.*\n/gm, ''))
    expect(paid(await backtest(design(5)))).to.equal('')
    const { warnings } = await findPlaybookRisks(book(5), 'drought', { ...context, folder, catalogue })
    expect(`${warnings}`).to.include('fewer than 5 seasons')
  })

  it('asks once for the calendar of weeks, with both names', async () => {
    const asked: string[] = []
    const questions: Questions = {
      async ask(_, { text, read }) {
        asked.push(text)
        return read('Sunday')
      },
      close() {},
    }
    const answer = (table: string) => askForWeeks(new TextEncoder().encode(table), { value: 'cases' }, questions)
    expect(await answer(weekly('date', ({ day }) => day))).to.deep.equal({})
    expect(await answer(weekly('year,iso week', apart, 2016))).to.deep.equal({ weeks: 'iso' })
    expect(asked).to.deep.equal([])
    for (const table of [weekly('year,week', apart, 2016), weekly('ano,semana', apart)])
      expect(await answer(table)).to.deep.equal({ weeks: 'mmwr' })
    expect(asked).to.have.length(2)
    expect(asked[0]).to.match(/ISO 8601.*Monday.*MMWR.*Sunday/)
  })

  function newOutbreak(name: string, table: string, ...settings: string[]) {
    writeFileSync(join(folder, `${name}.csv`), table)
    const about = ['--season', '01-01..03-25', '--pays', '500: 0 %, 2500: 100 %', '--limit', '5000 MZN']
    const own = [`${name}.json`, 'value=cases', ...settings, '--station', `${name}.csv`]
    return nexus(['cover', 'new', ...own, '--template', 'outbreak', ...about], { cwd: folder })
  }
  const stored = (name: string) => JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8'))

  it('writes the answer into the design, which pays the outbreak at one place', async () => {
    const { status, stderr } = await newOutbreak('epi', weekly('year,epi week', apart), 'weeks=mmwr')
    expect(status, stderr).to.equal(0)
    expect([stored('epi').settings.weeks, stored('epi').variables.cases.calendar]).to.deep.equal(['mmwr', 'week'])
    const report = await backtest(stored('epi'))
    expect(paid(report)).to.equal('2015 100 %')
    expect(report.understood).to.include('MMWR weeks')
  })

  it('suggests the triggers of the season that it has lengthened', async () => {
    const rows = Array.from({ length: 12 * 52 }, (_, n) => `${2010 + Math.floor(n / 52)},${(n % 52) + 1},${100 + n}`)
    writeFileSync(join(folder, 'long.csv'), ['year,week,cases', ...rows, ''].join('\n'))
    const about = ['value=cases', 'weeks=iso', '--template', 'outbreak', '--station', 'long.csv', '--limit', '200 USD']
    for (const last of ['05-31', '06-06'])
      await nexus(['cover', 'new', `${last}.json`, ...about, '--season', `03-01..${last}`], { cwd: folder })
    expect(stored('05-31')).to.deep.include({ season: '03-01..06-06', pays: stored('06-06').pays })
  })

  it('reads weeks in the columns that the design names, and warns if their calendar has no effect', async () => {
    const [named, dated] = await Promise.all([
      newOutbreak('minggu', weekly('year,minggu', apart), 'time=year,minggu', 'weeks=mmwr'),
      newOutbreak(
        'dated',
        weekly('year,week,date', one => `${apart(one)},${one.day}`),
        'weeks=mmwr',
      ),
    ])
    expect(named.status, named.stderr).to.equal(0)
    expect(paid(await backtest(stored('minggu')))).to.equal('2015 100 %')
    const unnamed = await newOutbreak('unnamed', weekly('year,minggu', apart))
    expect(unnamed.stderr).to.include('time=year,minggu')
    expect([named, dated].map(({ stdout }) => stdout.includes('has no effect'))).to.deep.equal([false, true])
  })

  it('refuses without a terminal what it would ask', async () => {
    const [unknown, plain] = await Promise.all([
      newOutbreak(
        'quando',
        weekly('quando', ({ day }) => day),
      ),
      newOutbreak('plain', weekly('year,week', apart, 2016)),
    ])
    expect([unknown.status, plain.status]).to.deep.equal([2, 2])
    expect(unknown.stderr).to.include('time=quando')
    expect(plain.stderr).to.match(/weeks=iso.*weeks=mmwr/)
  })
})
