/**
 * The Helm chart in a real control plane. No container engine is needed: support/kubelet.ts runs each container as a plain process.
 * The tests follow one release through its life, so each needs those before it.
 */
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { networkInterfaces, tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { readManifest } from '@nexus/chain/manifest'
import { readIndexerConfig } from '@nexus/practice/indexer/config'
import { expect } from 'chai'
import { parse } from 'yaml'
import { ALERTS, DASHBOARD, metricsInFiles, namesIn } from '../support/operate-files.ts'
import { startPostgres, type TestDatabase } from '../support/postgres.ts'
import { eventually, getJson, quickly } from '../support/process.ts'
import { type Seaweed, startSeaweed } from '../support/seaweedfs.ts'
import { type Cluster, startCluster } from './support/cluster.ts'
import { type Daemon, runEngine, startDaemon } from './support/engines.ts'
import { createKubelet, matches, type Named, type Pod, type RunningPod, type Secret } from './support/kubelet.ts'
import { createOperatorNetwork, type OperatorNetwork } from './support/operator-network.ts'

const CHART = 'deploy/operate/chart'
const PODS = [
  ...['gas-payer-0', 'gateway-0', 'indexer-0', 'keeper-0', 'keeper-2-0', 'observatory-0', 'observatory-1'],
  ...['payment-member-0', 'payments-0', 'relayer-0', 'watcher-0'],
]
/** graph-node listens on every interface, so the indexer runs only where loopback is the only one, as in `unshare --net`. */
const isIsolated = Object.values(networkInterfaces()).every(all => all?.every(({ internal }) => internal))
const RUNNING = PODS.filter(name => isIsolated || name !== 'indexer-0')

const OWN_VALUES = {
  image: { repository: 'registry.invalid/nexus' },
  sharedVolume: { persistentVolumeClaim: { claimName: 'datasets' } },
  postgres: { existingSecret: 'postgres' },
  monitoring: { podMonitor: true, rules: true, dashboard: true },
  services: { relayer: { service: { type: 'LoadBalancer' } }, observatory: { replicas: 2 } },
}

describe('the Helm chart, with the values of a node that has every service', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-kubernetes-'))
  const ownValues = path.join(folder, 'own.json')
  const running = new Map<string, RunningPod>()
  const others: Daemon[] = []
  let cluster: Cluster
  let kubelet: ReturnType<typeof createKubelet>
  let network: OperatorNetwork
  let postgres: TestDatabase
  let weed: Seaweed
  let values: string

  before(async () => {
    chmodSync(folder, 0o755) // as root, the indexer's PostgreSQL runs as another user
    cluster = await startCluster(path.join(folder, 'cluster'))
    kubelet = createKubelet(cluster, path.join(folder, 'kubelet'))
    network = await createOperatorNetwork(path.join(folder, 'operator'))
    postgres = await startPostgres()
    weed = await startSeaweed(path.join(folder, 'weed'))
    await network.setUp(kubelet.addressOf('nexus-relayer-0'), weed.bucket('relayer'))
    await network.sellCover()
    for (const kind of ['PodMonitor', 'PrometheusRule']) await cluster.addMonitoringKind(kind)
    const secret = { metadata: { name: 'postgres' }, stringData: { url: postgres.url } }
    await cluster.api('POST', cluster.pathOf('secrets'), secret)
    writeFileSync(ownValues, JSON.stringify(OWN_VALUES))
    values = await network.run('node', 'values')
  })
  let hasFailed = false
  afterEach(function () {
    hasFailed ||= this.currentTest?.state === 'failed'
  })
  after(async () => {
    await kubelet?.stop()
    await Promise.all([...others.map(one => one.stop('SIGKILL')), cluster?.stop(), network?.chain.stop()])
    await Promise.all([postgres?.stop(), weed?.stop()])
    if (hasFailed) console.log(`the logs are in ${folder}`)
    else rmSync(folder, { recursive: true, force: true })
  })

  const install = (more: string[] = [], { release = 'nexus', input = values } = {}) =>
    cluster.helm(['upgrade', '--install', release, CHART, '--values', '-', '--values', ownValues, ...more], input)
  const podOf = (name: string) => cluster.get<Pod>('pods', `nexus-${name}`)
  const runningPod = (name: string) => running.get(name) ?? expect.fail(`${name} does not run`)
  const namesOf = (all: Named[]) => all.map(({ metadata }) => metadata.name.replace(/^nexus-/, '')).sort()
  const metricsOf = async (name: string) => (await fetch(`${runningPod(name).url('probes')}/metrics`)).text()
  /** Asks twice a second, and fails as soon as a service has ended. */
  const waitFor = <T>(what: string, ask: () => Promise<T | undefined>) =>
    Promise.race([
      eventually(what, async () => {
        await pause(500)
        return ask()
      }),
      ...[...running.values(), ...others].map(one => one.ended.then(one.requireRunning)),
    ]) as Promise<T> // requireRunning throws after the end

  for (const [what, set, message] of [
    ['two relayers', 'services.relayer.replicas=2', /relayer\/replicas/],
    ['two keepers with one key', 'services.keeper.replicas=2', /keeper\/replicas/],
    ['a misspelt setting', 'services.relayer.resource.limits.cpu=1', /'resource' not allowed/],
    ['a growing dataset without its volume', 'sharedVolume=null', /rain\.csv.*sharedVolume/],
    ['payments without PostgreSQL', 'postgres.existingSecret=', /PostgreSQL/],
    ['a release without an image', 'image.repository=', /image\.repository is missing/],
  ] as const)
    it(`refuses ${what}`, async () => {
      const { ok, stderr } = await install(['--set', set])
      expect(stderr).to.match(message)
      expect(ok).to.equal(false)
    })

  it('installs, and all its pods meet the restricted Pod Security Standard', async () => {
    const { ok, stderr } = await install()
    expect([ok, stderr]).to.deep.equal([true, ''])
    const pods = await eventually('the pods', async () => {
      const events = await cluster.list<{ reason: string; message: string }>('events')
      const all = await cluster.list<Pod>('pods')
      const isRefused = events.some(({ message }) => message.includes('PodSecurity'))
      return all.length >= PODS.length || isRefused ? all : undefined
    })
    expect(namesOf(pods)).to.deep.equal(PODS)
    const claims = (await cluster.list<Named>('persistentvolumeclaims')).map(({ metadata }) => metadata.name)
    for (const { spec } of pods) {
      for (const { resources, securityContext, image } of [...spec.containers, ...(spec.initContainers ?? [])]) {
        expect(resources.limits).to.have.keys('cpu', 'memory')
        expect(securityContext.readOnlyRootFilesystem).to.equal(true)
        expect(image).to.match(/^registry\.invalid\/nexus:\d/)
      }
      expect(spec.volumes.find(({ secret }) => secret)?.secret?.defaultMode).to.equal(0o440)
      expect(claims).to.include(spec.volumes.find(({ name }) => name === 'data')?.persistentVolumeClaim?.claimName)
    }
  })

  it('refuses a second release beside it, and an upgrade whose values did not arrive', async () => {
    expect((await install([], { release: 'second' })).stderr).to.include('exists and cannot be imported')
    expect((await install([], { input: '' })).stderr).to.include("missing properties 'role', 'args'")
  })

  it('gives each key to one service, and keeps keys and endpoints out of all but Secrets', async () => {
    const secrets = await cluster.list<Secret>('secrets')
    const kinds = ['apps/v1/statefulsets', 'configmaps', 'services']
    const open = JSON.stringify(await Promise.all(kinds.map(kind => cluster.list(kind))))
    expect(open).not.to.include(network.chain.url)
    for (const file of ['relayer/passphrase', 'relayer/ml-dsa-65.pem', 'keeper/passphrase', 'keeper-2/keystore.json']) {
      const content = readFileSync(network.at(`node/${file}`), 'base64')
      const holders = secrets.filter(({ data }) => Object.values(data).includes(content))
      expect(namesOf(holders), file).to.deep.equal([path.dirname(file)])
      expect(open).not.to.include(content)
    }
  })

  it('starts every service, and their probes succeed without a client certificate', async () => {
    copyFileSync(network.at('rain.csv'), path.join(kubelet.claimFolder('datasets'), 'rain.csv'))
    await network.chain.request('evm_setIntervalMining', 2)
    // The fourth operator stays away, so no quorum is without the relayer of the chart.
    for (const operator of ['operator-2', 'operator-3']) {
      const command = ['services/cli/src/main.ts', 'relayer', '--config', network.at(`${operator}/relayer.json`)]
      const options = { logFile: path.join(folder, `${operator}.log`), env: process.env }
      others.push(startDaemon([process.execPath, ...quickly, ...command], options))
    }
    for (const name of RUNNING) running.set(name, await kubelet.run(await podOf(name)))
    for (const name of RUNNING.filter(name => name !== 'watcher-0'))
      for (const kind of ['startupProbe', 'livenessProbe', 'readinessProbe'] as const)
        await waitFor(`the ${kind} of ${name}`, async () => (await runningPod(name).probe(kind)) || undefined)
    await waitFor(
      'the watcher',
      async () => existsSync(`${kubelet.claimFolder('nexus-watcher')}/told.sqlite`) || undefined,
    )

    const relayer = runningPod('relayer-0').url('https')
    expect(await fetch(`${relayer}/health`).catch(() => 'refused')).to.equal('refused')
    expect(await metricsOf('relayer-0')).not.to.include('store-behind')
    const shards = ['keeper-0', 'keeper-2-0', 'observatory-0', 'observatory-1'].map(async name => {
      return (await getJson<{ replica: string }>(`${runningPod(name).url('probes')}/ready`))?.replica
    })
    expect(await Promise.all(shards)).to.deep.equal(['0/2', '1/2', '0/2', '1/2'])
    expect(existsSync(path.join(kubelet.claimFolder('nexus-payments'), 'bridge.db')), 'in PostgreSQL').to.equal(false)
  })

  it('gives the indexer its manifest, and its volume as the folder for data', async () => {
    const pod = await podOf('indexer-0')
    const [container] = pod.spec.containers
    const root = await kubelet.mount(pod, container)
    const config = readIndexerConfig(path.join(root, container.workingDir, container.args?.at(-1) ?? ''))
    expect(readManifest(config.manifestFile)).to.deep.equal(readManifest(network.at('manifest.json')))
    expect(config.dataDir).to.equal(path.join(root, 'nexus/data/indexer'))
    expect(container.ports?.find(({ name }) => name === 'graphql')?.containerPort).to.equal(config.ports.graphql)
  })

  it('measures, signs, anchors and pays a cover, from data that came after the installation', async () => {
    network.rain(network.at('rain.csv'))
    network.rain(path.join(kubelet.claimFolder('datasets'), 'rain.csv'))
    await waitFor('an anchor', async () => {
      const jobs = (await Promise.all(['observatory-0', 'observatory-1'].map(metricsOf))).join('')
      return /^nexus_observatory_jobs\{state="anchored"\} 1$/m.test(jobs) || undefined
    })
    expect(await metricsOf('relayer-0')).to.include('nexus_relayer_steps_total{step="pack-accepted"} 1')
    expect(await network.payouts()).to.deep.equal([])
    await network.chain.request('evm_increaseTime', 3_700) // the challenge window
    const payouts = await waitFor('the payout', async () => {
      const all = await network.payouts()
      return all.length > 0 ? all : undefined
    })
    expect(payouts.map(({ assets }) => assets)).to.deep.equal([1_000_000_000n])
    const keepers = ['node/keeper', 'node/keeper-2'].map(name => network.accountOf(name).toLowerCase())
    expect(keepers).to.include(payouts[0]?.sender)
    const [, aepId] = /"aepId":"(0x\w+)"/.exec(runningPod('relayer-0').log()) ?? []
    expect((await weed.request(`relayer/${aepId}.zip`)).status, 'the pack in the bucket').to.equal(200)
  })

  it('has rules and a dashboard with metrics that the monitored pods serve', async () => {
    type Monitor = {
      spec: { selector: { matchLabels: Record<string, string> }; podMetricsEndpoints: [{ port: string }] }
    }
    const monitors = await cluster.list<Monitor>('monitoring.coreos.com/v1/podmonitors')
    // No pod is a node, and the indexer may not run. test/releases/current.test.ts makes sure that they still serve these.
    const recorded = readFileSync('test/releases/current/metrics.txt', 'utf8')
    const served = new Set<string>(recorded.match(/^nexus_(?:node|indexer)_\w+/gm))
    for (const name of RUNNING) {
      const pod = await podOf(name)
      for (const { spec } of monitors.filter(({ spec }) => matches(pod, spec.selector.matchLabels))) {
        const response = await fetch(`${runningPod(name).url(spec.podMetricsEndpoints[0].port)}/metrics`)
        for (const metric of namesIn(await response.text())) served.add(metric)
      }
    }
    const expected = metricsInFiles()
    expect(expected).to.have.length.above(30)
    expect(expected.filter(name => !served.has(name))).to.deep.equal([])

    const { spec } = await cluster.get<{ spec: { groups: object[] } }>(
      'monitoring.coreos.com/v1/prometheusrules',
      'nexus',
    )
    expect(spec.groups).to.include.deep.members(parse(readFileSync(ALERTS, 'utf8')).groups)
    writeFileSync(path.join(folder, 'rules.yaml'), JSON.stringify(spec))
    const { ok, stderr } = await runEngine('promtool', ['check', 'rules', path.join(folder, 'rules.yaml')])
    expect(ok, stderr).to.equal(true)
    const { data } = await cluster.get<Secret>('configmaps', 'nexus-dashboard')
    expect(data).to.deep.equal({ 'nexus.json': readFileSync(DASHBOARD, 'utf8') })
  })

  it('backs up the relayer in its pod, while it runs', async () => {
    const pod = await podOf('relayer-0')
    const out = path.join(folder, 'backup')
    pod.spec.containers[0].args = ['node', 'backup', '--config', 'config/relayer.json', '--out', out]
    const backup = await kubelet.run(pod)
    expect(await backup.ended, backup.log()).to.equal(0)
    expect(readdirSync(out)).to.include.members(['relayer.db', 'keystore.json']).and.not.include('passphrase')
  })

  it('runs no second relayer when somebody scales the StatefulSet', async () => {
    const scale = (replicas: number) =>
      cluster.api('PATCH', `${cluster.pathOf('apps/v1/statefulsets')}/nexus-relayer`, { spec: { replicas } })
    await scale(2)
    const second = await kubelet.run(await eventually('a second pod', () => podOf('relayer-1')))
    expect(await second.ended).to.equal(75)
    expect(second.log()).to.include('store-in-use')
    await scale(1)
  })

  it('stops every service in order', async () => {
    const pods = [...running]
    running.clear()
    for (const [name, pod] of pods) expect(await pod.stop(), name).to.equal(0)
  })

  it('replaces the pods of the one service whose files have changed', async () => {
    const revisions = async () => {
      const sets = await cluster.list<Named & { spec: { template: object } }>('apps/v1/statefulsets')
      return sets.map(({ metadata, spec }) => `${metadata.name} ${JSON.stringify(spec.template)}`)
    }
    const before = await revisions()
    writeFileSync(network.at('node/gas-payer/members.txt'), `${network.accountOf('node/keeper')}\n`)
    values = await network.run('node', 'values')
    const { ok, stderr } = await install()
    expect(ok, stderr).to.equal(true)
    const changed = (await revisions()).filter(one => !before.includes(one))
    expect(changed.map(one => one.split(' ')[0])).to.deep.equal(['nexus-gas-payer'])
  })

  it('lets a relayer that loses its volume after the first day start as a restored one', async () => {
    const { uid } = (await podOf('relayer-0')).metadata
    const { ok, stderr } = await install(['--set', 'services.relayer.firstStart.until=1'])
    expect(ok, stderr).to.equal(true)
    await cluster.api('DELETE', `${cluster.pathOf('pods')}/nexus-relayer-0`)
    const pod = await eventually('the next pod', async () => {
      const next = await podOf('relayer-0')
      return JSON.stringify(next.spec.initContainers).includes('-lt 1 ') && next.metadata.uid !== uid ? next : undefined
    })
    renameSync(kubelet.claimFolder('nexus-relayer'), path.join(folder, 'lost'))
    await kubelet.initialize(pod)
    expect(existsSync(path.join(kubelet.claimFolder('nexus-relayer'), 'relayer.db'))).to.equal(false)
    running.set('relayer-0', await kubelet.run(pod))
    await waitFor('the alarm', async () => (await metricsOf('relayer-0')).includes('"store-behind"') || undefined)
  })

  it('runs no service in a paused pod, which has its volume', async () => {
    const { ok, stderr } = await install(['--set', 'services.keeper.paused=true'])
    expect(ok, stderr).to.equal(true)
    const { spec } = await cluster.get<{ spec: { template: Pod } }>('apps/v1/statefulsets', 'nexus-keeper')
    const [{ command, args, livenessProbe, volumeMounts }] = spec.template.spec.containers
    expect([command[0], args, livenessProbe]).to.deep.equal(['sh', undefined, undefined])
    expect(volumeMounts.map(({ mountPath }) => mountPath)).to.include('/nexus/data')
  })

  it('keeps the volumes when it is uninstalled', async () => {
    const claims = namesOf(await cluster.list('persistentvolumeclaims'))
    expect((await cluster.helm(['uninstall', 'nexus'])).ok).to.equal(true)
    expect(await cluster.list('apps/v1/statefulsets')).to.deep.equal([])
    const left = await cluster.list<Named & { metadata: { deletionTimestamp?: string } }>('persistentvolumeclaims')
    expect(namesOf(left.filter(({ metadata }) => !metadata.deletionTimestamp))).to.deep.equal(claims)
  })
})
