/** Needs Python's asyncua on the PATH (conda-forge), and the npm registry once, for `node-opcua-client`. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { checkOpcua } from '@nexus/edge-bridge/opcua/doctor'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { packagesFolder } from '@nexus/runtime/install'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { eventually } from '../support/process.ts'
import { type OpcuaServer, type OpcuaServerOptions, startOpcuaServer } from './support/opcua-server.ts'

const T0 = Date.parse('2026-01-05T00:00:00Z') / 1_000
const HOUR = 3_600
const NODES: OpcuaServerOptions['nodes'] = {
  Energy: { type: 'UInt64', unit: ['WHR', 'W·h'] },
  Flow: { type: 'Float', unit: ['G51', 'l/s'] },
  Running: { type: 'Boolean' },
  Logged: { type: 'Double' },
  Switched: { type: 'Boolean' },
}
const VALUES = { Energy: [5_000_000_123], Flow: [3.2], Running: [true] } satisfies Record<string, [number | boolean]>

describe('A gateway that reads an OPC UA server', function () {
  this.timeout(180_000)
  let root: string
  let folder: string
  let server: OpcuaServer
  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-opcua-'))
    server = await startOpcuaServer({ folder: root, nodes: NODES, pageSize: 700 })
  })
  beforeEach(async () => {
    folder = mkdtempSync(path.join(root, 'gateway-'))
    writeBridge(folder, { devices: [{ name: 'pump' }], listen: { host: '127.0.0.1', port: 0 } })
    configure()
    await server.set({ now: T0, startedAt: T0 - HOUR, values: VALUES, trusted: null, login: null, hasHistory: true })
  })
  afterEach(() => clearAlarms())
  after(async () => {
    await server?.stop()
    rmSync(root, { recursive: true, force: true })
  })

  const file = () => path.join(folder, bridgeFiles.config)
  const clearAlarms = () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  }
  const alarms = () => listAlarms().map(({ code, message }) => `${code}: ${message}`)
  const usual = [
    { metric: 'energy', node: 'Energy', unit: 'Wh' },
    { metric: 'flow', node: 'Flow', unit: 'l/s' },
    { metric: 'running', node: 'Running' },
  ]
  function configure(nodes: ({ node: string } & Record<string, unknown>)[] = usual, more = {}) {
    const { endpoint, serverSha256 } = server
    const all = nodes.map(one => ({ device: 'pump', everySeconds: HOUR, ...one, node: server.node(one.node) }))
    const opcua = [{ endpoint, serverSha256, nodes: all, ...more }]
    writeFileSync(file(), JSON.stringify({ ...JSON.parse(readFileSync(file(), 'utf8')), opcua }))
  }

  /** Runs the gateway at this time until it has a reading of it, or no connection. @returns all readings, by hours since T0 */
  async function runAt(at: number): Promise<string[]> {
    clearAlarms()
    const config = readBridgeConfig(file())
    let isStored = false
    const clock = { ...systemClock, nowMs: () => at * 1_000 }
    const bridge = await startBridge(config, { log: silentLog, clock, onStep: () => (isStored = true) })
    const read = async () => {
      const readings: Batch['readings'][number][] = []
      for (;;) {
        const answer = await fetch(`${bridge.url}/batches/${config.devices[0]?.id}?after=${readings.length}`)
        if (answer.status !== 200) return readings
        readings.push(...((await answer.json()) as Batch).readings)
      }
    }
    try {
      const isOver = async () =>
        alarms().some(text => text.startsWith('opcua:')) || (isStored && (await read()).at(-1)?.at === at) || undefined
      await eventually('the poll', isOver, 120_000)
      return (await read()).map(one => `${(one.at - T0) / HOUR} ${one.metric} ${one.value}`)
    } finally {
      await bridge.stop()
    }
  }
  const doctor = async () =>
    (await checkOpcua(readBridgeConfig(file()).opcua, folder))
      .map(({ state, found, remedy = '' }) => `${state}: ${found}. ${remedy}`)
      .join('\n')
  const FIRST = ['0 energy 5000000.123', '0 flow 11.52', '0 running 1']

  it('signs good values in their signed units, once in an interval, with a key in its own folder', async () => {
    expect(await runAt(T0)).to.deep.equal(FIRST)
    expect(alarms()).to.deep.equal([])
    const key = path.join(folder, 'opcua-key.pem')
    const pem = readFileSync(key, 'utf8')
    expect(statSync(key).mode & 0o777).to.equal(0o600)
    expect(await runAt(T0)).to.deep.equal(FIRST)
    expect(readFileSync(key, 'utf8')).to.equal(pem)
  })

  it('signs no value with another status than Good, or in another unit than the configured one', async () => {
    await server.set({ values: { Flow: [3.2, 'UncertainLastUsableValue'], Running: [true, 'GoodLocalOverride'] } })
    configure([
      { metric: 'energy', node: 'Energy', unit: 'kWh' },
      ...usual.slice(1),
      { metric: 'power', node: 'Nothing', unit: 'W' },
    ])
    expect(await runAt(T0)).to.deep.equal(['0 flow null', '0 running null', '0 power null'])
    const causes = [
      'in Wh, and the configuration says kWh',
      'UncertainLastUsableValue',
      'GoodLocalOverride',
      'BadNodeIdUnknown',
    ]
    const report = await doctor()
    for (const cause of causes) for (const text of [alarms().join(), report]) expect(text).to.contain(cause)
  })

  it('fills an outage from the history, with one reading in each interval', async () => {
    configure([
      { metric: 'volume', node: 'Logged', unit: 'm3' },
      { metric: 'running', node: 'Switched', history: 'changes' },
    ])
    await server.set({ values: { Logged: [0], Switched: [true] } })
    await runAt(T0)
    // 1 m3 in each ten minutes, for 600 hours; the sensor fails in hour 7, and the pump stands from 2:30 to 4:30
    const Logged = Array.from({ length: 3_601 }, (_, n): [number, number, string] => [
      T0 + 600 * n,
      n,
      n === 42 ? 'BadSensorFailure' : 'Good',
    ])
    const Switched: [number, boolean][] = [
      [T0 - 60, true],
      [T0 + 2.5 * HOUR, false],
      [T0 + 4.5 * HOUR, true],
    ]
    await server.set({ now: T0 + 600 * HOUR, history: { Logged, Switched }, values: { Logged: [3_600] } })
    const expected = Array.from({ length: 601 }, (_, hour) => [
      `${hour} volume ${hour === 7 ? null : 6 * hour}`,
      `${hour} running ${hour === 3 || hour === 4 ? 0 : 1}`,
    ]).flat()
    expect(await runAt(T0 + 600 * HOUR)).to.deep.equal(expected)
    expect(alarms().join()).to.match(/^opcua-history: readings of pump volume .* no good value for 1 of 599$/)
    expect(await runAt(T0 + 600 * HOUR)).to.deep.equal(expected)
  })

  it('does not take a server that stores nothing for a pump that never stopped', async () => {
    configure([{ metric: 'running', node: 'Running', history: 'changes' }])
    await runAt(T0)
    await server.set({ now: T0 + 5 * HOUR })
    expect(await runAt(T0 + 5 * HOUR)).to.deep.equal(['0 running 1', '5 running 1'])
    expect(alarms().join()).to.contain('no good value for 4 of 4')
  })

  it('goes on after an outage of a server that has no history service', async () => {
    configure(usual.slice(2))
    await runAt(T0)
    await server.set({ now: T0 + 5 * HOUR, hasHistory: false })
    expect(await runAt(T0 + 5 * HOUR)).to.deep.equal(['0 running 1', '5 running 1'])
    expect(alarms().join()).to.contain('gives no history (BadServiceUnsupported)')
    expect(await doctor()).to.match(/warning: .* has no history .*BadServiceUnsupported/)
  })

  it('reads nothing from a server with another certificate, and the doctor shows it', async () => {
    const sha256 = server.serverSha256.replaceAll(':', '').toLowerCase()
    configure(usual, { serverSha256: undefined })
    expect(await doctor()).to.contain(`not pinned yet: it has the SHA-256 ${sha256}`)
    expect(existsSync(path.join(folder, 'opcua-key.pem'))).to.equal(false)
    configure(usual, { serverSha256: '00'.repeat(32) })
    expect(await runAt(T0)).to.deep.equal([])
    expect(alarms().join()).to.contain('not the pinned one')
  })

  it('names the certificate that the server must trust, and a wrong password', async () => {
    const certificate = path.join(folder, 'opcua-certificate.der')
    await server.set({ trusted: [], login: ['reader', 'correct horse'] })
    expect(await runAt(T0)).to.deep.equal([])
    expect(await doctor()).to.contain(`Have the server trust ${certificate}`)
    await server.set({ trusted: [readFileSync(certificate).toString('hex')] })
    configure(usual, { login: { user: 'reader', passwordFile: 'password' } })
    writeFileSync(path.join(folder, 'password'), 'wrong horse', { mode: 0o600 })
    expect(await doctor())
      .to.contain('refuses the login')
      .and.not.to.contain('horse')
    writeFileSync(path.join(folder, 'password'), '\ufeffcorrect horse\r\n')
    expect(await runAt(T0)).to.deep.equal(FIRST)
  })

  it('refuses a server that does not encrypt, and says when none answers', async () => {
    const plain = await startOpcuaServer({ folder: root, nodes: {}, policy: 'Basic256Sha256_Sign' })
    configure(usual, { endpoint: plain.endpoint })
    const report = await doctor().finally(() => plain.stop())
    expect(report).to.contain('does not offer SignAndEncrypt')
    expect(await doctor()).to.contain('ECONNREFUSED')
  })

  it('works through the command, which prints nothing of the library and writes nothing into the home folder', async () => {
    await runAt(T0)
    const home = path.join(root, 'home')
    mkdirSync(home)
    const env = {
      PATH: process.env['PATH'],
      HOME: home,
      XDG_CACHE_HOME: path.join(root, 'cache'),
      NEXUS_PACKAGES: packagesFolder(),
    }
    const main = process.env['NEXUS_MAIN'] ?? 'services/cli/src/main.ts'
    const args = ['--disable-warning=ExperimentalWarning', main, 'node', 'doctor', '--dir', folder, '--json']
    const { stdout, stderr } = await new Promise<{ stdout: string; stderr: string }>(resolve =>
      execFile(process.execPath, args, { env }, (_, stdout, stderr) => resolve({ stdout, stderr })),
    )
    expect(JSON.stringify(JSON.parse(stdout))).to.contain('pump: flow is 11.52 m3/h')
    expect(stderr).not.to.match(/NODE-OPCUA|Warning/)
    expect(readdirSync(home)).to.deep.equal([])
  })
})
