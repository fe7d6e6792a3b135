import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { type Channels, openChannels } from '@nexus/payout/subscriptions/channels'
import { subscriptionsSchema } from '@nexus/payout/subscriptions/config'
import { withRails } from '@nexus/payout/subscriptions/covers'
import type { EventCover, NexusEvent } from '@nexus/payout/subscriptions/event'
import { readSubscriptions } from '@nexus/payout/subscriptions/files'
import { openOutbox } from '@nexus/payout/subscriptions/outbox'
import { parseSubscription, selectEvent } from '@nexus/payout/subscriptions/subscription'
import { subscriptionsMigration } from '@nexus/payout/subscriptions/tables'
import { mailText, smsText } from '@nexus/payout/subscriptions/text'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { expect } from 'chai'
import { Interface } from 'ethers'
import { pad, zeroHash } from 'viem'
import { type Receiver, secret, startReceiver } from './receiver.ts'

const HOUR_MS = 3_600_000
const cover: EventCover = {
  coverId: pad('0x010002'),
  poolId: pad('0x010000'),
  rails: [2],
  untrusted: { name: 'Засуха\r\nBcc: x', place: 'Ош', datasets: ['osh-rain'] },
}
const otherCover: EventCover = {
  coverId: pad('0x020002'),
  poolId: pad('0x020000'),
  rails: [],
  untrusted: { name: null, place: 'Kisumu', datasets: [] },
}
const eventWith = (id: string): NexusEvent => ({
  id,
  type: 'cover.triggered',
  timestamp: '2027-01-01T00:00:00Z',
  chainId: 1,
  data: {
    covers: [cover, otherCover],
    amount: { assets: '9007199254740993', value: '9007199254.740993', token: 'nxUSD' },
  },
})

describe('subscriptions', () => {
  let dir: string
  let store: Store
  let receiver: Receiver
  let nowMs = 0
  beforeEach(async () => {
    dir = mkdtempSync(path.join(tmpdir(), 'nexus-subscriptions-'))
    store = openStore(path.join(dir, 'keeper.db'), [subscriptionsMigration])
    receiver = await startReceiver()
  })
  afterEach(() => {
    store.close()
    receiver.stop()
    rmSync(dir, { recursive: true })
  })
  const config = () =>
    subscriptionsSchema.parse({
      manifestFile: 'manifest.json',
      dir,
      allow: { webhook: [`${receiver.url}/hooks`], mail: ['@relief.test'], sms: ['+2547'] },
    })
  const hook = (url = `${receiver.url}/hooks/a`) => ({ webhook: { url, secret } })
  const parse = (json: object) => parseSubscription('osh', json, config())
  const outboxWith = (channels: Channels, warn: (fields: unknown) => void = () => {}) =>
    openOutbox({ store, channels, log: { warn }, clock: { nowMs: () => nowMs }, retryMs: 1_000, maxMessagesPerDay: 2 })
  function publish(...ids: string[]) {
    for (const id of ids)
      store.run('INSERT INTO published_events (id, at, event) VALUES (?, 100, ?)', id, JSON.stringify(eventWith(id)))
  }

  it('have only destinations that the operator allows (INV-NOTE-1)', async () => {
    const { url } = receiver
    const other = await startReceiver()
    other.stop()
    const paths = [
      '/admin',
      '/hooks-2',
      '/hooks/../admin',
      '/hooks/%2e%2e/admin',
      '/hooks/..%2Fadmin',
      '/hooks/..;/admin',
    ]
    const urls = [...paths.map(one => url + one), `${other.url}/hooks`, `${url}@${other.url.slice(7)}/hooks`]
    for (const json of [
      ...urls.map(one => hook(one)),
      { mail: 'a@notrelief.test' },
      { mail: 'a@relief.test.test' },
      { sms: '+254112345678' },
    ])
      expect(() => parse(json), JSON.stringify(json)).to.throw('is not allowed')
    expect(() => parse({ webhook: { url: `${url}/hooks` } })).to.throw('secret')
    expect(() => parse({ mail: 'A@Relief.test' })).to.throw('needs subscriptions.mail')
    expect(parse(hook(`${url}/hooks/?a=1`)).webhook?.url).to.equal(`${url}/hooks/?a=1`)

    receiver.answer = () => 307
    expect(await openChannels(config())(parse(hook()), 'webhook').send(eventWith('a'))).to.deep.equal({
      delivery: 'deferred',
      problem: '307',
    })
    expect(receiver.requests.map(one => one.path)).to.deep.equal(['/hooks/a'])
  })

  it('are read beside a broken file, whose secret no alarm quotes', () => {
    writeFileSync(path.join(dir, 'broken.json'), `{ "secret": ${secret}`)
    writeFileSync(path.join(dir, 'typo.json'), JSON.stringify({ ...hook(), covers: ['7'] }))
    writeFileSync(path.join(dir, 'Ош.JSON'), `\ufeff${JSON.stringify(hook())}`, 'utf16le')
    const { subscriptions, alarms } = readSubscriptions(config())
    expect(subscriptions.map(({ name }) => name)).to.deep.equal(['Ош'])
    expect(alarms).to.have.length(2)
    expect(JSON.stringify(alarms)).to.include('covers.0').and.not.include('whsec')
  })

  it('match only if one cover passes every filter', () => {
    const select = (filters: object) => selectEvent(parse({ ...hook(), ...filters }), eventWith('a'))?.data.covers
    for (const filters of [
      { covers: [cover.coverId] },
      { pools: [cover.poolId] },
      { places: ['ОШ'] },
      { places: ['osh-rain'] },
      { rails: [1, 2] },
    ])
      expect(select(filters)).to.deep.equal([cover])
    for (const filters of [
      { types: ['cover.paid'] },
      { rails: [1] },
      { places: ['osh'] },
      { rails: [2], places: ['Kisumu'] },
    ])
      expect(select(filters)).to.equal(undefined)
  })

  it("count a pool as a rail's while the rail endorses it", () => {
    const [timelock, contract] = [pad('0x01', { size: 20 }), pad('0x02', { size: 20 })]
    const abi = new Interface([...railFactoryAbi, ...railBookAbi].filter(({ type }) => type === 'event'))
    const add = (block: number, name: string, ...args: unknown[]) =>
      store.run(
        'INSERT INTO watched_logs VALUES (?, 0, ?, ?, 0, NULL)',
        block,
        name,
        JSON.stringify(abi.encodeEventLog(name, args)),
      )
    add(1, 'RailOpened', 7, timelock, timelock, timelock, timelock, timelock, zeroHash, [], '', '')
    add(2, 'PoolEndorsed', timelock, timelock, cover.poolId, [])
    add(3, 'PoolEndorsed', timelock, contract, cover.poolId, [])
    add(4, 'EndorsementWithdrawn', timelock, contract, cover.poolId)
    const watched = { ...cover, contract, asset: { address: contract, symbol: 'nxUSD', decimals: 6 } }
    expect([2, 3, 4].map(block => withRails(store, [watched], block)[0]?.rails)).to.deep.equal([[], [7], []])
  })

  it('keep a rejected message under its ID, and send the others meanwhile (INV-NOTE-2)', async () => {
    const subscription = parse(hook())
    const outbox = outboxWith(openChannels(config()))
    publish('a', 'b')
    outbox.enqueue(subscription, 100)
    expect(outbox.countWaiting(subscription), 'events from before it began').to.equal(0)
    outbox.enqueue({ ...subscription, since: 100 }, 100)
    receiver.answer = (_, { id }) => (id === 'a' ? 500 : 200)
    for (let n = 0; n < 3; n++) await outbox.sendNext(subscription, 'webhook')
    nowMs += 2 * HOUR_MS
    expect(outbox.alarms(subscription, 'webhook')[0]?.message).to.include('500')
    receiver.answer = () => 200
    outbox.enqueue({ ...subscription, since: 0 }, 100)
    for (let n = 0; n < 3; n++) await outbox.sendNext(subscription, 'webhook')
    expect(receiver.requests.map(({ id, status }) => `${id} ${status}`)).to.deep.equal(['a 500', 'b 200', 'a 200'])
    expect(receiver.requests[2]?.event).to.deep.equal(eventWith('a'))
    expect(outbox.alarms(subscription, 'webhook')).to.deep.equal([])
  })

  it('log why a receiver fails, once for each absence', async () => {
    const subscription = parse(hook())
    const warnings: unknown[] = []
    const outbox = outboxWith(openChannels(config()), fields => warnings.push(fields))
    publish('a', 'b', 'c', 'd')
    outbox.enqueue(subscription, 0)
    receiver.answer = (_, { id }) => (id === 'c' ? 200 : 401)
    for (let n = 0; n < 4; n++) await outbox.sendNext(subscription, 'webhook')
    expect(warnings).to.deep.equal(Array(2).fill({ destination: 'osh webhook', problem: '401' }))
  })

  it('advise a mode that keeps their folder usable', () => {
    chmodSync(dir, 0o755)
    expect(() => requirePrivate(dir)).to.throw('chmod 700')
  })

  it('raise an alarm for a text that a crash interrupted, but not while it is under way', async () => {
    const subscription = { name: 'osh', sms: '+254712345678' }
    const answer = Promise.withResolvers<{ delivery: 'sent' }>()
    const start = () => outboxWith(() => ({ send: () => answer.promise }))
    const outbox = start()
    publish('a')
    outbox.enqueue(subscription, 0)
    const sending = outbox.sendNext(subscription, 'sms')
    expect([outbox.countWaiting(subscription), outbox.alarms(subscription, 'sms')]).to.deep.equal([1, []])
    expect(start().alarms(subscription, 'sms')[0]?.message).to.include('stopped while it sent')
    answer.resolve({ delivery: 'sent' })
    await sending
    expect([outbox.countWaiting(subscription), outbox.alarms(subscription, 'sms')]).to.deep.equal([0, []])
  })

  it('hold texts beyond the daily limit for the next day', async () => {
    const subscription = { name: 'osh', sms: '+254712345678' }
    const outbox = outboxWith(() => ({ send: async () => ({ delivery: 'sent' }) }))
    publish('a', 'b', 'c')
    outbox.enqueue(subscription, 0)
    const next = () => outbox.sendNext(subscription, 'sms')
    expect([await next(), await next(), await next()]).to.deep.equal([true, true, false])
    nowMs += 24 * HOUR_MS
    expect([await next(), await next()]).to.deep.equal([true, false])
  })

  it("keep a seller's words on one line of an e-mail, and out of texts", () => {
    expect(mailText('osh', eventWith('a')))
      .to.include('Засуха')
      .and.not.match(/^Bcc/m)
    expect(smsText('osh', eventWith('a'))).to.equal('Nexus osh: A payout is due: 9007199254.740993 nxUSD. 2027-01-01 a')
  })
})
