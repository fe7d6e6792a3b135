import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { SourcesState } from '@nexus/edge-bridge/state/sources'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { connectAsync } from 'mqtt'
import { createDisks, whyNoPowerCuts } from '../../support/power-cut/disk.ts'
import { seededRandom } from '../../support/power-cut/random.ts'
import { eventually, getJson } from '../../support/process.ts'
import { rainAt } from './gauges.ts'

const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/usr/local/sbin` }
const programs = ['mosquitto', 'mosquitto_pub']

describe('A gateway and Mosquitto, which many loggers use', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  before(function () {
    const missing = programs.filter(program => spawnSync(program, ['--help'], { env }).error)
    if (missing.length === 0) return
    console.log(
      `      skipped: ${missing.join(' and ')} not found; install the Debian packages mosquitto and mosquitto-clients`,
    )
    this.skip()
  })
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-mosquitto-'))
  })
  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  const gateway = async (
    mqtt: { listen: { host: string; port: number } } | { broker: string },
    clock = systemClock,
  ) => {
    writeBridge(folder, { devices: [{ name: 'ahero' }], listen: { host: '127.0.0.1', port: 0 }, mqtt })
    const bridge = await startBridge(readBridgeConfig(path.join(folder, bridgeFiles.config)), { log: silentLog, clock })
    stops.push(bridge.stop)
    return bridge
  }
  const publish = (port: string, n: number) => {
    const { sequence: _, ...reading } = rainAt(n)
    const message = ['-t', 'readings/ahero', '-q', '1', '-m', JSON.stringify(reading)]
    return promisify(execFile)('mosquitto_pub', ['-h', '127.0.0.1', '-p', port, ...message], { env })
  }
  const storedIn = async (url: string) => {
    const [device] = (await getJson<{ id: string }[]>(`${url}/devices`)) ?? []
    const batch = await fetch(`${url}/batches/${device?.id}`)
    return batch.status === 200 ? ((await batch.json()) as Batch).readings : []
  }

  it('takes readings that mosquitto_pub publishes', async () => {
    const { url, mqttUrl } = await gateway({ listen: { host: '127.0.0.1', port: 0 } })
    const { port } = new URL(mqttUrl ?? '')
    for (const n of [1, 2]) await publish(port, n)
    expect(await storedIn(url)).to.deep.equal([rainAt(1), rainAt(2)])
  })

  it('gets readings from a Mosquitto broker', async () => {
    const port = await startMosquitto()
    const { url } = await gateway({ broker: `mqtt://127.0.0.1:${port}` })
    // The broker drops what nobody has subscribed to yet. A reading that comes twice counts once.
    await eventually('the subscription', async () => {
      await publish(port, 1)
      return (await storedIn(url)).length > 0 || undefined
    })
    await publish(port, 2)
    const readings = await eventually('the second reading', async () => {
      const found = await storedIn(url)
      return found.length > 1 ? found : undefined
    })
    expect(readings).to.deep.equal([rainAt(1), rainAt(2)])
  })

  it('lose no reading if Mosquitto loses power, and a logger waits for what the gateway has stored', async function () {
    const reason = whyNoPowerCuts()
    if (reason) {
      console.log(`      skipped: ${reason}`)
      this.skip()
    }
    const disks = createDisks()
    stops.push(disks.remove)
    const disk = disks.create('mosquitto')
    const [port = 0] = await freePorts(1)
    const config = `persistence true\npersistence_location ${disk.folder}/\nautosave_on_changes true\nautosave_interval 1\n`
    let broker = await runMosquitto(port, config, disk.env())
    const { url } = await gateway({ broker: `mqtt://127.0.0.1:${port}` })
    const client = await connectAsync(`mqtt://127.0.0.1:${port}`, { clientId: 'ahero', reconnectPeriod: 50 })
    stops.push(() => client.endAsync(true))
    await client.subscribeAsync('readings/ahero/stored', { qos: 1 })
    let storedAt = 0
    client.on('message', (_, payload) => {
      storedAt = JSON.parse(payload.toString()).at
    })

    const count = 20
    const random = seededRandom(13)
    for (let n = 1; n <= count; n++) {
      const { sequence: _, ...reading } = rainAt(n)
      const published = client.publishAsync('readings/ahero', JSON.stringify(reading), { qos: 1 })
      if (n % 10 === 5) {
        if (n % 20 === 5) await published // Mosquitto has promised to keep it
        await broker('SIGKILL')
        disk.cut(random)
        broker = await runMosquitto(port, config, disk.env())
      }
      await published
      await eventually(`reading ${n}`, async () => {
        if (storedAt >= reading.at) return true
        await client.publishAsync('readings/ahero', JSON.stringify(reading), { qos: 1 })
        return undefined
      })
    }
    expect(await storedIn(url)).to.deep.equal(Array.from({ length: count }, (_, i) => rainAt(i + 1)))
  })

  const alarmsAt = async (url: string) =>
    JSON.stringify((await getJson<{ alarms?: object[] }>(`${url}/ready`))?.alarms ?? [])
  const alarm = (url: string, words: string) =>
    eventually(words, async () => (await alarmsAt(url)).includes(words) || undefined)
  const connected = (url: string) =>
    eventually(
      'the subscription',
      async () => (await getJson<SourcesState>(`${url}/sources`))?.links[0]?.isConnected || undefined,
    )
  const collects = async (url: string, port: number, n: number) => {
    await connected(url)
    await publish(`${port}`, n)
    await eventually(`reading ${n}`, async () => (await storedIn(url)).length === n || undefined)
    expect(await alarmsAt(url)).to.equal('[]')
  }

  it('goes on after a refused connection, a restart and a message that is too large', async () => {
    const [port = 0] = await freePorts(1)
    let stop = await runMosquitto(port, 'allow_anonymous false\n')
    const { url } = await gateway({ broker: `mqtt://nexus:secret@127.0.0.1:${port}` })
    await alarm(url, 'Not authorized')
    expect(await alarmsAt(url)).not.to.contain('secret')
    await stop()
    stop = await runMosquitto(port)
    await collects(url, port, 1)
    await stop('SIGKILL')
    await alarm(url, 'no readings come from the MQTT broker')
    await runMosquitto(port)
    await collects(url, port, 2)
    const client = await connectAsync(`mqtt://127.0.0.1:${port}`)
    stops.push(() => client.endAsync(true))
    await client.publishAsync('readings/ahero', Buffer.alloc(5_000_000, '1'), { qos: 1 })
    await alarm(url, 'more than 524288 bytes')
    await collects(url, port, 3)
  })

  it('raises an alarm while its subscription is denied', async function () {
    const [plugin] = globSync('/usr/{lib,lib/*,local/lib}/mosquitto_dynamic_security.so')
    if (!plugin) {
      console.log('      skipped: this Mosquitto has no plugin for dynamic security')
      this.skip()
    }
    const [port = 0] = await freePorts(1)
    const rules = path.join(folder, 'rules.json')
    writeFileSync(rules, JSON.stringify({ defaultACLAccess: { subscribe: false }, clients: [], groups: [], roles: [] }))
    const stop = await runMosquitto(port, `plugin ${plugin}\nplugin_opt_config_file ${rules}\n`)
    const { url } = await gateway({ broker: `mqtt://127.0.0.1:${port}` })
    await alarm(url, 'it denies the subscription')
    await stop()
    await runMosquitto(port)
    await collects(url, port, 1)
  })

  it('raises an alarm if an ACL file grants the subscription, and withholds the messages', async () => {
    const [port = 0] = await freePorts(1)
    const rules = path.join(folder, 'acl')
    writeFileSync(rules, 'topic write readings/#\n')
    await runMosquitto(port, `acl_file ${rules}\n`)
    let nowMs = Date.now()
    const { url } = await gateway({ broker: `mqtt://127.0.0.1:${port}` }, { ...systemClock, nowMs: () => nowMs })
    await connected(url)
    await publish(`${port}`, 1)
    nowMs += 7_201_000
    await alarm(url, 'the rights to its topic')
  })

  async function startMosquitto(): Promise<string> {
    const [port = 0] = await freePorts(1)
    await runMosquitto(port)
    return `${port}`
  }

  /** @returns what stops it */
  async function runMosquitto(port: number, settings = '', environment: NodeJS.ProcessEnv = env) {
    const config = path.join(folder, 'mosquitto.conf')
    // As another user, which it takes if it is started by root, it could not write here.
    const anonymous = settings.includes('allow_anonymous') ? '' : 'allow_anonymous true\n'
    writeFileSync(config, `listener ${port} 127.0.0.1\n${anonymous}user root\n${settings}`)
    const broker = spawn('mosquitto', ['-c', config], { env: { ...environment, PATH: env.PATH }, stdio: 'ignore' })
    const stop = async (signal: NodeJS.Signals = 'SIGTERM') => {
      const isRunning = broker.exitCode === null && broker.signalCode === null
      broker.kill(signal)
      if (isRunning) await once(broker, 'exit')
    }
    stops.push(() => stop())
    await eventually('Mosquitto to listen', async () => {
      const socket = connect(port, '127.0.0.1')
      return once(socket, 'connect').then(
        () => Boolean(socket.end()),
        () => undefined,
      )
    })
    return stop
  }
})
