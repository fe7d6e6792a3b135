import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { simulate } from '@nexus/practice/sandbox/station/simulate'
import { type Fault, isSent, sampleAt } from '@nexus/practice/sandbox/station/site'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import modbusSerial from 'modbus-serial'
import { getJson } from '../../support/process.ts'

const NOON = Date.parse('2025-12-20T12:00:00Z') / 1_000

describe('A simulated site', () => {
  it('publishes to a gateway, and shows the same in registers', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-site-'))
    const [port = 0] = await freePorts(1)
    const listen = { host: '127.0.0.1', port: 0 }
    writeBridge(folder, { devices: [{ name: 'rain-gauge' }, { name: 'river-gauge' }], listen, mqtt: { listen } })
    const bridge = await startBridge(readBridgeConfig(path.join(folder, bridgeFiles.config)), { log: silentLog })
    const stopping = new AbortController()
    const client = new modbusSerial.default()
    try {
      const clock = { ...systemClock, nowMs: () => NOON * 1_000 }
      const past = new EventTarget()
      const told = once(past, 'told')
      const modbus = { host: '127.0.0.1', port }
      const site = { faults: new Set<Fault>(['repeated', 'jump']), days: 0, mqtt: bridge.mqttUrl ?? '', modbus }
      const playing = simulate(site, clock, stopping.signal, () => past.dispatchEvent(new Event('told')))
      await told
      await client.connectTCP(modbus.host, { port })
      const { data } = await client.readInputRegisters(4, 1)
      const { value } = (await getJson<{ value: { result: number }[] }>(
        `${bridge.url}/v1.1/Datastreams('river-gauge:level')/Observations`,
      )) ?? { value: [] }
      expect(value.map(({ result }) => Math.round(result * 1_000))).to.deep.equal(data)
      expect(value[0]?.result).to.be.above(5)
      stopping.abort()
      await playing
    } finally {
      stopping.abort()
      client.close(() => {})
      await bridge.stop()
      rmSync(folder, { recursive: true, force: true })
    }
  })

  it('has the faults that it is told to have', () => {
    const at = (seconds: number, ...faults: Fault[]) => sampleAt(seconds, new Set(faults))
    const day = Array.from({ length: 1_008 }, (_, i) => NOON + i * 600)
    const rainOf = (...faults: Fault[]) => day.reduce((sum, one) => sum + Number(at(one, ...faults).rain), 0)
    expect(rainOf()).to.be.above(1)
    expect(rainOf('blocked')).to.equal(0)
    expect(rainOf('washed') - rainOf()).to.be.closeTo(140, 0.01)
    expect(at(NOON, 'no-value').rain).to.equal(null)
    expect(new Set(day.map(one => at(one, 'frozen').temperature)).size).to.equal(1)
    expect(Number(at(NOON, 'low-battery').battery)).to.be.below(11.8)
    expect(Number(at(NOON, 'jump').level) - Number(at(NOON).level)).to.be.closeTo(5, 0.001)
    expect(at(NOON, 'clock').at).to.equal(NOON - 3_600)
    expect([1, 3].map(days => isSent(NOON - days * 86_400, NOON, new Set(['silent'])))).to.deep.equal([false, true])
  })
})
