import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { type BridgeConfig, readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { acceptDevices, bridgeFiles, type NewBridge, writeBridge } from '@nexus/edge-bridge/setup'
import { fetchBatches } from '@nexus/evidence/stations/records/fetch'
import { type Batch, START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { eventually } from '../../support/process.ts'
import { rainAt } from './gauges.ts'

const newKey = () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
const post = async (url: string, body: object) => {
  const answer = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
  return { status: answer.status, json: (await answer.json()) as { code?: string; sequence?: number; hash?: Hex } }
}
const NOTHING = { loggers: [], sensors: [], tests: [] }
const get = async (url: string) => (await fetch(url)).json()
const { sequence: _, ...plain } = rainAt(1)

describe('A bridge', () => {
  let folder: string
  const running: RunningBridge[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-bridge-'))
  })
  afterEach(async () => {
    for (const bridge of running.splice(0).reverse()) await bridge.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  const make = (name: string, bridge: Omit<NewBridge, 'listen'>, port = 0) => {
    mkdirSync(path.join(folder, name))
    return writeBridge(path.join(folder, name), { ...bridge, listen: { host: '127.0.0.1', port } })
  }
  const configOf = (name: string) => readBridgeConfig(path.join(folder, name, bridgeFiles.config))
  const start = async (config: BridgeConfig, aheadMs = 0) => {
    const clock = { ...systemClock, nowMs: () => Date.now() + aheadMs }
    const bridge = await startBridge({ ...config, sendMs: 50 }, { log: silentLog, clock })
    running.push(bridge)
    return bridge.url
  }
  const alarm = (code: string) =>
    eventually(`the alarm ${code}`, async () => listAlarms().find(one => one.code === code))

  /** A receiver that knows the devices of a gateway, and both running. */
  const pair = async (
    devices: NewBridge['devices'],
    { aheadMs = 0, receiverKey = undefined as Hex | undefined } = {},
  ) => {
    const [port = 0] = await freePorts(1)
    const key = make('receiver', { devices: [] }, port)
    make('gateway', { devices, receiver: { url: `http://127.0.0.1:${port}`, key: receiverKey ?? key } })
    await acceptDevices(path.join(folder, 'receiver'), path.join(folder, 'gateway', bridgeFiles.devices))
    const receiver = await start(configOf('receiver'))
    const gateway = await start(configOf('gateway'), aheadMs)
    return { gateway, receiver }
  }

  it('takes plain JSON of a device without a key, and the receiver learns who signed', async () => {
    const { gateway, receiver } = await pair([{ name: 'ahero' }])
    const first = await post(`${gateway}/readings/ahero`, plain)
    expect(first).to.deep.include({ status: 200 })
    expect((await post(`${gateway}/readings/ahero`, plain)).json.hash).to.equal(first.json.hash)
    expect((await post(`${gateway}/readings/ahero`, { ...plain, value: 7 })).json.code).to.equal('contradicts')
    await eventually('an acknowledgement', async () => {
      const { waiting } = (await get(`${gateway}/ready`)) as { waiting: number }
      return waiting === 0 || undefined
    })
    expect((await post(`${gateway}/readings/ahero`, { ...plain, at: plain.at - 1 })).json.code).to.equal('reordered')
    expect((await post(`${gateway}/readings/ahero`, { ...plain, at: plain.at + 1, unit: 'V' })).json.code).to.equal(
      'wrong-unit',
    )
    expect((await post(`${gateway}/readings/ahero`, { at: 1 })).json.code).to.equal('bad-reading')
    expect((await post(`${gateway}/readings/kibos`, plain)).json.code).to.equal('unknown-device')
    const later = { ...plain, at: new Date((plain.at + 600) * 1_000).toISOString(), value: 0.4 }
    expect((await post(`${gateway}/readings/ahero`, later)).json.sequence).to.equal(2)
    const [device] = await eventually('readings at the receiver', async () => {
      const devices = (await get(`${receiver}/devices`)) as { id: Hex; sequence?: number; signedBy: string }[]
      return devices[0]?.sequence === 2 ? devices : undefined
    })
    expect(device).to.include({ name: 'ahero', signedBy: 'gateway', aheadSeconds: 0 })
    const batch = (await get(`${receiver}/batches/${device?.id}?after=1`)) as Batch
    expect(batch.readings).to.deep.equal([{ ...plain, sequence: 2, at: plain.at + 600, value: '0.4' }])
    expect((await fetch(`${receiver}/batches/${device?.id}?after=2`)).status).to.equal(204)
  })

  it('says by how much its clock is wrong', async () => {
    const { gateway, receiver } = await pair([{ name: 'ahero' }], { aheadMs: 300_000 })
    await post(`${gateway}/readings/ahero`, plain)
    expect((await alarm('clock')).message).to.match(/^the clock is (299|300|301) s ahead of the receiver's/)
    const aheadSeconds = await eventually('the reading at the receiver', async () => {
      const [device] = (await get(`${receiver}/devices`)) as { aheadSeconds?: number }[]
      return device?.aheadSeconds
    })
    expect(aheadSeconds).to.be.within(299, 301)
  })

  it('keeps what an acknowledgement with another key covers', async () => {
    const { gateway } = await pair([{ name: 'ahero' }], { receiverKey: publicKeyOf(newKey()) })
    await post(`${gateway}/readings/ahero`, plain)
    expect((await alarm('not-taken')).message).to.contain('not signed with the key in the configuration')
    expect(await get(`${gateway}/ready`)).to.include({ waiting: 1 })
  })

  it('goes on with other devices if the receiver refuses one', async () => {
    const [good, bad] = [newKey(), newKey()]
    const { gateway, receiver } = await pair([
      { name: 'bad', key: publicKeyOf(bad) },
      { name: 'good', key: publicKeyOf(good) },
    ])
    const [first, second] = configOf('gateway').devices
    const batchOf = (key: KeyObject, device: Hex = '0x', value = '1.0') =>
      signBatch({ device, head: START, readings: [{ ...rainAt(1), value }] }, key)
    // the receiver has another history of this device
    await post(`${receiver}/batches`, batchOf(bad, first?.id, '2.0'))
    await post(`${gateway}/batches`, batchOf(bad, first?.id))
    const { json: head } = await post(`${gateway}/batches`, batchOf(good, second?.id))
    expect((await alarm('not-taken')).message).to.contain('reading 1 of this device is not ours')
    await eventually('readings at the receiver', async () => {
      const devices = (await get(`${receiver}/devices`)) as { name: string; sequence?: number }[]
      return devices.find(({ name, sequence }) => name === 'good' && sequence === 1)
    })
    expect(await get(`${gateway}/ready`)).to.include({ waiting: 1 })
    const next = { device: second?.id ?? '0x', head: { ...START, sequence: 1, ...head }, readings: [rainAt(2)] }
    const forged = signBatch(next, newKey())
    expect((await post(`${gateway}/batches`, forged)).json.code).to.equal('forged')
    expect((await post(`${gateway}/readings/good`, plain)).json.code).to.equal('not-ours')
    expect((await post(`${gateway}/batches`, batchOf(good, START.hash))).json.code).to.equal('unknown-device')
    expect((await post(`${gateway}/batches`, { device: 1 })).json.code).to.equal('bad-batch')
  })

  it('accepts nothing new on a full disk, and deletes nothing', async () => {
    make('gateway', { devices: [{ name: 'ahero' }] })
    const config = configOf('gateway')
    const first = await start(config)
    await post(`${first}/readings/ahero`, plain)
    await running.pop()?.stop()
    const url = await start({ ...config, minFreeBytes: Number.MAX_SAFE_INTEGER })
    const refused = await post(`${url}/readings/ahero`, { ...plain, at: plain.at + 1 })
    expect(refused).to.deep.include({ status: 503 })
    expect(refused.json.code).to.equal('disk-full')
    expect((await fetch(`${url}/ready`)).status).to.equal(503)
    expect(await get(`${url}/batches/${config.devices[0]?.id}`)).to.have.nested.property('readings[0].at', plain.at)
  })

  it('is examined: what is wrong comes with its remedy', async () => {
    const { receiver } = await pair([{ name: 'ahero' }])
    const well = await examine(configOf('receiver'))
    expect(well.map(({ check, state }) => `${check} ${state}`)).to.deep.equal([
      'key good',
      'disk good',
      'bridge good',
      'device unknown',
    ])
    const other = publicKeyOf(newKey())
    const stranger = createServer((_, response) => response.end('{}')).listen(0, '127.0.0.1')
    await once(stranger, 'listening')
    const ill = await examine({
      ...{ ...configOf('gateway'), keyFile: path.join(folder, 'none.pem') },
      listen: { host: '127.0.0.1', port: (stranger.address() as AddressInfo).port },
      receiver: { url: receiver, key: other },
    })
    stranger.close()
    expect(ill.map(({ check, state }) => `${check} ${state}`)).to.deep.equal([
      ...['key bad', 'disk good', 'bridge bad', 'receiver bad', 'clock good'],
    ])
    for (const { state, remedy } of ill) expect(remedy === undefined).to.equal(state === 'good')
  })

  it('sends again what a receiver has lost, and names what is gone', async () => {
    const { gateway } = await pair([{ name: 'ahero' }])
    const send = async (n: number) => post(`${gateway}/readings/ahero`, { ...plain, at: plain.at + n })
    const waiting = async () => ((await get(`${gateway}/ready`)) as { waiting: number }).waiting
    const sent = () => eventually('an acknowledgement', async () => (await waiting()) === 0 || undefined)
    for (const n of [0, 1, 2]) await send(n)
    await sent()
    const empty = async () => {
      await running.shift()?.stop()
      rmSync(path.join(folder, 'receiver', bridgeFiles.database))
      const url = await start(configOf('receiver'))
      running.unshift(...running.splice(-1))
      return url
    }
    const stateOf = async (receiver: string) =>
      ((await get(`${receiver}/devices`)) as { sequence: number; lost: object[] }[])[0]
    const first = await empty()
    await send(3)
    await sent()
    expect(await stateOf(first)).to.deep.include({ sequence: 4, lost: [] })

    const { device } = (await post(`${gateway}/readings/ahero`, plain)).json as { device?: string }
    await running.pop()?.stop() // the gateway forgets readings that were acknowledged long ago
    const database = new DatabaseSync(path.join(folder, 'gateway', bridgeFiles.database))
    database.prepare('DELETE FROM readings WHERE sequence < 3').run()
    database.close()
    const second = await empty()
    const again = await start(configOf('gateway'))
    await post(`${again}/readings/ahero`, { ...plain, at: plain.at + 4 })
    const state = await eventually('the rest', async () => {
      const found = await stateOf(second)
      return found?.sequence === 5 ? found : undefined
    })
    expect(state.lost).to.deep.equal([{ first: 1, last: 3 }])
    expect((await fetch(`${second}/batches/${device}?after=0`)).status).to.equal(204)
    const batch = (await get(`${second}/batches/${device}?after=0&gaps`)) as Batch
    expect(batch.readings.map(({ sequence }) => sequence)).to.deep.equal([4, 5])

    const transport = httpTransport()
    const id = configOf('receiver').devices[0]?.id ?? '0x'
    const key = configOf('receiver').devices[0]?.key ?? '0x'
    const station = {
      ...{ site: id, owner: id, latitude: 0, longitude: 0, details: id },
      ...NOTHING,
      keys: [{ device: id, key, signedBy: 'gateway' }],
    }
    const window = { from: plain.at, to: plain.at + 4 }
    const warn = (message: string) => expect.fail(message)
    const found = await fetchBatches({ transport, receiver: second, warn }, station, id, window)
    transport.close()
    expect(found.flatMap(({ readings }) => readings.map(({ sequence }) => sequence))).to.deep.equal([4, 5])
  })

  it('follows a logger that signs itself after its memory card was replaced', async () => {
    const key = newKey()
    const { gateway, receiver } = await pair([{ name: 'board', key: publicKeyOf(key) }])
    const device = configOf('gateway').devices[0]?.id ?? '0x'
    const first = signBatch({ device, head: START, readings: [rainAt(1), rainAt(2)] }, key)
    const { sequence = 0, hash = '0x' } = (await post(`${gateway}/batches`, first)).json
    const has = (count: number) =>
      eventually(`${count} readings`, async () => {
        const [board] = (await get(`${receiver}/devices`)) as { sequence?: number }[]
        return board?.sequence === count || undefined
      })
    await has(2)
    await running.pop()?.stop()
    rmSync(path.join(folder, 'gateway', bridgeFiles.database))
    const again = await start(configOf('gateway'))
    const next = signBatch({ device, head: { sequence, hash, at: rainAt(2).at }, readings: [rainAt(3)] }, key)
    await eventually(
      'the gateway to follow',
      async () => (await post(`${again}/batches`, next)).status === 200 || undefined,
    )
    await has(3)
  })

  it('goes on at once after its clock was a day ahead', async () => {
    const dayMs = 86_400_000
    const { gateway, receiver } = await pair([{ name: 'ahero' }], { aheadMs: dayMs })
    const now = Math.floor(Date.now() / 1_000)
    await post(`${gateway}/readings/ahero`, { ...plain, at: now + dayMs / 1_000 })
    expect((await alarm('not-taken')).message).to.contain('which is still to come')
    await running.pop()?.stop()
    const right = await start(configOf('gateway'))
    for (const seconds of [20, 10]) await post(`${right}/readings/ahero`, { ...plain, at: now - seconds })
    const { id } = await eventually('the readings', async () => {
      const [device] = (await get(`${receiver}/devices`)) as { sequence?: number; id: Hex }[]
      return device?.sequence === 2 ? device : undefined
    })
    const batch = (await get(`${receiver}/batches/${id}`)) as Batch
    expect(batch.readings.map(({ at }) => at - now)).to.deep.equal([-20, -10])
    expect(listAlarms()).to.deep.equal([])
  })

  it('goes on where the receiver is after its memory card was replaced', async () => {
    const { gateway, receiver } = await pair([{ name: 'ahero' }])
    for (const n of [0, 1, 2]) await post(`${gateway}/readings/ahero`, { ...plain, at: plain.at + n })
    const at = async (sequence: number) =>
      eventually(`reading ${sequence}`, async () => {
        const [device] = (await get(`${receiver}/devices`)) as { sequence?: number; id: Hex }[]
        return device?.sequence === sequence ? device : undefined
      })
    await at(3)
    await running.pop()?.stop()
    rmSync(path.join(folder, 'gateway', bridgeFiles.database))
    const again = await start(configOf('gateway'))
    for (const n of [600, 1_200]) await post(`${again}/readings/ahero`, { ...plain, at: plain.at + n })
    const { id } = await at(5)
    const batch = (await get(`${receiver}/batches/${id}?after=3`)) as Batch
    expect(batch.readings.map(({ at: time }) => time - plain.at)).to.deep.equal([600, 1_200])
    expect(listAlarms()).to.deep.equal([])
  })
})
