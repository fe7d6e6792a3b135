import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import { explainPayout } from '@nexus/cli/mcp/tools/payout'
import { openWorld } from '@nexus/cli/mcp/world'
import type { TermsDocument } from '@nexus/cover/terms/terms'
import { checkPayout } from '@nexus/lib/index'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { id } from 'ethers'
import { type Abi, createClient, encodeFunctionData, erc20Abi, type Hex, http, toHex, zeroHash } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { auditJson } from './auditor.ts'
import { byProof, expectSameByProof } from './by-proof.ts'
import { CHAIN_ID, startChain, WINDOW, type World } from './fixture.ts'
import { settlingModule } from './module.ts'
import { offerOf } from './offer.ts'
import { type Exchange, lyingNode } from './tamper.ts'

const DAY = 86_400
const NEVER = { from: '2012-03-02T00:00:00Z', to: WINDOW.to }
const OF_PACK = ['feed', 'root', 'inputs', 'index', 'signatures', 'committee', 'formula']
const { sponsor, keeper, underwriter } = accounts
const [holder, second] = accounts.holders
const [depositor] = accounts.depositors

const word = (value: bigint) => value.toString(16).padStart(64, '0')
const compared = ({ payoutTx, ok, steps }: Reconstruction) => ({
  payoutTx,
  ok,
  steps: steps.map(({ note: _, ...step }) => step),
})
const failing = ({ steps }: Reconstruction) => steps.filter(({ ok }) => !ok).map(({ step }) => step)
const actualOf = ({ steps }: Reconstruction, name: string) => steps.findLast(({ step }) => step === name)?.actual

describe('a cover from a pool with fixed offers', () => testCover(2))
describe('a cover from a pool of the first version (long)', () => testCover(1))

function testCover(version: 1 | 2) {
  let world: World
  let empty: string
  let pools: Hex
  let settled: Hex
  let collected: Hex
  let collectedByTwo: Hex
  let coverId: Hex
  let reading: Hex
  let refunded: Hex
  let returned: Hex
  let replaced: Hex[]

  /** By both programs, which must agree in all but words. */
  async function derive(tx: string, { rpcUrl = world.url, store = world.store } = {}): Promise<Reconstruction> {
    const [ours, theirs] = await Promise.all([
      reconstruct({ tx, rpcUrl, packs: packSource(store), book: [world.book, pools] }),
      auditJson(tx, rpcUrl, store),
    ])
    expect(compared(theirs)).to.deep.equal(compared(ours))
    expect(theirs.status).to.equal(ours.ok ? 0 : 3)
    return ours
  }

  before(async () => {
    empty = await mkdtemp(path.join(tmpdir(), 'nexus-no-packs-'))
    world = await startChain(settlingModule, undefined, 0n, version)
    await world.open()
    const { rpc, clock, asset, registry, deployed } = world
    pools = deployed['Local#CoverPools'] ?? '0x'
    const call = (from: typeof holder, to: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
      rpc.send(from, { address: to, abi, functionName, args })
    const onPools = (from: typeof holder, functionName: string, ...args: unknown[]) =>
      call(from, pools, coverPoolsAbi, functionName, ...args)

    const windows = version === 2 ? { lengthSeconds: 12 * DAY, stepSeconds: DAY } : undefined
    const offers = [
      await offerOf(world, world.terms('0', '60')),
      await offerOf(world, world.terms('0', '100', 'any'), zeroHash, windows),
      await offerOf(world, world.terms('0', '60', 'whole', NEVER)),
    ]
    const fallback = await offerOf(world, world.terms('0', '70', 'whole', NEVER), offers[2]?.productId)
    offers.push(await offerOf(world, world.terms('0', '80', 'whole', NEVER), fallback.productId))
    const startsAt = (await clock.nowSeconds()) + DAY
    const manager = underwriter.address
    const terms = {
      asset,
      manager,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers,
    }
    const poolId = await rpc.client.readContract({
      ...{ address: pools, abi: coverPoolsAbi, functionName: 'poolIdOf' },
      args: [terms as never],
    })
    await onPools(underwriter, 'open', terms)
    for (const who of [depositor, sponsor]) {
      await world.mint(who.address, 10n ** 10n)
      await call(who, asset, erc20Abi, 'approve', pools, 10n ** 10n)
    }
    await onPools(depositor, 'deposit', poolId, 10n ** 10n, depositor.address)
    await clock.moveTo(startsAt)
    const [whole, any, never] = [poolId + 2n, poolId + 3n, poolId + 4n]
    await onPools(sponsor, 'buy', whole, 1_000_000_001n, holder.address)
    await onPools(sponsor, 'buy', whole, 500_000_000n, second.address)
    await onPools(sponsor, 'buy', any, 200_000_000n, holder.address)
    await onPools(sponsor, 'buy', never, 100_000_000n, holder.address)
    await onPools(second, 'cancel', whole, 100_000_000n, second.address)
    // units that move take along only what they are given later
    await onPools(second, 'safeTransferFrom', second.address, holder.address, whole, 7n, '0x')
    await onPools(second, 'safeTransferFrom', second.address, keeper.address, whole, 10_000_000n, '0x')

    const { aepId } = await world.anchor()
    const packs = async ({ from, to }: TermsDocument['terms']) => {
      const events = await rpc.client.getContractEvents({
        ...{ address: registry, abi: windowRegistryAbi, eventName: 'PackListed', strict: true, fromBlock: 0n },
        args: { from, to },
      })
      return events.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))
    }
    settled = await onPools(keeper, 'settle', whole, await packs(world.terms('0', '60').terms))
    reading = await onPools(keeper, 'settle', any, [{ aepId, listedAt: 0 }])
    collected = await onPools(keeper, 'collect', whole, holder.address, holder.address)
    coverId = toHex(whole, { size: 32 })
    const collectFor = ({ address }: typeof holder) =>
      encodeFunctionData({ abi: coverPoolsAbi, functionName: 'collect', args: [whole, address, address] })
    collectedByTwo = await onPools(keeper, 'multicall', [second, keeper].map(collectFor))
    await clock.moveTo(world.terms('0', '60').terms.reportingDeadline ?? 0)
    refunded = await onPools(keeper, 'settle', never, [])
    returned = await onPools(keeper, 'collect', never, holder.address, holder.address)
    replaced = []
    for (let turn = 0; turn < 3; turn++) {
      replaced.push(await onPools(keeper, 'settle', poolId + 5n, []))
      if (version === 2) await clock.moveBy(30 * DAY)
    }
  })
  after(async () => {
    await world?.stop()
    await rm(empty, { recursive: true, force: true })
  })

  it('is re-derived as it was settled for all holders, and as it was paid to one', async () => {
    const ofAll = await derive(settled)
    expect(failing(ofAll)).to.deep.equal([])
    expect(ofAll.steps.map(({ step }) => step)).to.deep.equal(['terms', 'history', ...OF_PACK, 'amount'])
    // 1.5 mm on a ramp from 6 mm to 0 mm: three quarters of 1,400,000,001 are paid, rounded up
    expect(actualOf(ofAll, 'amount')).to.deep.equal({
      ...{ status: 'paid', freedAssets: '350000000', earnedAssets: '70000001' },
    })
    const ofOne = await derive(collected)
    expect(failing(ofOne)).to.deep.equal([])
    expect(ofOne.steps.map(({ step }) => step)).to.deep.equal(['terms', 'history', ...OF_PACK, 'amount', 'transfer'])
    // three quarters of 1,000,000,008, rounded down
    expect(actualOf(ofOne, 'transfer')).to.deep.equal({ to: holder.address, assets: '750000006' })
  })

  it('is checked by programs that import Nexus', async () => {
    const { ok, steps } = await checkPayout(collected, { rpc: world.url, packs: world.store, books: [pools] })
    expect(ok).to.equal(true)
    expect(steps.at(-1)).to.deep.include({ step: 'transfer', ok: true })
    const other = await checkPayout(collected, { rpc: world.url, packs: world.store, books: [world.book] })
    expect(other.ok, 'only another contract is trusted').to.equal(false)
  })

  describe('is described once', () => {
    let genesis: Hex
    before(async () => {
      genesis = (await world.rpc.client.getBlock({ blockNumber: 0n })).hash
    })
    const client = () => createClient({ transport: http(world.url) })
    const manifest = (CoverPools = pools): Manifest => ({
      chainId: CHAIN_ID,
      genesis,
      deployedAtBlock: 0,
      accessManager: world.registry,
      registry: world.registry,
      termsStore: world.termsStore,
      pools: {},
      assets: {},
      contracts: { CoverPools },
    })

    it('by the SDK, from the ID of the cover', async () => {
      const ofHolder = await checkPayout(client(), {
        manifest: manifest(),
        coverId,
        holder: holder.address,
        packs: [world.store],
      })
      expect(ofHolder).to.include({ hash: collected, ok: true, verdict: 'holds' })
      const [cover] = ofHolder.covers
      expect(cover).to.deep.include({ coverId, payments: [{ to: holder.address, assets: 750_000_006n }] })
      expect(cover?.readings[0]).to.include({ value: '1.5', payoutWad: 75n * 10n ** 16n })
      const ofAll = await checkPayout(client(), { manifest: manifest(), coverId, packs: [empty] })
      expect(ofAll).to.include({ hash: settled, ok: false, verdict: 'not-checked' })
      // Three quarters of 1,400,000,001, rounded up.
      const settlement = { outcome: 'payout', payoutAssets: 1_050_000_001n, refundAssets: 0n }
      expect(ofAll.covers[0]).to.deep.include({ paidAssets: null, settlement })
      expect(cover?.settlement).to.equal(null)
      const codeOf = (more: object) =>
        checkPayout(client(), { manifest: manifest(), coverId, ...more }).catch(error => error.code)
      expect(await codeOf({ holder: depositor.address })).to.equal('not-holder')
      expect(await codeOf({ holder: '0x12' })).to.equal('bad-address')
      expect(await codeOf({ coverId: '0x02' })).to.equal('no-such-cover')
      expect(await codeOf({ coverId: toHex(BigInt(coverId) + 1n), holder: holder.address })).to.equal('not-collected')
      expect(await codeOf({ scan: false })).to.equal('no-proof')
      const untrusted = await checkPayout(client(), { manifest: manifest(world.asset), hash: collected })
      expect(untrusted.covers[0]).to.include({ verdict: 'differs', asset: null })
    })

    it('for a settlement, which moves no money', async () => {
      const file = path.join(empty, 'manifest.json')
      writeManifest(file, { ...manifest(), assets: { nxUSD: world.asset } })
      const assistant = openWorld({ rpc: world.url, manifest: file, store: empty })
      const said = async (transaction: string) => {
        const answer = await explainPayout.answer({ transaction }, assistant)
        return JSON.stringify(answer)
      }
      expect(await said(settled)).to.contain('closed the cover: its holders get 1050.000001 nxUSD in all')
      expect(await said(refunded))
        .to.contain('"outcome":"refund"')
        .and.to.contain('premiums of 5 nxUSD back')
      expect(await said(`${replaced[0]}`)).to.contain('left the cover open: it pays nothing so far')
    })

    it('and the command and the MCP tool render it, for a transaction that paid two holders', async () => {
      const file = path.join(empty, 'manifest.json')
      writeManifest(file, { ...manifest(), assets: { nxUSD: world.asset } })
      // Three quarters of 389,999,993 units, rounded down, and of 10,000,000.
      const { covers } = await checkPayout(client(), { manifest: manifest(), hash: collectedByTwo })
      expect(covers.map(({ paidAssets }) => paidAssets)).to.deep.equal([299_999_994n])
      const because = covers[0]?.readings[0]?.explanation
      const { stdout } = await nexus([
        'reconstruct',
        collectedByTwo,
        '--rpc',
        world.url,
        '--manifest',
        file,
        '--store',
        world.store,
      ])
      expect(stdout).to.contain(`paid 299.999994 nxUSD to 2 accounts\n  because ${because}\n`)
      const assistant = openWorld({ rpc: world.url, manifest: file, store: world.store })
      const answer = await explainPayout.answer({ transaction: collectedByTwo }, assistant)
      expect(answer)
        .to.have.nested.property('covers[0]')
        .that.deep.includes({ paid: '299.999994 nxUSD', because: [because] })
    })
  })

  // Without packs only the steps that read them fail, and nothing has to be computed again.
  const ofPacks = ['root', 'inputs', 'index']
  const withoutPacks = async (tx: string, rpcUrl = world.url) => {
    const found = await derive(tx, { rpcUrl, store: empty })
    return { ...found, failing: failing(found).filter(step => !ofPacks.includes(step)) }
  }

  it('is re-derived where any reading pays, and where the premium goes back', async () => {
    const ofReading = await withoutPacks(reading)
    expect(ofReading.failing).to.deep.equal([])
    expect(actualOf(ofReading, 'formula')).to.deep.equal({ value: '15', payoutWad: `${85n * 10n ** 16n}` })
    const ofRefund = await withoutPacks(refunded)
    expect(ofRefund.failing).to.deep.equal([])
    expect(actualOf(ofRefund, 'amount')).to.deep.equal({
      ...{ status: 'refunded', freedAssets: '100000000', earnedAssets: '0' },
    })
    const ofHolder = await withoutPacks(returned)
    expect(ofHolder.failing).to.deep.equal([])
    expect(actualOf(ofHolder, 'amount')).to.deep.equal({ account: holder.address, assets: '5000000' })
  })

  it('has a proof file where any reading pays, and where the premium goes back (long)', async () => {
    for (const tx of [reading, refunded, returned]) await expectSameByProof(tx, world)
  })

  it('has a proof file where other products counted instead, which cannot skip one of them (long)', async () => {
    const [first = '0x', , closed = '0x'] = replaced
    const proof = await expectSameByProof(closed, world)
    const { blockNumber } = await world.rpc.client.getTransactionReceipt({ hash: first })
    const blocks = proof.blocks.filter(block => block !== Number(blockNumber))
    expect(failing(await byProof({ ...proof, blocks }, world.url))).to.include('terms')
  })

  it('is found out when it paid too much, to somebody else, or on other evidence (long)', async () => {
    const listed = id('PackListed(bytes32,uint40,uint40,bytes32,uint40)')
    const replacing = (pairs: readonly (readonly [string, string])[]) => (exchange: Exchange) =>
      JSON.parse(pairs.reduce((text, [from, to]) => text.replaceAll(from, to), JSON.stringify(exchange.result)))
    const hidingPacks = ({ method, params, result }: Exchange) =>
      method === 'eth_getLogs' && (params as [{ topics?: string[] }])[0].topics?.[0] === listed ? [] : result
    const [part, more] = [75n * 10n ** 16n, 76n * 10n ** 16n]
    const cases: [Hex, (exchange: Exchange) => unknown, string[]][] = [
      // the contract says and pays one unit more
      [collected, replacing([[word(750_000_006n), word(750_000_007n)]]), ['amount']],
      // it pays another part of the sum than the formula gives, and all amounts follow from it
      [settled, replacing([[word(part), word(more)]]), ['formula', 'amount']],
      // the token went to somebody else than the contract says
      [
        collected,
        ({ method, result }) =>
          method === 'eth_getTransactionReceipt' ? movedElsewhere(result as { logs: { topics: string[] }[] }) : result,
        ['transfer'],
      ],
      [settled, hidingPacks, ['history']],
      [refunded, replacing([[word(2n) + word(100_000_000n), word(1n) + word(100_000_000n)]]), ['amount']],
    ]
    for (const [tx, lie, expected] of cases) {
      const node = await lyingNode(world.url, lie)
      try {
        expect((await withoutPacks(tx, node.url)).failing).to.deep.equal(expected)
      } finally {
        await node.close()
      }
    }
  })

  function movedElsewhere(receipt: { logs: { topics: string[] }[] }) {
    const transfer = id('Transfer(address,address,uint256)')
    const topicOf = (account: Hex) => `0x${account.slice(2).toLowerCase().padStart(64, '0')}`
    const logs = receipt.logs.map(log =>
      log.topics[0] === transfer ? { ...log, topics: [...log.topics.slice(0, 2), topicOf(keeper.address)] } : log,
    )
    return { ...receipt, logs }
  }
}

describe('a cover of the first version that was paid during a brief dispute', () => {
  const BOND = 10n ** 10n
  let world: World
  let pools: Hex
  let collected: Hex
  let closed: Hex

  async function failingSteps(tx: Hex, rpcUrl = world.url) {
    const [ours, theirs] = await Promise.all([
      reconstruct({ tx, rpcUrl, packs: packSource(world.store), book: [pools] }),
      auditJson(tx, rpcUrl, world.store),
    ])
    expect(compared(theirs)).to.deep.equal(compared(ours))
    return { failing: failing(ours), histories: ours.steps.filter(({ step }) => step === 'history').length }
  }

  before(async () => {
    world = await startChain(undefined, undefined, BOND, 1)
    await world.open(BOND)
    const { rpc, clock, asset, registry, deployed } = world
    const at = (name: string) => deployed[`Local#${name}`] ?? '0x'
    pools = at('CoverPools')
    const call = (from: typeof holder, address: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
      rpc.send(from, { address, abi, functionName, args })
    const onPools = (from: typeof holder, functionName: string, ...args: unknown[]) =>
      call(from, pools, coverPoolsAbi, functionName, ...args)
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
    const within = [terms as never, at('OperatorBonds'), 100] as const
    const contract = { address: pools, abi: coverPoolsAbi } as const
    const poolId = await rpc.client.readContract({ ...contract, functionName: 'poolIdWithin', args: within })
    await onPools(underwriter, 'openWithin', ...within)
    await world.mint(sponsor.address, 2n * BOND)
    await call(sponsor, asset, erc20Abi, 'approve', pools, 2n * BOND)
    await onPools(sponsor, 'deposit', poolId, BOND, sponsor.address)
    await clock.moveTo(startsAt)
    await call(accounts.governor, at('PoolCompensation'), poolCompensationAbi, 'listPool', poolId)
    await onPools(sponsor, 'buy', poolId + 2n, 400_000_000n, holder.address)

    const { aepId } = await world.anchor({ untilFinal: false })
    const [listed] = await rpc.client.getContractEvents({
      address: registry,
      abi: windowRegistryAbi,
      eventName: 'PackListed',
      strict: true,
      fromBlock: 0n,
    })
    const packs = [{ aepId, listedAt: listed?.args.listedAt }]
    await call(accounts.governor, registry, windowRegistryAbi, 'disputeBriefly', aepId, zeroHash)
    await clock.moveTo((await clock.nowSeconds()) + world.challengeSeconds)
    await onPools(keeper, 'settle', poolId + 2n, packs)
    collected = await onPools(keeper, 'collect', poolId + 2n, holder.address, holder.address)
    await call(accounts.governor, registry, windowRegistryAbi, 'rule', aepId, false, zeroHash)
    await clock.moveTo((world.terms('0', '60').terms.reportingDeadline ?? 0) + DAY)
    closed = await onPools(keeper, 'settle', poolId + 2n, packs)
  })
  after(() => world?.stop())

  it('is re-derived by both programs, also after its evidence became void (long)', async () => {
    expect(await failingSteps(collected)).to.deep.equal({ failing: [], histories: 1 })
    expect(await failingSteps(closed)).to.deep.equal({ failing: [], histories: 2 })
    const { stdout } = await nexus(['reconstruct', collected, '--rpc', world.url, '--store', world.store])
    expect(stdout).to.match(/\nevery step holds\nPack 0x\w+ was voided after it had counted/)
  })

  it('has a proof file that both programs accept (long)', async () => {
    for (const tx of [collected, closed]) await expectSameByProof(tx, world)
  })

  it('is found out if the pool did not say that bonds cover it, or the dispute was a long one (long)', async () => {
    type Logs = { topics: string[]; data: string }[]
    const backed = id('PaidDuringDispute(uint256,bytes32,uint256)')
    const disputed = id('AepDisputed(bytes32,address,bytes32,uint40)')
    const tenDaysLonger = (data: string) =>
      `0x${word(BigInt(data.slice(0, 66)))}${word(BigInt(`0x${data.slice(66)}`) + 864_000n)}`
    const lies: ((logs: Logs) => Logs)[] = [
      logs => logs.filter(({ topics }) => topics[0] !== backed),
      logs => logs.map(log => (log.topics[0] === disputed ? { ...log, data: tenDaysLonger(log.data) } : log)),
    ]
    for (const lie of lies) {
      const node = await lyingNode(world.url, ({ method, result }) =>
        method === 'eth_getLogs' ? lie(result as Logs) : result,
      )
      try {
        expect((await failingSteps(collected, node.url)).failing).to.deep.equal(['history'])
      } finally {
        await node.close()
      }
    }
  })
})
