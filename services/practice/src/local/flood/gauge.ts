import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, readDevices, writeBridge } from '@nexus/edge-bridge/setup'
import { type Head, START, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { silentLog } from '@nexus/runtime/service/log'
import { zeroHash } from 'viem'
import { getJson } from '../http.ts'
import { until } from '../poll.ts'
import type { Station } from './scenario.ts'

export interface Level {
  /** Unix seconds. */
  at: number
  /** In metres. */
  value: string
}

const WITHIN_MS = 900_000
const HOST = '127.0.0.1'

/** A river gauge that signs its readings, the gateway beside it, and the receiver of its owner. */
export async function openGauge(folder: string, port: number, station: Station) {
  const { name } = station
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const key = publicKeyOf(privateKey)
  const devices = [{ name, key }]
  const [receiverFolder, gatewayFolder] = [path.join(folder, 'receiver'), path.join(folder, 'gateway')]
  for (const each of [receiverFolder, gatewayFolder]) mkdirSync(each, { recursive: true })
  const url = `http://${HOST}:${port}`
  const receiverKey = writeBridge(receiverFolder, { devices, listen: { host: HOST, port } })
  writeBridge(gatewayFolder, { devices, listen: { host: HOST, port: 0 }, receiver: { url, key: receiverKey } })
  const device = readDevices(path.join(receiverFolder, bridgeFiles.devices))[0]?.id ?? zeroHash
  const start = (at: string) => startBridge(readBridgeConfig(path.join(at, bridgeFiles.config)), { log: silentLog })
  const gateway = await start(gatewayFolder)
  let receiver: RunningBridge | undefined = await start(receiverFolder)
  let head: Head = START

  return {
    station,
    url,
    receiverFolder,
    receiverKey,
    /** Resolves when the receiver has all readings, or when the gateway keeps them because there is no network. */
    async measure(levels: readonly Level[]): Promise<void> {
      const readings = levels.map((one, index) => ({
        ...{ sequence: head.sequence + index + 1, ...one, metric: 'level' as const, unit: 'm' },
      }))
      const batch = signBatch({ device, head, readings }, privateKey)
      head = verifyBatch(batch, { key, head, now: Number.MAX_SAFE_INTEGER }).at(-1) ?? head
      const headers = { 'content-type': 'application/json' }
      const answer = await fetch(`${gateway.url}/batches`, { method: 'POST', headers, body: JSON.stringify(batch) })
      if (!answer.ok) throw new Error(`the gateway of ${name} answered ${answer.status}: ${await answer.text()}`)
      const hasAll = async () => {
        const [known] = (await getJson<{ sequence?: number }[]>(`${url}/devices`)) ?? []
        return known?.sequence === head.sequence || undefined
      }
      if (receiver) await until(hasAll, { what: `all readings of ${name}`, withinMs: WITHIN_MS })
    },
    /** The gateway cannot reach the receiver until `reconnect`. */
    async cutOff(): Promise<void> {
      await receiver?.stop()
      receiver = undefined
    },
    async reconnect(): Promise<void> {
      receiver = await start(receiverFolder)
    },
    async stop(): Promise<void> {
      await Promise.all([gateway.stop(), receiver?.stop()])
    },
  }
}
export type Gauge = Awaited<ReturnType<typeof openGauge>>
