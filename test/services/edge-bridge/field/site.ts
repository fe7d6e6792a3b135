/** A real gateway in a folder, with a clock that the test sets, and devices around it. */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { acceptDevices, writeBridge } from '@nexus/edge-bridge/setup'
import { dailyValues } from '@nexus/evidence/stations/daily-values'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { eventually, getJson } from '../../../support/process.ts'

export const HOST = '127.0.0.1'
export const MIDNIGHT = Date.UTC(2026, 11, 1) / 1_000
export const TOKEN = 'a made-up token for the tests'
export const DEV_EUI = 'a840410000000001'

export const alarmText = (code: string): string | undefined => listAlarms().find(one => one.code === code)?.message
export function clearAlarms(): void {
  for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
}

export async function post(url: string, body: object): Promise<{ status: number; json: Record<string, unknown> }> {
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${TOKEN}` }
  const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) })
  return { status: answer.status, json: (await answer.json()) as Record<string, unknown> }
}

export async function openSite({ hasReceiver = false } = {}) {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-site-'))
  const [port = 0, receiverPort = 0] = await freePorts(2)
  const [url, receiverUrl] = [`http://${HOST}:${port}`, `http://${HOST}:${receiverPort}`]
  const [folder, receiverFolder] = [path.join(root, 'gateway'), path.join(root, 'receiver')]
  for (const one of [folder, receiverFolder]) mkdirSync(one)
  const receiverKey = writeBridge(receiverFolder, { devices: [], listen: { host: HOST, port: receiverPort } })
  const key = writeBridge(folder, {
    devices: [{ name: 'ahero' }],
    listen: { host: HOST, port },
    ...(hasReceiver && { receiver: { url: receiverUrl, key: receiverKey } }),
  })
  await acceptDevices(receiverFolder, path.join(folder, 'devices.json'))
  const file = path.join(folder, 'bridge.json')
  const written = JSON.parse(readFileSync(file, 'utf8'))
  /** The true time, and by how much the gateway's clock is ahead of it, in seconds. */
  const time = { now: MIDNIGHT, ahead: 0 }
  const clockAt = (ahead: () => number) => ({
    nowMs: () => (time.now + ahead()) * 1_000,
    sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(Math.min(ms, 25), signal),
  })
  const running: { gateway?: RunningBridge | undefined; receiver?: RunningBridge | undefined } = {}
  const stop = async (name: keyof typeof running) => {
    await running[name]?.stop()
    running[name] = undefined
  }
  let boots = 0

  async function readings(from = hasReceiver ? receiverUrl : url): Promise<Reading[]> {
    const all: Reading[] = []
    for (;;) {
      const answer = await fetch(`${from}/batches/${written.devices[0].id}?after=${all.length}`)
      if (answer.status !== 200) return all
      all.push(...((await answer.json()) as Batch).readings)
    }
  }

  return {
    root,
    folder,
    url,
    key,
    time,
    stop,
    readings,
    /** Replaces the settings of the gateway and of its device. */
    configure(settings: object, device: object = {}) {
      const devices = [{ ...written.devices[0], ...device }]
      writeFileSync(file, JSON.stringify({ ...written, loggers: {}, collectMs: 0, devices, ...settings }))
    },
    /** Starts the gateway anew. @param start that of another release */
    async start({ isReboot = false, start = startBridge } = {}) {
      await stop('gateway')
      clearAlarms()
      boots += Number(isReboot)
      const monotonic = { boot: `${boots}`, nowMs: () => (time.now - MIDNIGHT) * 1_000 }
      running.gateway = await start(readBridgeConfig(file), {
        log: silentLog,
        clock: clockAt(() => time.ahead),
        monotonic,
      })
      // `fetch` may still hold a connection to the gateway before
      await eventually('the gateway', () => getJson(`${url}/devices`))
    },
    async startReceiver() {
      const config = readBridgeConfig(path.join(receiverFolder, 'bridge.json'))
      running.receiver = await startBridge(config, { log: silentLog, clock: clockAt(() => 0) })
    },
    /** The rain of the first and the second of December, as the sealed rules count it. */
    async days() {
      const days = dailyValues((await readings()).filter(({ metric }) => metric === 'rain'))
      return ['2026-12-01', '2026-12-02'].map(day => days.find(({ date }) => date === day)?.value ?? null)
    },
    device: async () => (await getJson<{ sequence?: number; lost: object[] }[]>(`${url}/devices`))?.[0],
    async examine(check: string) {
      const findings = await examine(
        readBridgeConfig(file),
        undefined,
        clockAt(() => time.ahead),
      )
      return findings.filter(one => one.check === check).map(({ state, found }) => `${state}: ${found}`)
    },
    async close() {
      await stop('gateway')
      await stop('receiver')
      clearAlarms()
      rmSync(root, { recursive: true, force: true })
    },
  }
}
export type Site = Awaited<ReturnType<typeof openSite>>

/** A Modbus converter that takes one connection, with a relay, its stop input, and a sensor behind it. */
export async function openConverter() {
  const state = { words: [0, 0], isMute: false, isOn: false, isPressed: false, refused: 0, polls: 0, pollsWhileOn: 0 }
  let open: Socket | undefined
  const answer = (asked: Buffer): number[] | undefined => {
    const [code, address, number] = [asked.readUInt8(7), asked.readUInt16BE(8), asked.readUInt16BE(10)]
    if (code === 2) return [code, 1, Number(!state.isPressed)]
    if (code === 5) {
      state.isOn = number !== 0
      return [...asked.subarray(7, 12)]
    }
    state.polls++
    state.pollsWhileOn += Number(state.isOn)
    const words = state.words.slice(address, address + number)
    return state.isMute ? undefined : [code, 2 * number, ...words.flatMap(word => [word >> 8, word & 255])]
  }
  const server = createServer(socket => {
    const release = () => {
      if (open === socket) open = undefined
    }
    socket.on('error', release).on('end', release)
    socket.on('data', (asked: Buffer) => {
      open ??= socket
      if (open !== socket) {
        state.refused++
        return void socket.destroy()
      }
      const body = answer(asked)
      if (body) socket.write(Buffer.from([...asked.subarray(0, 5), body.length + 1, asked.readUInt8(6), ...body]))
    })
  })
  await once(server.listen(0, HOST), 'listening')
  const address = { host: HOST, port: (server.address() as AddressInfo).port }
  return Object.assign(state, { address, close: () => void server.close() })
}
export type Converter = Awaited<ReturnType<typeof openConverter>>
