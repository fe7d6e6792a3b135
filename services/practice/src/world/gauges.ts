/** The river's gauges, which sign their own readings, and the receiver of their owners. */
import { generateKeyPairSync } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type RunningBridge, readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { type DeviceConfig, readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { type Head, MAX_READINGS, START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { writeFileDurably } from '@nexus/kit/durable'
import { systemClock } from '@nexus/runtime/clock'
import { silentLog } from '@nexus/runtime/log'
import { newFolder } from '@nexus/runtime/new-folder'
import { type Flood, GAUGES, inventLevelCm, planFlood } from './river.ts'

/** A warning counts readings of this age. */
const INTERVAL_SECONDS = 1_800
const FIRST_READING_AT = Date.parse('2027-01-01') / 1_000

type Answer = [status: number, body: string, type: string | undefined]

const timeOf = (sequence: number): number => FIRST_READING_AT + (sequence - 1) * INTERVAL_SECONDS

function writeGauges(folder: string): void {
  const devices = Object.keys(GAUGES).map(name => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' })
    writeFileSync(path.join(folder, `${name}.pem`), pem, { mode: 0o600 })
    return { name, key: publicKeyOf(privateKey) }
  })
  writeBridge(folder, { devices, listen: { host: '127.0.0.1', port: 0 } })
}

/** Takes one call at a time. */
export async function openGauges(folder: string) {
  if (!existsSync(folder)) await newFolder(folder, writeGauges)
  const config = readBridgeConfig(path.join(folder, bridgeFiles.config))
  const floodsFile = path.join(folder, 'floods.json')
  const floods: Flood[] = existsSync(floodsFile) ? JSON.parse(readFileSync(floodsFile, 'utf8')) : []
  const offsetsCm = new Map(Object.entries(GAUGES))
  const heads = new Map<string, Head>()
  /** Until the next reading. All operators ask for the same ones, at once. */
  const batches = new Map<string, Answer>()
  let receiver: RunningBridge | undefined
  let now = 0

  /** After a restart it begins with the first reading again, and the answer says where the receiver is. */
  async function catchUp(url: string, { id, name }: DeviceConfig): Promise<void> {
    const last = Math.floor((now - FIRST_READING_AT) / INTERVAL_SECONDS) + 1
    for (let head = heads.get(name) ?? START; head.sequence < last; heads.set(name, head)) {
      batches.clear()
      const readings = Array.from({ length: Math.min(MAX_READINGS, last - head.sequence) }, (_, n) => {
        const sequence = head.sequence + 1 + n
        const at = timeOf(sequence)
        const cm = inventLevelCm(at, floods) + (offsetsCm.get(name) ?? 0)
        return { sequence, at, metric: 'level' as const, value: (cm / 100).toFixed(2), unit: 'm' }
      })
      const batch = signBatch({ device: id, head, readings }, readKey(path.join(folder, `${name}.pem`)))
      const headers = { 'content-type': 'application/json' }
      const answer = await fetch(`${url}/batches`, { method: 'POST', headers, body: JSON.stringify(batch) })
      if (!answer.ok) throw new Error(`the receiver refused the readings of ${name}: ${await answer.text()}`)
      const { sequence, hash }: Head = JSON.parse(await answer.text())
      head = { sequence, hash, at: timeOf(sequence) }
    }
  }

  return {
    async flood(at: number, metres: number): Promise<Flood> {
      const flood = planFlood(at, metres)
      await writeFileDurably(floodsFile, Buffer.from(JSON.stringify([...floods, flood])))
      floods.push(flood)
      return flood
    },
    /**
     * The gauges send only when somebody asks. So a jump of the clock never shows them silent, and a world without a city spends nothing on them.
     * @param route of the receiver, without its first slash
     */
    async ask(at: number, route: string): Promise<Answer> {
      now = at
      receiver ??= await startBridge(config, { log: silentLog, clock: { ...systemClock, nowMs: () => now * 1_000 } })
      for (const device of config.devices) await catchUp(receiver.url, device)
      const known = batches.get(route)
      if (known) return known
      const reply = await fetch(`${receiver.url}/${route}`)
      const answer: Answer = [reply.status, await reply.text(), reply.headers.get('content-type') ?? undefined]
      if (reply.ok && route.startsWith('batches/')) batches.set(route, answer)
      return answer
    },
    stop: async () => receiver?.stop(),
  }
}
export type Gauges = Awaited<ReturnType<typeof openGauges>>
