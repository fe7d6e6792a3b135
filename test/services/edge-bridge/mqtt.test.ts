import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createAccess } from '@nexus/edge-bridge/access'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { type BridgeConfig, bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { openHeld } from '@nexus/edge-bridge/held'
import { createTake } from '@nexus/edge-bridge/mqtt'
import { schema } from '@nexus/edge-bridge/schema'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { inputError } from '@nexus/kit/errors'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { createGroupCommit } from '@nexus/runtime/database/group-commit'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { parseConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { Aedes } from 'aedes'
import { expect } from 'chai'
import { connectAsync, type MqttClient } from 'mqtt'
import { eventually, getJson } from '../../support/process.ts'
import { rainAt } from './gauges.ts'

describe('A bridge that speaks MQTT', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-mqtt-'))
    const listen = { host: '127.0.0.1', port: 0 }
    writeBridge(folder, { devices: [{ name: 'ahero' }], listen, mqtt: { listen } })
  })
  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  const start = async (change: Partial<BridgeConfig> = {}, nowMs = Date.now): Promise<RunningBridge> => {
    const config = readBridgeConfig(path.join(folder, bridgeFiles.config))
    const bridge = await startBridge({ ...config, ...change }, { log: silentLog, clock: { ...systemClock, nowMs } })
    stops.push(bridge.stop)
    return bridge
  }
  const logger = async (url: string): Promise<MqttClient> => {
    const client = await connectAsync(url, { reconnectPeriod: 50 })
    stops.push(() => client.endAsync(true))
    return client
  }
  const message = (n: number) => {
    const { sequence: _, ...reading } = rainAt(n)
    return JSON.stringify(reading)
  }
  /** The readings that it has on disk. */
  const storedIn = async ({ url }: RunningBridge) => {
    const [device] = (await getJson<{ id: string }[]>(`${url}/devices`)) ?? []
    const batch = await fetch(`${url}/batches/${device?.id}`)
    return batch.status === 204 ? [] : ((await batch.json()) as Batch).readings
  }
  const first = (count: number) => Array.from({ length: count }, (_, i) => rainAt(i + 1))

  it('has each reading on disk when it acknowledges it, in order and once', async () => {
    const bridge = await start()
    const client = await logger(bridge.mqttUrl ?? '')
    for (const n of [1, 2, 2, 1, 3]) await client.publishAsync('readings/ahero', message(n), { qos: 1 })
    expect(await storedIn(bridge)).to.deep.equal(first(3))
    await Promise.all([4, 5, 6, 7, 8].map(n => client.publishAsync('readings/ahero', message(n), { qos: 1 })))
    expect(await storedIn(bridge)).to.deep.equal(first(8))
  })

  it('leaves out what is no reading, with an alarm until the next good one', async () => {
    const bridge = await start()
    const client = await logger(bridge.mqttUrl ?? '')
    for (const text of ['{', '{"rain": 1}']) await client.publishAsync('readings/ahero', text, { qos: 1 })
    await client.publishAsync('readings/nobody', message(1), { qos: 1 })
    expect(listAlarms().map(({ code, subject }) => `${code} ${subject}`)).to.deep.equal([
      ...['bad-message ahero', 'bad-message nobody'],
    ])
    await client.publishAsync('readings/ahero', message(1), { qos: 1 })
    expect(listAlarms().map(({ subject }) => subject)).to.deep.equal(['nobody'])
    expect(await storedIn(bridge)).to.deep.equal(first(1))
    const refused = await client.subscribeAsync('#').catch((error: Error) => error.message)
    expect(refused).to.be.a('string')
  })

  it('acknowledges nothing on a full disk, and loses nothing', async () => {
    const full = await start({ minFreeBytes: Number.MAX_SAFE_INTEGER })
    const port = Number(new URL(full.mqttUrl ?? '').port)
    const client = await logger(full.mqttUrl ?? '')
    const sent = new Promise(resolve => client.once('packetsend', resolve))
    const published = client.publishAsync('readings/ahero', message(1), { qos: 1 })
    await sent
    await (stops.shift() as RunningBridge['stop'])()
    const bridge = await start({ mqtt: { topic: 'readings', listen: { host: '127.0.0.1', port } } })
    await published
    expect(await storedIn(bridge)).to.deep.equal(first(1))
  })

  it('acknowledges nothing while its database cannot be written, and keeps the order', async () => {
    const taken: unknown[] = []
    let isBroken = true
    const store = openStore(':memory:', schema)
    stops.push(store.close)
    const clock = {
      ...systemClock,
      sleep: async () => {
        expect(listAlarms().map(({ code }) => code)).to.deep.equal(['not-stored'])
        isBroken = false
      },
    }
    const takeMessage = (_: string, json: unknown) => {
      if (isBroken) throw inputError('store-unusable', 'the disk has an error')
      taken.push(json)
      return undefined
    }
    const deps = { takeMessage, held: openHeld(store), commit: createGroupCommit(store), onStored: () => {} }
    const take = createTake({ ...deps, clock, log: silentLog }, new AbortController().signal)
    await Promise.all([1, 2, 3].map(n => take('readings/ahero', Buffer.from(`${n}`))))
    expect(taken).to.deep.equal([1, 2, 3])
    expect(listAlarms()).to.deep.equal([])
  })

  it('keeps readings while its own clock is behind', async () => {
    const behind = await start({}, () => Date.parse('2024-12-31T00:00Z'))
    const client = await logger(behind.mqttUrl ?? '')
    for (const n of [1, 2, 3]) await client.publishAsync('readings/ahero', message(n), { qos: 1 })
    expect(await storedIn(behind)).to.deep.equal([])
    expect(listAlarms().map(({ code, subject }) => `${code} ${subject}`)).to.deep.equal(['held ahero'])
    for (const stop of stops.splice(0).reverse()) await stop()
    const bridge = await start()
    const found = await eventually('the readings', async () => {
      const readings = await storedIn(bridge)
      return readings.length === 3 ? readings : undefined
    })
    expect(found).to.deep.equal(first(3))
    expect(listAlarms()).to.deep.equal([])
  })

  it('goes on after a message of the year 2036, and takes late readings in their order', async () => {
    const bridge = await start()
    const client = await logger(bridge.mqttUrl ?? '')
    const publish = (text: string) => client.publishAsync('readings/ahero', text, { qos: 1 })
    await publish(message(1))
    await publish(JSON.stringify({ ...JSON.parse(message(2)), at: '2036-01-01T00:00:00Z' }))
    expect(listAlarms().map(({ code }) => code)).to.deep.equal(['held'])
    for (const n of [5, 4, 2, 3, 4]) await publish(message(n))
    const now = Math.floor(Date.now() / 1_000)
    await publish(JSON.stringify({ ...JSON.parse(message(6)), at: now }))
    expect(await storedIn(bridge)).to.deep.equal([...first(5), { ...rainAt(6), at: now }])
    await publish(JSON.stringify({ ...JSON.parse(message(7)), at: now + 1 }))
    expect(listAlarms()).to.deep.equal([])
  })

  it('never signs as rain what cannot be rain, and understands totals', async () => {
    const bridge = await start()
    const client = await logger(bridge.mqttUrl ?? '')
    const publish = async (at: number, value: number, isTotal?: true) => {
      const reading = { at: 1_766_000_000 + at, metric: 'rain', value, unit: 'mm', isTotal }
      await client.publishAsync('readings/ahero', JSON.stringify(reading), { qos: 1 })
    }
    await publish(0, 0.2)
    for (let repeat = 0; repeat < 2; repeat++) await publish(10, 7_543.8)
    expect(listAlarms().map(({ code }) => code)).to.deep.equal(['impossible'])
    await publish(20, 0.2)
    expect((await storedIn(bridge)).map(({ value }) => value)).to.deep.equal(['0.2', null, '0.2'])
    expect(listAlarms()).to.deep.equal([])

    for (let n = 1; n <= 40; n++) await publish(600 * n, n / 5) // the total of the day, sent as amounts
    expect(listAlarms().map(({ message: text }) => text)[0]).to.contain('add "isTotal": true')
    expect((await storedIn(bridge)).at(-1)?.value).to.equal(null)

    // lost, doubled and late totals change nothing
    const later = 100_000
    for (const [minute, total] of [
      [0, 50],
      [10, 50.2],
      [10, 50.2],
      [40, 51.4],
      [30, 51],
      [50, 0],
      [60, 51.6],
    ] as const)
      await publish(later + 60 * minute, total, true)
    const last = (await storedIn(bridge)).filter(({ at }) => at >= 1_766_000_000 + later)
    expect(last.map(({ value }) => value)).to.deep.equal([null, '0.2', '1.200000000', '0.200000000'])
  })

  it('signs only for loggers that know its password and are in its networks', async () => {
    const networks = ['127.0.0.0/8']
    const bridge = await start({ loggers: { password: 'rain-2026', networks } })
    const post = async (authorization: string) =>
      (
        await fetch(`${bridge.url}/readings/ahero`, {
          ...{ method: 'POST', body: message(1), headers: { 'content-type': 'application/json', authorization } },
        })
      ).status
    expect(await post('')).to.equal(401)
    expect(await post('Bearer rain-2026')).to.equal(200)
    expect(await post(`Basic ${btoa('ahero:rain-2026')}`)).to.equal(200)
    const url = bridge.mqttUrl ?? ''
    const refused = await connectAsync(url, { reconnectPeriod: 0 }).catch((error: Error) => error.message)
    expect(refused).to.contain('Connection refused')
    const client = await connectAsync(url, { username: 'ahero', password: 'rain-2026' })
    stops.push(() => client.endAsync(true))
    await client.publishAsync('readings/ahero', message(2), { qos: 1 })
    expect(await storedIn(bridge)).to.deep.equal(first(2))
    const access = createAccess({ networks })
    expect(['127.0.0.1', '::ffff:127.0.0.1', '8.8.8.8', '::1'].map(one => access.isAllowed(one, ''))).to.deep.equal([
      ...[true, true, false, false],
    ])
  })

  it('lets loggers anywhere send to a gateway that was set up before, and says so', async () => {
    const { loggers: _, ...before } = JSON.parse(readFileSync(path.join(folder, bridgeFiles.config), 'utf8'))
    const config = parseConfig({ ...before, listen: { host: '0.0.0.0', port: 1 } }, bridgeSchema)
    expect(createAccess(config.loggers).isAllowed('8.8.8.8', '')).to.equal(true)
    expect((await examine(config)).map(({ check, state }) => `${check} ${state}`)).to.include('loggers bad')
  })

  it('gets from another broker what loggers published while it was away', async () => {
    const broker = await Aedes.createBroker()
    const server = createServer(broker.handle).listen(0, '127.0.0.1')
    await once(server, 'listening')
    stops.push(() => new Promise<void>(resolve => broker.close(() => server.close(() => resolve()))))
    const url = `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`
    const client = await logger(url)
    const subscribed = once(broker, 'subscribe')
    await start({ mqtt: { topic: 'readings', broker: url } })
    await subscribed
    await (stops.pop() as RunningBridge['stop'])()
    for (const n of [1, 2, 3]) await client.publishAsync('readings/ahero', message(n), { qos: 1 })
    const bridge = await start({ mqtt: { topic: 'readings', broker: url } })
    const found = await eventually('the readings', async () => {
      const readings = await storedIn(bridge)
      return readings.length === 3 ? readings : undefined
    })
    expect(found).to.deep.equal(first(3))
  })
})
