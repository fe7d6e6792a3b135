import type { CoverData } from '@nexus/cover/backtest/from-data'
import { backtestCover, createWorkbook } from '@nexus/lib/index'
import { expect } from 'chai'
import { needsLibreOffice, openWorkbook, recalculate, type Workbook } from '../../../support/spreadsheet.ts'
import { cover, days, KINDS, TEMPLATES, TWENTY_STEPS, table } from './designs.ts'
import { settledWorkbook } from './settled.ts'

/** All are in Excel 2016. */
const FUNCTIONS =
  'ABS AND AVERAGE COUNT COUNTIF EXP GCD IF IFERROR INDEX INT LARGE MATCH MAX MEDIAN MIN MOD NA OR ROUND ROUNDDOWN ROUNDUP SMALL SUM SUMPRODUCT'

/** Rain from 1 March of each year, from 2019 on. */
const march = (...years: (number | '')[][]) =>
  table('date,rain (mm)', days(2019, 2018 + years.length), day =>
    day.includes('-03-') ? (years[Number(day.slice(0, 4)) - 2019]?.[Number(day.slice(8)) - 1] ?? 0) : 30,
  )
const showers = (wet: number, trigger: number) =>
  cover(march([4, 26], [7, 43], [9, 71]), {
    index: `sum(where(rain < ${wet}, 0, rain))`,
    pays: `${trigger} mm: 0 %, 20 mm: 100 %`,
  })

const BY_HAND: Record<string, [CoverData, (number | string)[]]> = {
  // In binary, 600.3 - 600 is 0.29999999999995.
  'pays values exactly on a threshold': [
    cover(march([600.3], [600.1, 0.2], [600.2]), {
      index: 'count(rolling(rain, 2, sum) - 600 == 0.3)',
      pays: 'from 1: 100 %',
    }),
    [1000, 1000, 0],
  ],
  'pays sums exactly on a trigger': [
    cover(march([0.1, 0.2], [0.1, 0.7], [0.1, 0.6]), {
      index: 'sum(rain)',
      pays: 'under 0.8 mm: 50 %, up to 0.3 mm: 100 %',
    }),
    [1000, 0, 500],
  ],
  'rounds half of a last decimal up': [
    cover(march([600.005], [600.004]), { index: 'sum(rain) - 600', pays: 'from 0.01 mm: 100 %' }),
    [1000, 0],
  ],
  'cuts a third in per cent as the contract does': [
    cover(march([10], [15], [30]), { limit: '300 USD', pays: '0 mm: 0 %, 30 mm: 100 %' }),
    [99.99, 150, 300],
  ],
  'pays a third in money whole': [
    cover(march([10], [20]), { limit: '300 USD', pays: '0 mm: 0 USD, 30 mm: 300 USD' }),
    [100, 200],
  ],
  'never takes a gap as 0': [
    cover(march([40], [5, ''], [90, '']), { index: 'sum(rain)', pays: '60 mm: 0 %, 20 mm: 100 %' }),
    [500, 'no result', 0],
  ],
}

describe('workbooks, computed by LibreOffice (long)', () => {
  const written = new Map<string, Uint8Array>()
  const computed = new Map<string, Workbook | undefined>()
  const failures = new Map<string, unknown>()
  function get(name: string): Workbook {
    const workbook = computed.get(name)
    if (!workbook) throw failures.get(name)
    return workbook
  }

  before(async function () {
    needsLibreOffice.call(this)
    const add = (name: string, work: Promise<Uint8Array>) =>
      work.then(
        bytes => written.set(name, bytes),
        error => failures.set(name, error),
      )
    for (const [name, data] of [...TEMPLATES, ...KINDS]) await add(name, createWorkbook(data))
    for (const [name, [data]] of Object.entries(BY_HAND)) await add(name, createWorkbook(data))
    const { edit } = openWorkbook(await createWorkbook(showers(2.5, 60)))
    written.set('trigger', edit('Payout rules', 60, 100))
    written.set('threshold', edit('Terms', 2.5, 8))
    written.set('reversed', edit('Payout rules', 60, 10))
    written.set('emptied', edit('1 by day', 26, null))
    const flood = cover(march([150, 160]), { index: 'sum(rain)', pays: '100 mm: 0 %, 200 mm: 100 %' })
    await add('clamped', settledWorkbook(flood, '2019-04-01'))
    await add('early', settledWorkbook(flood, '2019-03-02'))
    await add('table', settledWorkbook(cover(march([146]), { index: 'sum(rain)', pays: TWENTY_STEPS }), '2019-04-01'))
    const all = await recalculate([...written.values()])
    for (const [n, name] of [...written.keys()].entries()) computed.set(name, all[n])
  })

  for (const [name, data] of [...TEMPLATES, ...KINDS])
    it(`equals the evaluator in each season: ${name}`, async () => {
      const { names, values, column, figure } = get(name)
      const { years } = await backtestCover(data)
      expect(values('Years', 'Payout')).to.deep.equal(
        years.map(({ payout }) => (payout ? Number(payout.amount) : 'no result')),
      )
      for (const sheet of names.filter(one => one.endsWith(' index'))) {
        expect(values(sheet, 'Index'), sheet).to.deep.equal(values(sheet, 'Index by Nexus'))
        expect(values(sheet, 'Payout'), sheet).to.deep.equal(values(sheet, 'Payout by Nexus'))
        const notes = values(sheet, 'Note')
        // A table of events can end within a season that already pays. No formula gives that bound.
        const hasFormula = (row: number) =>
          !`${notes[row]}`.includes('No event') &&
          !(row === notes.length - 1 && `${notes[row]}`.includes('the lowest possible payout counts'))
        const indexes = column(sheet, 'Index').filter((cell, row) => cell && hasFormula(row))
        expect(indexes.length, sheet).to.be.at.least(2)
        for (const cell of indexes) expect(cell?.formula, `${sheet} ${cell?.address}`).to.be.a('string')
      }
      expect(figure('Burning cost')[2]).to.equal(0)
      expect(figure('Years in which the formulas differ')[0]).to.equal(0)
    })

  for (const [name, [, payouts]] of Object.entries(BY_HAND))
    it(name, () => {
      expect(get(name).values('1 index', 'Payout')).to.deep.equal(payouts)
      expect(get(name).values('1 index', 'Payout by Nexus')).to.deep.equal(payouts)
    })

  it('follows a changed trigger or threshold to the burning cost, and keeps our result beside it', () => {
    expect(get('trigger').values('Years', 'Payout')).to.deep.equal([875, 625, 250])
    expect(get('trigger').figure('Burning cost')).to.deep.equal([583.33, 333.33, 250])
    expect(get('threshold').figure('Burning cost')[0]).to.equal((850 + 425) / 3)
    expect(get('threshold').figure('Years in which the formulas differ')[0]).to.equal(2)
  })

  it('gives no result for a trigger beyond its exit, or a deleted day', () => {
    expect(get('reversed').figure('Burning cost')[0]).to.equal('#N/A')
    expect(get('emptied').values('Years', 'Payout')).to.deep.equal(['#N/A', 250, 0])
  })

  for (const [name, measured, anchored, paid] of [
    ['clamped', 310, 200, 1000],
    ['early', 150, 150, 500],
    ['table', 146, 10, 100],
  ] as const)
    it(`computes a settled payout, with the measured index beside the anchored one: ${name}`, () => {
      const { figure, column } = get(name)
      expect(column('1 index', 'Index')[0]?.formula).to.be.a('string')
      expect(figure('1: part 1: measured index')).to.deep.equal([measured, measured, 0])
      expect(figure('1: part 1: anchored index')[1]).to.equal(anchored)
      expect(figure('Payout to all holders')).to.deep.equal([paid, paid, 0])
    })

  it('was given no stored result, and only functions that Excel 2016 has', () => {
    const formulas = [...written.values()]
      .map(bytes => openWorkbook(bytes))
      .flatMap(({ names, cells }) => names.flatMap(cells))
      .filter(({ formula }) => formula)
    expect(formulas.filter(({ value }) => value !== undefined)).to.deep.equal([])
    const used = new Set(formulas.flatMap(({ formula }) => formula?.match(/[\w.]+(?=\()/g) ?? []))
    expect([...used].sort().join(' ')).to.equal(FUNCTIONS)
  })
})
