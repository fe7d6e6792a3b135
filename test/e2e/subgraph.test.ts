import assert from 'node:assert/strict'
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { roleId } from '@nexus/governance/powers/roles'
import { formulaId } from '@nexus/kit/formula'
import { operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import { findPrograms } from '@nexus/practice/indexer/platform'
import { type Indexer, startIndexer } from '@nexus/practice/indexer/start'
import { accounts } from '@nexus/practice/local/accounts'
import { handOver } from '@nexus/practice/local/governance/hand-over'
import { runLayout } from '@nexus/practice/local/layout'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { directoryOf } from '../../dapp/src/chain/directory.ts'
import { openSuite } from '../../dapp/src/chain/open.ts'
import { readConfig } from '../../dapp/src/config.ts'
import { recordsOfSubgraph } from '../../dapp/src/operators/subgraph.ts'
import { readRails } from '../../dapp/src/rail/opened.ts'
import { readCommittedArtifact } from '../../scripts/build/committed-artifacts.ts'
import { deployNexus } from '../../services/lib/src/testing/deploy-nexus.ts'
import { playDistribution } from '../subgraph/distributions.ts'
import { expectedEntities } from '../subgraph/expected.ts'
import { expectedPools } from '../subgraph/expected-pools.ts'
import { playFacilities } from '../subgraph/facilities.ts'
import { fundCommons } from '../subgraph/governance/commons.ts'
import { complain } from '../subgraph/governance/complain.ts'
import { expectedCommons } from '../subgraph/governance/expected-commons.ts'
import { expectedGrievances } from '../subgraph/governance/expected-grievances.ts'
import { expectedNvm } from '../subgraph/governance/expected-nvm.ts'
import { expectedRails } from '../subgraph/governance/expected-rails.ts'
import { expectedRecords } from '../subgraph/governance/expected-records.ts'
import { expectedRounds } from '../subgraph/governance/expected-rounds.ts'
import { decide } from '../subgraph/governance/nvm.ts'
import { playPosts } from '../subgraph/governance/posts.ts'
import { liveRail } from '../subgraph/governance/rail.ts'
import { certify, credit } from '../subgraph/governance/records.ts'
import { playRounds } from '../subgraph/governance/rounds.ts'
import { playPools } from '../subgraph/pools.ts'
import type { Row } from '../subgraph/rows.ts'
import { playRuns } from '../subgraph/runs.ts'
import { FEED, RAMP, story } from '../subgraph/story.ts'
import { withFirstBonds } from '../support/first-bonds.ts'
import { deployReleased } from '../support/frozen/deployment.ts'

/** The GraphQL selection that asks for a row of the same shape. */
function selection(row: Row): string {
  return Object.entries(row)
    .map(([name, value]) => {
      const inner = Array.isArray(value) ? value[0] : value
      return inner !== null && typeof inner === 'object' ? `${name}{${selection(inner as Row)}}` : name
    })
    .join(' ')
}

/** One row with something in every field that any of them has filled: where one has null another may have an object. */
function fullest(rows: Row[]): Row {
  const full: Row = {}
  for (const row of rows)
    for (const [name, value] of Object.entries(row))
      if ((full[name] ?? null) === null || (Array.isArray(full[name]) && full[name].length === 0)) full[name] = value
  return full
}

type Expected = (client: LocalRpc['client'], manifest: Manifest) => Promise<Record<string, Row[]>>
const governance: Expected[] = [expectedNvm, expectedRails, expectedRecords, expectedCommons, expectedGrievances]
const funding: Expected[] = [expectedRounds]

const sorted = (rows: Row[]) => [...rows].sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))

describe('the subgraph beside a local chain', () => {
  let folder: string
  let chain: LocalChain
  let rpc: LocalRpc
  let manifest: Manifest
  let indexer: Indexer
  let told: Awaited<ReturnType<typeof story>>
  let facts: Awaited<ReturnType<typeof told.first>>
  let pools: Awaited<ReturnType<typeof playPools>>
  let later: () => Promise<void>
  let funded: (() => Promise<void>)[]

  async function query<T>(text: string, variables: Row = {}): Promise<T> {
    const response = await fetch(indexer.graphqlUrl, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ query: text, variables }),
    })
    const { data, errors } = (await response.json()) as { data?: T; errors?: unknown }
    assert.equal(errors, undefined, `${text}: ${JSON.stringify(errors)}`)
    return data as T
  }

  async function start(): Promise<void> {
    const outcome = await startIndexer({ rpcUrl: chain.url, manifest, dataDir: path.join(folder, 'indexer') })
    assert.equal(outcome.kind, 'started')
    indexer = outcome as Indexer
  }

  /** Everything there is, of every kind, field by field. */
  async function assertEqualToChain({ everyKind = true, of = [expectedEntities] as Expected[] } = {}): Promise<void> {
    await indexer.syncedTo(Number(await rpc.client.getBlockNumber()))
    const expected = await Promise.all(of.map(each => each(rpc.client, manifest)))
    for (const [kind, rows] of expected.flatMap(Object.entries<Row[]>)) {
      if (everyKind) assert.notEqual(rows.length, 0, `the story has no ${kind}`)
      const full = fullest(rows)
      const found = await query<Record<string, Row[]>>(`{${kind}(first:1000){${selection(full) || 'id'}}}`)
      // graph-node leaves out an entity that is asked for without its fields, as one is that no row has yet
      const nothing = Object.fromEntries(Object.keys(full).map(name => [name, null]))
      const answered = (found[kind] ?? []).map(row => ({ ...nothing, ...row }))
      assert.deepEqual(sorted(answered), sorted(rows), kind)
    }
  }

  before(async function () {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-subgraph-'))
    chmodSync(folder, 0o711) // where tests run as root, PostgreSQL runs as somebody else
    const programs = findPrograms({ platform: process.platform, arch: process.arch, uid: process.getuid?.() }, folder)
    if (programs.kind === 'unavailable') {
      console.log(`skipped: ${programs.reason}`)
      this.skip()
    }
    chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
    rpc = localRpc(chain.url)
    manifest = await withFirstBonds(rpc, await deployReleased(chain.url, rpc, runLayout(folder)))
    told = await story(rpc, manifest, readCommittedArtifact('BlacklistToken'))
    facts = await told.first()
    await start()
  })

  after(async () => {
    await indexer?.stop()
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('has every entity as the contracts have it, read from the beginning', async () => {
    assert.equal(indexer.resumed, false)
    await assertEqualToChain({ everyKind: false }) // nothing is paused yet
  })

  it('follows what happens while it runs', async () => {
    await told.second(facts)
    await playDistribution(rpc, manifest, told)
    await assertEqualToChain()
  })

  it('follows pools with fixed offers', async () => {
    pools = await playPools(rpc, manifest, told)
    await assertEqualToChain({ of: [expectedEntities, expectedPools] })
  })

  it('goes on where it stopped', async () => {
    await indexer.stop()
    await start()
    assert.equal(indexer.resumed, true)
    await assertEqualToChain()
  })

  it('follows a hold on a committee, and a proof against it', async () => {
    const { deployer, governor } = accounts
    const access = { address: manifest.accessManager, abi: accessManagerAbi }
    const asBonds = (functionName: string, ...args: unknown[]) =>
      rpc.send(governor, { address: manifest.registry, abi: evidenceRegistryAbi, functionName, args })
    await rpc.send(deployer, { ...access, functionName: 'grantRole', args: [roleId('COMMITTEE'), governor.address, 0] })
    const lie = await told.anchorAgain('before the hold')
    await asBonds('holdCommittee', 3, governor.address)
    await told.anchorAgain('during the hold')
    await assertEqualToChain()
    await asBonds('liftHold', 3, governor.address)
    await asBonds('markFalse', lie)
    await told.clock.moveBy(60)
    await assertEqualToChain()
  })

  it('has who decides, and what was decided, as the contracts have it', async () => {
    const layout = runLayout(folder)
    const world = { rpc, manifest, clock: told.clock }
    await credit(world)
    const terms = { formulaId: formulaId(RAMP), feedId: FEED, termsHash: facts.whole }
    const { model } = await certify(world, terms)
    await liveRail(world, { model, aepId: facts.right })
    const commons = await fundCommons(world, { feedId: FEED, aepId: facts.right })
    const rounds = await playRounds(world)
    funded = [rounds.payOut, await playPosts(world, rounds)]
    await complain(world, { policyId: 1n, model, aepId: facts.right, anchor: told.anchorAgain })
    await handOver({ rpc, manifest: { ...manifest, commons }, layout, clock: told.clock })
    const handedOver = readManifest(layout.manifest)
    const { further } = await decide({ ...world, manifest: handedOver }, told.anchorAgain)
    later = further

    await indexer.stop()
    manifest = handedOver
    await start()
    await assertEqualToChain({ of: [expectedEntities, ...governance] })
  })

  it('follows what is decided while it runs', async () => {
    await later()
    await assertEqualToChain({ of: [expectedEntities, ...governance] })
  })

  it('has the rounds as the contracts have them', async () => {
    await assertEqualToChain({ everyKind: false, of: funding }) // what is paid and concluded comes next
  })

  it('gives the web pages the same rounds, rails and operators as the chain', async () => {
    const config = readConfig({ rpcUrls: [chain.url], manifest })
    const byChain = await openSuite(config)
    const byBoth = await openSuite({ ...config, subgraph: indexer.graphqlUrl })
    const rounds = (await directoryOf(byChain).rounds({ limit: 5 })).rows
    const rails = await readRails(byChain)
    const operators = await operatorRecords(byChain)
    for (const list of [rounds, rails, operators]) assert.notEqual(list.length, 0)
    assert.deepEqual((await directoryOf(byBoth).rounds({ limit: 5 })).rows, rounds)
    assert.deepEqual(await readRails(byBoth), rails)
    assert.deepEqual(await recordsOfSubgraph(byBoth), operators)
    const withoutAnswer = await openSuite({ ...config, subgraph: `${indexer.graphqlUrl}/nothing` })
    assert.equal(await recordsOfSubgraph(withoutAnswer), null)
  })

  it('follows the rounds to their end while it runs', async () => {
    for (const next of funded) await next()
    await assertEqualToChain({ of: [expectedEntities, ...funding] })
  })

  it('answers its example queries', async () => {
    const page = readFileSync('subgraph/README.md', 'utf8')
    const queries = [...page.matchAll(/```graphql\n(.*?)```/gs)].map(([, text]) => text ?? '')
    queries.push(...(readFileSync('subgraph/examples.graphql', 'utf8').match(/^query .*?^}/gms) ?? []))
    assert.equal(queries.length, 7)
    const mayBeEmpty = ['disputes', 'operatorOffences']
    const answers: Record<string, unknown> = {}
    for (const text of queries) {
      // decisions that are ready: now; evidence that is open: at the beginning, when all of it was
      const now = text.startsWith('query Decisions') ? String(await told.clock.nowSeconds()) : '0'
      const answer = await query<Record<string, unknown>>(text, { now })
      for (const [field, rows] of Object.entries(answer))
        if (Array.isArray(rows) && !mayBeEmpty.includes(field)) assert.notEqual(rows.length, 0, field)
      Object.assign(answers, answer)
    }
    assert.equal((answers['rounds'] as Row[]).length, 1)
    assert.equal((answers['grievanceCase'] as Row)['state'], 'CLOSED')
  })

  it('follows pools with fixed offers until their last cover is closed', async () => {
    await pools.toTheEnd()
    await assertEqualToChain({ of: [expectedPools] })
  })

  it('follows a facility into its second season', async () => {
    const expected = await playFacilities(rpc, manifest, told)
    await assertEqualToChain({ of: [async () => expected] })
  })

  it('has groups and payout runs, on a new network with covers alone', async () => {
    await indexer.stop()
    manifest = (await deployNexus(rpc.walletOf(accounts.deployer), { systems: ['covers'] })).manifest
    const expected = await playRuns(rpc, manifest)
    await start()
    await assertEqualToChain({ of: [async () => expected] })
  })
})
