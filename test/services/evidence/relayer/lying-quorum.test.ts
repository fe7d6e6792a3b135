import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { anchorStateOf } from '@nexus/chain/states'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { disputesSchema, readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { roleId } from '@nexus/governance/powers/roles'
import { unpackHeader } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import {
  configureRelayers,
  fastObservatory,
  localChain,
  localPolling,
  prepareOperators,
} from '@nexus/practice/local/operators'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, keccak256, toHex, zeroHash } from 'viem'
import { until } from '../../../support/process.ts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { catalogue } from './support/parts.ts'
import { type Network, sellVillageCover, startNetwork } from './support/village.ts'

const { governor, sponsor: holder, operators } = accounts
const [LIARS, HONEST, NEWCOMERS] = [[0, 1, 2], 3, [4, 5, 6]]
const [WRONG_MM, TRUE_MM] = ['3.1', '31.5']
const WITHIN_MS = 900_000

interface Service {
  stop(): Promise<void>
}

describe('real relayers of which three of four lie (long)', () => {
  let network: Network
  let village: Awaited<ReturnType<typeof sellVillageCover>>
  let pqKeys: Hex[]
  let ports: number[]
  const running = new Set<Service>()
  const registry = () => ({ address: network.manifest.registry, abi: evidenceRegistryAbi }) as const
  const bonds = () => ({ address: network.manifest.operatorBonds ?? '0x', abi: evidenceBondsAbi }) as const
  const token = () => ({ address: network.actions.asset, abi: testStablecoinAbi }) as const
  const waitFor = <T>(what: string, read: () => Promise<T | undefined>) =>
    until(read, { what, withinMs: WITHIN_MS, everyMs: 200 })
  const readState = async (aepId: Hex) =>
    anchorStateOf(await network.rpc.client.readContract({ ...registry(), functionName: 'stateOf', args: [aepId] }))

  function keep(service: Service): Service {
    running.add(service)
    return service
  }
  const stop = (services: Iterable<Service>) => Promise.all([...services].map(one => running.delete(one) && one.stop()))

  async function listAnchors() {
    const events = await network.rpc.client.getContractEvents({
      ...registry(),
      eventName: 'AepAnchored',
      fromBlock: 0n,
      strict: true,
    })
    return events.map(({ args }) => ({ ...args, ...unpackHeader(args.header) }))
  }

  /** Bonds and announces four operators, and moves to when they are in force. */
  async function appoint(seats: readonly number[], nonce: bigint): Promise<void> {
    const { rpc, clock } = network
    const members = operators.filter((_, n) => seats.includes(n))
    const committee = [
      members.map(({ address }) => address),
      pqKeys.filter((_, n) => seats.includes(n)),
      3,
      nonce,
    ] as const
    const id = await rpc.client.readContract({ ...bonds(), functionName: 'committeeIdOf', args: committee })
    const assets = 4n * (await rpc.client.readContract({ ...bonds(), functionName: 'bondAssets' }))
    await rpc.send(governor, { ...token(), functionName: 'mint', args: [governor.address, assets] })
    await rpc.send(governor, { ...token(), functionName: 'approve', args: [bonds().address, assets] })
    for (const { address } of members)
      await rpc.send(governor, { ...bonds(), functionName: 'post', args: [id, address] })
    const activeFrom = (await clock.nowSeconds()) + 7 * DAY
    await rpc.send(governor, { ...bonds(), functionName: 'announce', args: [...committee, activeFrom] })
    await clock.moveTo(activeFrom)
  }

  function writeGauge(seat: number, rain: string) {
    const file = path.join(network.layout.operator(seat).folder, 'rain.csv')
    writeFileSync(file, village.table(rain))
    return {
      'village-rain': { kind: 'pinned', path: file, url: 'https://gauge.example/', licence: 'CC0-1.0' },
    } as const
  }

  async function runRelayer(seat: number, rain: string): Promise<Service> {
    const config = readRelayerConfig(network.layout.operator(seat).config)
    const disputes = disputesSchema.parse({ checkMs: 500 })
    return keep(await startRelayer({ ...config, sources: writeGauge(seat, rain), disputes }, { log }))
  }

  async function runObservatory(seat: number, rain: string, seats: readonly number[]): Promise<Service> {
    const { chain, manifest, layout } = network
    const file = path.join(layout.operator(seat).folder, 'observatory.json')
    const settings = {
      ...fastObservatory,
      chain: {
        ...localChain(chain.url, manifest.chainId),
        registry: manifest.registry,
        coverPools: village.pools.contract.address,
      },
      listen: { port: 0 },
      relayers: seats.map(n => `http://127.0.0.1:${ports[n]}`),
      sources: writeGauge(seat, rain),
      storeDir: 'observed',
      databaseFile: 'observed.db',
    }
    writeFileSync(file, JSON.stringify(settings))
    return keep(await startObservatory(readObservatoryConfig(file), { log }))
  }

  async function runKeeper(): Promise<Service> {
    const { keystore, passphrase, folder } = network.layout.keeper
    mkdirSync(folder, { recursive: true })
    await writeKeystore(accounts.keeper, keystore, passphrase)
    const settings = configurationOf({
      rpcUrls: [network.chain.url],
      manifest: network.manifest,
      port: 0,
      relayers: [],
    })
    const config = keeperSchema.parse({
      ...settings,
      chain: { ...settings.chain, ...localPolling },
      account: { keystoreFile: keystore, passphraseFile: passphrase },
      drandUrls: [],
      databaseFile: path.join(folder, 'keeper.db'),
    })
    return keep(await startKeeper(config, { log }))
  }

  before(async () => {
    network = await startNetwork()
    const { layout, chain, manifest } = network
    pqKeys = await prepareOperators(layout)
    ports = await freePorts(operators.length)
    configureRelayers({ layout, catalogue, datasets: [] }, { rpcUrl: chain.url, manifest, ports })
    await appoint([...LIARS, HONEST], 1n)
    village = await sellVillageCover(network)
  })
  after(async () => {
    await stop(running)
    await network?.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  it('pay the holder the true amount, after one dispute and one decision', async () => {
    const { rpc, clock, manifest } = network
    const honest = operators[HONEST]?.address ?? '0x'
    const readBalance = (account: Hex) =>
      rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [account] })
    const disputes = { address: manifest.disputeBond ?? '0x', abi: disputeBondAbi } as const
    const bond = await rpc.client.readContract({ ...disputes, functionName: 'bondAssets' })
    await rpc.send(governor, { ...token(), functionName: 'mint', args: [honest, bond] })

    // The honest operator sees no pack: only the anchor.
    const liars = await Promise.all(LIARS.map(seat => runRelayer(seat, WRONG_MM)))
    liars.push(await runObservatory(0, WRONG_MM, LIARS))
    const lie = await waitFor('the lie', async () => (await listAnchors())[0])
    expect(lie.value).to.equal(31n)
    await stop(liars)
    await runRelayer(HONEST, TRUE_MM)
    await waitFor('the dispute', async () => (await readState(lie.aepId)) === 'disputed' || undefined)

    // It has no second bond. They anchor the next day, and then a copy with the highest sequence that the registry takes.
    const [nextDay, copy] = [keccak256(toHex('next day')), keccak256(toHex('copy'))]
    const signing = { members: operators.slice(0, 4), signing: 3 }
    await anchorReport(
      network,
      { ...lie, aepRoot: nextDay, from: lie.to, to: lie.to + DAY, value: 0n, sequence: 2 },
      signing,
    )
    await anchorReport(network, { ...lie, aepRoot: copy, sequence: await clock.nowSeconds() }, signing)
    await runKeeper()
    await clock.moveBy(10 * DAY)
    expect([await readState(nextDay), await readState(copy)]).to.deep.equal(['final', 'anchored'])

    await rpc.send(governor, { ...registry(), functionName: 'rule', args: [lie.aepId, false, zeroHash] })
    await rpc.send(governor, { ...bonds(), functionName: 'declareCulpable', args: [lie.aepId, zeroHash] })
    expect(await readState(copy)).to.equal('void')
    await waitFor('its bond to return', async () => (await readBalance(honest)) >= bond || undefined)

    await appoint([HONEST, ...NEWCOMERS], 2n)
    await Promise.all(NEWCOMERS.map(seat => runRelayer(seat, TRUE_MM)))
    await runObservatory(HONEST, TRUE_MM, [HONEST, ...NEWCOMERS])
    const truth = await waitFor('the true reading', async () => (await listAnchors())[3])
    expect([truth.value, truth.configVersion, await readBalance(holder.address)]).to.deep.equal([315n, 2, 0n])
    await clock.moveTo(truth.finalAt)
    await village.pools.paidTo(village.coverId, holder.address, WITHIN_MS)
    expect(await readBalance(holder.address), '200,000 × (60 − 31.5) / 60').to.equal(95_000_000_000n)
    expect(await listAnchors(), 'it is measured again once').to.have.length(4)
  })

  it('measure a window again whose final pack is found false, although its cover has closed', async () => {
    const aepId = (await listAnchors())[3]?.aepId
    // The governor stands in for a drawn panel.
    const access = { address: network.manifest.accessManager, abi: accessManagerAbi }
    await network.rpc.send(accounts.deployer, {
      ...access,
      functionName: 'grantRole',
      args: [roleId('GRIEVANCE_CASES'), governor.address, 0],
    })
    await network.rpc.send(governor, { ...bonds(), functionName: 'declareFalse', args: [aepId, zeroHash] })
    await appoint([HONEST, ...NEWCOMERS], 3n)
    const again = await waitFor('the new reading', async () => (await listAnchors())[4])
    expect(again).to.include({ from: village.from, configVersion: 3 })
  })
})
