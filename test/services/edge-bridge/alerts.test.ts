import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import type { AddressInfo, Server } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findingsIn } from '@nexus/edge-bridge/alerts/findings'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { schema } from '@nexus/edge-bridge/schema'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { openSpool } from '@nexus/edge-bridge/spool'
import { signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { clearAlarm, listAlarms, remedyOf } from '@nexus/runtime/alarms/alarms'
import { signatureOf } from '@nexus/runtime/alerts/channels'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { parseConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { mailServer } from '../../support/mail-server.ts'
import { eventually } from '../../support/process.ts'
import { rainAt } from './gauges.ts'

const HOUR = 3_600
const START = Date.parse('2025-12-20T10:00:00Z') / 1_000

describe('Alerts of a bridge', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-alerts-'))
  })
  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })
  const portOf = async (server: Server) => {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    stops.push(() => server.close())
    return (server.address() as AddressInfo).port
  }

  it('are told once when they begin and once when they end, all in one message, also after a restart', async () => {
    const mails: string[] = []
    const posts: { id: string; signature: string; text: string }[] = []
    let isOpen = false
    const port = await portOf(mailServer(mails, () => isOpen))
    const hook = createHttpServer(async (request, response) => {
      let text = ''
      for await (const chunk of request) text += chunk
      posts.push({ id: `${request.headers['webhook-id']}`, signature: `${request.headers['webhook-signature']}`, text })
      response.end()
    })
    const hookPort = await portOf(hook)

    writeBridge(folder, { devices: [{ name: 'ahero' }, { name: 'kibos' }], listen: { host: '127.0.0.1', port: 0 } })
    const file = readBridgeConfig(path.join(folder, bridgeFiles.config))
    const alerts = {
      mail: { host: '127.0.0.1', port, from: 'bridge@example.org', to: ['ops@example.org'] },
      webhook: { url: `http://127.0.0.1:${hookPort}/` },
      checkMs: 5,
    }
    const config = parseConfig({ ...file, alerts }, bridgeSchema)
    let now = START
    const clock = { ...systemClock, nowMs: () => now * 1_000 }
    const start = async () => {
      const bridge = await startBridge(config, { log: silentLog, clock })
      stops.push(bridge.stop)
      return (name: string, metric: string, value: number, unit: string) =>
        fetch(`${bridge.url}/readings/${name}`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ at: now, metric, value, unit }),
        })
    }
    const told = <T>(list: readonly T[], count: number) =>
      eventually(`message ${count}`, async () => (list.length >= count ? list[count - 1] : undefined))

    const send = await start()
    await send('ahero', 'battery', 12.6, 'V')
    await send('kibos', 'battery', 12.6, 'V')
    now += 3 * HOUR
    const silent = await told(posts, 1)
    const { text: words, ...forPrograms } = JSON.parse(silent?.text ?? '')
    expect(words).to.include('ahero: no readings for 3 h')
    expect(forPrograms).to.deep.equal({
      alerts: ['ahero', 'kibos'].map(subject => ({
        ...{ kind: 'silent', subject, message: `${subject}: no readings for 3 h` },
        ...{ state: 'began', at: '2025-12-20T13:00:00Z' },
        remedy: remedyOf({ code: 'silent' }),
      })),
    })
    const refused = await eventually('an alarm', async () => listAlarms().find(({ code }) => code === 'not-told'))
    expect(refused.message).to.contain('did not take an alert by e-mail').and.not.to.contain('ops@')

    await (stops.pop() as () => Promise<void>)()
    isOpen = true
    const sendAgain = await start()
    const mail = await told(mails, 1)
    expect(mail)
      .to.match(/^Subject: Field stations: 2 new\r$/m)
      .and.to.contain('- kibos: no readings for 3 h')
      .and.to.contain('What to do: Check its power')
    expect(mail).to.match(/^Message-ID: <[0-9a-f]{10}-\d+-\d+@nexus>\r$/im)

    await sendAgain('ahero', 'battery', 11.2, 'V')
    now += HOUR
    interface Message {
      alerts: { kind: string; state: string }[]
    }
    const { alerts: second } = JSON.parse((await told(posts, 2))?.text ?? '') as Message
    expect(second.map(({ kind, state }) => `${kind} ${state}`)).to.include('low-battery began')
    now += HOUR
    const all = await eventually('the end', async () => {
      const events = posts.flatMap(({ text }) => (JSON.parse(text) as Message).alerts)
      return events.some(({ state }) => state === 'ended') ? events : undefined
    })
    expect(all.map(({ kind, state }) => `${kind} ${state}`)).to.have.members([
      ...['silent began', 'silent began', 'low-battery began', 'silent ended'],
    ])
  })

  const every = (seconds: number, metric: string, values: (string | null)[]): Reading[] =>
    values.map((value, i) => ({
      ...{ sequence: i + 1, at: START + i * seconds, value, unit: '' },
      metric: metric as Reading['metric'],
    }))
  const kinds = (readings: Reading[], limit?: number) => findingsIn('ahero', readings, limit).map(({ kind }) => kind)

  it('find a frozen power or flow, but not a pump that rests', () => {
    for (const metric of ['power', 'flow'] as const) {
      const steady = (value: string) =>
        Array.from({ length: 37 }, (_, i) => ({ sequence: i + 1, at: START + 600 * i, metric, value, unit: '' }))
      expect([kinds(steady('12.345')), kinds(steady('0'))]).to.deep.equal([['frozen'], []])
    }
  })

  it('find out afterwards that the clock of a sender has jumped', () => {
    const store = openStore(':memory:', schema)
    const spool = openSpool(store)
    const key = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
    const device = `0x${'a1'.repeat(32)}` as const
    for (const [n, aheadSeconds] of [0, 1, -18_000, -18_001, 2].entries()) {
      const head = spool.headOf(device)
      const batch = signBatch({ device, head, readings: [rainAt(n + 1)] }, key)
      spool.add(batch, verifyBatch(batch, { key: publicKeyOf(key), head, now: 2e9 }), { at: 0, aheadSeconds })
    }
    expect(spool.jumpOf(device, 60)).to.deep.equal({ at: rainAt(5).at, seconds: 18_003 })
    expect(spool.jumpOf(device, 20_000)).to.equal(undefined)
    store.close()
  })

  it('are about readings that no working sensor gives', () => {
    const times = (value: string, count: number) => Array.from({ length: count }, () => value)
    expect(kinds(every(600, 'temperature', times('21.3', 36)))).to.deep.equal(['frozen'])
    expect(kinds(every(600, 'rain', times('0.2', 36)))).to.deep.equal(['frozen'])
    expect(kinds(every(600, 'rain', times('0.0', 36)))).to.deep.equal([])
    expect(kinds(every(600, 'level', times('1.20', 36)))).to.deep.equal([])
    expect(kinds(every(600, 'temperature', ['21', '34', '33']))).to.deep.equal(['jump'])
    expect(kinds(every(600, 'temperature', ['21', null, '34', ...times('33', 7)]))).to.deep.equal([])
    expect(kinds(every(7_200, 'temperature', ['21', '34']))).to.deep.equal([])
    expect(kinds(every(600, 'rain', ['0', '41']))).to.deep.equal(['jump'])
    expect(kinds(every(600, 'battery', ['12.4', '11.7']))).to.deep.equal(['low-battery'])
    expect(kinds(every(600, 'battery', ['3.3']))).to.deep.equal([])
    expect(kinds(every(600, 'battery', ['3.3']), 3.4)).to.deep.equal(['low-battery'])
  })

  it('are signed as Standard Webhooks defines', () => {
    // the example of the libraries of that standard
    const secret = 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw'
    expect(signatureOf(secret, 'msg_p5jXN8AQM9LWM0D4loKWxJek', 1_614_265_330, '{"test": 2432232314}')).to.equal(
      'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=',
    )
  })
})
