import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { type BridgeConfig, bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { convertValue } from '@nexus/edge-bridge/intake/convert'
import { decodeNumber } from '@nexus/edge-bridge/modbus/value'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { parseConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { ServerTCP } from 'modbus-serial'
import { eventually, getJson } from '../../support/process.ts'

const START_MS = Date.parse('2025-12-20T10:00:00Z')

describe('A bridge that reads registers by Modbus', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  let known = 0
  beforeEach(() => {
    known = 0
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-modbus-'))
    writeBridge(folder, { devices: [{ name: 'ahero' }], listen: { host: '127.0.0.1', port: 0 } })
  })
  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  /** A logger of another maker, with these input registers. */
  const logger = async (port: number, registers: Map<number, number>) => {
    const getInputRegister = async (address: number) => {
      const value = registers.get(address)
      if (value === undefined) throw Object.assign(new Error('no such register'), { modbusErrorCode: 2 })
      return value
    }
    const server = new ServerTCP({ getInputRegister }, { host: '127.0.0.1', port, unitID: 7 })
    await once(server, 'initialized')
    const stop = () => new Promise<void>(resolve => server.close(() => resolve()))
    stops.push(stop)
    return stop
  }

  /** Starts the bridge at this time, which stands still. @returns what it has measured then */
  const measureAt = async (nowMs: number, port: number) => {
    const ours = { device: 'ahero', table: 'input' }
    const registers = [
      { ...ours, metric: 'temperature', register: 0, scale: 0.1, missing: [32_767] },
      { ...ours, metric: 'rain', register: 1, type: 'uint32', scale: '0.2', isTotal: true },
      { ...ours, metric: 'battery', register: 3, type: 'float32', firstWord: 'low' },
    ]
    const file = readBridgeConfig(path.join(folder, bridgeFiles.config))
    const config: BridgeConfig = parseConfig(
      { ...file, modbus: [{ host: '127.0.0.1', port, unit: 7, registers }] },
      bridgeSchema,
    )
    const bridge = await startBridge(config, { log: silentLog, clock: { ...systemClock, nowMs: () => nowMs } })
    const readings = await eventually('a measurement', () => newReadings(bridge, config.devices[0]?.id))
    await bridge.stop()
    return readings.map(({ value }) => value)
  }
  const newReadings = async ({ url }: RunningBridge, device = '') => {
    const [{ sequence = 0 } = {}] = (await getJson<{ sequence?: number }[]>(`${url}/devices`)) ?? []
    if (sequence === known) return undefined
    const batch = await getJson<Batch>(`${url}/batches/${device}?after=${known}`)
    known = sequence
    return batch?.readings
  }

  it('stores what it reads, and a reading without a value where it can read none', async () => {
    const [port = 0] = await freePorts(1)
    const volts = Buffer.alloc(4)
    volts.writeFloatBE(12.3)
    const registers = new Map([
      ...[65_535 - 14, 1, 5].map((value, i) => [i, value] as const), // -1.5 °C, 65,541 tips
      ...[volts.readUInt16BE(2), volts.readUInt16BE(0)].map((value, i) => [3 + i, value] as const),
    ])
    const stop = await logger(port, registers)
    expect(await measureAt(START_MS, port)).to.deep.equal(['-1.5', null, '12.3'])
    registers.set(2, 8)
    expect(await measureAt(START_MS + 600_000, port)).to.deep.equal(['-1.5', '0.6', '12.3'])
    expect(listAlarms()).to.deep.equal([])

    registers.set(0, 32_767).set(2, 9).delete(4)
    expect(await measureAt(START_MS + 1_200_000, port)).to.deep.equal([null, '0.2', null])
    expect(listAlarms().map(({ message }) => message)).to.deep.equal([
      `the Modbus device 127.0.0.1:${port}/7 gives no values: it has no input register 3: correct the configuration`,
    ])
    await stop()
    // a counter that cannot be read now says later what it has counted
    expect(await measureAt(START_MS + 1_800_000, port)).to.deep.equal([null, null])
    await logger(port, registers.set(0, 0).set(3, 0).set(4, 0).set(2, 14))
    // the clock was set back: the next amount contains this one
    expect(await measureAt(START_MS, port)).to.deep.equal(['0.0', '0'])
    expect(await measureAt(START_MS + 2_400_000, port)).to.deep.equal(['0.0', '1.000000000', '0'])
    // one wrong number changes nothing, and the second says that the counter has begun anew
    registers.set(1, 0)
    expect(await measureAt(START_MS + 3_000_000, port)).to.deep.equal(['0.0', '0'])
    expect(await measureAt(START_MS + 3_600_000, port)).to.deep.equal(['0.0', null, '0'])
    expect(await measureAt(START_MS + 4_200_000, port)).to.deep.equal(['0.0', '0.0', '0'])
    expect(listAlarms()).to.deep.equal([])
  })

  it('gives up on a device that takes the question and never answers', async () => {
    const mute = createServer().listen(0, '127.0.0.1')
    await once(mute, 'listening')
    stops.push(() => mute.close())
    const { port } = mute.address() as AddressInfo
    const config = readBridgeConfig(path.join(folder, bridgeFiles.config))
    const registers = [{ device: 'ahero', metric: 'rain', register: 0 }]
    const modbus = [{ host: '127.0.0.1', port, timeoutMs: 100, registers }]
    const bridge = await startBridge(parseConfig({ ...config, modbus }, bridgeSchema), { log: silentLog })
    stops.push(bridge.stop)
    const readings = await eventually('a reading', () => newReadings(bridge, config.devices[0]?.id))
    expect(readings.map(({ value }) => value)).to.deep.equal([null])
  })

  it('is not configured for a device that signs for itself or is unknown', () => {
    const file = readBridgeConfig(path.join(folder, bridgeFiles.config))
    const registers = [{ device: 'kibos', metric: 'rain', register: 0 }]
    expect(() => parseConfig({ ...file, modbus: [{ host: 'logger', registers }] }, bridgeSchema)).to.throw(
      'modbus.0.registers.0.device: "kibos" is not among the devices without a key',
    )
  })

  it('computes exactly', () => {
    const form = { type: 'float32', firstWord: 'high', scale: '1', offset: '0', missing: [] } satisfies Parameters<
      typeof decodeNumber
    >[1]
    const float = (value: number, change = {}) => {
      const bytes = Buffer.alloc(4)
      bytes.writeFloatBE(value)
      return convertValue(decodeNumber(bytes, form), { metric: 'temperature', ...change }).value
    }
    expect(float(293.15, { offset: '-273.15' })).to.equal('20.00')
    expect(float(0.1, { scale: '0.001' })).to.equal('0.0001')
    expect(float(-1 / 3)).to.equal('-0.33333334')
    for (const none of [Number.NaN, Number.POSITIVE_INFINITY, 3.4e38]) expect(float(none)).to.equal(null)
    expect(decodeNumber(Buffer.alloc(2), form)).to.equal(null)
  })
})
