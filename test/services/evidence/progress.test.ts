import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { WAD } from '@nexus/kit/bigint'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Dataset, Params, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { openStore } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { serveSite } from '../../../deploy/site/serve.ts'
import { chooseCharts } from '../../../services/cover/src/terms/charts.ts'
import { migrations } from '../../../services/evidence/src/observatory/state.ts'
import { drawExpression } from '../../../services/evidence/src/progress/expression-lines.ts'
import { fetchProgress } from '../../../services/evidence/src/progress/fetch.ts'
import type { ProgressLine } from '../../../services/evidence/src/progress/format.ts'
import { measureProgress } from '../../../services/evidence/src/progress/measure.ts'
import { drawModel, withUnreadDays } from '../../../services/evidence/src/progress/model-lines.ts'
import { publishNext } from '../../../services/evidence/src/progress/publisher.ts'
import { openSite } from '../../../services/evidence/src/relayer/publish/site.ts'

const catalogue = loadCatalogue()
const FROM = Date.parse('2027-05-01') / 1_000
const season = { from: FROM, to: FROM + 70 * DAY }
const date = (day: number) => new Date((FROM + day * DAY) * 1_000).toISOString().slice(0, 10)
const above: Formula = { rounding: 'down', xDecimals: 0, knots: [{ x: 50n, below: 0n, at: WAD, above: WAD }] }
const below: Formula = { ...above, knots: [{ x: 50n, below: WAD, at: 0n, above: 0n }] }

type Values = readonly (number | null)[]

const feedOf = (model: string, params: Params, adapter = 'series', options: Params = { value: 'n' }) =>
  feedSpecFor({
    catalogue,
    model,
    params,
    adapter,
    options,
    dataset: 'table',
    datasetVersion: 'invented',
    uncertainty: { value: 'none', source: 'a test' },
  })
const periodOf = (feed: FeedSpec) => ({ ...season, feedId: feedIdOf(feed) })
const input = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) })

/** A gap has no row. Ten earlier rows show the table's step. */
function table(values: Values, step: number, column = 'n') {
  const all = [...Array.from({ length: 10 }, (_, n) => n + 1), ...values]
  const rows = all.flatMap((value, n) => (value === null ? [] : `${date((n - 10) * step)},${value}\n`))
  return [input('table.csv', `date,${column}\n${rows.join('')}`)]
}

const rowsOf = (values: Values, attributes: Params, unit = '') =>
  values.flatMap((value, n) =>
    value === null ? [] : { id: date(n), time: date(n), value: `${value}`, unit, quality: '', attributes },
  )
const datasetOf = (...rows: Dataset['observations'][]): Dataset => ({
  observations: rows.flat(),
  coverage: { from: null, to: null, generatedAt: null, truncated: false },
})
const valuesOf = (line?: ProgressLine) => line?.points.map(([, value]) => value)

/** For each chart: what it is drawn against, and its values. */
function listCharts(feed: FeedSpec, lines: readonly ProgressLine[], formula = above, hasOwnWindows = false) {
  const { charts, paying } = chooseCharts({ feed, formula, hasOwnWindows }, lines)
  return charts.map(line => [
    line === paying ? 'trigger' : line.conditions.map(({ sign, value }) => `${sign} ${value}`).join(),
    valuesOf(line),
  ])
}

describe('the charts of a term sheet', () => {
  const a = rowsOf([4, 9, null, 8, 7, 1], { variable: 'a' })
  const b = rowsOf([3, -5, 0, 2, 5, 7], { variable: 'b' })
  function chart(expression: string, formula = above, dataset = datasetOf(a, b), more: Params = {}) {
    const feed = feedOf('expression', { expression, 'a.min': '0', 'b.calendar': 'day', ...more })
    return listCharts(feed, drawExpression(feed, dataset, season, FROM + 8 * DAY), formula)
  }

  it('draw a running sum against the trigger of a sum, and fill no gap', () => {
    const filled = { 'a.fill': '100', maxFilled: 3 }
    expect(chart('sum(a)', above, datasetOf(a), filled)).to.deep.equal([['trigger', [4, 13, null, 21, 28, 29]]])
  })

  it('count no gap as zero in a mean or a minimum', () => {
    expect(chart('mean(a)')).to.deep.equal([['trigger', [4, 6.5, null, 7, 7, 5.8]]])
    expect(chart('min(a)')).to.deep.equal([['trigger', [4, 4, null, 4, 4, 1]]])
  })

  it('draw single values only against a trigger that one of them can pass', () => {
    expect(chart('max(a)')).to.deep.equal([['trigger', [4, 9, null, 8, 7, 1]]])
    expect(chart('max(a)', below)).to.deep.equal([['trigger', [4, 9, null, 9, 9, 9]]])
    expect(chart('max(rolling(a, 2, sum))')).to.deep.equal([['trigger', [13, null, null, 15, 8]]])
    expect(chart('sum(nlargest(a, 2))')).to.deep.equal([['', [4, 9, null, 8, 7, 1]]])
  })

  it('give each condition of several signals its own quantity', () => {
    expect(chart('max(runs(a > 5 and -2 <= b))')).to.deep.equal([
      ['trigger', [0, 0, null, 1, 2, 2]],
      ['> 5', [4, 9, null, 8, 7, 1]],
      ['>= -2', [3, -5, 0, 2, 5, 7]],
    ])
    expect(chart('(sum(b) < 6) * sum(a)')).to.deep.equal([
      ['trigger', [4, 13, null, 21, 28, 0]],
      ['< 6', [3, -2, -2, 0, 5, 12]],
    ])
  })

  it('show the median of gauges, and no value where most are silent', () => {
    const gauges = [
      [1, 2, 3],
      [2, null, 4],
      [90, null, 8],
    ].map((values, n) => rowsOf(values, { station: `gauge ${n}` }))
    expect(chart('max(a)', above, datasetOf(...gauges))).to.deep.equal([['trigger', [2, null, 4]]])
  })
})

describe('the charts of other models', () => {
  const measure = (feed: FeedSpec, inputs: ReturnType<typeof table>, days: number, period = periodOf(feed)) =>
    measureProgress({ catalogue, obtain: async () => inputs }, { feed, period, now: FROM + days * DAY, earlier: [] })

  it('follow a weekly series past a missing report, and not into the future', async () => {
    const weeks = table([10, 30, null, 20, 999], 7)
    for (const [params, charts] of [
      [{ operation: 'sum' }, [['trigger', [10, 40, null, 60]]]],
      [{ operation: 'most' }, [['trigger', [10, 30, null, 20]]]],
      [
        { operation: 'count', when: '>= 20' },
        [
          ['trigger', [0, 1, null, 2]],
          ['>= 20', [10, 30, null, 20]],
        ],
      ],
    ] as const) {
      const feed = feedOf('series', { by: 'value', ...params })
      expect(listCharts(feed, await measure(feed, weeks, 25))).to.deep.equal(charts)
    }
  })

  it('draw the totals that a rain cover is about', async () => {
    const rain = table([1, 2, null, 4, 5], 1, 'rain (mm)')
    const [sum, spell] = [feedOf('rain-sum', {}, 'csv', {}), feedOf('dry-spell', { days: 2 }, 'csv', {})]
    expect(listCharts(sum, await measure(sum, rain, 6), below)).to.deep.equal([['trigger', [1, 3, null, 7, 12]]])
    expect(listCharts(spell, await measure(spell, rain, 6), below)).to.deep.equal([['trigger', [3, null, null, 9]]])
  })

  it('give each window its own total, if any of them can pay', async () => {
    const feed = feedOf('series', { operation: 'sum' })
    const period = { ...periodOf(feed), windows: { lengthSeconds: 2 * DAY, stepSeconds: 2 * DAY } }
    const lines = await measure(feed, table([1, 2, null, 4, 5, 6, 7], 1), 7, period)
    expect(listCharts(feed, lines, above, true)).to.deep.equal([['trigger', [3, null, 11]]])
  })

  it('tell a silent meter from one that delivered nothing', async () => {
    const feed = feedOf('delivered', { unit: 'kWh' })
    const days = rowsOf([5, 0, 0, 12], {}, 'kWh').map((row, n) => ({
      ...row,
      attributes: { silent: n === 2 ? DAY : 0 },
    }))
    const model = await catalogue.model('delivered').load()
    const lines = drawModel(feed, model, datasetOf(days), { from: FROM, to: FROM + 4 * DAY })
    expect(listCharts(feed, lines)).to.deep.equal([['trigger', [5, 5, null, 17]]])

    // A register that catches up later is not called silent.
    const readAt = [0.5, 2, 3.5].map(day => FROM + day * DAY)
    const caughtUp = withUnreadDays(datasetOf(rowsOf([5, 0, 0, 12], { silent: 0 }, 'kWh')), readAt)
    expect(drawModel(feed, model, caughtUp, { from: FROM, to: FROM + 4 * DAY })).to.deep.equal(lines)
  })

  it('keep the past forecasts of a plan, which the source has replaced', async () => {
    const condition = { source: 'river', operation: 'most', by: 'value', days: '0..2', members: '> 25', is: '>= 60' }
    const params = Object.fromEntries(Object.entries(condition).map(([key, value]) => [`likely.${key}`, value]))
    const feed = feedOf('plan', { rule: 'likely', ...params }, 'plan', {
      'river.kind': 'forecast',
      'river.value': 'm{1..2}',
    })
    let earlier: ProgressLine[] = []
    for (const [day, members] of [
      [1, '9,9'],
      [2, '30,9'],
      [4, '30,30'],
    ] as const) {
      const forecast = `date,m1,m2\n${[0, 1, 2, 3].map(n => `${date(day + n)},${members}\n`).join('')}`
      const deps = { catalogue, obtain: async () => [input('river.txt', forecast)] }
      earlier = await measureProgress(deps, { feed, period: periodOf(feed), now: FROM + day * DAY, earlier })
    }
    expect(listCharts(feed, earlier, above, true)).to.deep.equal([['>= 60', [0, 50, null, 100]]])
  })
})

describe('the published values of a sold cover', () => {
  it('are measured once a day whoever reads them, and outlast a failure and the cover', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-progress-'))
    const store = await serveSite(folder, { host: '127.0.0.1', port: 0 })
    const database = openStore(path.join(folder, 'observatory.db'), migrations)
    const feed = feedOf('series', { operation: 'sum' })
    const period = periodOf(feed)
    const askedDays: number[] = []
    async function obtain(_: FeedSpec, { to }: Window) {
      askedDays.push((to - FROM) / DAY)
      return to === FROM + 3 * DAY ? [input('table.csv', '<html>Busy</html>')] : table([1, 2, 3, 4], 1)
    }
    const site = openSite({ publicUrl: store.url, folder })
    const deps = { catalogue, obtain, database, site, clock: { nowMs: () => 0 }, log: silentLog, retryMs: 1_000 }
    async function visit(day: number, sold = [{ feed, period }]) {
      await publishNext(deps, sold, FROM + day * DAY, new AbortController().signal)
      const answer = await fetchProgress([`${store.url}/other`, store.url], period)
      return answer.kind === 'found' ? [answer.progress.hasFailed, valuesOf(answer.progress.lines[0])] : answer.kind
    }
    try {
      expect(await visit(-1)).to.equal('unpublished')
      for (const day of [2, 2.5]) expect(await visit(day)).to.deep.equal([false, [1, 3]])
      expect(await visit(3)).to.deep.equal([true, [1, 3]])
      for (const day of [4, 200, 201]) expect(await visit(day, [])).to.deep.equal([false, [1, 3, 6, 10]])
      expect(askedDays).to.deep.equal([2, 3, 4, 70])
    } finally {
      await store.stop()
      database.close()
      rmSync(folder, { recursive: true })
    }
    expect(await fetchProgress([store.url], period)).to.deep.equal({ kind: 'unreachable' })
  })
})
