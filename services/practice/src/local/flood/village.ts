import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, readDevices, writeBridge } from '@nexus/edge-bridge/setup'
import type { WarningReport } from '@nexus/edge-bridge/warnings/book'
import type { WarningReason } from '@nexus/edge-bridge/warnings/warner'
import { csvText } from '@nexus/kit/csv'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import { serveSmsGateway } from '../../sandbox/sms-gateway.ts'
import { openRelayModule } from '../../sandbox/station/relay-module.ts'
import { getJson } from '../http.ts'
import type { RunLayout } from '../layout.ts'
import { until } from '../poll.ts'
import type { Gauge } from './gauge.ts'
import { WARNING_LEVEL } from './scenario.ts'

const HOST = '127.0.0.1'
const SIREN = 'siren'
const PHONES = ['+254712345610', '+254712345611']
/** Is asked whether everybody must leave. */
const CHIEF = '+254712345620'
/** Long, for a busy machine. */
const WITHIN_MS = 900_000

const inEnglish = (headline: string, text: string) => ({ en: { headline, text } })

/** A village downstream: phones, a siren, and a receiver that gets the readings of all gauges from their owners. */
export function openVillage(layout: RunLayout, gauges: readonly Gauge[]) {
  const [folder, sirenFolder] = [layout.village, path.join(layout.village, SIREN)]
  const write = (name: string, value: object) => writeFileSync(path.join(folder, name), JSON.stringify(value, null, 2))
  const start = (at: string, more: object, clock: Clock) => {
    const file = path.join(at, bridgeFiles.config)
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...more }, null, 2))
    return startBridge(readBridgeConfig(file), { log: silentLog, clock })
  }
  const hasMessage = (phone: string) => {
    const file = path.join(folder, 'phones.jsonl')
    return existsSync(file) && readFileSync(file, 'utf8').includes(phone)
  }

  return {
    /**
     * Looks at the gauges at a time, in unix seconds. Resolves when the siren sounds and everybody has the message.
     * @returns the gauges that are above their level
     */
    async warn(at: number): Promise<readonly string[]> {
      const ahead = at * 1_000 - Date.now()
      const clock: Clock = { ...systemClock, nowMs: () => Date.now() + ahead }
      const life = createLifecycle(silentLog)
      try {
        mkdirSync(sirenFolder, { recursive: true })
        const listen = { host: HOST, port: 0 }
        const devices = gauges
          .flatMap(({ receiverFolder }) => readDevices(path.join(receiverFolder, bridgeFiles.devices)))
          .map(({ name, key }) => ({ name, ...(key ? { key } : {}) }))
        const key = writeBridge(folder, { devices, listen })
        const sirenKey = writeBridge(sirenFolder, { devices: [], listen })

        const relay = await openRelayModule(HOST)
        life.add('relay', () => relay.stop())
        const output = {
          ...{ name: SIREN, modbus: { host: HOST, port: relay.port }, coil: 0, stop: { input: 0 }, keys: [key] },
          ...{ maxSeconds: 60, maxTimesADay: 2, until: '2100-01-01T00:00:00Z' },
        }
        const siren = await start(sirenFolder, { outputs: [output] }, clock)
        life.add('siren', () => siren.stop())
        const sms = await serveSmsGateway(folder, 0)
        life.add('text messages', () => sms.close())

        write('sms.json', { title: 'practice', url: sms.url, json: { id: '{id}', to: '{phone}', text: '{text}' } })
        writeFileSync(path.join(folder, 'people.csv'), csvText([['phone'], ...PHONES.map(phone => [phone])]))
        write('warning.json', {
          ...{ name: 'village', url: 'http://village.example', smsGateway: 'sms.json' },
          gauges: Object.fromEntries(devices.map(({ name }) => [name, WARNING_LEVEL])),
          receivers: gauges.map(({ url }) => url),
          sirens: [{ gateway: siren.url, key: sirenKey, output: SIREN }],
          people: { file: 'people.csv', country: 'KE' },
          ask: [{ name: 'The chief', phone: CHIEF }],
          sender: { id: 'floods@example.org', name: 'Flood committee' },
          area: { description: 'The village', circle: [-0.17, 34.92, 3] },
          messages: {
            danger: inEnglish('The river is rising', 'The river is high. Be ready to leave.'),
            approved: inEnglish('Leave now', 'The flood is coming. Go to the school now.'),
            over: inEnglish('The danger is over', 'The danger is over.'),
          },
        })
        const receiver = await start(folder, { warnings: ['warning.json'] }, clock)
        life.add('receiver', () => receiver.stop())

        await until(async () => relay.isOn() || undefined, { what: 'the siren', withinMs: WITHIN_MS })
        await until(async () => [...PHONES, CHIEF].every(hasMessage) || undefined, {
          ...{ what: 'the messages to the village', withinMs: WITHIN_MS },
        })
        const [warning] = (await getJson<WarningReport[]>(`${receiver.url}/warnings`)) ?? []
        const reason = warning?.reason as WarningReason | undefined // the receiver wrote it
        return reason?.kind === 'gauges' ? reason.levels.map(({ gauge }) => gauge) : []
      } finally {
        await life.stop()
      }
    },
  }
}
