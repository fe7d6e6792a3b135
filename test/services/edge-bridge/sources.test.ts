import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findAccessWarning } from '@nexus/edge-bridge/access-warning'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { addLogins, bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { SourcesState } from '@nexus/edge-bridge/state/sources'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { connectAsync } from 'mqtt'
import { getJson } from '../../support/process.ts'

const START = Date.UTC(2025, 10, 1) / 1_000
const HOUR = 3_600
const listen = { host: '127.0.0.1', port: 0 }

describe("the state of a gateway's sources", () => {
  let folder: string
  let bridge: RunningBridge
  let now: number
  beforeEach(() => {
    now = START
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-sources-'))
    writeBridge(folder, { devices: ['a', 'b', 'c', 'd'].map(name => ({ name })), listen, mqtt: { listen } })
  })
  afterEach(async () => {
    await bridge.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })
  const config = () => readBridgeConfig(path.join(folder, bridgeFiles.config))
  const start = async (settings = config()) => {
    bridge = await startBridge(settings, { log: silentLog, clock: { ...systemClock, nowMs: () => now * 1_000 } })
  }
  const reading = (value: unknown, more = {}) => JSON.stringify({ at: now, metric: 'rain', unit: 'mm', value, ...more })
  const post = async (name: string, body: string, password = '') => {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${password}` }
    return (await fetch(`${bridge.url}/readings/${name}`, { method: 'POST', headers, body })).status
  }
  const text = async (place: string) => (await fetch(`${bridge.url}${place}`)).text()
  const devices = async () => (await getJson<SourcesState>(`${bridge.url}/sources`))?.devices ?? []
  const alarms = async () => {
    const ready = await getJson<{ alarms?: { code: string; subject: string }[] }>(`${bridge.url}/ready`)
    return (ready?.alarms ?? []).map(({ code, subject }) => `${code} ${subject}`)
  }
  /** @returns whether the broker acknowledged it */
  const publish = async (name: string, message: string, password = '') => {
    const client = await connectAsync(bridge.mqttUrl ?? '', { username: 'logger', password, reconnectPeriod: 0 })
    const closed = once(client.stream, 'close').then(() => false)
    const sent = client.publishAsync(`readings/${name}`, message, { qos: 1 }).then(() => true)
    return Promise.race([sent, closed])
      .catch(() => false)
      .finally(() => client.end(true))
  }

  it('shows a dry gauge among wet ones, a stuck meter, a dead sensor and a silent device on every face', async () => {
    await start()
    expect(await alarms()).to.deep.equal([])
    for (let n = 0; n < 16; n++) {
      now = START + 6 * HOUR * n
      await Promise.all([
        post('a', reading(0)),
        post('b', reading(2 + (n % 3))),
        post('c', reading(3 + (n % 2))),
        post('b', reading(40, { metric: 'energy', unit: 'kWh' })),
        post('c', reading(n < 14 ? 2 : 'NAN', { metric: 'level', unit: 'm' })),
      ])
    }
    expect(await alarms()).to.deep.equal(['blocked a', 'frozen b energy', 'no-values c level', 'silent d'])
    const findings = await examine({ ...config(), listen: { ...listen, port: Number(new URL(bridge.url).port) } })
    const wrong = findings.flatMap(({ state, found }) => (state === 'bad' ? [found] : [])).join()
    for (const words of [
      'neighbours 47 mm: blocked?',
      '40 kWh for 3 days',
      'level has had no value',
      'nothing has come',
    ])
      for (const face of [wrong, await text('/')]) expect(face).to.contain(words)
    expect(await text('/metrics'))
      .to.contain('device_problems{device="a",kind="blocked"} 1')
      .and.contain('refusals{device="c"} 2')

    await bridge.stop()
    await start()
    const refused = { count: 2, at: now, reason: 'level: "NAN" is no measurement' }
    expect((await devices())[2], 'after a restart').to.deep.include({ lastGoodAt: now, refused })
    now += 3 * HOUR
    await post('a', reading(1))
    await post('c', reading(2, { metric: 'level', unit: 'm' }))
    expect(await alarms()).to.deep.equal(['frozen b energy', 'silent b', 'silent d'])
  })

  it('says that a counter fell back after a spike', async () => {
    await start()
    for (const total of [100, 101, 131, 101, 102]) {
      now += HOUR
      await post('a', reading(total, { isTotal: true }))
    }
    const { refused } = (await devices())[0] ?? expect.fail()
    expect(refused?.count).to.equal(1)
    expect(refused?.reason).to.contain('the counter fell from 131 to 102')
  })

  it('has an MQTT message that is too large or too deep as refused', async () => {
    await start()
    expect(await publish('a', reading(1, { more: 'x'.repeat(3_000_000) }))).to.equal(false)
    await publish('b', '['.repeat(100_000))
    expect(await publish('c', reading(1, { more: 'x'.repeat(500_000) }))).to.equal(true)
    expect((await devices()).map(({ refused, lastGoodAt }) => lastGoodAt ?? refused?.reason)).to.deep.equal([
      'a message: it has more than 524288 bytes',
      'a message: it is nested more than 128 levels deep',
      now,
      undefined,
    ])
  })

  it("takes no reading with another device's login", async () => {
    const shared = { ...config(), loggers: { password: 'rain-2026', networks: ['127.0.0.0/8'] } }
    expect(findAccessWarning(shared)?.found).to.contain('"a" and 3 more')
    const { a: password } = await addLogins(folder, ['a', 'b'], true)
    expect(findAccessWarning({ ...config(), listen: { ...listen, host: '0.0.0.0' } })).to.equal(undefined)
    const lorawan = { devEui: 'a84041000181c061', values: [{ metric: 'rain', field: 'mm' }] }
    await start(
      bridgeSchema.parse({
        ...config(),
        devices: config().devices.map(one => (one.name === 'b' ? { ...one, lorawan } : one)),
      }),
    )
    const statuses = [
      post('a', reading(1), password),
      post('b', reading(1), password),
      post('b', reading(1)),
      post('c', reading(1)),
    ]
    expect(await Promise.all(statuses)).to.deep.equal([200, 401, 401, 401])
    const uplink = JSON.stringify({ deviceInfo: lorawan, time: new Date(now * 1_000), object: { mm: 1 } })
    const taken = [
      publish('a', reading(1), password),
      publish('b', reading(1), password),
      publish('a', uplink, password),
    ]
    expect(await Promise.all(taken)).to.deep.equal([true, false, false])
    expect((await devices()).map(({ lastReadingAt }) => lastReadingAt)).to.deep.equal([now, null, null, null])
  })
})
