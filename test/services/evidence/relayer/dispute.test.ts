import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { DisputeDeps } from '@nexus/evidence/relayer/dispute'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { roles } from '@nexus/governance/powers/roles'
import type { Hex } from '@nexus/kit/canonical'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { openCalls } from '@nexus/runtime/sender/calls'
import { createSender } from '@nexus/runtime/sender/sender'
import { chainSchema, transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { keccak256, stringToHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { createDisputes } from './support/disputes.ts'
import { compute, obtain, sealed, WINDOW } from './support/parts.ts'

const DAY = 86_400
const BOND = 500_000_000n
const { operators, governor, deployer, sponsor } = accounts
/** It did not sign: five of seven are enough. */
const honest = operators.at(-1) as Account
const me = honest.address.toLowerCase() as Hex

describe('a relayer that disputes false evidence (long)', () => {
  let w: RecordsWorld
  let database: Store
  let contract: Hex
  let sync: () => Promise<unknown>
  let pass: () => Promise<void>
  let token: { address: Hex; abi: typeof testStablecoinAbi }
  let nowMs = 0
  let deps: DisputeDeps
  let disputes: ReturnType<typeof createDisputes>
  const said = async () => (await sealed()).pack.report
  const named = (name: string): Hex => keccak256(stringToHex(name))
  const stateOf = (aepId: Hex) =>
    w.rpc.client.readContract({
      address: w.manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'stateOf',
      args: [aepId],
    })
  const balance = () => w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [honest.address] })

  before(async () => {
    w = await startRecords({ start: '2018-01-01T00:00:00Z' })
    token = { address: Object.values(w.manifest.assets)[0] as Hex, abi: testStablecoinAbi }
    await suite(w.rpc, w.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await w.clock.moveTo(WINDOW.to + DAY)
    const hash = await w.rpc.walletOf(deployer).deployContract({
      abi: disputeBondAbi,
      bytecode: ownArtifact('DisputeBond').bytecode as Hex,
      args: [w.manifest.registry, token.address, BOND, sponsor.address],
    })
    contract = (await w.rpc.client.waitForTransactionReceipt({ hash })).contractAddress as Hex
    await w.rpc.send(deployer, {
      address: w.manifest.accessManager,
      abi: accessManagerAbi,
      functionName: 'grantRole',
      args: [roles.find(({ name }) => name === 'DISPUTER')?.id, contract, 0],
    })

    database = openStore(':memory:', migrations)
    const clock = { nowMs: () => nowMs, sleep: async () => {} } as never
    const config = chainSchema.parse({ chainId: 31337, rpcUrls: [w.chain.url], confirmations: 1 })
    const chain = connectChain(config)
    const registry = createRegistry(chain, database, { address: w.manifest.registry, fromBlock: 0 })
    const sender = createSender({
      chain,
      account: privateKeyToAccount(honest.privateKey),
      calls: openCalls(database),
      clock,
      log: silentLog,
      config: transactionsSchema.parse({}),
      errors: [...evidenceRegistryAbi, ...disputeBondAbi],
    })
    const { pack } = await sealed()
    deps = {
      clock,
      log: silentLog,
      chain,
      database,
      store: { files: aepId => (aepId === pack.aepId ? new Map(pack.files) : undefined) },
      registry,
      sender,
      readings: createOwnReadings({ clock, obtain, compute }),
      operator: me,
      contract,
      maxOpen: 1,
      confirmMs: 0,
      isOurs: () => true,
    }
    disputes = createDisputes(deps)
    openState(database).addReceived(pack.report, 0)
    sync = registry.sync
    pass = async () => {
      nowMs += 60_000
      await registry.sync()
      await disputes()
      for (let n = 0; n < 3; n++) await sender.step()
    }
  })
  after(async () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    database?.close()
    await w?.stop()
  })

  it('leaves true evidence alone', async () => {
    const report = await said()
    await anchorReport(w, report, { signing: 5 })
    await w.rpc.send(honest, { ...token, functionName: 'mint', args: [honest.address, 2n * BOND] })
    for (let n = 0; n < 3; n++) await pass()
    expect(await stateOf(report.aepRoot)).to.equal(1)
  })

  it('disputes a value that its own source contradicts, although the liars show nobody their pack', async () => {
    const report = await said()
    const aepRoot = named('hidden')
    await anchorReport(w, { ...report, value: report.value - 6n, aepRoot, sequence: 2 }, { signing: 5 })
    const before = await balance()
    // One look through an endpoint that has the event, and not yet the state.
    const { client } = deps.chain
    const { getBlock } = client
    const blockNumber = (await client.getBlockNumber()) - 1n
    await sync()
    Object.assign(client, { getBlock: () => getBlock({ blockNumber }) })
    await disputes()
    Object.assign(client, { getBlock })
    for (let n = 0; n < 3; n++) await pass()
    expect([await stateOf(aepRoot), before - (await balance())]).to.deep.equal([2, BOND])
  })

  it('puts no more bonds at stake than it may, and takes them back after the ruling', async () => {
    const report = await said()
    const second = named('second')
    await anchorReport(w, { ...report, value: 1n, aepRoot: second, sequence: 3 }, { signing: 5 })
    for (let n = 0; n < 3; n++) await pass()
    expect(await stateOf(second), 'one is open already').to.equal(1)
    await w.rpc.send(governor, {
      address: w.manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'rule',
      args: [named('hidden'), false, zeroHash],
    })
    const before = await balance()
    for (let n = 0; n < 4; n++) await pass()
    expect(await stateOf(second)).to.equal(2)
    expect(await balance(), 'one bond came back, another one left').to.equal(before)
  })

  it('holds the dispute of a stranger, which would end before anybody can rule', async () => {
    const report = await said()
    const third = named('third')
    await anchorReport(w, { ...report, value: 2n, aepRoot: third, sequence: 4 }, { signing: 5 })
    // a friend of the liars is quicker
    await w.rpc.send(sponsor, { ...token, functionName: 'mint', args: [sponsor.address, BOND] })
    await w.rpc.send(sponsor, { ...token, functionName: 'approve', args: [contract, BOND] })
    const bond = { address: contract, abi: disputeBondAbi } as const
    await w.rpc.send(sponsor, { ...bond, functionName: 'dispute', args: [third, zeroHash] })
    const isBrief = () => w.rpc.client.readContract({ ...bond, functionName: 'isBrief', args: [third] })
    expect(await isBrief()).to.equal(true)
    const before = await balance()
    for (let n = 0; n < 3; n++) await pass()
    expect([await isBrief(), await stateOf(third), await balance()]).to.deep.equal([false, 2, before])
  })

  it('goes on disputing while the bond of a dispute without a ruling is kept', async () => {
    const bond = { address: contract, abi: disputeBondAbi } as const
    await w.rpc.send(sponsor, { ...bond, functionName: 'addOperatorBonds', args: [w.manifest.operatorBonds] })
    await w.clock.moveBy(18 * DAY) // the extended dispute holds the whole window
    const report = await said()
    const fourth = named('fourth')
    await anchorReport(w, { ...report, value: 3n, aepRoot: fourth, sequence: 5 }, { signing: 5 })
    for (let n = 0; n < 3; n++) await pass()
    const disputer = await w.rpc.client.readContract({ ...bond, functionName: 'disputerOf', args: [named('second')] })
    expect([disputer, await stateOf(fourth)]).to.deep.equal([honest.address, 2])
  })

  it("disputes a plan's 1 before its day is over, once the gauge shows that the rule had not held", async () => {
    const catalogue = loadCatalogue()
    const feed = feedSpecFor({
      catalogue,
      model: 'plan',
      adapter: 'plan',
      dataset: 'gauge',
      datasetVersion: '1',
      uncertainty: null,
      params: {
        rule: 'high',
        everyMinutes: 30,
        'high.source': 'gauge',
        'high.operation': 'most',
        'high.by': 'value',
        'high.is': '>= 10',
      },
      options: { 'gauge.kind': 'gauge', 'gauge.value': 'level', 'gauge.step': 'irregular' },
    })
    const to = WINDOW.to + 20 * DAY
    await w.clock.moveTo(to + 9 * 3_600 + 600)
    const lie = named('early')
    await anchorReport(
      w,
      { ...(await said()), from: to - DAY, to, value: 1n, aepRoot: lie, sequence: 6 },
      { signing: 5 },
    )
    await w.rpc.send(honest, { ...token, functionName: 'mint', args: [honest.address, BOND] })
    let hours = [-12, 8]
    const gauge = async () => {
      const text = `time,level\n${hours.map(hour => `${new Date((to + hour * 3_600) * 1000).toISOString()},2\n`).join('')}`
      const about = { url: 'https://gauge.example/', licence: 'CC0-1.0', retrievedAt: '2018-03-01T00:00:00Z' }
      return [{ ...about, name: 'gauge.txt', bytes: new TextEncoder().encode(text), obtained: 'own-fetch' as const }]
    }
    const readings = createOwnReadings({
      clock: deps.clock,
      obtain: gauge,
      compute: (_, window, inputs) => computeIndex({ catalogue, feed, window, inputs }),
    })
    disputes = createDisputes({ ...deps, readings, maxOpen: 9 })
    for (let n = 0; n < 2; n++) await pass()
    expect(await stateOf(lie), 'the level at nine is not known yet').to.equal(1)
    hours = [-12, 8, 9]
    for (let n = 0; n < 3; n++) await pass()
    expect(await stateOf(lie)).to.equal(2)
  })
})
