import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { PackReport } from '@nexus/evidence/aep/build'
import { deriveJobs } from '@nexus/evidence/observatory/derive'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { migrations, openState } from '@nexus/evidence/observatory/state'
import { type WorkDeps, work } from '@nexus/evidence/observatory/work'
import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { windowObjection } from '@nexus/evidence/scope/rules'
import { tryAgainError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { openStore } from '@nexus/runtime/database/sqlite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { watchCorrections } from '../../../../services/evidence/src/observatory/corrections.ts'
import { anchorOf, fakeRegistry } from '../relayer/support/parts.ts'
import { floodFeed, rainTable } from '../relayer/support/sheet-feed.ts'
import { bytesOf, FIRST, gauge, levels, optionsFor, recordsOf, signedBy, station } from '../stations/records/river.ts'
import { catalogue, cover, DAY, days, MARCH, operatorScope, rain, sources } from './fixture.ts'

const era5 = { kind: 'pinned', path: '/data/era5.csv', url: 'file:///data/era5.csv', licence: 'none' } as const
const scope = operatorScope({}, { sources: { ...sources, era5 } })
const listed = (feed: FeedSpec): FeedSpec => ({ ...feed, source: { ...feed.source, dataset: rain.source.dataset } })
const [early, plain] = [listed(floodFeed({ lastDay: '03-08' })), listed(floodFeed({}))]
const sell = (feed: FeedSpec) => ({
  ...cover(1, days(1, 9)),
  feedId: feedIdOf(feed),
  paysAnyReading: true,
  windows: { lengthSeconds: 8 * DAY, stepSeconds: 8 * DAY },
  interimSeconds: DAY,
})

describe('cumulative readings of a season of eight days', () => {
  let storeDir: string
  before(() => {
    storeDir = mkdtempSync(path.join(tmpdir(), 'nexus-cumulative-'))
  })
  after(() => rmSync(storeDir, { recursive: true, force: true }))

  /** Each morning the source has one day more. What the observatory seals is anchored at once. */
  async function observe(
    feed: FeedSpec,
    published: (day: number, windowDays: number) => string | Uint8Array,
    voidedDay = 0,
  ) {
    const { fake, registry } = fakeRegistry()
    const [anchored, alarms]: [string[], string[]] = [[], []]
    let day = 0
    let report: PackReport | undefined
    const deps: WorkDeps = {
      readCap: async () => 4,
      clock: { ...systemClock, nowMs: () => fake.timestamp * 1_000 },
      log: silentLog,
      state: openState(openStore(':memory:', migrations)),
      registry,
      transport: httpTransport(undefined),
      config: { relayers: [], storeDir, sourceRetryMs: 1, delivery: { retryMs: 1, timeoutMs: 1, abandonMs: 1 } },
      onStep() {},
      async produce({ window }, sequence, revises) {
        const obtain = async () => {
          const answer = published(day, (window.to - MARCH) / DAY)
          if (typeof answer === 'string')
            return rainTable(MARCH, answer.split(' ').slice(0, day).join(' '), fake.timestamp)
          return rainTable(MARCH, '', fake.timestamp).map(input => ({ ...input, name: 'level.json', bytes: answer }))
        }
        const clock = { nowSeconds: () => fake.timestamp }
        const produced = await produceAep({ catalogue, feed, window, sequence, revises, obtain, clock })
        report = produced.kind === 'aep' ? produced.pack.report : undefined
        return produced
      },
    }
    const findCorrections = watchCorrections(deps)
    for (day = 1; day <= 18; day++) {
      fake.timestamp = MARCH + day * DAY
      const { jobs } = deriveJobs({
        sold: [sell(feed)],
        feeds: new Map([[feedIdOf(feed), feed]]),
        own: scope,
        catalogue,
        members: [{ operator: zeroAddress, scope }],
        quorum: 1,
        now: fake.timestamp,
        admit: () => true,
        listAnchored: () => fake.anchors,
      })
      for (const job of jobs) {
        if ((await work(deps, job)).kind !== 'sealed' || !report) continue
        const { aepRoot, sequence, value, to } = report
        fake.anchors.push(anchorOf(report))
        fake.latest = sequence
        fake.states.set(aepRoot, 'anchored')
        anchored.push(`day ${day}: ${value} of ${(to - MARCH) / DAY} days`)
        await work(deps, job)
        if (day === voidedDay) fake.states.set(aepRoot, 'void')
      }
      alarms.push(...(await findCorrections(jobs)).map(({ message }) => message))
    }
    return { anchored, alarms }
  }

  const TWO_STORMS = '20 0 120 0 0 40 0 0'

  it('are anchored when the payout rises, again after a void one, and at the end', async () => {
    const anchored = ['day 3: 140 of 3 days', 'day 6: 180 of 6 days', 'day 8: 180 of 8 days']
    expect(await observe(early, () => TWO_STORMS)).to.deep.equal({ anchored, alarms: [] })
    expect((await observe(early, () => TWO_STORMS, 3)).anchored).to.have.members([...anchored, 'day 4: 140 of 3 days'])
  })

  it('pay a flood 72 hours after its day, when the gauges have settled', async () => {
    const river = levels(['2', '6', '2', '2', '2', '2', '2', '2']).map(one => ({ ...one, at: one.at - FIRST + MARCH }))
    const stations = ['harbour', 'weir', 'town'].map(gauge).map(one => station(one, signedBy(one, river)))
    const records = recordsOf(stations, 8)
    const feed = feedSpecFor({
      catalogue,
      model: 'expression',
      params: { expression: 'max(level)', 'level.unit': 'm', payout: '4:0/0/0 5:1/1/1', lastDay: '03-08' },
      ...variablesSource({ level: { adapter: 'stations', dataset: 'rain', options: optionsFor(records) } }),
      datasetVersion: 'one',
      decimals: 0,
      uncertainty: null,
    })
    const { anchored } = await observe(feed, (day, windowDays) =>
      bytesOf({ ...records, from: MARCH, to: MARCH + windowDays * DAY, asOf: MARCH + day * DAY }),
    )
    expect(anchored).to.deep.equal(['day 5: 5 of 2 days', 'day 11: 5 of 8 days'])
  })

  it('follow a source at its stated delay, or sooner if it answers sooner', async () => {
    const feed = { ...early, source: { ...early.source, dataset: 'era5' } } // up to ten days late
    const late = await observe(feed, (day, windowDays) => {
      if (day < windowDays + 10) throw tryAgainError('source-unavailable', 'not published yet')
      return TWO_STORMS
    })
    expect(late.anchored).to.deep.equal(['day 13: 140 of 3 days', 'day 16: 180 of 6 days', 'day 18: 180 of 8 days'])
    const prompt = await observe(feed, () => TWO_STORMS)
    expect(prompt.anchored).to.deep.equal(['day 3: 140 of 3 days', 'day 6: 180 of 6 days', 'day 8: 180 of 8 days'])
  })

  it('close with a gap at the feed’s time, and are not revised when it is filled', async () => {
    const filled = (later: string) => observe(early, day => (day <= 10 ? '20 0 120 NA 0 0 0 0' : later))
    const anchored = ['day 3: 140 of 3 days', 'day 10: 140 of 8 days']
    expect(await filled('20 0 120 55 0 0 0 0')).to.deep.equal({ anchored, alarms: [] })
    expect((await filled('20 0 120 55 0 0 0 1')).alarms[0], 'a changed value is a correction').to.include(
      'now gives 196',
    )
  })

  it('are neither measured nor signed early where the feed does not know the season', async () => {
    expect((await observe(plain, () => TWO_STORMS)).anchored).to.deep.equal(['day 8: 180 of 8 days'])
    const isSigned = (feed: FeedSpec) =>
      !windowObjection(scope, feed, { ...days(1, 4), feedId: feedIdOf(feed) }, [sell(feed)])
    expect([early, plain].map(isSigned)).to.deep.equal([true, false])
  })
})
