import { generateKeyPairSync } from 'node:crypto'
import { copyFileSync, rmSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { bridgeSchema } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { eventually, getJson } from '../../../support/process.ts'
import { rainAt } from '../gauges.ts'
import { alarmOf, expected, type Field, openField, plainAt, range } from './field.ts'

describe('A gateway with several paths and receivers', () => {
  let field: Field
  beforeEach(() => {
    field = openField()
  })
  afterEach(() => field.close())

  const twoPaths = async (cheapSettings = {}, dearSettings = {}) => {
    const county = await field.receiver('county')
    const [cheap, dear] = [await field.line(county.url), await field.line(county.url)]
    const paths = [
      { url: cheap.url, ...cheapSettings },
      { url: dear.url, ...dearSettings },
    ]
    const gateway = await field.gateway('ahero', [{ name: 'county', key: county.key, paths }], [county])
    return { county, cheap, dear, gateway }
  }
  const twoReceivers = async ({ isStandby = false, key = undefined as `0x${string}` | undefined } = {}) => {
    const [county, insurer] = [await field.receiver('county'), await field.receiver('insurer')]
    const [toCounty, toInsurer] = [await field.line(county.url), await field.line(insurer.url)]
    const receivers = [
      { name: 'county', key: county.key, paths: [{ url: toCounty.url }] },
      { name: 'insurer', key: insurer.key, paths: [{ url: toInsurer.url }], isStandby },
    ]
    const gateway = await field.gateway('ahero', receivers, [county, insurer], key)
    return { county, insurer, toCounty, toInsurer, gateway }
  }
  const post = (url: string, n: number) =>
    fetch(`${url}/readings/ahero`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(plainAt(n)),
    })

  for (const fault of ['cut', 'hang', 'mute', 'portal', 'liar'] as const)
    it(`falls back from a path with the fault "${fault}", and returns to it`, async () => {
      const { county, cheap, dear, gateway } = await twoPaths(fault === 'hang' ? { timeoutMs: 300 } : {})
      const hand = gateway.byHand()
      cheap.fault = fault
      hand.measure([1, 2])
      await hand.send()
      expect([hand.paths(), hand.waiting(), dear.posts]).to.deep.equal([['down', 'up'], [0], 1])
      expect(alarmOf('not-taken')).to.equal(undefined)
      cheap.fault = 'none'
      dear.fault = 'cut'
      hand.measure([3])
      await eventually('the cheap path', () => hand.send().then(() => hand.waiting()[0] === 0 || undefined))
      if (fault !== 'hang') expect(dear.posts).to.equal(1) // on a busy machine, 300 ms can pass
      expect(await county.readings(gateway.device)).to.deep.equal(expected([1, 2, 3]))
    })

  it('uses a dear path only after the time that it was told to wait', async () => {
    const { cheap, dear, gateway } = await twoPaths({}, { afterSeconds: 3_600 })
    const hand = gateway.byHand()
    cheap.fault = 'cut'
    hand.measure([1])
    for (const elapsedMs of [0, 3_599_000, 3_600_000]) {
      expect(dear.posts).to.equal(0)
      hand.state.elapsedMs = elapsedMs
      await hand.send()
    }
    expect(hand.waiting()).to.deep.equal([0])
  })

  it('does not pay again and again for a refusal', async () => {
    const { cheap, dear, gateway } = await twoPaths()
    const hand = gateway.byHand()
    cheap.fault = dear.fault = 'liar'
    hand.measure([1])
    for (const _ of range(1, 3)) await hand.send()
    expect([cheap.posts, dear.posts, hand.waiting()]).to.deep.equal([3, 1, [1]])
    expect(alarmOf('not-taken')).to.contain('not signed with the key')
    dear.fault = 'none'
    hand.state.elapsedMs = 30 * 60_000
    await hand.send()
    expect([hand.waiting(), alarmOf('not-taken')]).to.deep.equal([[0], undefined])
  })

  it('keeps readings until every required receiver has them', async () => {
    const { county, insurer, toInsurer, gateway } = await twoReceivers()
    const hand = gateway.byHand()
    toInsurer.fault = 'cut'
    hand.measure(range(1, 200))
    await hand.send()
    expect([hand.waiting(), hand.spool.firstAt(gateway.device)]).to.deep.equal([[0, 200], plainAt(1).at])
    toInsurer.fault = 'none'
    await hand.send()
    for (const one of [county, insurer])
      expect(await one.readings(gateway.device)).to.deep.equal(expected(range(1, 200)))
    expect(hand.spool.firstAt(gateway.device), '30 days stay').to.equal(plainAt(80).at)
  })

  it('uses a standby only while the required receiver is cut off, and shows each path', async () => {
    const { county, insurer, toCounty, toInsurer, gateway } = await twoReceivers({ isStandby: true })
    const has = (one: typeof county, count: number) =>
      eventually('readings', async () => (await one.readings(gateway.device)).length === count || undefined)
    await gateway.start()
    await post(gateway.url, 1)
    await has(county, 1)
    expect(toInsurer.posts).to.equal(0)
    await eventually(
      'the answer',
      async () => (await getJson<{ waiting: number }>(`${gateway.url}/ready`))?.waiting === 0 || undefined,
    )
    toCounty.fault = 'cut'
    await post(gateway.url, 2)
    await has(insurer, 2)
    const metrics = await eventually('the metrics', async () => {
      const text = await (await fetch(`${gateway.url}/metrics`)).text()
      return text.includes(`path_up{receiver="insurer",path="${toInsurer.url}"} 1`) ? text : undefined
    })
    expect(metrics)
      .to.contain(`path_up{receiver="county",path="${toCounty.url}"} 0`)
      .and.contain(`path_readings_total{receiver="county",path="${toCounty.url}"} 1`)
      .and.contain('receiver_waiting_readings{receiver="county"} 1')
      .and.contain('nexus_edge_bridge_waiting_readings 1')
    const findings = (await examine(field.configOf('ahero'))).filter(({ check }) => check === 'receiver')
    expect(findings.map(({ state, found }) => `${state} ${found.split(': ')[0]}`)).to.deep.equal([
      'good county',
      `unknown county by ${toCounty.url}`,
      `good insurer by ${toInsurer.url}`,
    ])
    toCounty.fault = 'none'
    await has(county, 2)
  })

  it('serves one receiver while the other hangs', async () => {
    const { insurer, toCounty, gateway } = await twoReceivers()
    const has = (count: number) =>
      eventually('readings', async () => (await insurer.readings(gateway.device)).length === count || undefined)
    await gateway.start()
    await post(gateway.url, 1)
    await has(1)
    toCounty.fault = 'hang'
    const before = toCounty.posts
    for (const n of [2, 3, 4]) {
      await post(gateway.url, n)
      await has(n)
    }
    expect(toCounty.posts - before, 'the first request still hangs').to.be.at.most(1)
    toCounty.hangUp()
  })

  it('goes on from the receiver that has most after it lost its disk, and waits until it knows which', async () => {
    const { county, insurer, toCounty, toInsurer, gateway } = await twoReceivers()
    const first = gateway.byHand()
    first.measure([1, 2])
    await first.send()
    toCounty.fault = 'cut'
    first.measure([3, 4])
    await first.send()
    first.close()
    rmSync(gateway.database)
    const hand = gateway.byHand()
    ;[toCounty.fault, toInsurer.fault] = ['none', 'cut']
    hand.measure([5, 6])
    await hand.send()
    expect(alarmOf('not-taken')).to.contain('must first hear how many "insurer" has')
    toInsurer.fault = 'none'
    await hand.send()
    const after = [[plainAt(5).at, null], ...expected([6])] // the amount since an unknown time
    expect(await insurer.readings(gateway.device)).to.deep.equal([...expected([1, 2, 3, 4]), ...after])
    expect(await county.readings(gateway.device)).to.deep.equal([...expected([1, 2]), ...after])
    expect([await county.lost(), alarmOf('not-taken')]).to.deep.equal([[{ first: 3, last: 4 }], undefined])
  })

  it('gives no second history to a receiver that is behind, after a backup was restored', async () => {
    const { county, insurer, toCounty, gateway } = await twoReceivers()
    const first = gateway.byHand()
    first.measure([1])
    await first.send()
    copyFileSync(gateway.database, `${gateway.database}.old`)
    toCounty.fault = 'cut'
    first.measure([2, 3])
    await first.send()
    first.close()
    copyFileSync(`${gateway.database}.old`, gateway.database)
    toCounty.fault = 'none'
    const hand = gateway.byHand()
    hand.measure([4])
    await hand.send()
    const last = async ({ url }: typeof county) => getJson(`${url}/batches/${gateway.device}?after=3`)
    expect(await last(county)).to.deep.equal(await last(insurer))
    expect(await last(county)).to.have.nested.property('readings[0].at', plainAt(4).at)
  })

  it('takes a reading of the future back only when all who may have it have refused it', async () => {
    const { toInsurer, gateway } = await twoReceivers()
    const hand = gateway.byHand()
    hand.state.aheadMs = 86_400_000
    hand.take.takePlain('ahero', { ...plainAt(1), at: Math.floor(Date.now() / 1_000) + 86_000 })
    toInsurer.fault = 'mute'
    await hand.uplinks[1]?.send()
    await hand.send()
    expect(hand.waiting()).to.deep.equal([1, 1])
    toInsurer.fault = 'none'
    await hand.send()
    expect(hand.waiting()).to.deep.equal([0, 0])
  })

  it('passes on what one receiver got of a board through another gateway', async () => {
    const key = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
    const { county, insurer, gateway } = await twoReceivers({ key: publicKeyOf(key) })
    const hand = gateway.byHand()
    await hand.send()
    const batchOf = (last: number) =>
      signBatch({ device: gateway.device, head: START, readings: range(1, last).map(rainAt) }, key)
    const headers = { 'content-type': 'application/json' }
    await fetch(`${county.url}/batches`, { method: 'POST', headers, body: JSON.stringify(batchOf(3)) })
    hand.take.takeBatch(batchOf(2))
    await hand.send()
    expect([hand.waiting(), (await insurer.readings(gateway.device)).length]).to.deep.equal([[0, 0], 3])
  })

  it('opens a spool from before there were several receivers', async () => {
    const { insurer, toCounty, toInsurer, gateway } = await twoReceivers()
    const first = gateway.byHand()
    toInsurer.fault = 'cut'
    first.measure([1, 2, 3])
    await first.send()
    first.spool.markSent(gateway.device, first.spool.headOf(gateway.device))
    first.close()
    const database = new DatabaseSync(gateway.database)
    database.exec('DELETE FROM cursors')
    database.close()
    const hand = gateway.byHand()
    expect(hand.waiting()).to.deep.equal([0, 3])
    toInsurer.fault = 'none'
    await hand.send()
    expect([await insurer.readings(gateway.device), toCounty.posts]).to.deep.equal([expected([1, 2, 3]), 1])
  })

  it('names mistakes in its configuration', () => {
    const one = { name: 'county', key: `0x${'ab'.repeat(64)}`, paths: [{ url: 'http://127.0.0.1:7431' }] }
    const rest = { devices: [], listen: { port: 0 }, databaseFile: 'a', keyFile: 'b' }
    const mistakes = {
      'have the same key': [one, { ...one, name: 'insurer' }],
      'have the name "county"': [one, { ...one, key: `0x${'cd'.repeat(64)}` }],
      'one must be required': [{ ...one, isStandby: true }],
      'the same path twice': [{ ...one, paths: [...one.paths, ...one.paths] }],
      'receivers.0.paths.0: a path such as': [{ ...one, paths: [{ usb: '/media/usb' }] }],
    }
    for (const [message, receivers] of Object.entries(mistakes))
      expect(() => parseConfig({ ...rest, receivers }, bridgeSchema)).to.throw(message)
  })
})
