import { maxEqlOf } from '@nexus/evidence/aep/eql'
import { hasConsent } from '@nexus/evidence/indices/consent'
import { editionWithIndex, readIndexPin } from '@nexus/evidence/indices/pin'
import { judgePeriod, listMemberPeriods, type MemberPack, type MemberRow } from '@nexus/evidence/indices/rows'
import { parseTable, tableName, writeTable } from '@nexus/evidence/indices/table'
import { sourcesSchema } from '@nexus/evidence/packs/sources-config'
import { scopeConfigSchema } from '@nexus/evidence/scope/config'
import type { Period } from '@nexus/evidence/scope/repeats'
import { feedObjections, levelObjection } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { catalogue, compute } from '../relayer/support/parts.ts'
import { at, FUND, indexFeed, JUNE, member, pinOf, rainFeed } from './fixture.ts'

const PACK = `0x${'ab'.repeat(32)}` as const
const packOf = (value: bigint, anchoredAt = 0, rest: Partial<MemberPack> = {}): MemberPack => ({
  aepId: PACK,
  value,
  eql: 3,
  flags: 0,
  anchoredAt,
  finalAt: anchoredAt + DAY,
  voidedAt: null,
  ...rest,
})

/** @param values one for each period; null where no pack counts */
function tableOf(variable: string, values: (bigint | null)[], period: Period = 'month', window = JUNE, decimals = 0) {
  const periods = listMemberPeriods(period, window)
  expect(periods).to.have.length(values.length)
  const rows = periods.map((one, n): MemberRow => {
    const value = values[n] ?? null
    return value === null
      ? { ...one, kind: 'missing', why: 'no-pack' }
      : { ...one, kind: 'counts', pack: packOf(value) }
  })
  return { name: tableName(variable), bytes: writeTable({ period, decimals, rows }) }
}

describe('an index over rails', () => {
  const fund = pinOf([member('a'), member('b'), member('c')])

  it("gives 239 for the US Drought Monitor's example of its Drought Severity and Coverage Index", async () => {
    // https://droughtmonitor.unl.edu/About/AbouttheData/DSCI.aspx: the per cent of the area without drought, and in D0 to D4.
    const areas = { none: '0.41', d0: '33.75', d1: '14.50', d2: '29.26', d3: '21.69', d4: '0.39' }
    const names = Object.keys(areas)
    const expression = Object.entries(areas).map(([name, area]) => `${area} * sum(${name})`)
    const feed = indexFeed(
      pinOf(names.map(name => member(name))),
      { expression: expression.join(' + '), decimals: 0 },
      '',
    )
    const inputs = names.map((name, severity) => tableOf(name, [BigInt(severity)]))
    expect((await compute({ ...feed, decimals: 0 }, JUNE, inputs)).result.index.value).to.equal('239')
  })

  it('takes a missing member as unknown, and never as zero', async () => {
    const measure = async (values: (bigint | null)[]) => {
      const inputs = values.map((value, n) => tableOf('abc'.charAt(n), [value]))
      const { result } = await compute(indexFeed(fund, FUND), JUNE, inputs)
      return [result.index.value, (result as { range?: object }).range]
    }
    expect(await measure([45n, 60n, null])).to.deep.equal(['50.00', { low: '75.00', high: '100.00' }])
    // As 0 mm, the silent member would make it 65, and the fund would pay.
    expect(await measure([45n, 90n, null])).to.deep.equal([null, { low: '40.00', high: '65.00' }])
    expect(await measure([null, null, null])).to.deep.equal([null, { low: '0.00', high: '100.00' }])
  })

  const span = (from: string, to: string): Window => ({ from: at(from), to: at(to) })
  for (const [period, window, count] of [
    ['day', span('2090-06-29', '2090-07-03'), 4],
    ['workday', span('2090-06-01', '2090-06-08'), 5],
    ['pentad', span('2090-07-01', '2090-08-01'), 6],
    ['week', span('2090-06-05', '2090-06-28'), 3],
    ['dekad', span('2090-07-01', '2090-08-01'), 3],
    ['month', span('2091-12-01', '2092-02-29'), 3],
  ] as const)
    it(`writes a table by the ${period} that the source reads exactly, whichever rows it has`, async () => {
      const feed = indexFeed(pinOf([member('cases', { period })]), { expression: 'sum(cases)' })
      const lowest = async (has: (n: number) => boolean) => {
        const values = Array.from({ length: count }, (_, n) => (has(n) ? 1_900n : null))
        const { result } = await compute(feed, window, [tableOf('cases', values, period, window, 3)])
        return [result.quality.missingDays, Number((result as { range?: { low: string } }).range?.low)]
      }
      expect(await lowest(() => true)).to.deep.equal([0, (19 * count) / 10])
      expect(await lowest(n => n !== 1)).to.deep.equal([1, (19 * (count - 1)) / 10])
      for (const only of [0, count - 1]) expect(await lowest(n => n === only)).to.deep.equal([count - 1, 1.9])
    })

  it('has one form of its table', () => {
    const { bytes } = tableOf('a', [-45n, null, 0n], 'dekad', JUNE, 1)
    const text = `time,value,pack\n2090-06-01,-4.5,${PACK}\n2090-06-21,0.0,${PACK}\n`
    expect(new TextDecoder().decode(bytes)).to.equal(text)
    expect(parseTable(bytes, 'a.csv').map(({ value }) => value)).to.deep.equal(['-4.5', '0.0'])
    expect(() => parseTable(bytes.slice(0, -3), 'a.csv')).to.throw('line 3 of a.csv')
  })

  it('reads its pin back, and refuses a feed that reads anything else', () => {
    const feed = indexFeed({ ...fund, members: fund.members.toReversed(), registry: `0x${'AB'.repeat(20)}` }, FUND)
    expect(readIndexPin(feed)).to.deep.equal({ ...fund, registry: `0x${'ab'.repeat(20)}` })
    expect(readIndexPin(rainFeed('north'))).to.equal(null)
    const withOption = (options: object) => ({
      source: { ...feed.source, options: { ...feed.source.options, ...options } },
    })
    for (const [change, message] of [
      [withOption({ 'a.factor': '0.1' }), 'and nothing else'],
      [withOption({ 'a-fallback.reader': 'csv', 'a-fallback.dataset': 'mine' }), 'and nothing else'],
      [{ params: { ...feed.params, gapDays: 0 } }, 'gapDays must be 10'],
      [{ params: { ...feed.params, 'b.calendar': 'day' } }, 'b.calendar must be month'],
      [{ datasetVersion: feed.datasetVersion.replace('period=month', 'period=year') }, 'members.0.period'],
      [{ datasetVersion: feed.datasetVersion.replace('member=a', 'member=d') }, 'order of their names'],
      [{ model: 'series' }, 'the model expression'],
    ] as const)
      expect(() => readIndexPin({ ...feed, ...change })).to.throw(message)
    expect(() => editionWithIndex('', pinOf([...'abcdefghi'].map(name => member(name))))).to.throw('members: ')
  })

  it('counts a member that attested before the window, until its notice has run out', () => {
    const counts = (...times: [number, number | null][]) =>
      hasConsent(
        times.map(([attestedAt, revokedAt]) => ({ uid: PACK, attestedAt, revokedAt })),
        JUNE,
        30,
      )
    const lastNotice = at('2090-05-02')
    expect([counts(), counts([JUNE.from - 1, null]), counts([JUNE.from, null])]).to.deep.equal([false, true, false])
    expect([counts([0, lastNotice]), counts([0, lastNotice - 1])]).to.deep.equal([true, false])
    expect(counts([0, 1], [JUNE.from - 1, null])).to.equal(true)
  })

  it('takes the revision that a cover would take, and no pack after its deadline', () => {
    const judge = (asOf: number, ...packs: MemberPack[]) => {
      const named = packs.map((pack, n) => ({ ...pack, aepId: `0x${n}` as const }))
      const row = judgePeriod(JUNE, named, { minEql: 2, challengeSeconds: DAY, deadline: 10 * DAY, asOf })
      return row.kind === 'counts' ? row.pack.value : `${row.kind}: ${row.why}`
    }
    const END = 99 * DAY
    expect(judge(END, packOf(1n), packOf(2n, DAY - 1))).to.equal(2n)
    expect(judge(DAY, packOf(1n), packOf(2n, DAY - 1))).to.equal('open: not-final')
    expect(judge(END, packOf(1n), packOf(2n, DAY))).to.equal(1n)
    expect(judge(END, packOf(1n, 10 * DAY - 1))).to.equal(1n)
    expect(judge(END, packOf(1n, 10 * DAY))).to.equal('missing: no-pack')
    expect(judge(END, packOf(1n, 0, { voidedAt: 5 }), packOf(2n, 9 * DAY))).to.equal(2n)
    expect(judge(END, packOf(1n, 0, { voidedAt: 5 }), packOf(2n, 14 * DAY + 5))).to.equal('missing: void')
    const voided = packOf(1n, 3 * DAY, { voidedAt: 17 * DAY, finalAt: 17 * DAY })
    expect([judge(31 * DAY - 1, voided), judge(31 * DAY, voided)]).to.deep.equal(['open: no-pack', 'missing: void'])
    expect(judge(END, voided, packOf(2n, 31 * DAY - 1))).to.equal(2n)
    const again = packOf(2n, 30 * DAY, { voidedAt: 50 * DAY })
    expect(judge(END, voided, again, packOf(3n, 52 * DAY - 1))).to.equal(3n)
    expect(judge(END, voided, again, packOf(3n, 52 * DAY))).to.equal('missing: void')
    expect(judge(END, packOf(1n, 10 * DAY, { voidedAt: 11 * DAY }), packOf(2n, 12 * DAY))).to.equal('missing: no-pack')
    expect(judge(END, packOf(1n, 0, { eql: 1 }), packOf(2n, 1, { flags: 1 }))).to.equal('missing: not-accepted')
    expect([judge(10 * DAY - 1), judge(10 * DAY)]).to.deep.equal(['open: no-pack', 'missing: no-pack'])
  })

  it("is in every operator's scope, unless its attestation service is a stranger's or the catalogue is off", () => {
    const object = (feed: FeedSpec, settings = {}) =>
      feedObjections(scopeOf({ sources: {}, chain: {}, ...settings }, catalogue), feedIdOf(feed), feed).map(
        ({ reason }) => reason,
      )
    const onBase = (attestations: `0x${string}`) => indexFeed({ ...fund, chainId: 8_453, attestations }, FUND)
    const [known, other] = [onBase('0x4200000000000000000000000000000000000021'), onBase(fund.attestations)]
    const sources = sourcesSchema.parse({ 'rail-evidence': { kind: 'evidence', attestations: [fund.attestations] } })
    const scope = scopeConfigSchema.parse({ catalogue: false })
    expect(object(known)).to.deep.equal([])
    expect(object(other)).to.deep.equal([`the attestation service ${fund.attestations} is not known`])
    expect(object(known, { scope })).to.deep.equal(['indices over rails are not read'])
    expect(object(other, { scope, sources })).to.deep.equal([])
  })

  it('cannot be sold at a level above the lowest of its members', () => {
    const feed = indexFeed(pinOf([member('a'), member('b', { minEql: 2 }), member('c')]), FUND)
    const scopes = [scopeOf({ sources: {}, chain: {} }, catalogue)]
    expect([1, 2, 3].filter(level => !levelObjection(scopes, feed, level))).to.deep.equal([1, 2])
    expect(levelObjection(scopes, indexFeed(fund, FUND), 3)).to.equal(undefined)
    expect(maxEqlOf(feed)).to.equal(2)
  })
})
