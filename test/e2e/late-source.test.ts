import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { JobReport } from '@nexus/evidence/observatory/observatory'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { type ChainEvents, chainEvents } from '@nexus/practice/local/events'
import { writeKeystore } from '@nexus/practice/local/keys'
import { runLayout } from '@nexus/practice/local/layout'
import { prepareOperators } from '@nexus/practice/local/operators'
import { choosePorts } from '@nexus/practice/local/ports'
import { localRpc } from '@nexus/practice/local/rpc'
import { type Cover, USD } from '@nexus/practice/local/scenario'
import { chainProcess, configureStack, type Stack } from '@nexus/practice/local/stack'
import { type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { type ChainClock, chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { deployReleased } from '../support/frozen/deployment.ts'
import { suite as makeSuite, type Suite } from '../support/frozen/suite.ts'
import { until, WITHIN_MS } from '../support/process.ts'
import type { Quake } from '../support/sandbox/quake-service.ts'
import { startQuakeService } from '../support/sandbox/quake-service.ts'
import { change, readOver } from './support/configurations.ts'
import { FAULTS, goThrough } from './support/faults.ts'
import { keepMining, takeBack } from './support/reorganise.ts'

const HOUR = 3_600
const at = (time: string) => Date.parse(time) / 1000
const END = at('2012-02-01T00:00:00Z')

/** Three covers of January 2012, each on a place of its own; full cover from M 6.00 within 100 km. */
const places = {
  late: { lat: '10', lon: '10' },
  revised: { lat: '20', lon: '20' },
  quiet: { lat: '30', lon: '30' },
} as const
type Name = keyof typeof places
const names = Object.keys(places) as Name[] // as written above

const quakes: Quake[] = [
  {
    // Five minutes before the end; known ten minutes after it; looked at by a person on the second day.
    ...{ id: 'us2012late', at: END - 300, lat: 10.2, lon: 10.2, depthKm: 12 },
    reports: [
      { afterSeconds: 900, magnitude: 7.1, status: 'automatic' },
      { afterSeconds: 40 * HOUR, magnitude: 7, status: 'reviewed' },
    ],
  },
  {
    // The machines said 6.3; a person found 5.8.
    ...{ id: 'us2012revised', at: END - 6 * HOUR, lat: 20.1, lon: 20.1, depthKm: 30 },
    reports: [
      { afterSeconds: 600, magnitude: 6.3, status: 'automatic' },
      { afterSeconds: 44 * HOUR, magnitude: 5.8, status: 'reviewed' },
    ],
  },
]

describe('covers on a source that is late, unreviewed and revised, over an endpoint with faults and a chain that reorganises', () => {
  let root: string
  let stack: Stack
  let suite: Suite
  let clock: ChainClock
  let events: ChainEvents
  let service: Awaited<ReturnType<typeof startQuakeService>>
  let endpoint: FaultyEndpoint
  let faults: ReturnType<typeof goThrough>
  let mining: ReturnType<typeof keepMining>
  /** Reorganises the chain: the block of this transaction and all after it are gone. */
  let takeBackFrom: (txHash: Hex) => Promise<void>
  const policies = new Map<Name, bigint>()

  const catalogue = loadCatalogue()
  const coverOf = (name: Name): Cover => {
    const feed = feedSpecOfDataset(catalogue, 'usgs-comcat', 'quake-max-magnitude', {
      ...places[name],
      radiusKm: '100',
    })
    const all = `${10n ** 18n}`
    return {
      ...{ name, sourceName: 'USGS', feed, feedId: feedIdOf(feed), from: '2012-01-01', to: '2012-02-01' },
      ...{ coverAssets: 10_000n * USD, premiumAssets: 500n * USD, boundAt: '2011-12-10', waitingDays: 7 },
      ...{ trigger: '≥ M 6.00', unit: 'M', knots: [{ x: '600', below: '0', at: all, above: all }] },
      expected: { value: '', eql: 3 },
      expectedPaid: 0n,
    }
  }

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-late-source-'))
    const layout = runLayout(root)
    const ports = await choosePorts(layout)
    const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
    await chain.start()
    const rpc = localRpc(rpcUrl)
    const manifest = await deployReleased(rpcUrl, rpc, layout)
    ;[suite, clock, events] = [makeSuite(rpc, manifest), chainClock(rpc.request), chainEvents(rpc, manifest)]
    service = await startQuakeService({ quakes, now: clock.nowSeconds, busyEvery: 7 })
    endpoint = await startFaultyEndpoint(passOnTo(rpcUrl))
    await writeKeystore(accounts.keeper, layout.keeper.keystore, layout.keeper.passphrase)
    await suite.announceCommittee(await prepareOperators(layout))
    await clock.moveBy(61)
    stack = configureStack({ layout, catalogue, readings: [] }, { rpcUrl, chain, manifest, ports })
    const window = { from: '2012-01-01T00:00:00Z', to: '2012-02-01T00:00:00Z' }
    const sources = { 'usgs-comcat': { kind: 'http', baseUrl: service.url, licence: 'public-domain' } }
    const jobs = names.map(name => ({ name, feed: coverOf(name).feed, window }))
    readOver(endpoint.url, layout)
    change(layout.observatory.config, config => ({ ...config, sources, jobs }))
    for (const index of accounts.operators.keys())
      change(layout.operator(index).config, config => ({ ...config, sources }))
    await suite.deposit(accounts.depositors[0], 100_000n * USD)
    await clock.moveTo(at('2011-12-10T00:00:00Z'))
    for (const name of names) policies.set(name, await suite.bind(coverOf(name), accounts.holders[0]))
    await Promise.all([...stack.relayers, stack.observatory, stack.keeper].map(each => each.start()))
    faults = goThrough(endpoint, FAULTS, 1_000)
    mining = keepMining(rpc, 250)
    takeBackFrom = async hash =>
      takeBack(chain, layout.journal, (await rpc.client.getTransactionReceipt({ hash })).blockNumber)
  })
  after(async () => {
    faults?.end()
    mining?.stop()
    await stack?.stop()
    await Promise.all([service?.close(), endpoint?.close()])
    rmSync(root, { recursive: true, force: true })
  })

  /** Waits until the observatory says of a reading that it waits for this. */
  const waitsFor = (name: Name, reason: string) =>
    until(
      async () => {
        const response = await fetch(`${stack.observatoryUrl}/jobs`)
        const { jobs } = (await response.json()) as { jobs: JobReport[] }
        return jobs.find(job => job.name === name)?.waitingFor?.find(each => each.includes(reason))
      },
      { what: `"${name}" to wait: ${reason}`, withinMs: WITHIN_MS },
    )
  const anchored = async () =>
    (await events.anchors()).map(({ feedId, value, eql }) => ({
      name: names.find(name => coverOf(name).feedId === feedId),
      value,
      eql,
    }))

  it('anchors nothing while the source can still add events to the window', async () => {
    await clock.moveTo(END + 60)
    for (const name of names) await waitsFor(name, 'can still add to this window until 2012-02-02T00:00:00Z')
    expect(await anchored()).to.deep.equal([])
  })

  it('anchors what is settled, and waits where a person has not looked at an event yet', async () => {
    await clock.moveTo(END + 25 * HOUR)
    await waitsFor('late', 'us2012late')
    await waitsFor('revised', 'us2012revised')
    const { txHash } = await events.anchorOf(coverOf('quiet').feedId, WITHIN_MS)
    await takeBackFrom(txHash)
    await events.anchorOf(coverOf('quiet').feedId, WITHIN_MS)
    expect(await anchored()).to.deep.equal([{ name: 'quiet', value: 0n, eql: 3 }])
    // After a look at which the source was busy, the page says that instead, until the next look.
    await until(
      async () => {
        const page = await (await fetch(stack.observatoryUrl)).text()
        return (page.includes('Anchored') && page.includes('us2012late')) || undefined
      },
      { what: 'the page of readings to show the anchor, and the event that is waited for', withinMs: WITHIN_MS },
    )
  })

  it('pays every due cover once, on what the source says in the end, though the endpoint had every fault', async () => {
    await clock.moveTo(END + 41 * HOUR)
    await Promise.all((['late', 'revised'] as const).map(name => events.anchorOf(coverOf(name).feedId, WITHIN_MS)))
    expect(await anchored()).to.have.deep.members([
      { name: 'quiet', value: 0n, eql: 3 },
      { name: 'late', value: 700n, eql: 3 },
      { name: 'revised', value: 580n, eql: 3 },
    ])
    endpoint.forgetsNext = 1
    await clock.moveTo(Math.max(...(await events.anchors()).map(({ finalAt }) => finalAt)))
    const settled = async () => (await events.settlements()).find(({ policyId }) => policyId === policies.get('late'))
    const { txHash } = await until(settled, { what: 'the first payout', withinMs: WITHIN_MS })
    await takeBackFrom(txHash)
    for (const id of policies.values()) await events.closingOf(id, WITHIN_MS)
    const paid = (await events.settlements()).map(({ policyId, paidAssets }) => ({ policyId, paidAssets }))
    expect(paid).to.have.deep.members([
      { policyId: policies.get('late'), paidAssets: 10_000n * USD },
      { policyId: policies.get('revised'), paidAssets: 0n },
      { policyId: policies.get('quiet'), paidAssets: 0n },
    ])
    expect(endpoint.forgetsNext, 'a transaction was lost and replaced').to.equal(0)
    await faults.reached(FAULTS.length)
    expect(await anchored(), 'nothing twice').to.have.length(names.length)
  })
})
