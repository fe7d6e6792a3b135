import { once } from 'node:events'
import { createServer } from 'node:http'
import { watchMedianApis } from '@nexus/evidence/observatory/median-apis'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { createChecker } from '@nexus/evidence/relayer/disputes/checker'
import { compareAnchor } from '@nexus/evidence/relayer/disputes/compare'
import { openLedger } from '@nexus/evidence/relayer/disputes/ledger'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { withNearestValue } from '@nexus/evidence/relayer/median'
import { createOwnReadings, obtainFrom } from '@nexus/evidence/relayer/own-reading'
import { migrations } from '@nexus/evidence/relayer/state'
import { toRepeatSettings } from '@nexus/evidence/scope/repeats'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore } from '@nexus/runtime/database/sqlite'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { compileFeed } from '../../../deploy/apply/feeds/compile.ts'
import { feedsSchema } from '../../../deploy/apply/feeds/schema.ts'

const NOW = Date.UTC(2027, 2, 8, 9) / 1_000
const window = { from: Date.UTC(2027, 2, 7) / 1_000, to: Date.UTC(2027, 2, 7) / 1_000 + DAY }
const [GONE, BUSY, PAGE, LATE] = ['gone', 'busy', 'page', 'late']

describe('a median feed whose operators reach different APIs', () => {
  const catalogue = loadCatalogue()
  const clock = { nowMs: () => NOW * 1_000, nowSeconds: () => NOW }
  const compute = (feed, window, inputs) => computeIndex({ catalogue, feed, window, inputs })
  let answers = []
  let url: string[]
  let feed: FeedSpec
  let sources: object
  const api = createServer((request, response) => {
    const answer = answers[Number(request.url?.slice(1))]
    const rows = [{ date: '2027-03-06', v: 100 }, ...(answer === LATE ? [] : [{ date: '2027-03-07', v: answer }])]
    response.writeHead({ [GONE]: 404, [BUSY]: 503 }[answer] ?? 200)
    response.end(answer === PAGE ? '<html><body>Back soon</body></html>' : JSON.stringify(rows))
  })
  const rateLimit = process.env['NEXUS_LOCAL_RATE_LIMIT'] ?? ''

  async function deploy(fields = {}) {
    answers = [100, 100, 100]
    const entry = feedsSchema.valueType.parse({ url, period: 'day', column: 'v', decimals: 2, ...fields })
    const { request } = await compileFeed(catalogue, 'price', entry, NOW)
    ;[feed, sources] = [request.feed, toRepeatSettings(request).sources]
  }
  before(async () => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = 'off'
    const [port] = await freePorts(1)
    await once(api.listen(port, '127.0.0.1'), 'listening')
    url = [0, 1, 2].map(n => `http://127.0.0.1:${port}/${n}`)
  })
  beforeEach(() => deploy())
  after(() => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = rateLimit
    api.close()
  })

  function produce(seen, more = {}) {
    answers = seen
    return produceAep({ catalogue, feed, sources, clock, window, sequence: 1, ...more })
  }
  async function measure(...seen) {
    const produced = await produce(seen).catch(error => ({ kind: error.code }))
    if (produced.kind !== 'aep') return produced.waitingFor?.[0] ?? produced.kind
    const { index, quality } = produced.pack.claims
    return [index.value, ...quality.flags].join(' ')
  }
  function readingsOf(seen) {
    answers = seen
    return createOwnReadings({ catalogue, clock, compute, obtain: obtainFrom(catalogue, sources, clock) })
  }
  async function check({ pack }, seen, anchors = []) {
    const registry = {
      head: () => ({ timestamp: NOW }),
      latestSequence: async () => anchors.length,
      anchorsOfWindow: () => anchors,
      stateOf: async () => 'anchored',
    }
    return evaluate({ catalogue, registry, readings: readingsOf(seen), compute, freshMs: 0 }, pack, pack.files)
  }
  async function judge(value: bigint, flags, seen) {
    const own = withNearestValue(feed, { value, flags }, await readingsOf(seen).of(feed, window, 0))
    return own ? compareAnchor(feed, { value, provisional: false, anchoredAt: NOW }, own).kind : 'unknown'
  }

  it('goes on without one API if the others agree within 1 %, and its pack says which counted', async () => {
    expect(await measure(100, 101, 900)).to.equal('101.00')
    for (const fault of [GONE, BUSY, PAGE, LATE, -999])
      expect(await measure(100, 101, fault), `${fault}`).to.equal('100.50 without-api-3')
    expect(await measure(GONE, 100.01, 100)).to.equal('100.01 without-api-1')
    expect(await measure(-100.01, GONE, -100)).to.equal('-100.01 without-api-2')
    expect(await measure(100, GONE, 101.01)).to.contain('100.00 and 101.01 differ by more than the spread of 1 %')
    expect(await measure(100, GONE, LATE)).to.equal('no-index')
    expect(await measure(100, BUSY, BUSY)).to.equal('source-unavailable')
  })

  it('raises an alarm while its newest period lacks an API', async () => {
    const note = watchMedianApis()
    async function alarmAfter(seen, to = window.to) {
      note({ name: 'price', feedId: '0x01', window: { to }, repeats: {} }, (await produce(seen)).result)
      return listAlarms().find(({ code }) => code === 'feed-api-failing')?.message
    }
    expect(await alarmAfter([100, GONE, 100])).to.contain('address 2 is down')
    expect(await alarmAfter([100, 100, 100], window.from), 'an earlier period').to.contain('address 2 is down')
    expect(await alarmAfter([100, 100, LATE])).to.contain('address 3 has no value')
    expect(await alarmAfter([100, 100, 100])).to.equal(undefined)
  })

  it('takes its spread from the entry, and not from the tolerance', async () => {
    await deploy({ spread: 3, tolerance: '50' })
    expect(await measure(-1, 2, GONE)).to.equal('0.50 without-api-3')
    expect(await measure(100, 103.01, GONE)).to.contain('more than the spread of 3')
    expect(await deploy({ url: url[0], spread: 3 }).catch(error => error.message)).to.contain('three addresses')
  })

  it("is signed by an operator's own answers of the APIs that counted, whatever the third says", async () => {
    const ofTwo = await produce([100, 101, GONE])
    for (const third of [GONE, 100.2, 900]) expect((await check(ofTwo, [100, 101, third])).kind).to.equal('agrees')
    expect((await check(ofTwo, [100, 100.8, 101])).kind, 'an invented answer').to.equal('in-doubt')
    expect((await check(ofTwo, [100, GONE, 101])).kind, 'the same value from others').to.equal('in-doubt')
    expect((await check(await produce([100, 101, 900]), [100, 101, GONE])).kind).to.equal('in-doubt')
  })

  it('does not replace a true value by another true one', async () => {
    const anchor = { aepId: `0x${'1'.repeat(64)}`, value: 10050n, eql: 1, provisional: false }
    const revision = await produce([100, 101, 900], { sequence: 2, revises: anchor.aepId })
    expect((await check(revision, [100, 101, 900], [anchor])).kind).to.equal('differs')
    expect((await check(revision, [100, 101, 900], [{ ...anchor, value: 1n }])).kind).to.equal('agrees')
  })

  it('is never disputed by an operator who reaches other APIs than the signers, with or without their pack', async () => {
    for (const truth of [
      [100, 100.4, 101],
      [100, 101, 900],
    ]) {
      const views = [truth, ...[GONE, LATE].flatMap(fault => [0, 1, 2].map(n => truth.with(n, fault)))]
      for (const signers of views.slice(0, 4)) {
        const { pack } = await produce(signers)
        for (const seen of pack ? views : [])
          for (const flags of [pack.claims.quality.flags, undefined])
            expect(await judge(BigInt(pack.claims.index.scaled), flags, seen), `${signers} by ${seen}`).to.be.oneOf(
              seen === truth || seen === signers ? ['agrees'] : ['agrees', 'unknown'],
            )
      }
    }
  })

  /** What a relayer has noted of an anchor after each of these looks at the APIs. It has no pack. */
  async function watch(value: bigint, looks, agoSeconds = 0) {
    const database = openStore(':memory:', migrations)
    database.run(`INSERT INTO anchors VALUES ('0x1', '0x2', 0, 0, 1, '', '', 1, '')`)
    const anchor = { aepId: '0x1', feedId: '0x2', ...window, value, eql: 1, provisional: false, blockNumber: 1 }
    const repeat = { feed, period: 'day', firstDay: '2027-03-01', dueAfterDays: 0, tolerance: '0.05' }
    let nowMs = NOW * 1_000
    const checker = createChecker({
      clock: { nowMs: () => nowMs },
      log: { info() {}, warn() {} },
      chain: { client: { getBlock: async () => ({ timestamp: NOW - agoSeconds }) } },
      database,
      readings: { of: (...asked) => readingsOf(answers).of(...asked) },
      confirmMs: 600_000,
      feeds: { read: async () => feed, isServed: () => true, isRevised: async () => false, findRepeat: () => repeat },
    })
    const notes = []
    for (const seen of looks) {
      answers = seen
      await checker.check([anchor], NOW)
      const { verdict, drift } = checker.contradiction('0x1') ?? {}
      notes.push(openLedger(database).unconfirmed().length === 0 ? 'agreed' : (drift ?? verdict ?? 'open'))
      nowMs += 600_000
    }
    database.close()
    return notes.join(' ')
  }

  it('is suspected only until a relayer gets its APIs, unless it is false', async () => {
    const all = [100, 101, 900]
    expect(await watch(10050n, [[100, LATE, LATE], [100, GONE, 900], all])).to.equal('suspected open agreed')
    expect(await watch(10051n, [all, all])).to.equal('suspected false')
    expect(await watch(10050n, [[100, 101.04, 900]], 7_200), 'revised to beyond the spread').to.equal('within')
    expect(await watch(10050n, [[100, 101.2, 900]], 7_200)).to.equal('beyond')
  })

  it('is disputed where no answer of a missing API could explain it', async () => {
    expect(await judge(50050n, ['without-api-1'], [100, 101, 900]), 'two far apart').to.equal('differs')
    expect(await judge(50050n, ['without-api-1'], [GONE, 101, 900])).to.equal('unsupported')
    expect(await judge(10051n, undefined, [100, 101, 900])).to.equal('differs')
    expect(await judge(10051n, ['without-api-3'], [100, 101, GONE])).to.equal('differs')
    expect(await judge(10150n, undefined, [100, 101, GONE])).to.equal('unknown')
    expect(await judge(10152n, undefined, [100, 101, GONE])).to.equal('differs')
    expect(await judge(10000n, undefined, [100, LATE, LATE]), 'not published yet').to.equal('unsupported')
  })
})
