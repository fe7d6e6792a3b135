/** Real gateways and receivers on 127.0.0.1, with lines between them that fail, and folders as sticks. */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { type RunningBridge, readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { openOwnClock } from '@nexus/edge-bridge/own-clock'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { acceptDevices, bridgeFiles, type NewBridge, writeBridge } from '@nexus/edge-bridge/setup'
import { openSpool } from '@nexus/edge-bridge/spool'
import { openTail } from '@nexus/edge-bridge/tail'
import { openTotals } from '@nexus/edge-bridge/totals'
import type { ReceiverConfig } from '@nexus/edge-bridge/uplinks/config'
import { deliverStick } from '@nexus/edge-bridge/uplinks/deliver'
import { createUplinks } from '@nexus/edge-bridge/uplinks/start'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore } from '@nexus/runtime/database/sqlite'
import { freePorts } from '@nexus/runtime/http/ports'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { getJson } from '../../../support/process.ts'
import { rainAt } from '../gauges.ts'

/** `mute` delivers a batch and loses the answer; `portal` is the login page of a hotspot; `liar` acknowledges without the key. */
export type Fault = 'none' | 'cut' | 'hang' | 'mute' | 'portal' | 'liar'

export const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i)
export const alarmOf = (code: string) => listAlarms().find(one => one.code === code)?.message
/** The nth reading of a logger that reports every six hours, so that a few hundred outlast the 30 days of a spool. */
export const plainAt = (n: number) => ({
  at: 1_600_000_000 + 21_600 * n,
  metric: 'rain',
  unit: 'mm',
  value: rainAt(n).value,
})
export const expected = (numbers: readonly number[]) => numbers.map(plainAt).map(({ at, value }) => [at, value])

export function openField() {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-uplinks-'))
  const transport = httpTransport()
  const stops: (() => unknown)[] = []
  const dirOf = (name: string) => path.join(root, name)
  const configOf = (name: string) => readBridgeConfig(path.join(dirOf(name), bridgeFiles.config))
  const make = async (name: string, bridge: Omit<NewBridge, 'listen'>) => {
    const [port = 0] = await freePorts(1)
    mkdirSync(dirOf(name))
    const key = writeBridge(dirOf(name), { ...bridge, listen: { host: '127.0.0.1', port } })
    let running: RunningBridge | undefined
    const stop = async () => {
      await running?.stop()
      running = undefined
    }
    stops.push(stop)
    const start = async () => {
      await stop()
      running = await startBridge({ ...configOf(name), sendMs: 40, collectMs: 0 }, { log: silentLog })
    }
    const database = path.join(dirOf(name), bridgeFiles.database)
    return { name, key, url: `http://127.0.0.1:${port}`, dir: dirOf(name), database, start, stop }
  }

  async function receiver(name: string) {
    const bridge = await make(name, { devices: [] })
    const batchesOf = async (device: Hex, after = 0): Promise<Batch[]> => {
      const answer = await fetch(`${bridge.url}/batches/${device}?after=${after}&gaps`)
      if (answer.status === 204) return []
      const batch = (await answer.json()) as Batch
      return [batch, ...(await batchesOf(device, batch.readings.at(-1)?.sequence))]
    }
    return {
      ...bridge,
      /** Time and value of all that it has. */
      readings: async (device: Hex) =>
        (await batchesOf(device)).flatMap(({ readings }) => readings.map(({ at, value }) => [at, value])),
      lost: async () => (await getJson<{ lost: object[] }[]>(`${bridge.url}/devices`))?.flatMap(({ lost }) => lost),
      deliver: (stick: string, acceptGaps = false) =>
        deliverStick({ transport, url: bridge.url }, stick, { acceptGaps }),
      async loseDisk() {
        await bridge.stop()
        rmSync(bridge.database)
        await bridge.start()
      },
    }
  }

  /** Starts those receivers that accept its device. */
  async function gateway(
    name: string,
    receivers: readonly ReceiverConfig[],
    acceptedBy: readonly { dir: string; start(): Promise<void> }[],
    key?: Hex,
  ) {
    const bridge = await make(name, { devices: [{ name, ...(key && { key }) }], receivers })
    for (const { dir, start } of acceptedBy) {
      await acceptDevices(dir, path.join(bridge.dir, bridgeFiles.devices))
      await start()
    }
    return { ...bridge, device: configOf(name).devices[0]?.id ?? '0x', byHand: () => byHand(name) }
  }

  /** A gateway without its loops: the test says when it sends. */
  function byHand(name: string) {
    const config = configOf(name)
    const key = readKey(config.keyFile)
    const store = openStore(config.databaseFile, schema)
    store.run('PRAGMA synchronous=OFF') // the disk has its own test
    const spool = openSpool(store)
    const tail = openTail(store, spool, key)
    const state = { elapsedMs: 0, aheadMs: 0, isOpen: true, onStep() {} }
    const clock = { ...systemClock, nowMs: () => Date.now() + state.aheadMs }
    const time = openOwnClock({ store, tail, clock, monotonic: { boot: name, nowMs: Date.now }, hasReceiver: true })
    const own = { tail, totals: openTotals(store), atomically: store.atomically }
    const take = createReceiver({ spool, clock, key, devices: config.devices, own, requireRoom() {} })
    const parts = { config, store, spool, tail, time, key, clock, transport, log: silentLog, takeBatch: take.takeBatch }
    const uplinks = createUplinks({ ...parts, elapsedMs: () => state.elapsedMs, onStep: () => state.onStep() })
    const close = () => {
      if (state.isOpen) store.close()
      state.isOpen = false
    }
    stops.push(close)
    return {
      state,
      spool,
      take,
      time,
      uplinks,
      close,
      measure(numbers: readonly number[]) {
        store.atomically(() => {
          for (const n of numbers) take.takePlain(name, plainAt(n))
        })
      },
      async send() {
        for (const uplink of uplinks) await uplink.send()
      },
      waiting: () => uplinks.map(uplink => uplink.state().waiting),
      paths: () => uplinks.flatMap(uplink => uplink.state().paths.map(({ state }) => state)),
    }
  }

  /** A line to a receiver. `posts` counts the batches that were sent into it. */
  async function line(to: string, fault: Fault = 'none') {
    const hangUp = () => {
      state.fault = 'cut'
      server.closeAllConnections()
    }
    const state = { url: '', fault, posts: 0, hangUp }
    const server = createServer(async (request, response) => {
      const { fault } = state
      const body = await buffer(request)
      const method = request.method === 'POST' ? 'POST' : 'GET'
      if (method === 'POST') state.posts++
      if (fault === 'hang') return
      if (fault === 'portal') return void response.end('<html>Please log in</html>')
      const outgoing = { method, url: `${to}${request.url}`, timeoutMs: 60_000, mostBytes: 1e7 } as const
      const answer =
        fault === 'cut'
          ? undefined
          : await transport.request({ ...outgoing, ...(body.length > 0 && { body }) }).catch(() => {})
      if (!answer || (fault === 'mute' && method === 'POST')) return void response.destroy()
      const text = Buffer.from(answer.bytes).toString()
      const isLie = fault === 'liar' && method === 'POST'
      response.writeHead(answer.status).end(isLie ? text.replace(/(?<="signature":"0x)\w+/, '1'.repeat(128)) : text)
    }).listen(0, '127.0.0.1')
    await once(server, 'listening')
    stops.push(() => server.close().closeAllConnections())
    state.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return state
  }

  /** The empty mount point, and sticks that take its place. */
  const mount = dirOf('usb')
  mkdirSync(mount)
  function stick(name: string) {
    const dir = dirOf(name)
    mkdirSync(path.join(dir, 'nexus-readings'), { recursive: true })
    const plug = () => renameSync(dir, mount) // fails unless the mount point is empty
    const pull = () => {
      renameSync(mount, dir)
      mkdirSync(mount)
    }
    const files = (pattern = /\.json$/) =>
      readdirSync(dir, { recursive: true, encoding: 'utf8' })
        .filter(file => pattern.test(file))
        .map(file => path.join(dir, file))
        .sort()
    return {
      dir,
      plug,
      pull,
      files,
      parcels: () => files(/(?<!\.ack)\.json$/),
      receipts: () => files(/\.ack\.json$/),
      async visit({ send }: { send(): Promise<void> }) {
        plug()
        await send().finally(pull)
      },
    }
  }

  async function close() {
    for (const stop of stops.reverse()) await stop()
    transport.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(root, { recursive: true, force: true })
  }
  return { root, mount, configOf, receiver, gateway, line, stick, close }
}
export type Field = ReturnType<typeof openField>
