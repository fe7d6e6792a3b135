import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { writeManifest } from '@nexus/chain/manifest'
import { pausedSecondsAt, pausesOf } from '@nexus/payout/reconstruct/history'
import type { ChainReader } from '@nexus/payout/reconstruct/reader'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { id } from 'ethers'
import type { Hex } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { auditJson } from './auditor.ts'
import { expectSameByProof } from './by-proof.ts'
import { openCovers } from './covers.ts'
import { CHAIN_ID, startChain, WINDOW, type World } from './fixture.ts'
import { settlingModule } from './module.ts'
import { type Exchange, lyingNode } from './tamper.ts'

const DAY = 86_400
/** Its driest three days have 8.8 mm, those of the whole window 1.5 mm. */
const LATER = { from: '2012-03-06T00:00:00Z', to: WINDOW.to }
const NEVER = { from: '2012-03-02T00:00:00Z', to: WINDOW.to }
const OF_PACK = ['feed', 'root', 'inputs', 'index', 'signatures', 'committee', 'formula']

const word = (value: bigint) => value.toString(16).padStart(64, '0')
const named = ({ step, part }: Reconstruction['steps'][number]) => (part === undefined ? step : `${step} ${part}`)
/** All but the notes, which are words. */
const compared = ({ payoutTx, ok, steps }: Reconstruction) => ({
  payoutTx,
  ok,
  steps: steps.map(({ note: _, ...step }) => step),
})
const failing = ({ steps }: Reconstruction) => steps.filter(({ ok }) => !ok).map(named)

describe('the settlement of a cover', () => {
  let world: World
  let covers: Awaited<ReturnType<typeof openCovers>>
  let first: Hex
  let second: Hex
  let zero: Hex
  let lapsed: Hex
  let revised: Hex
  let revision: Hex
  let replacement: Hex
  let empty: string

  /** By both programs, which must agree in all but words. */
  async function derive(tx: string, { rpcUrl = world.url, store = world.store } = {}): Promise<Reconstruction> {
    const packs = packSource(store)
    const [ours, theirs] = await Promise.all([
      reconstruct({ tx, rpcUrl, packs, book: [world.book, covers.book] }),
      auditJson(tx, rpcUrl, store),
    ])
    expect(compared(theirs)).to.deep.equal(compared(ours))
    expect(theirs.status).to.equal(ours.ok ? 0 : 3)
    return ours
  }

  before(async () => {
    empty = await mkdtemp(path.join(tmpdir(), 'nexus-no-packs-'))
    world = await startChain(settlingModule)
    await world.open()
    covers = await openCovers(world)
    const [holder, zeroHolder, lapsedHolder] = accounts.holders
    // a pause before the terms are published moves no deadline
    await covers.pauseRegistry(DAY)
    await world.clock.moveBy(2 * DAY)
    const both = [world.terms('0', '60'), world.terms('0', '100', 'whole', LATER)]
    const nothing = [world.terms('0', '10')]
    const unmeasured = [world.terms('0', '10', 'whole', NEVER)]
    const cover = await covers.bind(both, holder, { limitAssets: '800000000' })
    const zeroCover = await covers.bind(nothing, zeroHolder)
    const lapsedCover = await covers.bind(unmeasured, lapsedHolder)

    // the committee is stopped for two days, then there is a pause: every deadline moves by three
    await covers.closeCommittee(true)
    await world.clock.moveBy(2 * DAY)
    await covers.closeCommittee(false)
    await covers.pauseRegistry(DAY)
    await world.clock.moveBy(DAY)

    revised = (await world.anchor({ sequence: 1, untilFinal: false })).aepId
    revision = (await world.anchor({ sequence: 2 })).aepId
    first = await covers.settle(cover, both)
    zero = await covers.settle(zeroCover, nothing)
    const wrong = await world.anchor({ window: LATER, sequence: 3, untilFinal: false })
    await covers.makeVoid(wrong.aepId)
    // too late to revise it, had it not been void
    await world.clock.moveBy(world.challengeSeconds)
    replacement = (await world.anchor({ window: LATER, sequence: 4 })).aepId
    second = await covers.settle(cover, both)
    await world.clock.moveTo((unmeasured[0]?.terms.reportingDeadline ?? 0) + 3 * DAY + 60)
    lapsed = await covers.settle(lapsedCover, unmeasured)
  })
  after(async () => {
    await world?.stop()
    await rm(empty, { recursive: true, force: true })
  })

  const amountOf = ({ steps }: Reconstruction) => steps.find(({ step }) => step === 'amount')?.actual
  const countedIn = ({ steps }: Reconstruction) =>
    steps.filter(({ step }) => step === 'history').map(({ actual }) => actual?.['counted'])

  it('over two windows is re-derived: a revision, a void pack, the limit, and what was paid before', async () => {
    const ours = await derive(second)
    expect(failing(ours)).to.deep.equal([])
    expect(ours.steps.map(named)).to.deep.equal([
      'terms',
      ...[0, 1].flatMap(part => ['history', ...OF_PACK].map(step => `${step} ${part}`)),
      'amount',
      'transfer',
    ])
    expect(countedIn(ours)).to.deep.equal([[revision], [replacement]])
    // 75 % and 12 % of 1,000,000,001, but 800,000,000 at most; the first settlement paid 750,000,000 of it
    expect(amountOf(ours)).to.deep.equal({ paidAssets: '50000000', status: 'paid', releasedAssets: '0' })
  })

  // Without packs only the steps that read them fail, and nothing has to be computed again.
  const withoutPacks = (tx: string, rpcUrl = world.url) => derive(tx, { rpcUrl, store: empty })

  it('that leaves it open, or closes it without a payout, is re-derived with the reason', async () => {
    const ofPacks = ['root 0', 'inputs 0', 'index 0']
    const cases: [Hex, string[], object, RegExp][] = [
      [first, ofPacks, { paidAssets: '750000000', status: 'active', releasedAssets: '0' }, /can still come/],
      [zero, ofPacks, { paidAssets: '0', status: 'zero', releasedAssets: '1000000001' }, /pack 2 counts/],
      [lapsed, [], { paidAssets: '0', status: 'lapsed', releasedAssets: '1000000001' }, /no evidence counts/],
    ]
    for (const [tx, missing, amount, why] of cases) {
      const ours = await withoutPacks(tx)
      expect(failing(ours)).to.deep.equal(missing)
      expect(amountOf(ours)).to.deep.equal(amount)
      expect(ours.steps.findLast(({ step }) => step === 'history')?.note).to.match(why)
    }
  })

  it('is found out to be another one when a node hides or changes what happened', async () => {
    const [listed, voided, published] = [
      'PackListed(bytes32,uint40,uint40,bytes32,uint40)',
      'AepVoided(bytes32,address,bytes32)',
      'CoverPublished(bytes32,uint24,bytes,uint256)',
    ].map(signature => id(signature))
    const isAbout = ({ method, params }: Exchange, topic: string | undefined) =>
      method === 'eth_getLogs' && (params as [{ topics?: string[] }])[0].topics?.[0] === topic
    const hiding = (topic: string | undefined) => (exchange: Exchange) =>
      isAbout(exchange, topic) ? [] : exchange.result
    /** A pack that did not count is hidden, and a unit more was paid. */
    const twoLies = (exchange: Exchange) => {
      const { method, result } = exchange
      if (isAbout(exchange, listed))
        return (result as { data: string }[]).filter(log => !log.data.includes(revised.slice(2)))
      if (method !== 'eth_getTransactionReceipt') return result
      return JSON.parse(JSON.stringify(result).replaceAll(word(50_000_000n), word(50_000_001n)))
    }
    const ofPacks = [0, 1].flatMap(part => ['root', 'inputs', 'index'].map(step => `${step} ${part}`))
    const cases: [Hex, (exchange: Exchange) => unknown, string[]][] = [
      [second, twoLies, ['history 0', 'amount']],
      [second, hiding(voided), ['history 1', 'amount']],
      [lapsed, hiding(published), ['terms', 'amount', 'transfer']],
    ]
    for (const [tx, lie, expected] of cases) {
      const node = await lyingNode(world.url, lie)
      try {
        const found = failing(await withoutPacks(tx, node.url))
        expect(found.filter(step => !ofPacks.includes(step))).to.deep.equal(expected)
      } finally {
        await node.close()
      }
    }
  })

  it('counts the time that the registry stood still as the registry does', async () => {
    const { client } = world.rpc
    const pauses = await pausesOf({
      chain: { client } as unknown as ChainReader, // the only part that it uses
      logs: async (_, read) => [...(await read({ fromBlock: 0n, toBlock: await client.getBlockNumber() }))],
      registry: async () => world.registry,
      timeOf: async blockNumber => Number((await client.getBlock({ blockNumber })).timestamp),
    })
    const { timestamp } = await client.getBlock()
    const registry = { address: world.registry, abi: windowRegistryAbi, functionName: 'pausedSeconds' } as const
    const seconds = await client.readContract(registry)
    expect(seconds).to.be.closeTo(4 * DAY, 60)
    expect(pausedSecondsAt(pauses, Number(timestamp))).to.equal(seconds)
  })

  it('has a proof file that both programs accept (long)', async () => {
    await expectSameByProof(second, world)
  })

  it('is refused by a caller who trusts only the policy book', async () => {
    const packs = packSource(empty)
    const ours = await reconstruct({ tx: lapsed, rpcUrl: world.url, packs, book: world.book })
    expect(failing(ours)).to.deep.equal(['terms', 'amount', 'transfer'])
  })

  it('is re-derived from the command line, under the contracts of a manifest', async () => {
    const manifest = path.join(empty, 'manifest.json')
    const { hash } = await world.rpc.client.getBlock({ blockNumber: 0n })
    writeManifest(manifest, {
      ...{ chainId: CHAIN_ID, genesis: hash, deployedAtBlock: 0, pools: {}, assets: {} },
      ...{ accessManager: world.access, registry: world.registry, termsStore: world.termsStore },
      ...{ policyBook: world.book, covers: { store: covers.store, book: covers.book } },
    })
    const args = ['--rpc', world.url, '--store', empty, '--manifest', manifest]
    const { status, stdout, stderr } = await nexus(['reconstruct', lapsed, ...args], { cwd: empty })
    expect(status, stderr).to.equal(0)
    expect(stdout).to.match(/part 1\n.*✓ history .*\n.*no evidence counts\n {2}all parts\n.*✓ amount/)
  })
})

describe('a cover of a pool with seasons', () => {
  let world: World
  after(() => world?.stop())

  it('is sold, settled and re-derived on the frozen artifacts (long)', async () => {
    world = await startChain(settlingModule)
    await world.open()
    const covers = await openCovers(world)
    const document = world.terms('0', '60')
    const pool = await covers.useSeasonPool(document)
    const cover = await covers.bind([document], accounts.holders[0])
    expect(cover >> 96n).to.equal(BigInt(pool))
    await world.anchor({ sequence: 1 })
    const tx = await covers.settle(cover, [document])
    const result = await reconstruct({ tx, rpcUrl: world.url, packs: packSource(world.store), book: covers.book })
    expect(failing(result)).to.deep.equal([])
    // 1.5 mm is a quarter of the way from 0 to 6 mm
    expect(result.steps.find(({ step }) => step === 'amount')?.actual).to.include({ paidAssets: '750000000' })
  })
})

describe('the running time of a registry', () => {
  it('stands still during each pause, also during one that is not over', () => {
    const pauses = [
      { from: 100, until: 150 },
      { from: 300, until: 400 },
    ]
    const paused = [50, 100, 120, 150, 299, 310, 500].map(at => pausedSecondsAt(pauses, at))
    expect(paused).to.deep.equal([0, 0, 20, 50, 50, 60, 150])
  })
})
