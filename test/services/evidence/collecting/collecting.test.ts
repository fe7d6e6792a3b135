import { mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { openCollection } from '@nexus/evidence/packs/collection'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { type ObtainOptions, obtainSource } from '@nexus/evidence/packs/fetch'
import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { createCollector } from '@nexus/evidence/scope/collector'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { thrownBy } from '../packs/support.ts'
import { catalogue, startForgettingGauge } from './gauge.ts'

const FROM = Date.UTC(2027, 5, 1) / 1_000

describe('a cover of 90 days on a source that keeps 31', () => {
  let gauge: Awaited<ReturnType<typeof startForgettingGauge>>
  let folder: string
  beforeEach(async () => {
    gauge = await startForgettingGauge(FROM)
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-collected-'))
  })
  afterEach(async () => {
    await gauge.stop()
    rmSync(folder, { recursive: true })
  })

  /** A new process on the same folder. */
  function start() {
    const { feed, window, sources } = gauge
    const clock = { nowMs: () => gauge.nowSeconds() * 1_000 }
    const collection = openCollection(folder)
    const collector = createCollector({ catalogue, sources, collection, clock, log: silentLog, retryMs: 600_000 })
    return {
      close: collector.close,
      async runOn(...days: number[]) {
        for (const day of days) {
          gauge.moveTo(day)
          await collector.collect([{ feedId: feedIdOf(feed), ...window, feed: async () => feed }])
        }
      },
    }
  }
  const daily = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, n) => first + n)
  const optionsOn = (day: number): ObtainOptions => {
    gauge.moveTo(day)
    const { feed, window, access } = gauge
    return { catalogue, feed, window, access, clock: gauge, collection: openCollection(folder) }
  }
  async function readOn(day: number, more: Partial<ObtainOptions> = {}) {
    const options = { ...optionsOn(day), ...more }
    const { inputs } = await obtainSource(options)
    return { inputs, sum: Number((await computeIndex({ ...options, inputs })).result.index.value) }
  }

  it('gets evidence with the corrected value across a restart, and a stranger recomputes it', async () => {
    await start().runOn(...daily(-5, 40))
    await start().runOn(...daily(60, 90)) // after 20 days without a process
    expect(gauge.state.asked, 'about once a week').to.be.within(10, 13)
    const produced = await produceAep({ ...optionsOn(91), sequence: 1 })
    if (produced.kind !== 'aep') return expect.fail(produced.result.quality.flags.join())
    expect(produced.result.index.value).to.equal(`${gauge.expectedSum}.0`)
    expect([...produced.pack.files.keys()].join()).to.include('inputs/gauge.at-20270831T000000Z.')
    expect(await verifyAndRecompute(produced.pack.files)).to.include({ ok: true })
  })

  it('has the same value for an operator that collected on other days, even when the source has forgotten all of it', async () => {
    await start().runOn(25, 50, 75, 100, 125, 150)
    expect(gauge.state.asked, 'until the source has forgotten the window').to.equal(4)
    expect((await readOn(300)).sum).to.equal(gauge.expectedSum)
    expect(gauge.state.asked).to.equal(4)
  })

  it('gets none from an operator that lacks a part, which names it', async () => {
    await start().runOn(10, 70)
    const { code, details } = await thrownBy(() => readOn(91))
    expect([code, details['from'], details['to']]).to.deep.equal(['source-forgotten', FROM + 10 * DAY, FROM + 40 * DAY])
    expect((await thrownBy(() => readOn(91, { collection: undefined }))).code).to.equal('source-forgotten')
  })

  it('survives a file that the disk has damaged', async () => {
    await start().runOn(10, 20, 30, 40, 50, 60, 70, 80)
    const own = path.join(folder, 'collected', feedIdOf(gauge.feed))
    truncateSync(path.join(own, readdirSync(own)[3] ?? ''), 100)
    expect((await readOn(91)).sum).to.equal(gauge.expectedSum)
  })

  it('leaves out answers that others make up for, if all would be too large', async () => {
    await start().runOn(10, 20, 30, 40, 50, 60, 70, 80)
    const { inputs, sum } = await readOn(91, { maxBytes: 8_000 })
    expect([inputs.length, sum]).to.deep.equal([4, gauge.expectedSum])
  })

  it('keeps no error page, and raises an alarm until the source answers again', async () => {
    const service = start()
    const alarms = () => listAlarms().filter(({ code }) => code === 'source-not-collected')
    try {
      gauge.state.fault = { status: 200, body: '<html><body>Maintenance</body></html>' }
      await service.runOn(10, 10.001)
      expect([gauge.state.asked, alarms().length]).to.deep.equal([1, 0])
      await service.runOn(10.1)
      expect(alarms()[0]?.message).to.include('forgets values after 31 days')
      expect(openCollection(folder).list(feedIdOf(gauge.feed))).to.deep.equal([])
      gauge.state.fault = null
      await service.runOn(10.2)
      expect([alarms().length, openCollection(folder).list(feedIdOf(gauge.feed)).length]).to.deep.equal([0, 1])
    } finally {
      service.close()
    }
  })

  it('needs no setting for PEGELONLINE, whose description says that it forgets', async () => {
    const { dataset, options } = bindSource(namedSource(catalogue, 'pegelonline'), { gauge: 'KAUB' })
    const { retentionDays: _, ...mirror } = gauge.access
    const feed = feedSpecFor({
      catalogue,
      model: 'series',
      params: { operation: 'sum' },
      decimals: 2,
      adapter: 'series',
      dataset,
      datasetVersion: '1',
      options,
      uncertainty: null,
    })
    Object.assign(gauge, { feed, access: mirror, sources: { pegelonline: mirror } })
    await start().runOn(20, 45, 70)
    expect((await readOn(92)).sum).to.equal(gauge.expectedSum / 100)
  })

  it('reads a window that the source still has in one answer', async () => {
    await start().runOn(10, 20)
    const { inputs, sum } = await readOn(21, { window: { from: FROM, to: FROM + 3 * DAY } })
    expect([inputs.length, sum]).to.deep.equal([1, 303])
  })
})
