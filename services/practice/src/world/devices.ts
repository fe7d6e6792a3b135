/** Devices that sign their own readings, and the receiver of their owners. */
import { generateKeyPairSync } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type RunningBridge, readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { type DeviceConfig, readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { type Head, MAX_READINGS, START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'

export const FIRST_READING_AT = Date.parse('2027-01-01') / 1_000

type Answer = [status: number, body: string, type: string | undefined]

interface Invented {
  names: readonly string[]
  metric: Metric
  intervalSeconds: number
  /** The same time always gives the same value, in the unit of the metric. */
  read(name: string, at: number): string | null
}

function writeDevices(folder: string, names: readonly string[]): void {
  const devices = names.map(name => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' })
    writeFileSync(path.join(folder, `${name}.pem`), pem, { mode: 0o600 })
    return { name, key: publicKeyOf(privateKey) }
  })
  writeBridge(folder, { devices, listen: { host: '127.0.0.1', port: 0 } })
}

/** Takes one call at a time. */
export async function openDevices(folder: string, { names, metric, intervalSeconds, read }: Invented) {
  if (!existsSync(folder)) await newFolder(folder, to => writeDevices(to, names))
  const config = readBridgeConfig(path.join(folder, bridgeFiles.config))
  const timeOf = (sequence: number): number => FIRST_READING_AT + (sequence - 1) * intervalSeconds
  const heads = new Map<string, Head>()
  /** Until the next reading. All operators ask for the same ones, at once. */
  const batches = new Map<string, Answer>()
  let receiver: RunningBridge | undefined
  let now = 0

  /** After a restart it begins with the first reading again, and the answer says where the receiver is. */
  async function catchUp(url: string, { id, name }: DeviceConfig): Promise<void> {
    const last = Math.floor((now - FIRST_READING_AT) / intervalSeconds) + 1
    for (let head = heads.get(name) ?? START; head.sequence < last; heads.set(name, head)) {
      batches.clear()
      const readings = Array.from({ length: Math.min(MAX_READINGS, last - head.sequence) }, (_, n) => {
        const sequence = head.sequence + 1 + n
        const at = timeOf(sequence)
        return { sequence, at, metric, value: read(name, at), unit: METRICS[metric].unit }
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
    /**
     * The devices send only when somebody asks. So a jump of the clock never shows them silent, and a world without a city spends nothing on them.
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
