import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { writeManifest } from '@nexus/chain/manifest'
import { encodeOpening } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, coverPoolsOf, readOpening, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { createPlanPool } from '@nexus/cover/plan/pool'
import { readPlan } from '@nexus/cover/plan/read'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { signStatement, statementPath } from '@nexus/evidence/scope/statement'
import { roleId } from '@nexus/governance/powers/roles'
import { DAY } from '@nexus/kit/time'
import { buyCover, deposit, getCover, openPool } from '@nexus/lib/actions'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Address, type Hex, keccak256, parseEther } from 'viem'
import { sendAndWait } from '../../../support/anvil.ts'
import { nexus } from '../../../support/nexus.ts'
import { staticHost } from '../../../support/static-host.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { lakeFiles, lakeTable, toZip } from '../../evidence/marketplace/fixture.ts'
import { droughtTerms, poolHelpers } from '../../lib/pool-fixtures.ts'
import { poolsOn, seller } from '../../payments/premiums/seller.ts'
import type { Case } from './cases.ts'

const { deployer, governor, operators, underwriter: insurer, sponsor: buyer } = accounts
export const [author] = accounts.depositors
const STARTS_AT = '2027-01-02T00:00:00Z'
const catalogue = loadCatalogue()

function rainTerms(dataset: string, changes: object = {}) {
  const terms = droughtTerms('2027-06-01', '2027-06-11')
  const feed = {
    ...terms.feed,
    source: { ...terms.feed.source, dataset },
    uncertainty: { value: '0.5', source: 'The gauge' },
  }
  return { ...terms, feed, minEql: 2, reportingDeadline: '2028-06-01T00:00:00Z', ...changes }
}

function planTerms() {
  const plan = {
    version: 1,
    name: 'Karnali',
    place: 'Bardiya',
    season: '06-01..06-30',
    sources: { gauge: { kind: 'gauge', title: 'Gauge', options: { value: 'level' } } },
    conditions: { high: { source: 'gauge', is: '>= 10.8' } },
    phases: [{ name: 'activation', when: 'high', budget: '1,000 USD', payees: 'people.csv' }],
  }
  const about = { year: 2027, asset: 'nxUSD', manager: insurer.address }
  const { terms } = createPlanPool(readPlan(JSON.stringify(plan), 'plan'), catalogue, about)
  return { ...terms[0]?.json, waitingSeconds: DAY }
}

const payingUnder = (x: string, below: string) =>
  rainTerms('kisumu', { formula: { rounding: 'down', knots: [{ x, below, at: '0 %', above: '0 %' }] } })

function hotDays(x: string) {
  const terms = rainTerms('kisumu')
  const { id: model, version: modelVersion } = catalogue.model('hot-days')
  const source = { ...terms.feed.source, adapter: 'temperature-csv' }
  return {
    ...terms,
    feed: { ...terms.feed, model, modelVersion, params: { atLeast: '35' }, decimals: 0, source },
    xDecimals: 0,
    formula: { rounding: 'down', knots: [{ x, below: '0 %', at: '100 %', above: '100 %' }] },
  }
}

const OFFERS: Partial<Record<Case['offer'], object>> = {
  sound: { terms: rainTerms('kisumu') },
  unread: { terms: rainTerms('village') },
  capped: { terms: rainTerms('kitui') },
  basket: { parts: ['kisumu', 'kitui'].map(name => ({ terms: rainTerms(name), limit: 1 })), combine: 'sum', limit: 2 },
  patchy: { terms: rainTerms('patchy') },
  instant: { terms: rainTerms('siaya', { waitingSeconds: 0 }) },
  brief: { terms: rainTerms('siaya', { waitingSeconds: 14 }) },
  empty: { terms: payingUnder('20 mm', '0 %') },
  negative: { terms: payingUnder('0 mm', '100 %') },
  unreachable: { terms: hotDays('11') },
  heat: { terms: hotDays('5') },
  plan: { terms: planTerms() },
  late: { terms: rainTerms('kisumu', { waitingSeconds: 200 * DAY }) },
}
const ON_SALE = ['sound', 'unread', 'capped', 'basket', 'patchy', 'instant', 'plan', 'empty', 'heat'] as const

/** A pool file. Each cover costs 5 %. */
export function poolWith(names: readonly Case['offer'][], startsAt: string) {
  const offers = names.map(name => ({ ...OFFERS[name], premiumPercent: 5, maxPercent: 100, reportDays: 30 }))
  const datasets = [...JSON.stringify(offers).matchAll(/"dataset":"(\w+)"/g)].map(([, name]) => [name, null])
  const sources = Object.fromEntries(datasets)
  return {
    version: 1 as const,
    asset: 'nxUSD',
    manager: insurer.address,
    startsAt,
    complaintBond: '0',
    offers,
    sources,
  }
}

/** Five of seven are a quorum. One operator is silent, and only four read `patchy`. */
async function publishStatements({ manifest, file }: RecordsWorld): Promise<void> {
  for (const [n, { address, privateKey }] of operators.slice(1).entries()) {
    const names = ['kisumu', 'kitui', 'siaya', 'gauge', ...(n < 4 ? ['patchy'] : [])]
    const datasets = names.map(name => ({ name, host: null, licence: 'CC0-1.0' }))
    const operator: Hex = `0x${address.slice(2).toLowerCase()}`
    const statement = {
      chainId: manifest.chainId,
      registry: manifest.registry,
      operator,
      statedAt: Math.floor(Date.now() / 1_000),
      hasObservatory: true,
      scope: { ...scopeOf({ sources: {}, chain: {} }, catalogue), datasets },
    }
    writeFileSync(file(`www/${statementPath(operator)}`), await signStatement(statement, privateKey))
  }
}

/** Two pools on a certified pack: one pays its author 2 %, and one was opened past the SDK, without that share. */
async function openPackPools(world: RecordsWorld, url: string): Promise<[Hex, Hex]> {
  const { file, manifest, rpc } = world
  writeFileSync(file('www/north.csv'), lakeTable('2027-01-01'))
  writeFileSync(file('www/lakes.zip'), toZip(lakeFiles(() => {}, url)))
  await world.act(author, 'pack', 'publish', file('www/lakes.zip'), '--uri', `${url}/lakes.zip`)
  await world.act(
    governor,
    ...'registry certify lakes@1.0.0 --cl 1 --eql 1 --expires 2027-12-31 --reason ok'.split(' '),
  )
  const design = ['gauge=north', '--season', '06-01..06-30', '--limit', '1000 USD', '--pays', '4 m: 0 %, 3 m: 100 %']
  const sale = `--year 2027 --asset nxUSD --manager ${insurer.address} --starts-at ${STARTS_AT} --complaint-bond 0`
  const env = { HOME: file(''), NEXUS_RPC: world.chain.url, NEXUS_MANIFEST: world.manifestFile }
  for (const args of [
    ['new', 'lake.json', '--pack', 'lakes@1.0.0', ...design],
    ['pool', 'lake.json', ...sale.split(' '), '--out', 'lake-pool.json'],
  ]) {
    const { status, stderr } = await nexus(['cover', ...args], { cwd: file(''), env })
    expect(status, stderr).to.equal(0)
  }
  const [{ terms }] = JSON.parse(readFileSync(file('lake-pool.json'), 'utf8')).offers
  const pool = { ...poolWith([], STARTS_AT), offers: [{ terms, premiumPercent: 5 }] }
  const { poolId } = await openPool(rpc.walletOf(insurer), {
    manifest,
    pool,
    allowUnmeasured: true,
    skipRehearsal: true,
  })
  const opened = await readOpening({ client: rpc.client, manifest }, poolId)
  const { functionName, args, poolId: unpaidId } = encodeOpening({ ...opened.terms, shares: [] })
  await rpc.send(insurer, { ...coverPoolsOf(manifest), functionName, args })
  return [poolId, tokenIdText(unpaidId)]
}

/** A network on which the contract would sell the offer of each case. */
export async function openMarket() {
  const world = await startRecords({ start: '2027-01-01T00:00:00Z' })
  const { manifest, rpc } = world
  mkdirSync(world.file('www/scopes'), { recursive: true })
  const web = await staticHost(world.file('www'))
  manifest.publicStores = [web.url]
  writeManifest(world.manifestFile, manifest)
  await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  await publishStatements(world)
  for (const { address } of [insurer, buyer, seller]) await poolsOn(rpc, world).mint(address, 1_000_000n * USD)
  for (const { address: to } of [seller, accounts.reviewer, accounts.manager])
    await sendAndWait(rpc, deployer, { to, value: parseEther('10') })

  const client = poolHelpers(world).clientFor(insurer)
  const pool = poolWith(ON_SALE, STARTS_AT)
  const { poolId } = await openPool(client, { manifest, pool, allowUnmeasured: true, skipRehearsal: true })
  const [lakePool, unpaidPool] = await openPackPools(world, web.url)
  for (const id of [poolId, lakePool, unpaidPool])
    await deposit(client, { manifest, poolId: id, assets: 100_000n * USD })
  const covers = new Map<Case['offer'], Hex>(ON_SALE.map((name, n) => [name, coverIdOf(poolId, n)]))
  covers.set('lake', coverIdOf(lakePool, 0)).set('unpaid', coverIdOf(unpaidPool, 0))
  const cover = (name: Case['offer']): Hex => covers.get(name) ?? expect.fail(`${name} is not on sale`)
  const feed = async (name: Case['offer']) => (await getCover(client, { manifest, coverId: cover(name) })).feedId

  const access = { address: manifest.accessManager, abi: accessManagerAbi } as const
  await rpc.send(deployer, { ...access, functionName: 'grantRole', args: [roleId('CAPPING'), governor.address, 0] })
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const cap = async (name: Case['offer'], maxEql: number) =>
    rpc.send(governor, { ...registry, functionName: 'capFeed', args: [await feed(name), maxEql] })
  await cap('sound', 3)
  await cap('capped', 1)
  await world.clock.moveTo(seconds('2027-01-03'))
  // A quorum has bonded 50,000.
  await buyCover(client, { manifest, coverId: cover('plan'), sumInsuredAssets: 49_950n * USD })
  await buyCover(client, { manifest, coverId: cover('lake'), sumInsuredAssets: 1_000n * USD, allowUnmeasured: true })

  async function suspendHeatModel(): Promise<void> {
    const { version } = catalogue.model('hot-days')
    await world.act(
      author,
      ...`registry propose --pack heat --model hot-days --component-version ${version}`.split(' '),
    )
    await world.act(governor, ...'registry certify hot-days --cl 1 --eql 2 --expires 2028-12-31 --reason ok'.split(' '))
    await world.act(governor, 'registry', 'suspend-urgently', 'hot-days', '--reason', 'wrong')
  }

  return {
    world,
    cover,
    feed,
    cap,
    async whileStoreFails(run: () => Promise<void>): Promise<void> {
      web.faults.isDown = true
      await run().finally(() => {
        web.faults.isDown = false
      })
    },
    /** Returns the cover of a case. A suspension is permanent, so its case comes last. */
    async arrange({ offer }: Case): Promise<Hex> {
      if (offer === 'lake')
        await world.act(governor, 'registry', 'suspend-urgently', 'lakes@1.0.0', '--reason', 'wrong')
      if (offer === 'heat') await suspendHeatModel()
      return cover(offer)
    },
    insured: (holder: Address, coverId: Hex) =>
      rpc.client.readContract({
        ...coverPoolsOf(manifest),
        functionName: 'balanceOf',
        args: [holder, BigInt(coverId)],
      }),
    stop: () => Promise.all([world.stop(), web.close()]),
  }
}
export type Market = Awaited<ReturnType<typeof openMarket>>
