/** The payee's machines: real gateways and a real receiver on a simulated clock, with Modbus and OPC UA servers of other makers. */
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { acceptDevices, bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { MAX_READINGS, START as NO_READING, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { ServerTCP } from 'modbus-serial'
import { nexus } from '../../support/nexus.ts'
import { eventually, getJson } from '../../support/process.ts'
import { startOpcuaServer } from '../support/opcua-server.ts'
import { HOUR, isDark, isFaulty, isRunning, PUMPS, type Pump, START, type Way } from './field.ts'

const SEND_MS = 2 * HOUR * 1_000
const PATIENCE_MS = 600_000
const pumpsOf = (way: Way) => PUMPS.filter(pump => pump.way === way)

interface Ready {
  waiting: number
  receivers: { paths: { carried?: number }[] }[]
}

/** A gateway polls and sends only when it is told to: its sleeps end then, and those of its polls are the shorter ones. */
function controlGateway(folder: string, nowMs: () => number) {
  const sleepers = new Map<() => void, number>()
  let onPolled = () => {}
  const sleep = (ms: number, signal?: AbortSignal) =>
    new Promise<void>(resolve => {
      if (ms === 0 || signal?.aborted) return resolve()
      const wake = () => {
        sleepers.delete(wake)
        signal?.removeEventListener('abort', wake)
        resolve()
      }
      sleepers.set(wake, ms)
      signal?.addEventListener('abort', wake)
      if (ms <= HOUR * 1_000) onPolled()
    })
  const asleep = (isPoll: boolean) =>
    [...sleepers].filter(([, ms]) => ms <= HOUR * 1_000 === isPoll).map(([wake]) => wake)
  let running: RunningBridge | undefined
  async function start(): Promise<string> {
    running ??= await startBridge(readBridgeConfig(path.join(folder, bridgeFiles.config)), {
      log: silentLog,
      clock: { nowMs, sleep },
    })
    return running.url
  }
  return {
    start,
    async poll(): Promise<void> {
      const polled = new Promise<void>(resolve => {
        onPolled = resolve
      })
      for (const wake of asleep(true)) wake()
      await start()
      await polled
    },
    sendUntil: (what: string, isDone: (ready: Ready) => boolean) =>
      eventually(
        what,
        async () => {
          const ready = await getJson<Ready>(`${running?.url}/ready`)
          if (ready && isDone(ready)) return true
          for (const wake of asleep(false)) wake()
          return undefined
        },
        PATIENCE_MS,
      ),
    async stop() {
      await running?.stop()
      running = undefined
    },
  }
}

/** A logger with a key of its own. It posts what it has stored to its gateway. */
function createLogger(pump: Pump) {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const key = publicKeyOf(privateKey)
  let head = NO_READING
  async function post(gateway: string, device: Hex, hours: readonly number[]): Promise<void> {
    for (let start = 0; start < hours.length; start += MAX_READINGS) {
      const readings = hours.slice(start, start + MAX_READINGS).map((hour, n) => ({
        sequence: head.sequence + 1 + n,
        at: START + hour * HOUR,
        metric: 'running' as const,
        value: isFaulty(pump, hour) ? null : `${Number(isRunning(pump, hour))}`,
        unit: '1',
      }))
      const batch = signBatch({ device, head, readings }, privateKey)
      head = verifyBatch(batch, { key, head, now: Number.MAX_SAFE_INTEGER }).at(-1) ?? head
      const headers = { 'content-type': 'application/json' }
      const answer = await fetch(`${gateway}/batches`, { method: 'POST', headers, body: JSON.stringify(batch) })
      expect(answer.status, await answer.text()).to.equal(200)
    }
  }
  return { name: pump.name, key, post }
}

export async function startGateways(root: string) {
  let hour = -1
  const nowMs = () => (START + hour * HOUR) * 1_000
  const folderOf = (name: string) => path.join(root, name)
  const [port = 0, modbusPort = 0] = await freePorts(2)
  const url = `http://127.0.0.1:${port}`
  const listen = { host: '127.0.0.1', port: 0 }
  const [mount, pocket] = [folderOf('usb'), folderOf('pocket')]
  mkdirSync(path.join(pocket, 'nexus-readings'), { recursive: true })

  const getCoil = (address: number) => {
    const pump = PUMPS[address]
    if (pump && !isFaulty(pump, hour)) return Promise.resolve(isRunning(pump, hour))
    return Promise.reject(Object.assign(new Error('device failure'), { modbusErrorCode: 4 }))
  }
  const modbus = new ServerTCP({ getCoil }, { host: '127.0.0.1', port: modbusPort, unitID: 1 })
  await once(modbus, 'initialized')
  const nodes = Object.fromEntries(pumpsOf('opcua').map(({ name }) => [name, { type: 'Boolean' }]))
  const opcua = await startOpcuaServer({ folder: root, nodes })

  mkdirSync(folderOf('receiver'))
  const key = writeBridge(folderOf('receiver'), { devices: [], listen: { ...listen, port } })
  const loggers = pumpsOf('carried').map(createLogger)
  async function setUp(way: Way) {
    const folder = folderOf(way)
    mkdirSync(folder)
    const devices =
      way === 'carried' ? loggers.map(({ name, key }) => ({ name, key })) : pumpsOf(way).map(({ name }) => ({ name }))
    writeBridge(folder, { devices, listen })
    const each = (more: (pump: Pump) => object) =>
      pumpsOf(way).map(pump => ({ device: pump.name, metric: 'running', everySeconds: HOUR, ...more(pump) }))
    const { endpoint, serverSha256 } = opcua
    const reads = {
      opcua: {
        opcua: [
          { endpoint, serverSha256, timeoutMs: 120_000, nodes: each(({ name }) => ({ node: opcua.node(name) })) },
        ],
      },
      modbus: {
        modbus: [
          {
            host: '127.0.0.1',
            port: modbusPort,
            timeoutMs: 60_000,
            registers: each(({ n }) => ({ table: 'coil', register: n })),
          },
        ],
      },
      carried: {},
    }[way]
    const receivers = [{ name: 'office', key, paths: [way === 'carried' ? { stick: mount } : { url }] }]
    const file = path.join(folder, bridgeFiles.config)
    const written = JSON.parse(readFileSync(file, 'utf8'))
    writeFileSync(file, JSON.stringify({ ...written, ...reads, receivers, sendMs: SEND_MS, collectMs: SEND_MS }))
    await acceptDevices(folderOf('receiver'), path.join(folder, bridgeFiles.devices))
    return controlGateway(folder, nowMs)
  }
  const gateways = { opcua: await setUp('opcua'), modbus: await setUp('modbus'), carried: await setUp('carried') }
  const config = readBridgeConfig(path.join(folderOf('receiver'), bridgeFiles.config))
  const receiver = await startBridge(config, { log: silentLog, clock: { ...systemClock, nowMs } })

  const sampleOf = (pump: Pump, at: number): [boolean, string] => [
    isRunning(pump, at),
    isFaulty(pump, at) ? 'BadSensorFailure' : 'Good',
  ]

  return {
    url,
    /** The lines are down until then. Modbus is polled each hour, while the OPC UA gateway is off and must read the history. */
    async runUntil(last: number): Promise<void> {
      const hours = Array.from({ length: last - hour }, (_, n) => hour + 1 + n)
      for (hour of hours) await (isDark('modbus', hour) ? gateways.modbus.stop() : gateways.modbus.poll())
      for (const { name, post } of loggers)
        await post(await gateways.carried.start(), config.devices.find(one => one.name === name)?.id ?? '0x', hours)
      const byName = <T>(of: (pump: Pump) => T) =>
        Object.fromEntries(pumpsOf('opcua').map(pump => [pump.name, of(pump)]))
      await opcua.set({
        now: START + hour * HOUR,
        values: byName(pump => sampleOf(pump, hour)),
        history: byName(pump =>
          hours.map((at): [number, boolean, string] => [START + at * HOUR, ...sampleOf(pump, at)]),
        ),
      })
      await gateways.opcua.poll()
      for (const way of ['opcua', 'modbus'] as const)
        await gateways[way].sendUntil(`${way} is sent`, ({ waiting }) => waiting === 0)
      await gateways.opcua.stop()
    },
    /** Somebody takes a stick to the gateway, then to the receiver, and back with the acknowledgement. */
    async carry(): Promise<void> {
      const { carried } = gateways
      renameSync(pocket, mount)
      await carried.sendUntil(
        'the stick is written',
        ({ waiting, receivers }) => receivers[0]?.paths[0]?.carried === waiting,
      )
      const { status, stderr } = await nexus(['station', 'deliver', mount, '--receiver', url])
      expect(status, stderr).to.equal(0)
      await carried.sendUntil('the acknowledgement is back', ({ waiting }) => waiting === 0)
      renameSync(mount, pocket)
    },
    async stop() {
      for (const one of [...Object.values(gateways), receiver, opcua]) await one.stop()
      await new Promise(resolve => modbus.close(resolve))
    },
  }
}
