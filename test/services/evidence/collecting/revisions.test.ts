import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { openCollection } from '@nexus/evidence/packs/collection'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { type Compute, createOwnReadings, obtainFrom } from '@nexus/evidence/relayer/own-reading'
import { createCollector, type Wanted } from '@nexus/evidence/scope/collector'
import { feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { dayNumber, type Publishers, startPublishers } from '../../../support/publishers.ts'
import { catalogue } from './gauge.ts'

const END = dayNumber('2026-04-01')
const MARCH = { from: (END - 31) * DAY, to: END * DAY }
const NO_ANCHORS = {
  head: () => undefined,
  sync: async () => true,
  latestSequence: async () => 0,
  anchorsOfWindow: () => [],
  stateOf: async () => 'none' as const,
}

/**
 * Days are counted from the end of March. PortWatch is 8 days behind here and the feed waits for 30, so March is final on day 37. Its ships
 * add up to 496, and to 596 once the 9th is revised. Operators hold their answer until day 30 + 10 + 14.
 */
describe('a cover on a source that revises a value after it was final', () => {
  const { dataset, options } = bindSource(namedSource(catalogue, 'portwatch'), { chokepoint: '1' })
  const feed = feedSpecFor({
    catalogue,
    model: 'series',
    params: { decimals: 0 },
    decimals: 0,
    adapter: 'series',
    dataset,
    datasetVersion: '1',
    options,
    uncertainty: null,
  })
  const compute: Compute = (_, window, inputs) => computeIndex({ catalogue, feed, window, inputs })
  let publishers: Publishers
  let folder: string
  let now = 0
  const clock = { ...systemClock, nowMs: () => now * 1_000, nowSeconds: () => now }
  before(async () => {
    publishers = await startPublishers(END)
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-revised-'))
  })
  beforeEach(() => publishers.reset())
  after(async () => {
    await publishers.close()
    rmSync(folder, { recursive: true })
  })

  function moveTo(day: number): void {
    now = Math.round((END + day) * DAY)
    publishers.today = END + Math.floor(day)
  }
  function revise(): void {
    publishers.alter = reply => ({ body: reply.body.replace(/("month":3,"day":9,[^}]*:)9\}/, '$1109}') })
  }

  function operator(period: Pick<Wanted, 'from' | 'to' | 'windows'> = MARCH) {
    const collection = openCollection(mkdtempSync(path.join(folder, 'operator-')))
    const access = { kind: 'http', baseUrl: publishers.at('portwatch'), licence: 'unknown' } as const
    const sources = { portwatch: access }
    const collector = createCollector({ catalogue, sources, collection, clock, log: silentLog, retryMs: 600_000 })
    async function seal(window: Window = MARCH) {
      const produced = await produceAep({ catalogue, feed, window, access, clock, collection, sequence: 1 })
      return produced.kind === 'aep' ? produced.pack : expect.fail(produced.result.quality.flags.join())
    }
    return {
      seal,
      value: async (window?: Window) => (await seal(window)).claims.index.value,
      async runOn(...days: number[]) {
        for (const day of days) {
          moveTo(day)
          await collector.collect([{ feedId: feedIdOf(feed), ...period, feed: async () => feed }])
        }
      },
      async judge(pack: Awaited<ReturnType<typeof seal>>) {
        const obtain = obtainFrom(catalogue, sources, clock, undefined, collection)
        const readings = createOwnReadings({ catalogue, clock, obtain, compute })
        const deps = { catalogue, registry: NO_ANCHORS, readings, compute, freshMs: 0 }
        return (await evaluate(deps, pack, pack.files)).kind
      },
    }
  }

  it('is signed with the first final value by operators who measure on other days, and with no other', async () => {
    const [early, late, away] = [operator(), operator(), operator()]
    await early.runOn(36, 37)
    await late.runOn(38)
    revise()
    await early.runOn(39, 45)
    const [first, revised] = [await early.seal(), await away.seal()]
    expect([first.claims.index.value, revised.claims.index.value]).to.deep.equal(['496', '596'])
    expect([await late.judge(first), await late.judge(revised)]).to.deep.equal(['agrees', 'in-doubt'])
    expect(await away.judge(first), 'it signs only what it has seen').to.equal('in-doubt')
    expect(await verifyAndRecompute(first.files)).to.include({ ok: true })
  })

  it('counts a revision that comes before the value is final', async () => {
    const one = operator()
    await one.runOn(30, 36)
    revise()
    await one.runOn(37)
    publishers.alter = () => ({ status: 500, body: '' })
    expect(await one.value()).to.equal('596')
  })

  it('goes to the present value for all at the same moment, so that different answers block no payout', async () => {
    const [before, after] = [operator(), operator()]
    await before.runOn(37)
    revise()
    await after.runOn(38)
    moveTo(53.99)
    expect([await before.value(), await after.value()]).to.deep.equal(['496', '596'])
    moveTo(54)
    expect(await before.judge(await after.seal())).to.equal('agrees')
  })

  it('is asked every six hours from the day on which it can be final, sooner after a failure, and no more once it is', async () => {
    const one = operator()
    const askedOn: number[] = []
    for (const day of [29, 36.5, 36.7, 36.75, 37, 37.001, 37.01, 37.25, 60]) {
      publishers.asked = []
      publishers.alter = reply => (day === 37 ? { status: 500, body: '' } : reply)
      await one.runOn(day)
      if (publishers.asked.length > 0) askedOn.push(day)
    }
    expect(askedOn).to.deep.equal([36.5, 36.75, 37, 37.01])
  })

  it('holds each window of a cover that pays on any reading', async () => {
    const one = operator({ ...MARCH, windows: { lengthSeconds: 10 * DAY, stepSeconds: 10 * DAY } })
    await one.runOn(16)
    revise()
    expect(await one.value({ from: MARCH.from, to: MARCH.from + 10 * DAY })).to.equal('55')
  })
})
