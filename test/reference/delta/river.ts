/** Three gauges that sign the river's level each hour, and their owners' receiver. */
import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { writeBridge } from '@nexus/edge-bridge/setup'
import { MAX_READINGS, START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { listDays } from '../../../examples/maize/invent.ts'
import { HOUR_MS } from '../engine/calendar.ts'
import { pick, YEARS } from '../engine/troubles.ts'
import type { World } from '../engine/world.ts'
import { GAUGES, type Gauge, PAST_PEAKS_CM, type Schedule } from './schedule.ts'

export const USUAL_CM = 160
const TIDE = { cm: 20, hours: 12.42 }
/** On each side of the peak. */
export const WAVE_HOURS = { crest: 2, slope: 10 }

function findLevelCm({ floods }: Schedule, ms: number): number {
  const usual = USUAL_CM + TIDE.cm * Math.sin((2 * Math.PI * ms) / HOUR_MS / TIDE.hours)
  const waves = floods.map(({ peakMs, peakCm }) => {
    const hours = Math.max(0, Math.abs(ms - peakMs) / HOUR_MS - WAVE_HOURS.crest)
    return (peakCm - usual) * (1 - hours / WAVE_HOURS.slope)
  })
  return Math.round(usual + Math.max(0, ...waves))
}

/** The table of the past seasons' daily highs. */
export function formatHistory(): string {
  const rows = PAST_PEAKS_CM.flatMap((peakCm, n) => {
    const year = YEARS[0] - PAST_PEAKS_CM.length + n
    const findCm = (day: number) =>
      Math.max(USUAL_CM + ((7 * day + n) % TIDE.cm), peakCm - 80 * Math.abs(day - 2 * n - 5))
    return listDays(`${year}-05-01`, `${year}-06-30`).map((date, day) => `${date},${(findCm(day) / 100).toFixed(2)}\n`)
  })
  return `date,level (m)\n${rows.join('')}`
}

export async function openRiver({ schedule, network, calendar, servers, beforeSkip }: World<Schedule>) {
  const loggers = [...GAUGES, 'spare'].map(name => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    return { name, privateKey, key: publicKeyOf(privateKey) }
  })
  mkdirSync(network.file('river'))
  writeBridge(network.file('river'), {
    devices: loggers.map(({ name, key }) => ({ name, key })),
    listen: { host: '127.0.0.1', port: 0 },
  })
  const config = readBridgeConfig(network.file('river/bridge.json'))
  let measuredMs = 0
  const clock = { ...systemClock, nowMs: () => Math.max(measuredMs, calendar.nowMs()) }
  const { url, stop } = await startBridge(config, { log: silentLog, clock })
  servers.push({ close: stop })

  function install(name: Gauge, logger: number) {
    const [{ id }, { key, privateKey }] = [pick(config.devices, logger), pick(loggers, logger)]
    network.write(`${name}/devices.json`, { devices: [{ name, id, key }] })
    return {
      id,
      privateKey,
      head: START,
      nextMs: Math.ceil(calendar.nowMs() / HOUR_MS) * HOUR_MS,
      /** Later readings stay in the logger. */
      cutOffMs: Number.POSITIVE_INFINITY,
      /** What it signs in place of the level. */
      falseCm: (_ms: number): number | undefined => undefined,
    }
  }
  const gauges = { harbour: install('harbour', 0), weir: install('weir', 1), oldtown: install('oldtown', 2) }
  const offsetsCm = { ...schedule.offsetsCm }

  async function send(name: Gauge): Promise<void> {
    const gauge = gauges[name]
    const { id, head, nextMs } = gauge
    const length = Math.min(MAX_READINGS, Math.floor((Math.min(measuredMs, gauge.cutOffMs) - nextMs) / HOUR_MS) + 1)
    if (length <= 0) return
    const readings = Array.from({ length }, (_, n) => {
      const ms = nextMs + n * HOUR_MS
      const value = ((gauge.falseCm(ms) ?? findLevelCm(schedule, ms) + offsetsCm[name]) / 100).toFixed(2)
      return { sequence: head.sequence + 1 + n, at: ms / 1_000, metric: 'level' as const, value, unit: 'm' }
    })
    const body = JSON.stringify(signBatch({ device: id, head, readings }, gauge.privateKey))
    const answer = await fetch(`${url}/batches`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', connection: 'close' },
      body,
    })
    const text = await answer.text()
    expect(answer.ok, text).to.equal(true)
    const { sequence, hash } = JSON.parse(text)
    gauge.head = { sequence, hash, at: pick(readings, length - 1).at }
    gauge.nextMs += length * HOUR_MS
    await send(name)
  }

  beforeSkip.push(async toMs => {
    measuredMs = toMs
    for (const name of GAUGES) await send(name)
  })
  return {
    url,
    gauges,
    offsetsCm,
    replaceLogger(name: Gauge): void {
      gauges[name] = install(name, GAUGES.length)
    },
  }
}
