import { generateKeyPairSync } from 'node:crypto'
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { expect } from 'chai'
import type { SignedBatch, Station } from '../../../oracles/sources/stations/records.ts'
import { amountIn, spansOf } from '../../../oracles/sources/stations/v3/days.ts'
import { seededRandom } from '../../support/power-cut/random.ts'
import { exchange, type RunningMachine, startMachine, type World } from './year.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
/** Each has a gateway of its own. One takes some minutes for a year: `--grep "station 2"` runs it alone. */
const STATIONS = isDeep ? [1, 2, 3, 4] : [1]
const GAUGES = isDeep ? 5 : 3
const DAYS = isDeep ? 365 : 8
const STEP = 600
const HOUR = 3_600
const START = Date.parse('2026-01-01T00:00:00Z') / 1_000
const [SECONDS_A_DAY, TIP] = [86_400, 0.2]

describe('A simulated year of gauges (long)', () => {
  const [gatewayKey, receiverKey] = [1, 2].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey)
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-year-'))
  })
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  for (const station of STATIONS)
    it(`has the right rain of each hour, or names it as missing, at station ${station} (INV-DEV-12)`, () =>
      live(station))

  async function live(station: number): Promise<void> {
    if (!gatewayKey || !receiverKey) throw new Error('no keys')
    const random = seededRandom(Number(process.env['NEXUS_SEED'] ?? 31) + station)
    const chance = (perDay: number) => random() < (perDay * STEP) / SECONDS_A_DAY
    const id = (n: number): Hex => `0x${(n + 1).toString(16).padStart(64, '0')}`
    const world: World = {
      ...{ folder, now: START },
      devices: Array.from({ length: GAUGES }, (_, n) => ({ name: `gauge-${n}`, id: id(n) })),
    }
    const signer = publicKeyOf(gatewayKey)
    const start = (name: 'gateway' | 'receiver', aheadSeconds = 0) =>
      startMachine({
        world,
        name,
        signer,
        aheadSeconds,
        ...(name === 'gateway' ? { key: gatewayKey, hasReceiver: true } : { key: receiverKey, hasReceiver: false }),
      })
    const fileOf = (name: string) => path.join(folder, `${name}.sqlite`)
    const machines = { gateway: start('gateway'), receiver: start('receiver') }
    const restart = (name: keyof typeof machines, change: () => void, aheadSeconds = 0) => {
      machines[name].stop()
      change()
      machines[name] = start(name, aheadSeconds)
    }

    /** The count of each gauge, and the rain of each hour. */
    const tips = world.devices.map(() => 0)
    const fresh = world.devices.map(() => 0)
    const truth = world.devices.map(() => new Map<number, number>())
    const late: Message[] = []
    let [isOnline, isOn, hasStarted] = [true, true, true]
    let storm = 0
    for (let step = 1; step <= (DAYS * SECONDS_A_DAY) / STEP; step++) {
      world.now = START + step * STEP
      storm = random() < 0.02 ? 12 : Math.max(0, storm - 1)
      world.devices.forEach((_, n) => {
        const more = storm > 0 ? Math.floor(random() * 12) : 0
        tips[n] = (tips[n] ?? 0) + more
        fresh[n] = more
        const hour = Math.ceil((world.now - START) / HOUR) - 1
        truth[n]?.set(hour, (truth[n]?.get(hour) ?? 0) + more)
      })

      if (chance(1.5)) isOnline = !isOnline
      if (isOn && chance(0.8)) {
        machines.gateway.stop()
        isOn = false
      } else if (!isOn && random() < 0.2) {
        isOn = true
        machines.gateway = start('gateway', -Math.ceil(random() * 20) * HOUR) // without a battery, its clock stood still
        hasStarted = true
      }
      if (!isOn) continue
      const { gateway, receiver } = machines
      if (isOnline && random() < 0.7)
        gateway.state.aheadSeconds = 0 // time comes by network
      else if (chance(0.5)) gateway.state.aheadSeconds = random() < 0.5 ? SECONDS_A_DAY : -3 * HOUR
      gateway.store.atomically(() => measure(gateway, { now: world.now, tips, fresh, random, late }))
      if (isOnline && (hasStarted || step % 6 === 0)) await exchange(gateway, receiver)
      hasStarted = false

      for (const name of ['gateway', 'receiver'] as const) {
        const backup = `${fileOf(name)}.backup`
        if (chance(0.8)) restart(name, () => copyFileSync(fileOf(name), backup), machines[name].state.aheadSeconds)
        if (chance(0.25))
          restart(name, () => (existsSync(backup) ? copyFileSync(backup, fileOf(name)) : rmSync(fileOf(name))))
      }
    }
    if (!isOn) machines.gateway = start('gateway')
    machines.gateway.state.aheadSeconds = 0
    for (let contact = 0; contact < 3; contact++) {
      world.now += 60
      await exchange(machines.gateway, machines.receiver)
    }

    let [known, all] = [0, 0]
    world.devices.forEach((device, n) => {
      const runs = historiesIn(machines.receiver, device.id).map(batches =>
        spansOf(stationOf(device.id, batches), 'rain', { from: 0, to: world.now }),
      )
      for (const [hour, right] of truth[n] ?? []) {
        const from = START + hour * HOUR
        const values = runs.map(spans => {
          const touching = spans.filter(span => span.to > from && span.from < from + HOUR)
          return amountIn(touching, 'rain', { from, to: from + HOUR, maxOver: 0 })
        })
        const found = values.flatMap(({ units }) => (units === null ? [] : [Number(units) / 1e9]))
        for (const value of found) expect(value, `${device.name}, hour ${hour}`).to.be.closeTo(right * TIP, 1e-6)
        all += 1
        known += found.length > 0 ? 1 : 0
      }
    })
    for (const machine of Object.values(machines)) machine.stop()
    console.log(`      ${known} of ${all} hours are known`)
    expect(known / all).to.be.greaterThan(0.5)
  }
})

interface Moment {
  now: number
  tips: readonly number[]
  /** Those of the last ten minutes. */
  fresh: readonly number[]
  random: () => number
  /** Messages that come later. */
  late: Message[]
}

interface Message {
  name: string
  json: object
}

/** The gateway reads some gauges itself. The others send their totals or amounts, with the usual troubles of messages. */
function measure({ take, time, totals }: RunningMachine, { now, tips, fresh, random, late }: Moment): void {
  const send = ({ name, json }: Message) => {
    try {
      take.takePlain(name, json)
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
    }
  }
  tips.forEach((count, n) => {
    const name = `gauge-${n}`
    const total = (count * TIP).toFixed(1)
    if (n % 3 === 0) {
      if (random() < 0.02) return // a poll failed
      const read = time.read()
      const value = totals.since(name, 'rain', total, read.at)
      if (value !== undefined) take.takeMeasured(name, [{ metric: 'rain', value }], read)
      return
    }
    const reading = { at: now, metric: 'rain', unit: 'mm' }
    const json =
      n % 3 === 1
        ? { ...reading, value: total, isTotal: true }
        : { ...reading, value: ((fresh[n] ?? 0) * TIP).toFixed(1) }
    const message = { name, json }
    const fate = random()
    if (fate < 0.02) return // lost
    if (fate < 0.04) late.push(message)
    else send(message)
    if (fate > 0.98) send(message)
  })
  if (random() < 0.1) for (const message of late.splice(0)) send(message)
}

/** The signed readings of a device: a history ends where readings are lost. */
function historiesIn({ spool }: RunningMachine, device: Hex): SignedBatch[][] {
  const histories: SignedBatch[][] = []
  let after = 0
  for (;;) {
    const batch = spool.batchAfter(device, after, { acrossGap: true })
    if (!batch) return histories
    if (histories.length === 0 || batch.readings[0]?.sequence !== after + 1) histories.push([])
    histories.at(-1)?.push(batch)
    after = batch.readings.at(-1)?.sequence ?? after
  }
}

const stationOf = (id: Hex, batches: SignedBatch[]): Station => ({
  ...{ site: id, owner: `0x${'22'.repeat(20)}`, latitude: 0, longitude: 0, details: id, tests: [], batches },
  ...{ keys: [{ device: id, key: '0x', signedBy: 'gateway' }], loggers: [{ at: 0, id }], sensors: [{ at: 0, id }] },
})
