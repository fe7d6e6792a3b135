import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { openProofSource } from '@nexus/evidence/relayer/publish/proof-jobs'
import { addProofRoute } from '@nexus/evidence/relayer/publish/proof-route'
import { createPublisher } from '@nexus/evidence/relayer/publish/publisher'
import { encodeProof, type ProofFile, parseProof } from '@nexus/kit/proof-file'
import { checkPayout } from '@nexus/lib/index'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { accounts } from '@nexus/practice/local/accounts'
import { connectChain, type Head, headOf } from '@nexus/runtime/chain/chain'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { fastify } from 'fastify'
import { type Abi, erc20Abi, type Hex, zeroHash } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { type StaticHost, staticHost } from '../../../support/static-host.ts'
import { memoryState } from '../../evidence/relayer/support/parts.ts'
import { audit } from './auditor.ts'
import { byProof, expectSameByProof, proofOf } from './by-proof.ts'
import { CHAIN_ID, startChain, type World } from './fixture.ts'
import { hostedNode } from './hosted-node.ts'
import { settlingModule } from './module.ts'
import { offerOf } from './offer.ts'
import { lyingNode } from './tamper.ts'

const DAY = 86_400
const { sponsor, keeper, underwriter, governor } = accounts
const [holder, second] = accounts.holders

const failing = ({ steps }: Reconstruction) => steps.filter(({ ok }) => !ok)

describe("a payout's proof file", () => {
  let world: World
  let root: string
  let host: StaticHost
  let pools: Hex
  let coverId: bigint
  let collected: Hex
  let genesis: Hex
  let ofPolicy: Hex
  let proof: ProofFile
  /** The blocks of what happened. */
  const at: Record<string, number> = {}
  const file = (...names: string[]) => path.join(root, ...names)

  const call = (from: typeof holder, address: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
    world.rpc.send(from, { address, abi, functionName, args })
  const onPools = (from: typeof holder, name: string, ...args: unknown[]) =>
    call(from, pools, coverPoolsAbi, name, ...args)
  const onRegistry = (name: string, ...args: unknown[]) =>
    call(governor, world.registry, windowRegistryAbi, name, ...args)
  const blockOf = async (hash: Hex) => Number((await world.rpc.client.getTransactionReceipt({ hash })).blockNumber)
  const without = (name: string): ProofFile => ({ ...proof, blocks: proof.blocks.filter(block => block !== at[name]) })

  // One window with two packs, of which the first is disputed and void. The registry was paused once.
  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-proof-'))
    host = await staticHost(file('www'))
    world = await startChain(settlingModule)
    await world.open()
    const { rpc, clock, asset, registry, deployed } = world
    pools = deployed['Local#CoverPools'] ?? '0x'
    const policy = await world.bind(world.terms('0', '60'), second)
    const startsAt = (await clock.nowSeconds()) + DAY
    const terms = {
      asset,
      manager: underwriter.address,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers: [await offerOf(world, world.terms('0', '60'))],
    }
    const poolId = await rpc.client.readContract({
      address: pools,
      abi: coverPoolsAbi,
      functionName: 'poolIdOf',
      args: [terms as never],
    })
    coverId = poolId + 2n
    at['opening'] = await blockOf(await onPools(underwriter, 'open', terms))
    await world.mint(sponsor.address, 10n ** 11n)
    await call(sponsor, asset, erc20Abi, 'approve', pools, 10n ** 11n)
    await onPools(sponsor, 'deposit', poolId, 10n ** 10n, sponsor.address)
    await clock.moveTo(startsAt)
    at['purchase'] = await blockOf(await onPools(sponsor, 'buy', coverId, 1_000_000_001n, holder.address))
    at['purchase of another'] = await blockOf(await onPools(sponsor, 'buy', coverId, 500_000_000n, second.address))
    const gift = await onPools(second, 'safeTransferFrom', second.address, holder.address, coverId, 7n, '0x')
    at['transfer'] = await blockOf(gift)
    at['pause'] = await blockOf(await onRegistry('pause', 3_600))

    const voided = await world.anchor({ untilFinal: false })
    at['dispute'] = await blockOf(await onRegistry('dispute', voided.aepId, zeroHash))
    at['ruling'] = await blockOf(await onRegistry('rule', voided.aepId, false, zeroHash))
    const { aepId } = await world.anchor({ sequence: 2 })
    const listed = await rpc.client.getContractEvents({
      address: registry,
      abi: windowRegistryAbi,
      eventName: 'PackListed',
      strict: true,
      fromBlock: 0n,
    })
    at['void pack'] = Number(listed[0]?.blockNumber)
    at['pack'] = Number(listed[1]?.blockNumber)
    const packs = listed.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))
    at['settlement'] = await blockOf(await onPools(keeper, 'settle', coverId, packs))
    collected = await onPools(keeper, 'collect', coverId, holder.address, holder.address)
    genesis = (await world.rpc.client.getBlock({ blockNumber: 0n })).hash
    ofPolicy = await world.settle(policy, aepId)
    proof = await proofOf(collected, world)
    cpSync(world.store, file('www', 'packs'), { recursive: true })
  })
  after(async () => {
    await host?.close()
    await world?.stop()
    rmSync(root, { recursive: true, force: true })
  })

  function writeManifest(publicStores: readonly string[], deployedAtBlock = 1): string {
    const { registry, termsStore, book, access } = world
    const manifest = {
      chainId: CHAIN_ID,
      genesis,
      deployedAtBlock,
      accessManager: access,
      registry,
      termsStore,
      policyBook: book,
      pools: {},
      assets: { nxUSD: world.asset },
      contracts: { CoverPools: pools, CoverProducts: world.deployed['Local#CoverProducts'] },
      publicStores,
    }
    writeFileSync(file('manifest.json'), JSON.stringify(manifest))
    return file('manifest.json')
  }

  /** The part of a relayer that publishes proof files. @returns one pass */
  function startPublisher() {
    const { store: database, state } = memoryState()
    const chain = connectChain(chainSchema.parse({ chainId: CHAIN_ID, rpcUrls: [world.url], logBlocks: 5 }))
    let head: Head | undefined
    const contracts = { registry: world.registry, coverPools: pools, fromBlock: 1 }
    const proofs = openProofSource({ chain, database, registry: { head: () => head } }, contracts)
    const deps = {
      clock: { nowMs: Date.now },
      log: silentLog,
      database,
      state,
      store: { zip: () => undefined },
      proofs,
    }
    const pass = createPublisher(deps, { publicUrl: host.url, folder: file('www') })
    return async () => {
      head = await headOf(chain)
      await pass(new AbortController().signal)
      return parseProof(readFileSync(file('www', 'proofs', `${collected}.json`)), 'the published file')
    }
  }

  it('verifies on a node that has blocks and events, and finds no transaction by its hash', async () => {
    const node = await lyingNode(world.url, ({ method, result }) =>
      /^eth_getTransaction/.test(method) ? null : result,
    )
    try {
      const byStore = () => reconstruct({ tx: collected, rpcUrl: node.url, packs: packSource(file('www')) })
      expect(await byStore().catch(({ code }) => code)).to.equal('no-such-transaction')
      await startPublisher()()
      expect(await byStore()).to.include({ ok: true, byProof: true })
      for (const one of [proof, await proofOf(ofPolicy, world)])
        expect((await byProof(one, node.url)).ok).to.equal(true)
    } finally {
      rmSync(file('www', 'proofs'), { recursive: true, force: true })
      await node.close()
    }
  })

  it('is served by a relayer without a public store, also to browsers', async () => {
    const chain = connectChain(chainSchema.parse({ chainId: CHAIN_ID, rpcUrls: [world.url] }))
    let head: Awaited<ReturnType<typeof headOf>> | undefined
    const deps = { chain, database: memoryState().store, registry: { head: () => head } }
    const server = fastify()
    addProofRoute(server, openProofSource(deps, { registry: world.registry, coverPools: pools, fromBlock: 1 }))
    expect((await server.inject(`/proofs/${collected}.json`)).statusCode).to.equal(503)
    head = await headOf(chain)
    const inCapitals = `0x${collected.slice(2).toUpperCase()}`
    const answers = await Promise.all([inCapitals, zeroHash, 'x'].map(tx => server.inject(`/proofs/${tx}.json`)))
    expect(answers.map(({ statusCode }) => statusCode)).to.deep.equal([200, 404, 404])
    for (const { headers } of answers) expect(headers['access-control-allow-origin']).to.equal('*')
    const served = parseProof(answers[0]?.rawPayload ?? new Uint8Array(), 'the served file')
    expect(served.blocks).to.include.members(proof.blocks)
  })

  it('gives both programs the steps that a scan gives, with no store', async () => {
    const { packs } = await expectSameByProof(collected, world)
    expect(packs.size, 'only the pack that counted').to.equal(1)
    expect(proof.blocks).to.include.members(['purchase', 'transfer', 'pause', 'ruling'].map(name => at[name]))
    expect(proof.blocks).not.to.include(at['purchase of another'])
  })

  it('works for a policy of the first book too (long)', async () => {
    await expectSameByProof(ofPolicy, world)
  })

  it('fails the check if it leaves out a pack of the window, or names a wrong block for it', async () => {
    const moved = { ...proof, blocks: proof.blocks.map(block => (block === at['void pack'] ? block - 1 : block)) }
    for (const forged of [without('void pack'), moved]) {
      const [step, ...others] = failing(await byProof(forged, world.url))
      expect(step).to.deep.include({ step: 'history', expected: null })
      expect(step?.note).to.match(/^not-checked: .*all packs of the window/)
      expect(others).to.deep.equal([])
    }
  })

  it('is "not checked" without any one of its blocks, and never a wrong payout (long)', async () => {
    const own = await blockOf(collected)
    for (const left of proof.blocks.filter(block => block !== own)) {
      const forged = { ...proof, blocks: proof.blocks.filter(block => block !== left), packs: new Map() }
      const notes = failing(await byProof(forged, world.url)).map(({ note }) => note.split(':')[0])
      expect(notes, `without block ${left}`).to.include('not-checked')
      expect(['not-checked', 'no-pack'], `without block ${left}`).to.include.members([...new Set(notes)])
    }
  })

  it('fails the check with another pack under the ID of the one that counted', async () => {
    const [aepId = ''] = proof.packs.keys()
    const zips = readdirSync(world.store).map(name => readFileSync(path.join(world.store, name)))
    const other = zips.find(zip => !zip.equals(proof.packs.get(aepId) ?? new Uint8Array())) ?? new Uint8Array()
    const forged = { ...proof, packs: new Map([[aepId, other]]) }
    const result = await reconstruct({ tx: collected, rpcUrl: world.url, packs: firstOf([]), proof: forged })
    expect(failing(result).map(({ step }) => step)).to.include('root')
  })

  it('is refused if it is malformed, too long or of another payout', async () => {
    const good = JSON.parse(new TextDecoder().decode(encodeProof(proof)))
    const cases = [
      ['not JSON', 'bad-proof'],
      [JSON.stringify({ ...good, version: 2 }), 'bad-proof'],
      [JSON.stringify({ ...good, blocks: [1.5] }), 'bad-proof'],
      [JSON.stringify({ ...good, blocks: Array.from({ length: 1_001 }, (_, n) => n) }), 'bad-proof'],
      [JSON.stringify({ ...good, packs: { [zeroHash]: 7 } }), 'bad-proof'],
      [JSON.stringify({ ...good, payoutTx: ofPolicy }), 'wrong-proof'],
      [JSON.stringify({ ...good, chainId: 1 }), 'wrong-proof'],
    ] as const
    for (const [text, code] of cases) {
      writeFileSync(file('bad.json'), text)
      const ours = await checkPayout(collected, { rpc: world.url, proof: file('bad.json') }).catch(error => error.code)
      const theirs = await audit(collected, world.url, '', '--proof', file('bad.json'))
      expect([ours, theirs.status, JSON.parse(theirs.stderr).code]).to.deep.equal([code, 2, code])
    }
  })

  it('is published by the relayer, and a stranger with the manifest needs nothing else', async () => {
    expect((await startPublisher()()).blocks).to.have.members([...proof.blocks])

    // Before it: a store that is down, and one with a forged file and the wrong pack.
    const down = await staticHost(root)
    await down.close()
    mkdirSync(file('www', 'liar', 'proofs'), { recursive: true })
    writeFileSync(
      file('www', 'liar', 'proofs', `${collected}.json`),
      encodeProof({ ...without('ruling'), packs: new Map() }),
    )
    mkdirSync(file('www', 'liar', 'packs'))
    for (const aepId of proof.packs.keys()) writeFileSync(file('www', 'liar', 'packs', `${aepId}.zip`), 'no pack')
    const env = { NEXUS_RPC: world.url, NEXUS_MANIFEST: writeManifest([down.url, `${host.url}/liar`, host.url]) }
    const args = ['reconstruct', collected, '--write-proof', 'written.json']
    const { status, stdout, stderr } = await nexus(args, { cwd: root, env })
    expect(status, stdout + stderr).to.equal(0)
    expect(stdout).to.contain('read by its proof file').and.contain('3 receipts have the anchored root')
    const { ok } = await checkPayout(collected, { rpc: world.url, proof: file('written.json'), books: [pools] })
    expect(ok).to.equal(true)
  })

  it('is replaced by a scan if all stores publish forged ones', async () => {
    const packs = firstOf([`${host.url}/liar`, world.store].map(packSource))
    const result = await reconstruct({ tx: collected, rpcUrl: world.url, packs })
    expect([result.ok, result.byProof]).to.deep.equal([true, undefined])
  })

  it('is replaced by a scan if it names a block that the node refuses', async () => {
    const published = encodeProof({ ...proof, blocks: [...proof.blocks, 2], packs: new Map() })
    const packs = {
      ...packSource(world.store),
      async *proofs() {
        yield published
      },
    }
    const node = await lyingNode(world.url, ({ method, params, result }) => {
      const [range] = params as [{ toBlock?: Hex; topics?: unknown }]
      if (method === 'eth_getLogs' && Number(range.toBlock) === 2 && range.topics)
        throw new Error('query returned more than 10000 results')
      return result
    })
    try {
      const result = await reconstruct({ tx: collected, rpcUrl: node.url, packs })
      expect([result.ok, result.byProof]).to.deep.equal([true, undefined])
    } finally {
      await node.close()
    }
  })

  /** Requests of the command, on a chain with this many empty blocks between the deployment and the cover. */
  async function requestsOf(emptyBlocks: number, runs: readonly ('file' | 'auditor' | 'scan')[]) {
    const node = await hostedNode(world.url, emptyBlocks)
    const blocks = proof.blocks.map(block => block + emptyBlocks)
    writeFileSync(file('old.json'), encodeProof({ ...proof, blocks, toBlock: proof.toBlock + emptyBlocks }))
    const env = {
      NEXUS_RPC: node.url,
      NEXUS_MANIFEST: writeManifest([host.url], node.deployedAtBlock),
      NEXUS_EVENT_CACHE: mkdtempSync(file('cache-')),
    }
    const counts: number[] = []
    try {
      for (const run of runs) {
        const args = run === 'scan' ? ['--scan'] : ['--proof', file('old.json')]
        const { status, stdout, stderr } =
          run === 'auditor'
            ? await audit(collected, node.url, '', ...args)
            : await nexus(['reconstruct', collected, ...args], { cwd: root, env })
        expect(status, stdout + stderr).to.equal(0)
        counts.push(node.requests.splice(0).length)
      }
      return counts
    } finally {
      await node.close()
    }
  }

  it('takes the same few requests at any age of the chain, from a node without block 0 or old state', async () => {
    const young = await requestsOf(1, ['file', 'auditor'])
    expect(await requestsOf(100_000_000, ['file', 'auditor'])).to.deep.equal(young)
    expect(Math.max(...young)).to.be.at.most(47)
  })

  it('saves the requests of a scan, which the cache saves only the second time (long)', async () => {
    for (const emptyBlocks of [1, 1_000_000, ...(process.env['NEXUS_DEEP'] === '1' ? [10_000_000] : [])]) {
      const [withFile = 0, auditor, scan = 0, again = 0] = await requestsOf(emptyBlocks, [
        'file',
        'auditor',
        'scan',
        'scan',
      ])
      console.log(JSON.stringify({ emptyBlocks, withFile, auditor, scan, again }))
      expect(scan).to.be.above(Math.max(withFile, emptyBlocks / 10_000))
      expect(again).to.be.below(100)
    }
  })

  it('still works after later events, which the relayer adds to the published file', async () => {
    const publish = startPublisher()
    await publish()
    await world.clock.moveBy(DAY)
    const sale = await onPools(holder, 'safeTransferFrom', holder.address, second.address, coverId, 5n, '0x')
    await world.anchor({ sequence: 3 })
    const pause = await onRegistry('pause', 60)
    expect(failing(await byProof(proof, world.url))).to.deep.equal([])
    const published = await publish()
    expect(published.blocks).to.include.members([await blockOf(sale), await blockOf(pause)])
    const newest = { ...published, toBlock: published.toBlock + 1, packs: proof.packs }
    expect(failing(await byProof(newest, world.url))).to.deep.equal([])
  })
})
