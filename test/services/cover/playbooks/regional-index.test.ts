/** A member's published signal, and what the plan of a regional rail refuses. test/more/regional-index.test.ts has the journey. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { featuresOf } from '@nexus/actions/rail-features'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import { offerDesign } from '@nexus/cover/design/offers'
import { compileDesign } from '@nexus/cover/playbooks/compile'
import { listOtherDatasets } from '@nexus/cover/playbooks/feed-signals'
import { describeMemberFeed } from '@nexus/cover/playbooks/member-feed'
import { compilePublished, type PublishedSignal, publishesFeed } from '@nexus/cover/playbooks/published-feed'
import { replayPlaybooks } from '@nexus/cover/playbooks/replay'
import { resolvePlaybooks } from '@nexus/cover/playbooks/resolve'
import { playbookFields, playbooksSchema } from '@nexus/cover/playbooks/schema'
import { listSignalSources } from '@nexus/cover/playbooks/sources'
import { findIndexStop } from '@nexus/cover/sale/check-index'
import { parseTerms } from '@nexus/cover/terms/terms'
import { readIndexPin } from '@nexus/evidence/indices/pin'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { explainIssues } from '@nexus/kit/issues'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { toHex } from 'viem'
import { z } from 'zod'
import { pinMembers } from '../../../../deploy/rail/index-members.ts'

const catalogue = loadCatalogue()
const address = (n: number) => toHex(n, { size: 20 })
const NAMES = ['north', 'coast', 'hills']
const STEPS = ['40 * (sum(north_rain) < 100)', '35 * (sum(coast_rain) < 80)', '25 * (sum(hills_rain) < 120)']

function resolve(json: object) {
  const parsed = z.object(playbookFields).safeParse(json)
  if (parsed.error) throw new Error(explainIssues(parsed.error, json).join('; '))
  return resolvePlaybooks(catalogue, { ...parsed.data, features: featuresOf(5) }, [])
}

describe('a regional index', () => {
  const context = { railName: 'Basin', register: null, feePercent: 0, year: 2027, catalogue, folder: '' }
  const rain = { history: 'rain.csv', url: 'https://north.example/rain.csv' }
  const publish = { period: 'month', index: 'sum(rain)' }
  let published: PublishedSignal

  before(async () => {
    context.folder = mkdtempSync(path.join(tmpdir(), 'nexus-index-'))
    // The years have 1, 2, 3, 4 and 5 mm in turn, a quarter more on odd days. One day of May 2016 is missing.
    const rows = ['date,rain (mm)']
    for (let day = new Date('2015-01-01'); day < new Date('2027-01-01'); day = new Date(+day + DAY * 1_000))
      rows.push(`${day.toJSON().slice(0, 10)},${1 + (day.getUTCFullYear() % 5) + (day.getUTCDate() % 2) / 4}`)
    writeFileSync(path.join(context.folder, 'rain.csv'), rows.filter(row => !row.startsWith('2016-05-09')).join('\n'))
    published = await compilePublished(resolve({ signals: { rain: { ...rain, publish } } }), 'rain', context)
    for (const name of NAMES) writeFileSync(path.join(context.folder, `${name}.csv`), published.history)
  })
  after(() => rmSync(context.folder, { recursive: true }))

  function member(name: string, n: number, feed: FeedSpec = published.feed) {
    const evidence = { rail: n + 1, feed: toHex(n + 1, { size: 32 }) }
    const { signal, delayDays } = describeMemberFeed(catalogue, name, { history: `${name}.csv`, evidence }, feed)
    const contracts = { registry: address(101), termsStore: address(102), attestations: address(103) }
    const pinned = { chainId: 1, ...contracts, timelock: address(n + 1), delayDays }
    return [`${name}-rain`, { ...signal, evidence: { ...evidence, pinned } }] as const
  }
  function region(changes: object = {}, { steps = STEPS, last = 'north + coast + hills', more = {} } = {}) {
    const signals = { ...Object.fromEntries(NAMES.map((name, n) => member(name, n))), ...more }
    const index = [...NAMES.map((name, n) => ({ name, formula: steps[n] })), { name: 'share', formula: last }]
    const terms = {
      season: '03-01..03-31',
      pays: '50: 0 %, 100: 100 %',
      limit: '1000 USD',
      pricing: { simulate: false },
    }
    return resolve({
      signals,
      playbooks: { dry: { kind: 'cover', signal: Object.keys(signals), index, ...terms, ...changes } },
    })
  }
  async function sell(book = region(), year = 2027) {
    const study = await loadStudy(JSON.stringify(compileDesign(book, 'dry', context)), path.join(context.folder, 'dry'))
    const { offers, basis } = await offerDesign(study, { year })
    return {
      wording: `${offers[0]?.document.wording}`,
      feed: parseTerms(offers[0]?.terms).feed as FeedSpec,
      years: basis[0]?.years ?? [],
    }
  }

  it("has members whose feeds say what was measured, and whose operators know the signal's source", () => {
    expect(published.feed.params).to.not.have.any.keys('payout', 'table', 'rain.fill')
    expect(published.history).to.include('\n2015-03,35.00\n').and.include('\n2016-04,63.75\n2016-06,63.75\n')
    const { tables } = listSignalSources(resolve({ signals: { rain: { ...rain, publish } } }))
    expect(tables).to.deep.equal({ rain: { url: rain.url, licence: 'none' } })
  })

  it("is back-tested on its members' past, waits for the slowest, and is the same feed in each year", async () => {
    const slow = { ...published.feed, params: { ...published.feed.params, gapDays: 40 } }
    const book = region({}, { more: Object.fromEntries([member('hills', 2, slow)]) })
    const { feed, years, wording } = await sell(book)
    expect(wording).to.include('the final evidence of rail 1 (north_rain); rail 2 (coast_rain); rail 3 (hills_rain)')
    // March has 35, 66, 97, 128 and 159 mm: all are dry twice, and then only the north and the hills, which is 65.
    expect(years.slice(0, 5).map(({ payoutWad }) => Number(payoutWad / 10n ** 16n))).to.deep.equal([100, 100, 30, 0, 0])
    expect(readIndexPin(feed)).to.include({ gapDays: 54, noticeDays: 90 })
    expect(Object.keys(feed.params).filter(name => name.endsWith('.fill'))).to.deep.equal([])
    expect(feedIdOf((await sell(book, 2028)).feed)).to.equal(feedIdOf(feed))
    expect(listOtherDatasets({ catalogue, register: null }, book, feed)).to.deep.equal([])
    const [name, signal] = member('hills', 7)
    expect(
      listOtherDatasets({ catalogue, register: null }, region({}, { more: { [name]: signal } }), feed),
    ).to.have.length(1)
  })

  it("refuses a member's feed that is clamped, does not repeat, or is not published", () => {
    const { feed } = published
    const clamped = { ...feed, params: { ...feed.params, payout: '100:1/1/1 200:0/0/0' } }
    expect(() => member('north', 0, clamped)).to.throw(/signals.north: .*are clamped.*give its signal "publish"/)
    expect(() => member('north', 0, { ...feed, datasetVersion: '2027' })).to.throw('does not repeat')
    expect(() => describeMemberFeed(catalogue, 'north', {}, null)).to.throw("The member's apply publishes it")
    expect(() => describeMemberFeed(catalogue, 'north', { unit: 'in' }, feed)).to.throw('has the unit "mm", not "in"')
  })

  it('refuses a cover that one member can trigger, on either side, and none that needs two', () => {
    const alone = /one member could trigger it: with "north" at 40.*Move the start of "pays"/
    region({ pays: '40: 0 %, 100: 100 %' })
    expect(() => region({ pays: '39: 0 %, 100: 100 %' })).to.throw(alone)
    expect(() => region({ pays: '30: 0 %, 100: 100 %' }, { last: 'max(north, coast + hills)' })).to.throw(alone)
    const scaled = NAMES.map((name, n) => `${[40, 35, 25][n]} * clip(sum(${name}_rain) / 100, 0, 1)`)
    region({ pays: '60: 0 %, 0: 100 %' }, { steps: scaled })
    expect(() => region({ pays: '61: 0 %, 0: 100 %' }, { steps: scaled })).to.throw('with "north" at 0')
    const unbounded = STEPS.with(2, 'sum(hills_rain) / 10 mm')
    expect(() => region({}, { steps: unbounded })).to.throw('with "hills" at 6200')
  })

  it('refuses a cover that one member can trigger while the others have a usual season', async () => {
    const replay = (pays: string, steps: string[]) =>
      replayPlaybooks(region({ pays }, { steps }), context).then(
        ([one]) => one?.text,
        error => error.message,
      )
    const weigh = (...weights: number[]) => NAMES.map((name, n) => `${weights[n]} * sum(${name}_rain)`)
    // The median March has 66 mm, or 97: the history has 12 of them.
    expect(await replay('50: 0 %, 0: 100 %', weigh(0.9, 0.05, 0.05))).to.match(
      /playbooks.dry: one member could trigger it: "north" .*\("coast" at 3.3, "hills" at 3.3\)/,
    )
    expect(await replay('39: 0 %, 0: 100 %', weigh(0.4, 0.3, 0.3))).to.include('It would have paid in 3 of 12')
    expect(await replay('40: 0 %, 0: 100 %', weigh(0.4, 0.3, 0.3))).to.include('"north" can make it pay')
    const capped = NAMES.map((name, n) => `${[90, 5, 5][n]} * clip(sum(${name}_rain) / 100, 0, 1)`)
    expect(await replay('30: 0 %, 40: 100 %, 50: 0 %', capped)).to.include('"north" can make it pay')
  })

  it("takes a feed for a rail's only if its file publishes that source, period and expression", () => {
    const isOf = (signal: object) => {
      const { packs, signals, playbooks } = resolve({ signals: { rain: signal } })
      const adopted = JSON.parse(JSON.stringify({ version: 5, name: 'North', packs, signals, playbooks }))
      return publishesFeed({ catalogue, register: null }, playbooksSchema.parse(adopted), published.feed)
    }
    expect(isOf({ ...rain, publish })).to.equal(true)
    for (const other of [
      rain,
      { ...rain, publish, url: 'https://coast.example/rain.csv' },
      { ...rain, publish, history: 'coast.csv' },
      { ...rain, publish: { ...publish, period: 'dekad' } },
      { ...rain, publish: { ...publish, index: 'max(rain)' } },
    ])
      expect(isOf(other), JSON.stringify(other)).to.equal(false)
  })

  it("refuses a level that the member's feed cannot reach", () => {
    const demand = (minLevel: number, feed: FeedSpec) => () =>
      describeMemberFeed(catalogue, 'north', { evidence: { rail: 1, feed: toHex(1, { size: 32 }), minLevel } }, feed)
    const stated = { ...published.feed, uncertainty: { value: '5 mm', source: 'the gauge' } }
    expect(demand(2, published.feed)).to.throw('reaches at most level 1')
    expect(demand(3, stated)).to.not.throw()
    expect(demand(4, stated)).to.throw('reaches at most level 3')
  })

  it('refuses a member that counts twice, or has no step of its own', () => {
    expect(() => region({}, { more: Object.fromEntries([member('hills', 0)]) })).to.throw('name the same rail')
    const last = 'north + coast + hills + 20 * (sum(north_rain) < 50)'
    expect(() => region({}, { last })).to.throw('north_rain must enter the index through one named step')
  })

  it('refuses more than eight members', () => {
    const more = Object.fromEntries([...'abcdef'].map((name, n) => member(name, n + 3)))
    expect(() => region({}, { more })).to.throw(/at most 8 signals, because.*Divide the members/)
  })

  it('refuses to fill a gap, to wait too briefly, to pay early, and to read anything else', () => {
    expect(() => region({ gaps: { maxFilled: 1 } })).to.throw('a missing member is unknown')
    expect(() => region({ gaps: { waitDays: 2 } })).to.throw('raise "waitDays"')
    expect(() => region({ early: true })).to.throw('never pays early')
    expect(() => region({}, { more: { 'hills-rain': { ...rain, min: 0, max: 99 } } })).to.throw('"hills-rain" has none')
  })

  it('names the step for a network without EAS', async () => {
    const signals = { north: { evidence: { rail: 1, feed: toHex(1, { size: 32 }) } } }
    const error = await pinMembers({ manifest: {} } as never, catalogue, signals).catch(cause => cause)
    expect(error.message).to.include('adds "rounds" to "systems"')
  })

  it('is sold only when no member can leave it any more', async () => {
    const { feed } = await sell()
    const from = Date.parse('2027-03-01') / 1_000
    const earliest = from - 90 * DAY
    /** @param ends when each member has revoked; 0 if it has not, and null if it has never joined */
    async function findStop(saleAt: number, ends: (number | null)[], others = {}) {
      const client = {
        getContractEvents: async ({ args }: { args: { attester: string } }) =>
          ends[Number(args.attester) - 1] === null ? [] : [{ args: { uid: args.attester } }],
        readContract: async ({ args: [uid] }: { args: [string] }) => ({
          uid,
          data: feedIdOf(feed),
          time: 1n,
          expirationTime: 0n,
          revocationTime: BigInt(ends[Number(uid) - 1] ?? 0),
        }),
      }
      const own = { registry: address(101), termsStore: address(102), funding: { attestations: address(103) } }
      const network = { client, manifest: { chainId: 1, deployedAtBlock: 0, ...own, ...others } }
      const parts = [{ from, to: from + 31 * DAY, product: {}, fallbacks: [] }]
      return (
        await findIndexStop(
          network as never,
          { parts } as never,
          async () => feed,
          () => saleAt,
        )
      )?.code
    }
    expect(await findStop(earliest, [0, 0, 0])).to.equal(undefined)
    expect(await findStop(earliest - 1, [0, 0, 0])).to.equal('before-notice')
    expect(await findStop(earliest, [0, 0, null])).to.equal('member-absent')
    expect(await findStop(earliest, [0, earliest - 1, 0])).to.equal('member-absent')
    expect(await findStop(earliest, [0, earliest, 0])).to.equal(undefined)
    const other = address(104)
    for (const others of [{ funding: { attestations: other } }, { registry: other }, { termsStore: other }])
      expect(await findStop(earliest, [0, 0, 0], others)).to.equal('member-absent')
  })
})
