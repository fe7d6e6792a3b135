import { createPublicKey } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readManifest } from '@nexus/chain/manifest'
import type { ObservatoryConfig } from '@nexus/evidence/observatory/config'
import { observatorySchema } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { completeFeed } from '@nexus/evidence/packs/feed-file'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { prepareOperators } from '@nexus/practice/local/operators'
import { localRpc } from '@nexus/practice/local/rpc'
import { suite } from '@nexus/practice/local/suite'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { currentCommittees } from '@nexus/staking/committee/committees'
import { expect } from 'chai'
import { erc20Abi } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { readerOf } from '../support/deploy-page.ts'
import { startLocalSuite } from '../support/deployed-chain.ts'
import { appointOperators, deployContracts, sellFirstCover, TODAY } from '../support/first-cover.ts'
import { nexus } from '../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../support/plain-node.ts'
import { eventually } from '../support/process.ts'

const HOUR = 3_600
const DAY = 24 * HOUR
const ETHER = '0x8ac7230489e80000'

describe('one measurement on two chains', () => {
  let folder: string
  const nodes: PlainNode[] = []
  const running: { stop(): Promise<unknown> }[] = []
  let reader: ReturnType<typeof readerOf> | undefined
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-two-chains-'))
  })
  after(async () => {
    for (const node of nodes) node.resume()
    await Promise.all(running.map(one => one.stop()))
    await reader?.stop()
    await Promise.all(nodes.map(node => node.stop()))
    await rm(folder, { recursive: true, force: true })
  })
  const start = async (chainId: number) => {
    const node = await startPlainNode({ rich: [], blockTime: 0.2, startsAt: TODAY, chainId })
    nodes.push(node)
    return node
  }

  it('pays a cover on the second while the first is halted, and the first catches up', async () => {
    const [first, second] = [await start(31_337), await start(1_337)]
    reader = readerOf(first, folder)
    const { names, file, run } = reader
    names['SECOND_RPC_URL'] = second.url
    const deployer = await deployContracts(first, reader)
    await appointOperators(first, reader)
    await sellFirstCover(first, reader)
    for (let seat = 0; seat < 6; seat++) names[`SEAT_${seat}`] = privateKeyToAddress(generatePrivateKey())
    await reader.write('6. The six institutions', 'json', 'seats.json')
    await reader.follow('6. The six institutions')

    // the second chain, where the same cover is sold before the window
    await second.request('anvil_setBalance', deployer, ETHER)
    await reader.follow('A second chain')
    const here = `--rpc ${second.url} --manifest second.json`
    const manifests = ['manifest.json', 'second.json'].map(name => readManifest(file(name)))
    const [ofFirst, ofSecond] = manifests
    if (!ofFirst || !ofSecond) return expect.fail('a manifest is missing')
    const asset = ofSecond.assets['nxUSD'] ?? '0x'
    const onFirst = { pool: names['POOL'], cover: names['COVER'] }
    names['ASSET'] = asset
    await reader.write('4. The cover', 'json', 'terms.json')
    const idIn = (printed: string) => /0x[0-9a-f]{64}$/m.exec(printed)?.[0]
    const pool = idIn(await run(`nexus pool create --skip-rehearsal --allow-unmeasured pool.json ${here}`))
    await run(`nexus pool deposit ${pool} --amount "100000 nxUSD" ${here}`)
    await second.moveTo(TODAY + 12 * HOUR)
    const holder = names['HOLDER'] as Hex
    const bought = await run(
      `nexus pool buy --allow-unmeasured ${pool} --offer 0 --amount "1000 nxUSD" --holder ${holder} ${here}`,
    )
    const cover = /^cover: (0x[0-9a-f]{64})$/m.exec(bought)?.[1]

    // the day is over on both, and then the first chain halts
    for (const node of [first, second]) await node.moveTo(TODAY + 2 * DAY + 120)
    await reader.follow('5. The payout', 0, 1)
    const quick = { takeOverMs: 1_500, roundMs: 250, peerTimeoutMs: 3_000, graceMs: 100 }
    const chainOf = (config: ReturnType<typeof readRelayerConfig>['chain']) => ({
      ...{ ...config, confirmations: 1, pollMs: 400, idleMs: 400, timeoutMs: 2_000 },
    })
    const relayers: string[][] = []
    for (const [place, prefix] of ['operator', 'second'].entries())
      for (const n of [1, 2, 3]) {
        const config = readRelayerConfig(file(`${prefix}-${n}/relayer.json`))
        const { operator } = JSON.parse(readFileSync(file(`${prefix}-${n}/operator.json`), 'utf8'))
        await nodes[place]?.request('anvil_setBalance', operator, ETHER)
        const settings = { ...config, chain: { ...config.chain, ...chainOf(config.chain) }, attestation: quick }
        const relayer = await startRelayer(settings, { log: silentLog })
        running.push(relayer)
        relayers[place] = [...(relayers[place] ?? []), relayer.url]
      }
    first.halt()

    const { feed: written } = JSON.parse(readFileSync(file('terms.json'), 'utf8'))
    const feed = completeFeed(loadCatalogue(), written)
    const window = { from: TODAY + DAY, to: TODAY + 2 * DAY }
    const onChain = (node: PlainNode, { chainId, registry }: typeof ofFirst) => ({
      ...{ chainId, rpcUrls: [node.url], registry, confirmations: 1, pollMs: 400, idleMs: 400, timeoutMs: 2_000 },
    })
    const pinned = { kind: 'pinned', path: file('rain.csv'), url: 'https://village.example/rain.csv' } as const
    const config = observatorySchema.parse({
      ...{ chain: onChain(first, ofFirst), relayers: relayers[0], listen: { port: 0 }, jobs: [] },
      alsoOn: [{ chain: onChain(second, ofSecond), relayers: relayers[1] }],
      sources: { 'village-rain': { ...pinned, licence: 'CC0-1.0', retrievedAt: '2027-03-03T00:01:00Z' } },
      ...{ storeDir: file('packs'), databaseFile: file('observatory.db'), delivery: { retryMs: 200 } },
    })
    const jobs = [{ name: 'rain', feed, feedId: feedIdOf(feed), window }]
    running.push(await startObservatory({ ...config, jobs } as ObservatoryConfig, { log: silentLog }))

    const anchorOn = (node: PlainNode, { registry }: typeof ofFirst) =>
      eventually('the evidence is on chain', async () => {
        const [found] = await node.client.getContractEvents({
          ...{ address: registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', strict: true, fromBlock: 0n },
        } as const)
        return found?.args.aepId
      })
    const settle = async (node: PlainNode, where: string, ids: { pool?: string; cover?: string }) => {
      await node.moveTo(Number((await node.client.getBlock()).timestamp) + HOUR)
      await run(`nexus pool settle ${ids.cover} ${where}`)
      await run(`nexus pool collect ${ids.pool} --account ${holder} ${where}`)
    }
    const balanceOn = (node: PlainNode, address: Hex) =>
      node.client.readContract({ address, abi: erc20Abi, functionName: 'balanceOf', args: [holder] })

    const aepId = await anchorOn(second, ofSecond)
    await settle(second, here, { ...(pool ? { pool } : {}), ...(cover ? { cover } : {}) })
    expect(await balanceOn(second, asset)).to.equal(1_000_000_000n)

    first.resume()
    expect(await anchorOn(first, ofFirst)).to.equal(aepId)
    const there = `--rpc ${first.url} --manifest manifest.json`
    await settle(first, there, onFirst as { pool: string; cover: string })
    expect(await balanceOn(first, ofFirst.assets['nxUSD'] ?? '0x')).to.equal(1_000_000_000n)
  })

  it('are joined once the operators have posted the same bonds on the second', async () => {
    mkdirSync(path.join(folder, 'local'))
    const layout = runLayout(path.join(folder, 'local'))
    const { chain, manifest } = await startLocalSuite({ layout })
    running.push(chain)
    const rpc = localRpc(chain.url)
    const pqKeyHashes = await prepareOperators(layout)
    await suite(rpc, manifest).announceCommittee(pqKeyHashes)
    await chainClock(rpc.request).moveBy(120)

    const second = await start(1_337)
    const key = generatePrivateKey()
    await second.request('anvil_setBalance', privateKeyToAddress(key), ETHER)
    const env = { ...process.env, KEY: key, NEXUS_RPC: second.url, NEXUS_MANIFEST: path.join(folder, 'joined.json') }
    const run = async (...args: string[]) => {
      const { status, stdout, stderr } = await nexus([...args, '--key-env', 'KEY', '--yes', '--json'], { env })
      expect(status, stderr).to.equal(0)
      return JSON.parse(stdout)
    }
    const join = ['deploy', '--join', layout.manifest, '--join-rpc', chain.url, '--preset', 'testnet']
    expect(await run(...join)).to.include({ sent: true, waitsFor: 'bonds' })

    const members = accounts.operators.map(({ address }, index) => {
      const { pub = '' } = createPublicKey(readFileSync(layout.operator(index).pqKey)).export({ format: 'jwk' }) as {
        pub?: string
      }
      return {
        ...{ version: 1, operator: address.toLowerCase(), url: 'http://127.0.0.1:1', certificate: null },
        ...{ pqPublicKey: Buffer.from(pub, 'base64url').toString('base64'), pqPublicKeyHash: pqKeyHashes[index] },
      }
    })
    const files = path.join(folder, 'operators.json')
    writeFileSync(files, JSON.stringify(members))
    const { timestamp } = await second.client.getBlock()
    const activeFrom = ['--active-from', formatUtcSeconds(Number(timestamp) + HOUR)]
    for (const { operator } of members) await run('operator', 'bond', files, ...activeFrom, '--operator', operator)
    expect(await run(...join, ...activeFrom)).to.include({ announced: true, handOver: null })
    expect(await run(...join, ...activeFrom)).to.include({ announced: false })
    const [committee] = await currentCommittees({
      client: second.client as SmallChainReader['client'],
      manifest: readManifest(env.NEXUS_MANIFEST),
    })
    expect(committee?.members.map(({ bond }) => bond)).to.deep.equal(members.map(() => 'posted'))
  })
})
