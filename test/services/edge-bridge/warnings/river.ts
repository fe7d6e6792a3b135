import { createPrivateKey, generateKeyPairSync } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, readDevices, writeBridge } from '@nexus/edge-bridge/setup'
import type { WarningReport } from '@nexus/edge-bridge/warnings/book'
import type { WarningConfig } from '@nexus/edge-bridge/warnings/config'
import { type Head, START, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { openRelayModule } from '@nexus/practice/sandbox/station/relay-module'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog } from '@nexus/runtime/service/log'
import { eventually, getJson } from '../../../support/process.ts'
import { clockIn, runReceiver } from './receiver.ts'

const HOST = '127.0.0.1'
const BEGIN = Date.parse('2027-05-01T06:00:00Z') / 1_000
export const CHIEF = 'The chief'
export const NURSE = 'The nurse'

const texts = (text: string) =>
  Object.fromEntries(
    ['en', 'sw'].map(language => [language, { headline: `Flood ${language}`, text: `${language}: ${text}` }]),
  )

/** Three gauges that sign, a receiver that warns, and a village with a siren and two phones. */
export async function openRiver(change: Partial<WarningConfig> = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-warning-'))
  const clockFile = path.join(folder, 'now')
  let now = BEGIN
  writeFileSync(clockFile, `${now}`)
  const [port = 0, villagePort = 0, smsPort = 0] = await freePorts(3)
  const [url, villageUrl] = [`http://${HOST}:${port}`, `http://${HOST}:${villagePort}`]
  const [receiver, village] = [path.join(folder, 'receiver'), path.join(folder, 'village')]
  for (const each of [receiver, village]) mkdirSync(each)

  const gauges = ['ahero', 'sondu', 'kibos'].map(name => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    return { name, privateKey, head: START as Head }
  })
  const devices = gauges.map(({ name, privateKey }) => ({ name, key: publicKeyOf(privateKey) }))
  const receiverKey = writeBridge(receiver, { devices, listen: { host: HOST, port } })
  const villageKey = writeBridge(village, { devices: [], listen: { host: HOST, port: villagePort } })
  const ids = readDevices(path.join(receiver, bridgeFiles.devices))

  const relay = await openRelayModule(HOST)
  const output = {
    ...{ name: 'siren', modbus: { host: HOST, port: relay.port }, coil: 0, stop: { input: 0 }, keys: [receiverKey] },
    ...{ maxSeconds: 60, maxTimesADay: 10, until: '2100-01-01T00:00:00Z' },
  }
  const write = (file: string, value: unknown) => writeFileSync(file, JSON.stringify(value))
  const addTo = (at: string, more: object) => {
    const file = path.join(at, bridgeFiles.config)
    write(file, { ...JSON.parse(readFileSync(file, 'utf8')), ...more })
  }
  addTo(village, { outputs: [output] })
  addTo(receiver, { warnings: ['warning.json'] })
  write(path.join(receiver, 'sms.json'), {
    ...{
      title: 'practice',
      url: `http://${HOST}:${smsPort}/messages`,
      json: { to: '{phone}', text: '{text}', id: '{id}' },
    },
    knowsCopies: true,
  })
  const { privateKey: chiefKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(path.join(receiver, 'people.csv'), 'Phone;Language\n0712 345 610;\n254712345611;Kiswahili\n')
  write(path.join(receiver, 'warning.json'), {
    ...{ name: 'nyando', gauges: { ahero: '3.00', sondu: '4.00', kibos: '3.50' }, freshSeconds: 1_800 },
    ...{ validSeconds: 7_200, answerSeconds: 600, url, smsGateway: 'sms.json' },
    ask: [
      { name: CHIEF, phone: '+254712345620', key: publicKeyOf(chiefKey) },
      { name: NURSE, phone: '+254712345621' },
    ],
    sirens: [{ gateway: villageUrl, key: villageKey, output: 'siren', danger: 1, approved: 1 }],
    people: { file: 'people.csv', country: 'KE' },
    sender: { id: 'floods@example.org', name: 'Flood <b>committee' },
    area: { description: 'Ahero', circle: [-0.17, 34.92, 3] },
    messages: { danger: texts('be ready'), approved: texts('go to the school'), over: texts('it is over') },
    ...change,
  })

  const running: Partial<Record<'receiver' | 'village' | 'other', RunningBridge>> & {
    sms?: { close(): Promise<void> }
  } = {}
  const post = (where: string, body?: object) =>
    fetch(`${url}${where}`, {
      ...{ method: 'POST', redirect: 'manual' },
      headers: { 'content-type': body ? 'application/json' : 'application/x-www-form-urlencoded' },
      body: body ? JSON.stringify(body) : '',
    })
  const phones = () => {
    const file = path.join(folder, 'phones.jsonl')
    const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []
    return lines.map(line => JSON.parse(line) as { to: string; text: string })
  }

  return {
    ...{ folder, receiver, clockFile, url, villageUrl, villageKey, receiverKey, chiefKey, post, phones },
    key: () => createPrivateKey(readFileSync(path.join(receiver, bridgeFiles.key))),
    now: () => now,
    pass(seconds: number) {
      now += seconds
      writeFileSync(clockFile, `${now}`)
    },
    /** Repeats until the receiver has it, as a gauge does. */
    async measure(name: string, value: string | null, at = now, to = url): Promise<void> {
      const gauge = gauges.find(one => one.name === name)
      const device = ids.find(one => one.name === name)?.id
      if (!gauge || !device) throw new Error(`there is no gauge ${name}`)
      const reading = { sequence: gauge.head.sequence + 1, at, metric: 'level' as const, value, unit: 'm' }
      const batch = signBatch({ device, head: gauge.head, readings: [reading] }, gauge.privateKey)
      const [head = START] = verifyBatch(batch, { key: publicKeyOf(gauge.privateKey), head: gauge.head, now: at })
      await eventually('an answer to a reading', async () => {
        const headers = { 'content-type': 'application/json' }
        const request = { method: 'POST', headers, body: JSON.stringify(batch) }
        const answer = await fetch(`${to}/batches`, request).catch(() => undefined)
        if (answer && answer.status >= 400) throw new Error(await answer.text())
        return answer?.ok || undefined
      })
      gauge.head = head
    },
    async startVillage(): Promise<void> {
      const config = readBridgeConfig(path.join(village, bridgeFiles.config))
      running.village = await startBridge(config, { log: silentLog, clock: clockIn(clockFile) })
    },
    /** The receiver of another owner, who has the same gauges. */
    async startOther(): Promise<string> {
      const other = path.join(folder, 'other')
      mkdirSync(other)
      writeBridge(other, { devices, listen: { host: HOST, port: 0 } })
      running.other = await runReceiver(other, clockFile)
      return running.other.url
    },
    /** Changes the file of the warning. */
    change(more: object) {
      const file = path.join(receiver, 'warning.json')
      write(file, { ...JSON.parse(readFileSync(file, 'utf8')), ...more })
    },
    async stopVillage(): Promise<void> {
      await running.village?.stop()
      delete running.village
    },
    async startSms(): Promise<void> {
      running.sms = await serveSmsGateway(folder, smsPort)
    },
    async startReceiver(onStep?: () => void): Promise<void> {
      running.receiver = await runReceiver(receiver, clockFile, onStep)
    },
    async stopReceiver(): Promise<void> {
      await running.receiver?.stop()
      delete running.receiver
    },
    warnings: async () => (await getJson<WarningReport[]>(`${url}/warnings`)) ?? [],
    /** How often the siren has sounded, and because of what. */
    async sounded(): Promise<string[]> {
      const acts = (await getJson<{ act: string; orderId: string }[]>(`${villageUrl}/acts`)) ?? []
      return acts.filter(({ act }) => act === 'on').map(({ orderId }) => orderId)
    },
    /** The newest link that somebody got. */
    linkOf(phone: string): string | undefined {
      const text = phones().findLast(({ to }) => to === phone)?.text
      return text && /\/w\/\S+$/.exec(text)?.[0]
    },
    async close(): Promise<void> {
      await running.receiver?.stop()
      await Promise.all([running.village?.stop(), running.other?.stop(), running.sms?.close()])
      relay.stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
export type River = Awaited<ReturnType<typeof openRiver>>
