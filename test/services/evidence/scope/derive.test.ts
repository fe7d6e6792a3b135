import { watchJobs } from '@nexus/evidence/observatory/alarms'
import { type DeriveInput, deriveJobs } from '@nexus/evidence/observatory/derive'
import { levelObjection } from '@nexus/evidence/scope/rules'
import type { Scope } from '@nexus/evidence/scope/scope'
import type { Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { expect } from 'chai'
import { toHex } from 'viem'
import {
  anyDayOfMarch,
  catalogue,
  cover,
  DAILY,
  DAY,
  days,
  MARCH,
  operatorScope,
  plan,
  poolId,
  RAIN,
  rain,
  statedInMarch,
  TOKEN,
} from './fixture.ts'

const usual = operatorScope()
const dayOf = (seconds: number) => (seconds - MARCH) / DAY + 1
const withSource = (source: Partial<FeedSpec['source']>): FeedSpec => ({
  ...rain,
  source: { ...rain.source, ...source },
})

/** Three of four operators must sign. It is noon of 3 March. */
function derive(
  sold: readonly SoldWindow[],
  scopes: readonly Scope[] = [usual, usual, usual, usual],
  more: Partial<DeriveInput> = {},
) {
  let admitted = 0
  const found = deriveJobs({
    sold,
    feeds: new Map([rain, plan].map(feed => [feedIdOf(feed), feed])),
    own: usual,
    catalogue,
    members: scopes.map((scope, n) => ({ operator: toHex(n, { size: 20 }), scope })),
    quorum: 3,
    now: MARCH + 2.5 * DAY,
    admit: (_, max) => admitted++ < max,
    ...more,
  })
  return {
    ...found,
    windows: found.jobs.map(({ window }) => [dayOf(window.from), dayOf(window.to)]),
    reasons: found.skipped.flatMap(({ reasons }) => reasons).join('\n'),
  }
}

describe('the jobs that follow from sold covers', () => {
  it('ask for the level of a fallback only once it is needed', () => {
    const levelWith = (isStandby: boolean) => {
      const fallback = { fallback: 1, isStandby, accepts: { minEql: 2, acceptsProvisional: false } }
      return derive([cover(1, days(1, 2)), cover(2, days(1, 2), fallback)]).jobs.map(({ minEql }) => minEql)
    }
    expect([levelWith(true), levelWith(false)]).to.deep.equal([[undefined], [2]])
  })

  it('are one for each window, however many pools sold it, until no evidence can count', () => {
    const expired = cover(4, days(-60, -40))
    const { windows, skipped } = derive([cover(1, days(1, 3)), cover(2, days(1, 3)), cover(3, days(9, 19)), expired])
    expect(windows).to.deep.equal([
      [1, 3],
      [9, 19],
    ])
    expect(skipped).to.deep.equal([])
  })

  it('are the windows that a product states so far, and the next one, though nobody has listed them', () => {
    const { windows, skipped } = derive([statedInMarch(1, 2, 1)])
    expect([windows, skipped]).to.deep.equal([
      [
        [1, 3],
        [2, 4],
      ],
      [],
    ])
  })

  it('are none for stated windows that a list excludes, or that the daily limit would not reach', () => {
    const all = (scope: object) => Array.from({ length: 4 }, () => operatorScope(scope))
    expect(derive([statedInMarch(1, 2)], all({ schedules: [DAILY] })).reasons).to.include('signed only for windows of')
    expect(derive([statedInMarch(1)], all({ schedules: [DAILY] })).skipped).to.deep.equal([])
    const often = [statedInMarch(1, 1 / 8)] // 248 windows, and under 61 days from the first one to the deadline
    expect(derive(often, all({ maxPacksPerDay: 4 })).reasons).to.include('the cover has 248 windows')
    expect(derive(often, all({ maxPacksPerDay: 5 })).windows).to.have.length(5 + 1)
  })

  it('are the parts of a basket, and a fallback once it is wanted', () => {
    const { jobs } = derive([
      cover(1, days(1, 2), { part: 0 }),
      cover(1, days(1, 2, feedIdOf(plan)), { part: 0, fallback: 1, isStandby: false }),
      cover(1, days(2, 3), { part: 1 }),
      cover(1, days(2, 3, feedIdOf(plan)), { part: 1, fallback: 1, isStandby: true }),
    ])
    expect(jobs.map(({ name }) => name)).to.deep.equal([
      'cover 1, part 1',
      'cover 1, part 1, fallback 1',
      'cover 1, part 2',
    ])
  })

  it('are the days of a plan so far, and the next one', () => {
    expect(derive([anyDayOfMarch(1, feedIdOf(plan))]).windows).to.deep.equal([
      [1, 2],
      [2, 3],
      [3, 4],
    ])
  })

  it('need a quorum that lists the same windows, where any reading pays', () => {
    const [daily, weekly] = [24, 168].map(windowHours => operatorScope({ schedules: [{ ...DAILY, windowHours }] })) as [
      Scope,
      Scope,
    ]
    const split = derive([anyDayOfMarch(1)], [daily, daily, weekly, usual])
    expect(split.windows).to.deep.equal([])
    expect(split.reasons).to.include(
      `nexus operator allow --feed ${RAIN} --from ${DAILY.from} --to ${DAILY.to} --window-hours`,
    )
    expect(derive([anyDayOfMarch(1)], [daily, daily, weekly, daily]).windows).to.deep.equal([
      [1, 2],
      [2, 3],
      [3, 4],
    ])
  })

  it('leave out a window that would pay an older cover on any reading', () => {
    const { windows, skipped } = derive([anyDayOfMarch(1), cover(2, days(4, 17))])
    expect([windows, skipped.map(({ name }) => name)]).to.deep.equal([[], ['cover 1', 'cover 2']])
  })

  it('never ask for a list of windows that would leave an older cover without evidence', () => {
    const { windows, reasons } = derive([cover(1, days(4, 17)), anyDayOfMarch(2)])
    expect(windows).to.deep.equal([[4, 17]])
    expect(reasons)
      .to.include(`would leave pool ${poolId(1)} without evidence`)
      .and.not.include('operator allow')
  })

  const strangers: Record<string, [FeedSpec | string, RegExp]> = {
    'a dataset that is not listed': [withSource({ dataset: 'snow' }), /"snow" is not listed.*--source snow=FILE/],
    'a dataset named like a method': [withSource({ dataset: 'constructor' }), /"constructor" is not listed/],
    'a name that is a command': [withSource({ dataset: 'x; rm -r keys' }), /--source NAME=FILE$/],
    'a fallback that is not listed': [withSource({ options: { fallback: 'satellite' } }), /"satellite" is not listed/],
    'another host': [
      withSource({ dataset: 'river', options: { address: 'https://other.example/' } }),
      /read from forecasts.example/,
    ],
    'code that is not installed': [{ ...rain, modelCodeHash: poolId(9) }, /is not installed/],
    'a feed that cannot be read': ['its feed could not be read', /could not be read/],
  }
  for (const [name, [feed, reason]] of Object.entries(strangers))
    it(`leave out ${name}, say why, and go on with the others`, () => {
      const feeds = new Map<Hex, FeedSpec | string>([
        [RAIN, rain],
        [poolId(7), feed],
      ])
      const { windows, reasons } = derive([cover(1, days(1, 2, poolId(7))), cover(2, days(1, 3))], undefined, { feeds })
      expect(windows).to.deep.equal([[1, 3]])
      expect(reasons).to.match(reason)
    })

  it('go on while one operator lacks the source, and not if two do or the observatory does', () => {
    const lacking = operatorScope({}, { sources: {} })
    const sold = [cover(1, days(1, 3))]
    expect(derive(sold, [usual, usual, usual, lacking]).windows).to.have.length(1)
    expect(derive(sold, [usual, usual, lacking, lacking]).reasons).to.match(/^2 of 4 operators: the dataset "rain"/)
    expect(derive(sold, undefined, { own: lacking }).reasons).to.match(/^this observatory: the dataset "rain"/)
  })

  it('leave out a pool in an unknown token, unless a quorum lists it', () => {
    const sold = [cover(1, days(1, 3), { pool: { id: poolId(1), asset: toHex(5, { size: 20 }), openedInBlock: 1 } })]
    const listing = operatorScope({ pools: [poolId(1)] })
    expect(derive(sold, [listing, listing, usual, usual]).reasons).to.include(`allow --pool ${poolId(1)}`)
    expect(derive(sold, [listing, listing, listing, usual]).windows).to.have.length(1)
  })

  it('spend the daily limit on the largest sums, and never hold up a listed pool (INV-REL-18)', () => {
    const scopes = [1, 2, 2, 900].map(maxPacksPerDay => operatorScope({ maxPacksPerDay, pools: [poolId(1)] }))
    const sold = [1n, 2n, 500n, 3n, 400n].map((soldAssets, n) => cover(n + 1, days(-n, 2), { soldAssets }))
    const { jobs, skipped, reasons } = derive(sold, scopes)
    expect(jobs.map(({ coverId }) => coverId)).to.deep.equal(['3', '5', '1'])
    expect(skipped.map(({ name }) => name)).to.deep.equal(['cover 4', 'cover 2'])
    expect(reasons).to.include(`nexus operator allow --pool ${poolId(4)}`)
  })
})

describe('the level that a cover demands', () => {
  it('needs an uncertainty for 2, an open licence for 3, and signed readings for 4', () => {
    const certified = { ...rain, uncertainty: { value: '±5 %', source: 'certificate of the gauge' } }
    const open = operatorScope({}, { sources: { rain: { kind: 'http', baseUrl: null, licence: 'CC0-1.0' } } })
    const reached = (feed: FeedSpec, scopes: Scope[]) =>
      [1, 2, 3, 4].filter(level => !levelObjection(scopes, feed, level))
    expect(reached(rain, [open])).to.deep.equal([1])
    expect(reached(certified, [usual])).to.deep.equal([1, 2])
    expect(reached(certified, [usual, open])).to.deep.equal([1, 2, 3])
  })
})

describe('the alarms of an observatory', () => {
  const raise = watchJobs(catalogue)
  afterEach(() => raise([]))

  function alarmsAt(now: number, sold: readonly SoldWindow[], kind: 'no-index' | 'anchored' = 'no-index'): string[] {
    const { jobs, skipped } = derive(sold, undefined, { now })
    const outcome = kind === 'anchored' ? { kind, aepId: RAIN } : { kind }
    const reports = jobs.map(job => ({ job, report: { name: job.name, feedId: job.feedId, ...job.window, outcome } }))
    raise([{ now, jobs: reports, skipped, corrections: [], assets: [TOKEN] }])
    return listAlarms().flatMap(({ code, subject }) => (/^(window|cover)-/.test(code) ? `${code} ${subject}` : []))
  }

  it('name a window a day after its end, and the day of a plan after three hours', () => {
    const sold = [cover(1, days(1, 2)), anyDayOfMarch(2, feedIdOf(plan))]
    const [planDay, whole] = ['window-late cover 2, 2027-03-01T00:00:00Z', 'window-late cover 1']
    expect(alarmsAt(MARCH + DAY + 10_799, sold)).to.deep.equal([])
    expect(alarmsAt(MARCH + DAY + 10_800, sold)).to.deep.equal([planDay])
    expect(alarmsAt(MARCH + 2 * DAY, sold)).to.have.members([planDay, whole])
    expect(alarmsAt(MARCH + 2 * DAY, sold, 'anchored')).to.deep.equal([])
  })

  it('name a cover that will not be measured as soon as it is sold, and a thousand of them in eleven lines', () => {
    const sold = Array.from({ length: 1_000 }, (_, n) => cover(n, days(1, 2, poolId(n)), { soldAssets: BigInt(n) }))
    const alarms = alarmsAt(MARCH - DAY, sold)
    expect([alarms.length, alarms[0], alarms.at(-1)]).to.deep.equal([
      11,
      'cover-not-measured cover 999',
      'cover-not-measured others',
    ])
  })
})
