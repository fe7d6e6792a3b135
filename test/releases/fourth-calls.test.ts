/**
 * Calls in the form of the fourth release, of functions that have since moved or changed. Those that need a chain are in
 * services/sale/sale.test.ts and services/lib/governance.test.ts.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { openSmsGateway } from '@nexus/cli/keeper/sms-gateway'
import { combineBasket } from '@nexus/cover/onchain/pools/basket'
import { type Measurement, requireMeasured } from '@nexus/cover/onchain/pools/measurement'
import { type JudgedPack, payableAt, projectWindow } from '@nexus/cover/onchain/pools/projection'
import { textTable } from '@nexus/cover/terms/distribution/table'
import { openPlainTable } from '@nexus/cover/terms/distribution/table-file'
import { reportNotTaken } from '@nexus/edge-bridge/send'
import { watchJobs } from '@nexus/evidence/observatory/alarms'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import type { DecodedCall } from '@nexus/governance/decode'
import { unexplainedCalls } from '@nexus/governance/effects/from-arguments'
import { namesOf } from '@nexus/governance/effects/names'
import { dialectOf } from '@nexus/kit/tables/dialect'
import { createPricer } from '@nexus/lib/pricer'
import { readReply } from '@nexus/payments/sms/replies'
import { countWindow, judge, type ListedPackState, type Rules } from '@nexus/payout/reconstruct/outcome/counted'
import { openChannels, type SendOutcome } from '@nexus/payout/subscriptions/channels'
import { subscriptionsSchema } from '@nexus/payout/subscriptions/config'
import type { NexusEvent } from '@nexus/payout/subscriptions/event'
import { openOutbox } from '@nexus/payout/subscriptions/outbox'
import { parseSubscription } from '@nexus/payout/subscriptions/subscription'
import { subscriptionsMigration } from '@nexus/payout/subscriptions/tables'
import { createAlarmGroup } from '@nexus/runtime/alarm-group'
import { listAlarms } from '@nexus/runtime/alarms'
import { createMailer, postWebhook } from '@nexus/runtime/alerts/channels'
import type { BatchReader } from '@nexus/runtime/batch-reader'
import { type Log, silentLog } from '@nexus/runtime/log'
import { askOutcome } from '@nexus/runtime/pools/evidence'
import type { CoverTerms, InsuredProduct } from '@nexus/runtime/pools/terms'
import { cutoffOf, disputeSecondsOf, firstDeadlineOf, readTimelines } from '@nexus/runtime/pools/timeline'
import { openStore } from '@nexus/runtime/sqlite'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { watchLateEvidence } from '@nexus/runtime/unpaid/late-evidence'
import { parseMoney } from '@nexus/terms/design/write'
import { expect } from 'chai'
import { toHex, zeroAddress } from 'viem'
import { listen, secret, startReceiver } from '../services/payout/formats/receiver.ts'
import { mailServer } from '../support/mail-server.ts'

const DAY = 86_400
const WAD = 10n ** 18n

describe("the fourth release's rules for evidence", () => {
  const product = { minEql: 2, acceptsProvisional: false, paysAnyReading: false }
  const times = { challengeSeconds: 2 * DAY, pausedBefore: 0, deadline: 30 * DAY, cutoffAt: 210 * DAY }
  const listed = (day: number, value: bigint) => ({
    aepId: toHex(value),
    value,
    eql: 2,
    flags: 0,
    listedAt: day * DAY,
    finalAt: (day + 2) * DAY,
    replaceBy: null,
  })

  it('return the premium of the parts of a basket that have no reading', () => {
    const parts = [{ limit: 100n }, { limit: 300n }]
    const half = WAD / 2n
    expect(combineBasket({ combine: 'sum', limit: 400n, parts }, [half, null])).to.deep.equal({
      payoutWad: WAD / 8n,
      refundWad: (WAD * 3n) / 4n,
    })
    expect(combineBasket({ combine: 'sum', limit: 100n, parts }, [WAD, null]).refundWad).to.equal((WAD * 3n) / 4n)
    expect(combineBasket({ combine: 'smallest', limit: 100n, parts }, [null, half]).refundWad).to.equal(WAD)
    expect(combineBasket({ combine: 'smallest', limit: 100n, parts }, [0n, half]).refundWad).to.equal(0n)
    expect(combineBasket({ combine: 'sum', limit: 1n, parts: [{ limit: 0n }] }, [null]).refundWad).to.equal(0n)
  })

  it('count the packs of a window', () => {
    const pack = (day: number, value: bigint): ListedPackState => ({
      ...listed(day, value),
      isVoid: false,
      dispute: null,
    })
    const on = (day: number, more: Partial<Rules> = {}): Rules => ({
      ...times,
      product,
      paysDuringDispute: false,
      now: day * DAY,
      runningTime: day * DAY,
      payoutAt: value => value,
      ...more,
    })
    const revised = [pack(0, 700n), pack(1, 300n)]
    expect(countWindow(on(3), revised).counted?.value).to.equal(300n)
    // Only today's contracts let a pack revise another in a product that pays on any reading.
    expect(countWindow(on(3, { product: { ...product, paysAnyReading: true } }), revised).counted?.value).to.equal(700n)
    const disputed = { ...pack(29, 700n), dispute: { startedAt: 30 * DAY, seconds: 4 * DAY }, finalAt: 34 * DAY }
    expect(countWindow(on(48), [{ ...disputed, isVoid: true }]).deadline).to.equal((29 + 14 + 2 + 4) * DAY)
    const standings = [31, 32, 34].map(day => judge(on(day, { paysDuringDispute: true }), disputed))
    expect(standings).to.deep.equal(['not final', 'disputed', 'final'])
  })

  it('predict when a window pays', () => {
    const rules = { ...times, product, pausedSeconds: 0, countsDisputed: true }
    const disputed: JudgedPack = { ...listed(0, 700n), state: 'disputed', flags: 4, finalAt: 15 * DAY }
    expect(payableAt(rules, disputed)).to.equal(3 * DAY)
    expect(projectWindow(rules, [disputed])).to.deep.equal({
      counting: [disputed],
      deadline: 30 * DAY,
      overAt: 15 * DAY,
      paysAt: 3 * DAY,
    })
    expect(projectWindow({ ...rules, countsDisputed: false }, [disputed]).paysAt).to.equal(15 * DAY)
    const voided: JudgedPack = { ...listed(20, 700n), state: 'void', flags: 4 }
    expect(projectWindow({ ...rules, pausedSeconds: DAY }, [voided])).to.deep.equal({
      counting: [],
      deadline: (20 + 14 + 2 + 14) * DAY,
      overAt: 51 * DAY,
      paysAt: 51 * DAY,
    })
  })

  const pack = { aepId: toHex(1), listedAt: 11 * DAY, eql: 2, flags: 0, finalAt: 13 * DAY, isFalse: false }
  const terms = {
    productsAt: zeroAddress,
    query: { pausedSeconds: 0, minDeadline: 0, countsDisputed: false },
    products: [{ ...product, from: 0, to: 10 * DAY, reportSeconds: 30 * DAY, fallback: 0 }],
  } as unknown as CoverTerms // the other fields are not read
  const timelinesOf = (isFalse: boolean) =>
    readTimelines(terms, () => [{ ...pack, state: 'final', isFalse }], { pausedSeconds: 0, challengeSeconds: 2 * DAY })

  it('give the timeline of packs that say `isFalse`', () => {
    const [[sound], [proved]] = [timelinesOf(false), timelinesOf(true)]
    expect([sound?.accepted[0]?.paysAt, sound?.expiresAt, sound?.hasFalse]).to.deep.equal([13 * DAY, 40 * DAY, false])
    expect([proved?.accepted, proved?.expiresAt, proved?.packs[0]?.isFalse]).to.deep.equal([[], 220 * DAY, true])
  })

  it('show the contract the packs of timelines', async () => {
    const reader = { ask: async (call: unknown) => call } as BatchReader // it returns the call
    const shown = [{ aepId: pack.aepId, listedAt: pack.listedAt }]
    for (const history of [timelinesOf(false), shown])
      expect(await askOutcome(reader, terms, history)).to.deep.include({ args: [terms.query, shown] })
  })

  it('give the deadlines of a product, and the length of a dispute', () => {
    const insured = { to: 10 * DAY, reportSeconds: 30 * DAY } as InsuredProduct // they read no other field
    const termsWith = (minDeadline: number) => ({ query: { pausedSeconds: DAY, minDeadline } }) as CoverTerms
    expect(cutoffOf(insured)).to.equal(220 * DAY)
    expect([0, 50 * DAY].map(min => firstDeadlineOf(termsWith(min), insured) / DAY)).to.deep.equal([39, 50])
    expect([0, 4, 4 | 64, 4 | 32].map(flags => disputeSecondsOf({ flags }) / DAY)).to.deep.equal([0, 14, 4, 28])
  })
})

describe("the fourth release's alarms, which take a log", () => {
  function logged(raise: (log: Log) => () => void): string[] {
    const lines: string[] = []
    const again = raise({ ...silentLog, error: (_, message) => lines.push(`${message}`) })
    again()
    again()
    const raised = listAlarms().map(({ message }) => message)
    expect(raised).to.include.members(lines)
    return lines
  }

  it('name the device whose readings were not taken', () => {
    const about = { device: '0xab12', subject: '0xab12', why: 'it is down' } as const
    expect(logged(log => () => reportNotTaken(log, about))).to.deep.equal([
      'readings of 0xab12 are kept here, because the receiver did not take them: it is down',
    ])
    reportNotTaken({ ...about, device: '0xcd34', subject: '0xcd34' })
    expect(listAlarms().at(-1)?.message).to.contain('readings of 0xcd34')
  })

  it('are logged once, when they begin', () => {
    const group = logged(log => () => createAlarmGroup('window-late', log)([{ subject: 'a', message: 'a is late' }]))
    expect(group).to.deep.equal(['a is late'])
    const late = logged(log => () => watchLateEvidence(log).raise([{ coverId: '7', waitedSeconds: 5 * DAY }]))
    expect(late.join('|')).to.match(/^cover 7 has waited [^|]+$/)
    const skipped = [{ name: 'Maize', cover: {} as SoldWindow, window: { from: 0, to: 1 }, reasons: ['no source'] }]
    const pass = { now: 0, jobs: [], skipped, corrections: [], assets: undefined }
    expect(logged(log => () => watchJobs(loadCatalogue(), log)([pass]))).to.deep.equal([
      'Maize is not measured: no source',
    ])
  })
})

describe("the fourth release's messages", () => {
  const event: NexusEvent = {
    id: 'a',
    type: 'cover.triggered',
    timestamp: '2027-01-01T00:00:00Z',
    chainId: 1,
    data: { covers: [] },
  }
  let dir: string
  let stops: (() => unknown)[]
  beforeEach(() => {
    dir = mkdtempSync(path.join(tmpdir(), 'nexus-fourth-'))
    stops = [() => rmSync(dir, { recursive: true })]
  })
  afterEach(() => {
    for (const stop of stops.reverse()) stop()
  })

  it('go by e-mail, or give the reason', async () => {
    const mails: string[] = []
    let isOpen = true
    const server = mailServer(mails, () => isOpen)
    stops.push(() => server.close())
    const send = createMailer({ host: '127.0.0.1', port: await listen(server), from: 'node@relief.test' })
    const mail = { id: 'a', to: ['officer@relief.test'], subject: 'Flood', text: 'The river is high' }
    expect(await send(mail)).to.equal(undefined)
    expect(mails.join()).to.contain('The river is high')
    isOpen = false
    expect(await send(mail)).to.match(/ [45]\d\d$/)
  })

  it('go to a webhook, or give its status', async () => {
    const receiver = await startReceiver()
    stops.push(receiver.stop)
    const webhook = { url: `${receiver.url}/hooks`, secret }
    const config = subscriptionsSchema.parse({ manifestFile: 'manifest.json', dir, allow: { webhook: [webhook.url] } })
    const send = () => openChannels(config, undefined)(parseSubscription('osh', { webhook }, config), 'webhook', event)
    const post = () => postWebhook(webhook, 'a', JSON.stringify(event))
    expect([await post(), await send()]).to.deep.equal([undefined, { kind: 'sent' }])
    expect(receiver.taken('/hooks')).to.deep.equal([event, event])
    receiver.answer = () => 503
    expect([await post(), await send()]).to.deep.equal(['503', { kind: 'retry', problem: '503' }])
  })

  it("go by SMS through the caller's gateway, and never twice", async () => {
    const texts: string[] = []
    let answer: string | null = 'queued'
    const server = createServer(async (request, response) => {
      texts.push(await text(request))
      if (answer === null) response.destroy()
      else response.end(answer)
    })
    stops.push(() => server.close())
    const smsGatewayFile = path.join(dir, 'gateway.json')
    const url = `http://127.0.0.1:${await listen(server)}`
    const gateway = { title: 'Gateway', url, form: { to: '{digits}' }, accepted: 'queued', refused: ['barred'] }
    writeFileSync(smsGatewayFile, JSON.stringify(gateway))
    const config = subscriptionsSchema.parse({ manifestFile: 'm.json', dir, smsGatewayFile, allow: { sms: ['+2547'] } })
    const subscription = parseSubscription('osh', { sms: '+254712345678' }, config)
    const opened: string[] = []
    const send = openChannels(config, file => {
      opened.push(file)
      return openSmsGateway(file)
    })
    const kinds: string[] = []
    for (answer of ['queued', 'barred', null]) kinds.push((await send(subscription, 'sms', event)).kind)
    expect(kinds).to.deep.equal(['sent', 'abandoned', 'abandoned'])
    expect([opened, new Set(texts)]).to.deep.equal([[smsGatewayFile], new Set(['to=254712345678'])])
    expect(readReply(200, 'barred', gateway).delivery).to.equal('refused')
  })

  it("wait in an outbox until the caller's `send` has sent or abandoned them", async () => {
    const store = openStore(path.join(dir, 'keeper.db'), [subscriptionsMigration])
    stops.push(() => store.close())
    const url = 'https://relief.test/hooks'
    const config = subscriptionsSchema.parse({ manifestFile: 'manifest.json', dir, allow: { webhook: [url] } })
    const subscription = parseSubscription('osh', { webhook: { url, secret } }, config)
    const outcomes: SendOutcome[] = [
      { kind: 'retry', problem: '503' },
      { kind: 'sent' },
      { kind: 'abandoned', problem: 'gone' },
    ]
    const send = async () => outcomes.shift() ?? expect.fail('a message was sent once more')
    const outbox = openOutbox({
      store,
      send,
      log: silentLog,
      clock: { nowMs: () => 1 },
      retryMs: 0,
      maxMessagesPerDay: 9,
    })
    for (const id of ['a', 'b'])
      store.run('INSERT INTO published_events (id, at, event) VALUES (?, 100, ?)', id, JSON.stringify({ ...event, id }))
    outbox.enqueue(subscription, 0)
    const waiting: number[] = []
    for (let pass = 0; pass < 4; pass++) {
      await outbox.sendNext(subscription, 'webhook')
      waiting.push(outbox.countWaiting(subscription))
    }
    expect(waiting).to.deep.equal([2, 1, 0, 0])
    expect(outbox.alarms(subscription, 'webhook')[0]?.message).to.match(/: gone$/)
  })

  it('read tables from text and from files', () => {
    const table = 'name,share\nAmina,3\n'
    const file = path.join(dir, 'list.csv')
    writeFileSync(file, table)
    for (const source of [textTable(table), openPlainTable(file)]) {
      const rows: string[][] = []
      source?.visitRecords(
        dialectOf(table, () => true) ?? expect.fail('no dialect'),
        cells => void rows.push([...cells]),
      )
      expect(rows.at(-1)).to.deep.equal(['Amina', '3'])
    }
  })
})

describe("the fourth release's checks and prices", () => {
  it('refuse a cover that operators will not measure', () => {
    const measured = (verdict: Measurement['verdict']) => () =>
      requireMeasured(
        { verdict, untrusted: { dataset: 'village' }, operators: [], silent: [], quorum: 5, objections: [] },
        'offer 0',
      )
    expect(measured('no'))
      .to.throw('will not measure offer 0 on the dataset "village"')
      .with.property('code', 'not-measured')
    for (const verdict of ['yes', 'unknown'] as const) expect(measured(verdict)).not.to.throw()
  })

  it('warn of a call of an unknown function', () => {
    const transfer: DecodedCall = { to: zeroAddress, value: 1n, data: '0x', contract: null, function: null, args: [] }
    const warnings = unexplainedCalls(namesOf([]), [transfer, { ...transfer, data: '0x12345678' }])
    expect(warnings).to.have.length(1)
    expect(warnings[0]).to.include({ kind: 'unexplained', call: 2 })
  })

  it('price several designs on one history', async () => {
    const days = [80, 40, 10, 60].flatMap((mm, n) => [`${2001 + n}-03-01,${mm}`, `${2001 + n}-03-02,0`])
    const price = createPricer(['date,rain (mm)', ...days, ''].join('\n'))
    const design = { name: 'Long rains', season: '03-01..03-02', pays: '60 mm: 0 %, 20 mm: 100 %' }
    // The years pay nothing, half, all and nothing.
    expect((await price({ ...design, limit: '200 USD' })).expectedLoss.amount).to.equal('75.00')
    expect((await price({ ...design, limit: '400 USD' })).expectedLoss.amount).to.equal('150.00')
  })

  it('are found under any path of back-tests and designs', () => {
    expect(parseMoney('2.50 USD')).to.include({ assets: 250n, currency: 'USD' })
  })
})
