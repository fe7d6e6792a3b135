import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runLayout } from '@nexus/practice/local/layout'
import { freePorts } from '@nexus/runtime/http/ports'
import { keepService } from '@nexus/runtime/node/service'
import { expect } from 'chai'
import { startLocalSuite } from '../../../support/deployed-chain.ts'
import { nexus } from '../../../support/nexus.ts'
import { eventually } from '../../../support/process.ts'

const main = fileURLToPath(import.meta.resolve('../../../../services/cli/src/main.ts'))

interface Ready {
  ready: boolean
  alarms?: { message: string }[]
  services: { name: string; pid?: number; isReady?: boolean; restarts: number; problems: string[]; unpaid?: string }[]
}

describe('a service of a node (long)', () => {
  it('is not ready while it does not answer, and needs a person after five minutes', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-silent-'))
    const [entry, configFile] = [path.join(folder, 'idle.mjs'), path.join(folder, 'config.json')]
    writeFileSync(entry, 'setInterval(() => {}, 1_000)')
    writeFileSync(configFile, JSON.stringify({ listen: { port: 7_431 } }))
    let now = 0
    const transport = { request: () => Promise.reject(new Error('no answer')) }
    const service = keepService({ name: 'ahero', args: [entry], cwd: folder, configFile }, transport, () => now)
    service.process.start()
    try {
      expect(await service.look()).to.deep.include({ isReady: false, alarms: [], problems: ['it does not answer'] })
      now = 300_000
      const { isReady, alarms } = await service.look()
      expect([isReady, alarms.map(({ code }) => code)]).to.deep.equal([false, ['service-silent']])
      writeFileSync(configFile, '{') // half written: the node goes on
      expect(await service.look()).to.deep.include({ isReady: undefined, url: undefined })
    } finally {
      await service.process.stop()
      rmSync(folder, { recursive: true })
    }
  })

  it('needs nobody for one missed answer after its machine was paused', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-paused-'))
    const [entry, configFile] = [path.join(folder, 'idle.mjs'), path.join(folder, 'config.json')]
    writeFileSync(entry, 'setInterval(() => {}, 1_000)')
    writeFileSync(configFile, JSON.stringify({ listen: { port: 7_431 } }))
    let hours = 0
    const ready = { status: 200, bytes: Buffer.from('{"ready":true}') }
    const transport = { request: async () => (hours % 2 === 0 ? ready : Promise.reject(new Error('no answer'))) }
    const spec = { name: 'ahero', args: [entry], cwd: folder, configFile }
    const service = keepService(spec, transport, () => hours * 3_600_000)
    service.process.start()
    try {
      for (; hours < 4; hours++) expect(await service.look()).to.deep.include({ isReady: hours % 2 === 0, alarms: [] })
    } finally {
      await service.process.stop()
      rmSync(folder, { recursive: true })
    }
  })
})

describe('a node, which runs several services', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-node-'))
  const layout = runLayout(path.join(folder, 'run'))
  const inNode = (...names: string[]) => path.join(folder, 'node', ...names)
  const json = (file: string) => JSON.parse(readFileSync(file, 'utf8'))
  let suite: Awaited<ReturnType<typeof startLocalSuite>>
  let node: ChildProcess | undefined
  let port = 0
  let logged = ''

  before(async () => {
    mkdirSync(layout.root)
    suite = await startLocalSuite({ layout })
  })
  after(async () => {
    if (node?.exitCode === null && node.signalCode === null) {
      node.kill()
      await once(node, 'exit')
    }
    await suite?.chain.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  async function run(...args: string[]): Promise<string> {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder })
    expect([status, stderr], args.join(' ')).to.deep.equal([0, ''])
    return stdout
  }
  const start = () => {
    node = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', main, 'node', 'run'], {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    node.stderr?.on('data', text => {
      logged += text
    })
  }
  const readyWhen = (what: string, isSo: (ready: Ready) => unknown) =>
    eventually(what, async () => {
      const answer = await fetch(`http://127.0.0.1:${port}/ready`)
      const ready = (await answer.json()) as Ready
      return isSo(ready) ? ready : undefined
    })

  it('sets them up with the options of each, and takes over what is there', async () => {
    const [relayer, keeper, gateway, own] = await freePorts(4)
    port = own ?? 0
    const network = ['--rpc', suite.chain.url, '--manifest', layout.manifest]
    await run(
      'node',
      'add',
      'relayer',
      '--url',
      `https://localhost:${relayer}`,
      '--listen',
      `127.0.0.1:${relayer}`,
      ...network,
    )
    await run('node', 'add', 'keeper', ...network, '--listen', `${keeper}`)
    await run('station', 'init', '--dir', 'gauges', '--device', 'ahero', '--listen', `127.0.0.1:${gateway}`)
    await run('node', 'add', 'gateway', '--name', 'ahero', '--config', 'gauges/bridge.json')
    expect(json(inNode('node.json')).roles).to.deep.equal({
      relayer: ['relayer', '--config', 'relayer/relayer.json'],
      keeper: ['keeper', '--config', 'keeper/keeper.json'],
      ahero: ['station', 'run', '--dir', path.join(folder, 'gauges')],
    })
    const again = await nexus(['node', 'add', 'keeper', ...network], { cwd: folder })
    expect([again.status, JSON.parse(again.stderr).code]).to.deep.equal([2, 'name-taken'])
  })

  it('runs them with the endpoints of the node, and starts again what is killed', async () => {
    const config = json(inNode('node.json'))
    const { chainId } = json(layout.manifest)
    const endpoints = { [chainId]: [suite.chain.url] }
    writeFileSync(inNode('node.json'), JSON.stringify({ ...config, listen: { port }, endpoints }))
    const keeper = json(inNode('keeper', 'keeper.json'))
    keeper.chain.rpcUrls = ['http://127.0.0.1:9'] // nothing answers there
    writeFileSync(inNode('keeper', 'keeper.json'), JSON.stringify(keeper))

    start()
    await readyWhen('the alarms of both that pay', ({ alarms = [] }) =>
      ['relayer', 'keeper'].every(name =>
        alarms.some(({ message }) => new RegExp(`^${name}: 0x\\w+ has 0 ether`).test(message)),
      ),
    )
    const isBack = ({ name, isReady }: Ready['services'][number]) => name === 'keeper' && isReady
    const { services } = await readyWhen('the keeper', ({ services }) => services.some(isBack))
    const { pid = 0 } = services.find(({ name }) => name === 'keeper') ?? {}
    process.kill(pid, 'SIGKILL')
    await readyWhen('the keeper to come back', ({ services }) =>
      services.some(one => isBack(one) && one.pid !== pid && one.restarts === 1),
    )
    expect(logged).to.include('keeper has ended (SIGKILL)')
    await readyWhen('the relayer to read the chain', ({ services }) =>
      services[0]?.problems.join().includes('committee'),
    )
    await readyWhen('both to check for unpaid covers', ({ services }) =>
      services.slice(0, 2).every(({ unpaid }) => unpaid?.startsWith('no cover')),
    )
    const page = await (await fetch(`http://127.0.0.1:${port}/`)).text()
    expect(page).to.include('3 services, 2 to look after')
    expect(page.match(/no cover is due and unpaid/g)).to.have.length(2)
    expect(page, 'a relayer with TLS').to.include('the committee does not name this operator')
  })

  it('has the metrics of its services, and of the others while one is stopped', async () => {
    const metrics = async () => (await fetch(`http://127.0.0.1:${port}/metrics`)).text()
    const up = (text: string) => text.match(/(?<=^nexus_node_service_metrics_up\{service=")\w+(?="\} 1$)/gm)?.sort()
    const all = await eventually('all metrics', async () => {
      const text = await metrics()
      return up(text)?.length === 3 ? text : undefined
    })
    expect(all).to.match(/^nexus_keeper_balance_ether\{service="keeper"\} 0$/m)
    expect(all).to.match(/^nexus_relayer_alarms\{service="relayer",code="[\w-]+"\} 1$/m)
    expect(all.match(/^process_resident_memory_bytes\b/gm)).to.have.length(4)
    expect(all.match(/^# TYPE process_resident_memory_bytes /gm)).to.have.length(1)

    const { services } = await readyWhen('the node', () => true)
    const pid = services.find(({ name }) => name === 'ahero')?.pid ?? Number.NaN
    process.kill(pid, 'SIGSTOP')
    const rest = await metrics().finally(() => process.kill(pid, 'SIGCONT'))
    expect(up(rest)).to.deep.equal(['keeper', 'relayer'])
    expect(rest).to.include('nexus_node_service_metrics_up{service="ahero"} 0')
  })

  it('is examined, and what its services share is checked once', async () => {
    const { status, stdout } = await nexus(['node', 'doctor', '--json'], { cwd: folder })
    const { findings } = JSON.parse(stdout) as { findings: { check: string; state: string }[] }
    const checks = findings.map(({ check }) => check)
    expect(checks.filter(check => /: (chain|clock|registry|log range)$/.test(check))).to.have.members(
      ['chain', 'clock', 'registry', 'log range'].map(check => `relayer, keeper: ${check}`),
    )
    expect(checks).to.include.members(['relayer: committee', 'keeper: contracts', 'ahero: bridge'])
    const bad = findings.filter(({ state }) => state === 'bad').map(({ check }) => check)
    expect(bad).to.include.members(['relayer: balance', 'keeper: balance'])
    expect(status).to.equal(3)
  })

  it('has one service examined by its configuration or its folder', async () => {
    const examined = async (...args: string[]) => {
      const { status, stdout } = await nexus([...args, '--json'], { cwd: folder })
      const { findings } = JSON.parse(stdout) as { findings: { check: string; state: string }[] }
      return { status, findings: findings.map(({ check, state }) => `${check} ${state}`) }
    }
    const gateway = { status: 0, findings: ['key good', 'disk good', 'bridge good', 'device unknown'] }
    expect(await examined('node', 'doctor', '--dir', 'gauges')).to.deep.equal(gateway)
    expect(await examined('node', 'doctor', '--config', 'gauges/bridge.json')).to.deep.equal(gateway)
    const config = json(path.join(folder, 'gauges', 'bridge.json'))
    writeFileSync(path.join(folder, 'gauges', 'other.json'), JSON.stringify({ ...config, keyFile: 'gone.pem' }))
    const ill = await examined('node', 'doctor', '--config', 'gauges/other.json')
    expect(ill).to.deep.equal({ status: 3, findings: ['key bad', 'disk good', 'bridge good', 'device unknown'] })
  })

  it('is copied whole while it runs, without passphrases', async () => {
    await run('node', 'backup', '--out', 'copy')
    await run('node', 'restore', 'copy', '--dir', 'restored')
    const restored = (...names: string[]) => path.join(folder, 'restored', ...names)
    for (const name of ['relayer/relayer.db', 'relayer/keystore.json', 'keeper/keeper.db', 'ahero/key.pem'])
      expect(existsSync(restored(name)), name).to.equal(true)
    expect(existsSync(restored('keeper/passphrase'))).to.equal(false)
    expect(json(restored('node.json')).roles.ahero).to.deep.equal(['station', 'run', '--dir', 'ahero'])
  })

  it('leaves no service behind when it is killed', async () => {
    const { services } = await readyWhen('the node', () => true)
    node?.kill('SIGKILL')
    const isGone = ({ pid = 0 }) => {
      try {
        return !process.kill(pid, 0)
      } catch {
        return true
      }
    }
    await eventually('all services to end', async () => services.every(isGone) || undefined)
  })
})
