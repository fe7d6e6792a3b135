/** Measures the capacity of a receiver of field stations: `node scripts/bench/stations.ts`. */
import { execFileSync } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { openSpool } from '@nexus/edge-bridge/spool'
import { signBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { createGroupCommit } from '@nexus/runtime/database/group-commit'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'

interface Load {
  what: string
  devices: number
  /** Of each device. */
  batches: number
  readings: number
  everySeconds: number
}

const loads: Load[] = [
  { what: 'with a signature each, of 100 stations at once', devices: 100, batches: 200, readings: 1, everySeconds: 60 },
  { what: 'with a signature for ten', devices: 100, batches: 40, readings: 10, everySeconds: 60 },
  { what: 'of 10,000 devices in a day', devices: 10_000, batches: 1, readings: 144, everySeconds: 600 },
  { what: 'of one station, each minute of a year', devices: 1, batches: 526, readings: 1_000, everySeconds: 60 },
]

const cpuMs = () => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}

/** So many stations wait for an answer at the same time. */
const AT_ONCE = 100

/** Signs and takes them in this process; only taking counts: checks, signatures, and the disk. */
async function take({ devices, batches, readings, everySeconds }: Load) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-stations-'))
  const store = openStore(path.join(folder, 'readings.sqlite'), schema)
  const spool = openSpool(store)
  const { privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const known = Array.from({ length: devices }, (_, i) => {
    const id: Hex = `0x${(i + 1).toString(16).padStart(64, '0')}`
    return { name: `station-${i}`, id, key: publicKeyOf(key), signedBy: 'device' as const }
  })
  const receiver = createReceiver({ spool, clock: systemClock, key, devices: known, requireRoom: () => {} })
  const commit = createGroupCommit(store)
  let signingMs = 0
  let signingCpu = 0
  const signNext = (device: Hex) => {
    const [began, cpuBefore] = [performance.now(), cpuMs()]
    const head = spool.headOf(device)
    const next = Array.from({ length: readings }, (_, i) => {
      const sequence = head.sequence + i + 1
      return {
        sequence,
        at: 1_735_689_600 + sequence * everySeconds,
        metric: 'rain',
        value: '0.2',
        unit: 'mm',
      } as const
    })
    const signed = signBatch({ device, head, readings: next }, key)
    signingMs += performance.now() - began
    signingCpu += cpuMs() - cpuBefore
    return signed
  }
  const [began, cpuBefore] = [performance.now(), cpuMs()]
  const left = known.values()
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const { id } of left)
        for (let batch = 0; batch < batches; batch++) {
          const signed = signNext(id)
          await commit(() => receiver.takeBatch(signed))
        }
    }),
  )
  const ms = performance.now() - began - signingMs
  const workedMs = cpuMs() - cpuBefore - signingCpu
  store.close()
  rmSync(folder, { recursive: true, force: true })
  return { ms, workedMs, memoryMiB: process.resourceUsage().maxRSS / 1_024 }
}

/** Each in a process of its own, for its memory. */
function stationRates(): [what: string, rate: string][] {
  return loads.map((load, i) => {
    const script = fileURLToPath(import.meta.url)
    const args = ['--disable-warning=ExperimentalWarning', script, `${i}`]
    const { ms, workedMs, memoryMiB } = JSON.parse(
      execFileSync(process.execPath, args, { encoding: 'utf8' }),
    ) as Awaited<ReturnType<typeof take>>
    const count = load.devices * load.batches * load.readings
    const rate = Math.round((count / ms) * 1_000).toLocaleString('en')
    return [
      `${count.toLocaleString('en')} readings ${load.what}, verified and stored durably`,
      `${(ms / 1_000).toFixed(1)} s, of which the processors worked ${(workedMs / 1_000).toFixed(1)} s: ${rate} a second; ${Math.round(memoryMiB)} MB at most`,
    ]
  })
}

if (import.meta.main) {
  const load = loads[Number(process.argv[2] ?? Number.NaN)]
  if (load) console.log(JSON.stringify(await take(load)))
  else for (const rate of stationRates()) console.log(rate.join(': '))
}
