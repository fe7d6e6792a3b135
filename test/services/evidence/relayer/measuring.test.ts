import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { openMeasuring } from '@nexus/evidence/relayer/measuring'
import { migrations } from '@nexus/evidence/relayer/state'
import { feedIdOf } from '@nexus/kit/feed'
import { openStore } from '@nexus/runtime/database/sqlite'
import { pageOf } from '@nexus/runtime/node/page'
import { expect } from 'chai'
import { catalogue, cover, DAY, days, MARCH, rain, sources, TOKEN } from '../scope/fixture.ts'

/** Its source takes five days, and it waits 150 days for a missing value. */
const slow = {
  ...rain,
  params: { ...rain.params, gapDays: 150 },
  source: { ...rain.source, options: { ...rain.source.options, lateDays: '5' } },
}
const unlisted = feedSpecFor({ ...rain, catalogue, adapter: 'csv', options: {}, dataset: 'other' })
const feeds = new Map([rain, slow, unlisted].map(feed => [feedIdOf(feed), feed]))
const APRIL = MARCH + 31 * DAY
const MAY = APRIL + 30 * DAY
const HOSTILE = '<script>alert(1)</script>'

function open({ readCoverName = async (_, __, { coverId }) => `Cover ${coverId}`, signedAtMs = [] } = {}) {
  const database = openStore(':memory:', migrations)
  for (const [n, atMs] of signedAtMs.entries())
    database.run('INSERT INTO commitments VALUES (?, ?, ?, ?)', '0x01', n, `0xae0${n}`, atMs)
  const chain = {
    client: { readContract: async ({ functionName }) => ({ symbol: 'USDC', decimals: 2 })[functionName] },
  }
  const config = { sources, chain: { assets: [TOKEN] } }
  const readFeed = async feedId => feeds.get(feedId) ?? Promise.reject(new Error('no answer'))
  return openMeasuring({ config, chain, database, catalogue, readCoverName, readFeed })
}

const service = name => ({ name, isReady: true, alarms: [], problems: [], restarts: 0 })

function showPage(reports) {
  const operators = Object.entries(reports).map(([name, report]) => ({ name, report }))
  const states = [...Object.keys(reports), 'observatory', 'keeper'].map(service)
  const page = pageOf(states, [], { operators, observatories: ['observatory'] })
  return { page, text: page.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ') }
}

describe('the report on the covers that an operator measures', () => {
  it("sums each cover once, and leaves out those of other datasets and of strangers' tokens", async () => {
    const stranger = cover(4, days(1, 32), { soldAssets: 10n ** 12n })
    const sold = [
      cover(1, days(1, 32), { soldAssets: 150n }),
      cover(2, days(1, 11), { soldAssets: 90_000n, part: 0 }),
      cover(2, days(11, 32), { soldAssets: 90_000n, part: 1 }),
      cover(3, days(1, 32, feedIdOf(unlisted))),
      { ...stranger, pool: { ...stranger.pool, asset: `0x${'bb'.repeat(20)}` } },
    ]
    const report = await open({ signedAtMs: [1_000, 2_500] }).report(sold, MARCH, [])
    expect(report).to.deep.include({
      coverCount: 2,
      otherCount: 2,
      atRisk: [{ asset: TOKEN, assets: '90150', amount: '901.5 USDC' }],
      lastSignature: { at: 2, aepId: '0xae01' },
      covers: [
        {
          coverId: '2',
          name: 'Cover 2',
          sumInsured: '900 USDC',
          measurement: { kind: 'running', at: MARCH + 10 * DAY },
        },
        { coverId: '1', name: 'Cover 1', sumInsured: '1.5 USDC', measurement: { kind: 'running', at: APRIL } },
      ],
    })
  })

  it("calls evidence overdue a day after its source's delay, although the feed still waits for a gap", async () => {
    const window = cover(1, days(1, 32, feedIdOf(slow)), { expiresAt: APRIL + 200 * DAY })
    const judge = async (now, ...windows) => (await open().report(windows, now, [])).covers[0].measurement
    const waiting = { ...window, waitsSince: APRIL }
    const at = APRIL + 6 * DAY
    expect(await judge(at - 1, waiting)).to.deep.equal({ kind: 'waiting', at })
    expect(await judge(at, waiting)).to.deep.equal({ kind: 'overdue', at })
    expect(await judge(at, window, { ...window, to: MAY, isStandby: true })).to.deep.equal({ kind: 'measured' })
    expect(await judge(APRIL + 200 * DAY, window)).to.deep.equal({ kind: 'ended' })
    expect(await judge(MAY, { ...window, waitsSince: MAY }), 'a replacement').to.include({ at: MAY + DAY })
  })

  it('lists an overdue cover before many larger ones, and counts them all', async () => {
    const large = Array.from({ length: 60 }, (_, n) => cover(n + 1, days(1, 32), { soldAssets: 100_000n }))
    const small = cover(99, days(1, 2), { soldAssets: 100n, waitsSince: MARCH + DAY })
    const report = await open().report([...large, small], MARCH + 20 * DAY, [])
    expect(report.covers[0].coverId).to.equal('99')
    expect(showPage({ one: report }).text)
      .to.include('61 open covers, with 60001 USDC at risk')
      .and.include('and 11 more')
  })

  it('shows the other covers when a feed or a name cannot be read, and reads that name again', async () => {
    const answers = [() => Promise.reject(new Error('no answer')), async () => 'Village rain']
    const { report } = open({ readCoverName: () => answers.shift()() })
    const sold = [cover(1, days(1, 32, '0x0f')), cover(2, days(1, 32))]
    const first = await report(sold, MARCH, [])
    expect(first.covers.map(({ coverId, name }) => [coverId, name])).to.deep.equal([['2', null]])
    expect(showPage({ one: first }).text).to.include('covers may be missing: feed 0x0f cannot be read: no answer')
    for (const _ of [2, 3]) expect((await report(sold, MARCH, [])).covers[0].name).to.equal('Village rain')
  })

  describe("on the node's page", () => {
    const sold = [cover(1, days(1, 32), { waitsSince: APRIL })]

    it('is good until a measurement is overdue, and then only the keeper is', async () => {
      const { report } = open({ signedAtMs: [MARCH * 1_000] })
      const [timely, late] = [await report(sold, APRIL + 3_600, []), await report(sold, APRIL + 3 * DAY, [])]
      const good = showPage({ one: timely, two: timely }).text
      expect(good).to.include('4 services, all at work').and.include('one, two: 1 open cover, with 10 USDC at risk')
      expect(good).to.include('two 2027-03-01T00:00:00Z, evidence 0xae00')
      const { text } = showPage({ one: late, two: late })
      expect(text).to.include('3 to look after').and.include('Cover 1 1 10 USDC its evidence is overdue by 2 days')
      expect(text.match(/\w+ good/g)).to.deep.equal(['keeper good'])
    })

    it('does not call a relayer good that gives no report', () => {
      expect(showPage({ one: undefined }).text)
        .to.include('1 to look after')
        .and.include('one its covers are not known')
    })

    it("keeps a cover's name as text", async () => {
      const { page } = showPage({ one: await open({ readCoverName: async () => HOSTILE }).report(sold, APRIL, []) })
      expect(page).to.include('&lt;script&gt;alert(1)').and.not.include(HOSTILE)
    })
  })
})
