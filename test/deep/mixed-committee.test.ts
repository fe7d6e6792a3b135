import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readManifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { type ChainEvents, chainEvents } from '@nexus/practice/local/events'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { seconds } from '@nexus/practice/local/scenario'
import { freePorts } from '@nexus/runtime/http/ports'
import { type ChainClock, chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { keepMining } from '../e2e/support/reorganise.ts'
import { commits, layRelease, skipWithout } from '../releases/checkout.ts'
import { layRelayer } from '../releases/relayer.ts'
import { releaseNamed } from '../releases/releases.ts'
import { layRunFolder } from '../releases/run-folder.ts'
import { storedRun } from '../releases/stored-run.ts'
import { deliver } from '../services/evidence/relayer/support/cluster.ts'
import { sealed } from '../services/evidence/relayer/support/parts.ts'
import { eventually, getJson, type Service, serviceProcess } from '../support/process.ts'

const NODES = ['v3', 'v4', 'v5', 'v6', 'v7', 'v8', 'v9', 'today'] as const
const MEMBERS = ['v1', 'v2', ...NODES] as const
type Member = (typeof MEMBERS)[number]

const FOLDERS = {
  v1: 'run/operators/0',
  v2: 'v2',
  v3: 'v3/relayer',
  v4: 'v4/relayer',
  v5: 'v5/relayer',
  v6: 'v6/relayer',
  v7: 'v7/relayer',
  v8: 'v8/relayer',
  v9: 'v9/relayer',
  today: 'today/relayer',
}
const OTHER_CONFIGS = [
  'v3/node.json',
  'v4/node.json',
  'v5/node.json',
  'v6/node.json',
  'v7/node.json',
  'v8/node.json',
  'v9/node.json',
  'v3/keeper/keeper.json',
  'run/observatory/observatory.json',
]
const CLI = 'services/cli/src/main.ts'
const JANUARY = seconds('2012-01-01')

/**
 * On the network of the first release, with one of its operators. The others were made by their own release's commands. The third runs a
 * node, with a keeper and the first release's observatory. The quorum of ten is seven, so a pack that is anchored while three members are down
 * needs all the others.
 */
describe('a committee with an operator of each release', function () {
  this.bail(true)
  const life = createLifecycle(silentLog)
  const { due = [], later } = storedRun(releaseNamed('v1'))
  let root: string
  let clock: ChainClock
  let events: ChainEvents
  let feed: FeedSpec
  let configsBefore: string[]
  const urls = new Map<Member, string>()
  const services = new Map<Member, { service: Service; oldEntry: string[] }>()
  const upgraded = new Set<Member>(['today'])
  /** In the order of their addresses, as on chain. */
  let seats: Member[]
  const anchored: Hex[] = []

  const at = (name: string) => path.join(root, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const edit = (name: string, fields: object) => writeFileSync(at(name), JSON.stringify({ ...read(name), ...fields }))
  const configOf = (member: Member) => `${FOLDERS[member]}/relayer.json`
  const configs = () => [...MEMBERS.map(configOf), ...OTHER_CONFIGS].map(name => readFileSync(at(name), 'utf8'))
  const cliOf = (member: Member) => (member === 'today' ? path.resolve(CLI) : at(`${member}-release/${CLI}`))
  const nexus = (member: Member, ...args: string[]) =>
    promisify(execFile)(process.execPath, [cliOf(member), ...args], { cwd: root })
  const running = (member: Member) => services.get(member) ?? expect.fail(`${member} has no service`)

  /** Makes the folders, and gives each the first release's sources and short waits. @returns the committee */
  async function enrol(rpc: LocalRpc, rpcUrl: string, registry: Hex) {
    const network = ['--rpc', rpcUrl, '--manifest', 'run/manifest.json']
    const ports = await freePorts(2 * NODES.length + 2)
    const first = read(configOf('v1'))
    for (const member of MEMBERS)
      urls.set(member, `http://127.0.0.1:${member === 'v1' ? first.listen.port : ports.pop()}`)
    await nexus('v2', 'operator', 'init', '--dir', 'v2', '--url', `${urls.get('v2')}`, ...network)
    for (const member of NODES) {
      await nexus(member, 'node', 'add', 'relayer', '--dir', member, '--url', `${urls.get(member)}`, ...network)
      edit(`${member}/node.json`, { listen: { port: ports.pop() } })
    }
    await nexus('v3', 'node', 'add', 'keeper', '--dir', 'v3', '--port', `${ports.pop()}`, ...network)
    await nexus('v3', 'node', 'add', 'observatory', '--dir', 'v3', '--config', 'run/observatory/observatory.json')

    const announced = { address: registry, abi: evidenceRegistryAbi, eventName: 'ConfigurationAnnounced' } as const
    const [before] = await rpc.client.getContractEvents({ ...announced, fromBlock: 0n, strict: true })
    const committee = MEMBERS.map((member): { member: Member; operator: Hex; pqPublicKeyHash: Hex } => {
      if (member !== 'v1') return { member, ...read(`${FOLDERS[member]}/operator.json`) }
      const seat = before?.args.operators.indexOf(accounts.operators[0]?.address ?? '0x') ?? -1
      const [operator = '0x', pqPublicKeyHash = '0x'] = [before?.args.operators[seat], before?.args.pqKeyHashes[seat]]
      return { member, operator, pqPublicKeyHash }
    })
    const sources = structuredClone(first.sources) as Record<string, { path: string }> // all are files
    for (const source of Object.values(sources)) source.path = at(`${FOLDERS.v1}/${source.path}`)
    const quickChain = (name: string) => ({ ...read(name).chain, confirmations: 1, pollMs: 250 })
    for (const [n, member] of MEMBERS.entries()) {
      const peers = committee.toSpliced(n, 1).map(peer => ({ operator: peer.operator, url: urls.get(peer.member) }))
      const { attestation, packs } = first
      edit(configOf(member), { peers, sources, attestation, packs, chain: quickChain(configOf(member)) })
    }
    edit('v3/keeper/keeper.json', { chain: quickChain('v3/keeper/keeper.json') })
    edit('run/observatory/observatory.json', { relayers: [...urls.values()] })
    const keeper: Hex = `0x${read('v3/keeper/keystore.json').address}`
    for (const to of [keeper, ...committee.map(({ operator }) => operator)])
      await rpc.walletOf(accounts.deployer).sendTransaction({ to, value: 10n ** 19n })
    return committee.sort((a, b) => (BigInt(a.operator) < BigInt(b.operator) ? -1 : 1))
  }

  function serviceOf(member: Member): Service {
    const isNode = member !== 'v1' && member !== 'v2'
    const url = isNode ? `http://127.0.0.1:${read(`${member}/node.json`).listen.port}` : `${urls.get(member)}`
    const args = isNode ? ['node', 'run', '--dir', at(member)] : ['relayer', '--config', at(configOf(member))]
    const service = serviceProcess({ name: member, url, args, logFile: at(`${member}.log`), crashing: [] })
    life.add(member, service.stop)
    const oldEntry =
      member === 'v1'
        ? [at('v1-release/oracles/relayer/src/relayer.mjs'), at(configOf(member))]
        : [cliOf(member), ...args]
    services.set(member, { service, oldEntry })
    return service
  }

  async function start(member: Member): Promise<void> {
    const { service, oldEntry } = running(member)
    await service.start(upgraded.has(member) ? undefined : { entry: oldEntry })
  }

  before(async function () {
    for (const commit of Object.values(commits)) skipWithout(this, commit)
    root = mkdtempSync(path.join(tmpdir(), 'nexus-committee-'))
    for (const [name, commit] of Object.entries(commits)) layRelease(commit, at(`${name}-release`))
    const released = layRelayer(at('v1-release'))
    const catalogue = loadCatalogue(released.packs, released.code)
    feed = feedSpecOfDataset(catalogue, 'vega-seattle-weather', 'rain-sum-extreme', { days: 1 })
    await layRunFolder(releaseNamed('v1'), at('run'))
    const chain = await spawnLocalChain({ journal: at('run/chain.jsonl'), port: read('run/ports.json').chain })
    life.add('chain', () => chain.stop())
    const rpc = localRpc(chain.url)
    const manifest = readManifest(at('run/manifest.json'))
    clock = chainClock(rpc.request)
    events = chainEvents(rpc, manifest)

    const committee = await enrol(rpc, chain.url, manifest.registry)
    seats = committee.map(({ member }) => member)
    const activeFrom = (await clock.nowSeconds()) + 3 * DAY
    await rpc.send(accounts.governor, {
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'announceConfiguration',
      args: [committee.map(one => one.operator), committee.map(one => one.pqPublicKeyHash), 7, activeFrom],
    })
    await clock.moveTo(activeFrom)
    const mining = keepMining(rpc, 1_000)
    life.add('blocks', () => mining.stop())
    configsBefore = configs()
    for (const member of MEMBERS) serviceOf(member)
    await Promise.all(MEMBERS.map(start))
  })
  after(async function () {
    await life.stop()
    if (this.test?.parent?.tests.every(test => test.isPassed())) rmSync(root, { recursive: true, force: true })
    else if (root) console.log(`      the logs are in ${root}`)
  })

  /** Stops three members, gives the others a new pack, and starts the three again. */
  async function anchorWithout(...absent: [Member, Member, Member]): Promise<void> {
    await Promise.all(absent.map(member => running(member).service.stop()))
    const sequence = anchored.length + 1
    const window = { from: JANUARY + (sequence - 1) * DAY, to: JANUARY + sequence * DAY }
    const { pack, zip } = await sealed({ feed, sequence, window })
    const present = MEMBERS.filter(member => !absent.includes(member))
    expect(await deliver(`${urls.get(present[0] ?? expect.fail())}`, zip)).to.include({ status: 202 })
    const { signers } = await eventually(`pack ${sequence}`, async () =>
      (await events.anchors()).find(({ aepId }) => aepId === pack.aepId),
    )
    expect(seats.filter((_, n) => signers & (1 << n))).to.have.members(present)
    anchored.push(pack.aepId)
    await Promise.all(absent.map(start))
  }

  /** Starts today's code on the member's folder. */
  async function upgrade(member: Member, alsoAbsent: Member): Promise<void> {
    const receipt = async () => (await fetch(`${urls.get(member)}/receipts/${anchored.at(-1)}`)).text()
    const [signed, before] = [anchored.at(-1), await receipt()]
    upgraded.add(member)
    await anchorWithout(member, alsoAbsent, 'today')
    const after = await fetch(`${urls.get(member)}/receipts/${signed}`)
    expect([after.status, await after.text()], 'its receipt of before').to.deep.equal([200, before])
  }

  async function paymentsAfter(skipped: number, count: number): Promise<string[]> {
    const settlements = await eventually('the keeper to pay', async () => {
      const all = await events.settlements()
      return all.length >= skipped + count ? all : undefined
    })
    return settlements.slice(skipped).map(({ paidAssets }) => `${paidAssets}`)
  }

  it("pays what was due, with the third release's keeper", async () => {
    expect(await paymentsAfter(1, due.length)).to.deep.equal(due)
  })

  it("anchors with the first three releases, the sixth to the eighth, and today's", () =>
    anchorWithout('v4', 'v5', 'v9'))

  it('anchors without the third, sixth and seventh release', () => anchorWithout('v3', 'v6', 'v7'))

  it('anchors without the sixth release, while the second is upgraded', () => upgrade('v2', 'v6'))

  it('anchors while the first is upgraded', () => upgrade('v1', 'v2'))

  it("anchors while the third's node is upgraded", () => upgrade('v3', 'v1'))

  it("anchors while the fourth's node is upgraded", () => upgrade('v4', 'v3'))

  it("anchors while the fifth's node is upgraded", () => upgrade('v5', 'v4'))

  it("anchors while the sixth's node is upgraded", () => upgrade('v6', 'v5'))

  it("anchors while the seventh's node is upgraded", () => upgrade('v7', 'v6'))

  it("anchors while the eighth's node is upgraded", () => upgrade('v8', 'v7'))

  it("anchors while the ninth's node is upgraded", () => upgrade('v9', 'v8'))

  it('anchors with only the upgraded operators', () => anchorWithout('today', 'v2', 'v3'))

  it('measures and pays later covers, with the upgraded observatory and keeper', async () => {
    const { windowFrom, windowTo, payouts } = later ?? expect.fail('the first release left no later covers')
    await clock.moveTo(seconds(windowTo) + DAY)
    const anchors = await eventually('the later windows', async () => {
      const found = (await events.anchors()).filter(({ from }) => from === seconds(windowFrom))
      return found.length === payouts.length ? found : undefined
    })
    await clock.moveTo(Math.max(...anchors.map(({ finalAt }) => finalAt)))
    expect(await paymentsAfter(1 + due.length, payouts.length)).to.have.members([...payouts])
  })

  it('has every pack at every operator, and no configuration was changed', async () => {
    for (const [member, url] of urls)
      for (const aepId of anchored)
        await eventually(`${member} to have ${aepId}`, async () => {
          const answer = await getJson<{ outcome: string }>(`${url}/packs/${aepId}/outcome`)
          return /^(signed|archived)$/.test(`${answer?.outcome}`) || undefined
        })
    expect(configs()).to.deep.equal(configsBefore)
  })
})
