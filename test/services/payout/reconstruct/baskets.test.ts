import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import { auditPools } from '@nexus/cover/onchain/pools/audit'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { readAudit } from '@nexus/cover/onchain/pools/read-audit'
import { encodeOfferDocument, renderCurve } from '@nexus/cover/terms/offer-document'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { openProofSource } from '@nexus/evidence/relayer/publish/proof-jobs'
import { parseProof } from '@nexus/kit/proof-file'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { openChain } from '@nexus/payout/reconstruct/chain'
import { checkByUrl, reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { settlementsOf } from '@nexus/payout/reconstruct/settlement'
import { readStatedPayout } from '@nexus/payout/reconstruct/stated-payout'
import { packSource } from '@nexus/payout/reconstruct/store'
import { renderReconstruction } from '@nexus/payout/reconstruct/text'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { makeReport } from '@nexus/payout/report/report'
import { accounts } from '@nexus/practice/local/accounts'
import { connectChain, headOf } from '@nexus/runtime/chain/chain'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import {
  type Abi,
  type AbiFunction,
  encodeAbiParameters,
  erc20Abi,
  getAbiItem,
  type Hex,
  keccak256,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { partReadingText } from '../../../../services/cli/src/pool/text.ts'
import { nexus } from '../../../support/nexus.ts'
import { needsLibreOffice, recalculate } from '../../../support/spreadsheet.ts'
import { memoryState } from '../../evidence/relayer/support/parts.ts'
import { audit, auditJson } from './auditor.ts'
import { byProof, expectSameByProof } from './by-proof.ts'
import { CHAIN_ID, startChain, type World } from './fixture.ts'
import { offerOf } from './offer.ts'
import { type Exchange, lyingNode, replacing } from './tamper.ts'

const DAY = 86_400
const BOND = 10n ** 10n
const DUE_AT = parseUtcSeconds('2013-06-01T00:00:00Z')
const march = (from: number, to: number) => {
  const day = (n: number) => `2012-03-${String(n).padStart(2, '0')}T00:00:00Z`
  return { from: day(from), to: day(to) }
}
/** The driest three days have 1.5 mm in the first half, and 8.8 mm in the second. */
const [FIRST, SECOND, NEVER, DISPUTED, FALSE] = [march(1, 7), march(7, 13), march(2, 13), march(1, 5), march(3, 9)]
const OF_PACKS = ['root', 'inputs', 'index']
const { sponsor, keeper, underwriter, governor, deployer: agent } = accounts
const [holder, second] = accounts.holders

const word = (value: bigint) => value.toString(16).padStart(64, '0')
const withoutNotes = ({ steps }: Reconstruction) => steps.map(({ note: _, ...step }) => step)
const failing = ({ steps }: Reconstruction) =>
  steps.filter(({ ok, step }) => !ok && !OF_PACKS.includes(step)).map(({ step }) => step)
const actuals = ({ steps }: Reconstruction, name: string) =>
  steps.filter(({ step }) => step === name).map(({ actual }) => actual)

// A pool with premium shares of 12.5 % that pays during disputes. Its first offer is a basket, and a sponsor pays 40 % of its premium.
describe('a pool with a basket, a sponsor and premium shares', () => {
  let world: World
  let empty: string
  let pools: Hex
  let poolId: bigint
  let manifest: Manifest
  let secondPack: Hex
  let openReportAt: number
  let accusedIn: number
  const tx = {} as Record<
    'raised' | 'closed' | 'paid' | 'commission' | 'chosen' | 'highest' | 'inDispute' | 'voided' | 'cutOff',
    Hex
  >

  /** By both programs, which must agree in all but words. Without packs, unless a store is given. */
  async function derive(hash: Hex, { rpcUrl = world.url, store = empty } = {}): Promise<Reconstruction> {
    const [ours, theirs] = await Promise.all([
      reconstruct({ tx: hash, rpcUrl, packs: packSource(store), book: pools }),
      auditJson(hash, rpcUrl, store),
    ])
    expect(withoutNotes(theirs)).to.deep.equal(withoutNotes(ours))
    return ours
  }

  async function failingUnder(lie: (exchange: Exchange) => unknown, hash: Hex) {
    const node = await lyingNode(world.url, lie)
    try {
      return failing(await derive(hash, { rpcUrl: node.url }))
    } finally {
      await node.close()
    }
  }

  /** As if the transaction had been mined at another time. */
  async function failingAt(time: number, hash: Hex) {
    const { blockNumber } = await world.rpc.client.getTransactionReceipt({ hash })
    const isIts = ({ method, params }: Exchange) =>
      method === 'eth_getBlockByNumber' && params[0] === toHex(blockNumber)
    return failingUnder(one => (isIts(one) ? { ...(one.result as object), timestamp: toHex(time) } : one.result), hash)
  }

  before(async () => {
    empty = await mkdtemp(path.join(tmpdir(), 'nexus-no-packs-'))
    world = await startChain(undefined, undefined, BOND)
    await world.open(BOND)
    const { rpc, clock, asset, registry, termsStore, deployed } = world
    const at = (name: string) => deployed[`Local#${name}`] ?? '0x'
    pools = at('CoverPools')
    manifest = {
      chainId: CHAIN_ID,
      genesis: (await rpc.client.getBlock({ blockNumber: 0n })).hash,
      deployedAtBlock: 0,
      accessManager: world.access,
      registry,
      termsStore,
      pools: {},
      assets: { nxUSD: asset },
      contracts: { CoverPools: pools, CoverProducts: at('CoverProducts') },
    }
    const on =
      (address: Hex, abi: Abi) =>
      (from: typeof holder, functionName: string, ...args: unknown[]) =>
        rpc.send(from, { address, abi, functionName, args })
    const [onPools, onRegistry] = [on(pools, coverPoolsAbi), on(registry, windowRegistryAbi)]
    const [onProducts, onBonds] = [on(at('CoverProducts'), coverProductsAbi), on(at('OperatorBonds'), evidenceBondsAbi)]

    const whole = (none: string, window: typeof FIRST, insteadId?: Hex) =>
      offerOf(world, world.terms('0', none, 'whole', window), insteadId)
    const [first, later, fallback] = [await whole('60', FIRST), await whole('100', SECOND), await whole('70', NEVER)]
    const parts = [
      { ...first, limit: 60n },
      { ...later, limit: 30n },
      { ...(await whole('80', NEVER, fallback.productId)), limit: 30n },
    ]
    const basket = { combine: 0, limit: 100n, parts }
    await onProducts(underwriter, 'publishBasket', basket)
    const inputs = (abi: Abi, name: string) => (getAbiItem({ abi, name }) as AbiFunction).inputs
    const hash = (abi: Abi, name: string, ...args: unknown[]) => keccak256(encodeAbiParameters(inputs(abi, name), args))
    const halves = { lengthSeconds: 6 * DAY, stepSeconds: 6 * DAY }
    const offers = [
      { ...first, productId: hash(coverProductsAbi, 'publishBasket', basket), to: later.to },
      await offerOf(world, world.terms('0', '100', 'any'), zeroHash, halves),
      await whole('58', DISPUTED),
      await whole('60', FALSE),
    ]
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
    const { terms: insured, formula } = world.terms('0', '58', 'whole', DISPUTED)
    const part = { feedId: insured.feedId, windows: null }
    const { bytes, documentHash } = encodeOfferDocument(
      {
        version: 1,
        name: 'Dry start',
        place: { name: 'A village', coordinates: null },
        source: 'its gauge',
        combine: 'sum',
        limit: '1',
        parts: [{ ...part, ...DISPUTED, name: 'March', limit: '1', curve: renderCurve(formula) }],
        wording: ['It pays after three dry days.'],
        backtest: null,
      },
      { manager, combine: 'sum', limit: 1n, parts: [{ ...insured, ...part, limit: 1n }] },
    )
    const details = {
      bonds: zeroAddress,
      maxBondPercent: 0,
      paysDuringDispute: true,
      shares: [
        { account: agent.address, bps: 1_000, kind: 0 },
        { account: keeper.address, bps: 250, kind: 1 },
      ],
      offers: offers.map((_, n) => ({
        documentHash: n >= 2 ? documentHash : zeroHash, // it contradicts the last offer
        sponsor: n === 0 ? sponsor.address : zeroAddress,
        subsidyBps: n === 0 ? 4_000 : 0,
      })),
    }
    poolId = BigInt(hash(coverPoolsAbi, 'openPool', terms, details)) & ~0xffffn
    await onPools(underwriter, 'openPool', terms, details)
    for (const who of [sponsor, underwriter]) {
      await world.mint(who.address, 2n * BOND)
      await on(asset, erc20Abi)(who, 'approve', pools, 2n * BOND)
    }
    const [inBasket, any, disputed, falsified] = [poolId + 2n, poolId + 3n, poolId + 4n, poolId + 5n]
    await onPools(underwriter, 'deposit', poolId, BOND, manager)
    await onPools(sponsor, 'fundSubsidy', inBasket, manager, 50_000_000n)
    await clock.moveTo(startsAt)
    await onPools(underwriter, 'buyMany', inBasket, [1_000_000_001n, 500_000_000n], [holder.address, second.address])
    await onPools(second, 'cancel', inBasket, 100_000_000n, second.address)
    await onPools(sponsor, 'withdrawSubsidy', inBasket, sponsor.address)
    for (const id of [any, disputed, falsified]) await onPools(underwriter, 'buy', id, 100_000_000n, holder.address)

    async function settle(id: bigint, ...windows: (typeof FIRST)[]) {
      const listed = await rpc.client.getContractEvents({
        address: registry,
        abi: windowRegistryAbi,
        eventName: 'PackListed',
        strict: true,
        fromBlock: 0n,
      })
      const packs = windows.flatMap(({ from, to }) =>
        listed
          .map(({ args }) => args)
          .filter(args => args.from === parseUtcSeconds(from) && args.to === parseUtcSeconds(to)),
      )
      return onPools(keeper, 'settle', id, packs)
    }
    await world.anchor({ window: FIRST })
    await settle(inBasket, FIRST)
    secondPack = (await world.anchor({ window: SECOND, sequence: 2 })).aepId
    tx.raised = await settle(inBasket, FIRST, SECOND)
    tx.chosen = await settle(any, SECOND)

    const voided: Hex[] = []
    for (const [n, window] of [DISPUTED, FALSE].entries()) {
      const { aepId } = await world.anchor({ window, sequence: 3 + n, untilFinal: false })
      await onRegistry(governor, 'disputeBriefly', aepId, zeroHash)
      voided.push(aepId)
    }
    await clock.moveBy(world.challengeSeconds)
    tx.inDispute = await settle(disputed, DISPUTED)
    for (const aepId of voided) await onRegistry(governor, 'rule', aepId, false, zeroHash)
    openReportAt = (await clock.nowSeconds()) + DAY

    await clock.moveTo(DUE_AT + 31 * DAY)
    await onProducts(keeper, 'publishDocument', toHex(bytes))
    tx.closed = await settle(inBasket, FIRST, SECOND)
    tx.paid = await onPools(keeper, 'collect', inBasket, holder.address, holder.address)
    tx.highest = await settle(any, FIRST, SECOND)
    tx.voided = await settle(disputed, DISPUTED)
    tx.commission = await onPools(keeper, 'collect', poolId + 0xffffn, agent.address, agent.address)

    const [, lie = '0x'] = voided
    await onBonds(governor, 'declareCulpable', lie, zeroHash)
    await onBonds(keeper, 'accuseCulpable', await anchoredReport(rpc.client, manifest, lie))
    accusedIn = Number(await rpc.client.getBlockNumber({ cacheTime: 0 }))
    await clock.moveTo(DUE_AT + 180 * DAY)
    tx.cutOff = await settle(falsified, FALSE)
    await clock.moveBy(DAY)
  })
  after(async () => {
    await world?.stop()
    await rm(empty, { recursive: true, force: true })
  })

  it("recomputes each part's pack once, combines the parts, and adds the holder's part of the refund", async () => {
    const found = await derive(tx.paid, { store: world.store })
    expect(found.steps.filter(({ ok }) => !ok)).to.deep.equal([])
    expect(found.steps.filter(({ step }) => step === 'index').map(({ part }) => part)).to.deep.equal([0, 1])
    // 75 % of 60, and then 12 % of 30 more, of a limit of 100
    const payouts = actuals(found, 'formula').map(actual => actual?.['payoutWad'])
    expect(payouts).to.deep.equal(['450000000000000000', '486000000000000000', '486000000000000000'])
    // 48.6 % of 1,000,000,001, and five sevenths of the holders' refund of 10,500,000
    expect(actuals(found, 'transfer')).to.deep.equal([{ to: holder.address, assets: '493500000' }])
    const { describe } = await checkByUrl({ tx: tx.paid, rpcUrl: world.url, packs: packSource(empty), manifest })
    expect(renderReconstruction(found, await describe(manifest)))
      .to.match(/25\s?% of the holders' premium goes back/)
      .and.match(/\nevery step holds; phase 3 was never measured$/)
  })

  it('divides the premium between holders, sponsor, shares and depositors, and says so', async () => {
    const { result, describe } = await checkByUrl({
      tx: tx.closed,
      rpcUrl: world.url,
      packs: packSource(empty),
      manifest,
    })
    expect(failing(result)).to.deep.equal([])
    // A quarter of the limits was never measured. Buyers paid 42,000,001 and the sponsor 28,000,001; shares get an eighth of the rest.
    expect(actuals(result, 'amount')).to.deep.equal([
      { holderAssets: '10500000', sponsorAssets: '7000000' },
      { status: 'paid', freedAssets: '719600000', earnedAssets: '45937502' },
    ])
    expect(renderReconstruction(result, await describe(manifest)))
      .to.contain('its holders get 680.400001 nxUSD in all')
      .and.to.contain('premiums of 10.5 nxUSD go back')
      .and.to.match(/part 2 pays 12\s?% of its limit of 30/)
  })

  it('states each payout as of its own transaction, with the reading that decides each part', async () => {
    const chain = await openChain(world.url)
    async function stated(hash: Hex) {
      const [settlement = expect.fail('no settlement')] = (await settlementsOf(chain, hash)).ofPools
      const payout = await readStatedPayout({ client: world.rpc.client, manifest, chain }, settlement)
      return { ...payout, readings: payout.readings.map(({ part, anchor }) => `${part}: ${anchor.value}`) }
    }
    const basket = { payoutAssets: 680_400_001n, readings: ['0: 15', '1: 88'] }
    expect(await stated(tx.raised)).to.deep.include({ ...basket, outcome: 'open', refundAssets: 0n, paidAssets: null })
    expect(await stated(tx.paid)).to.deep.include({ ...basket, refundAssets: 10_500_000n, paidAssets: 493_500_000n })
    expect(await stated(tx.chosen)).to.deep.include({ payoutAssets: 12_000_000n, readings: ['0: 88'] })
    expect(await stated(tx.highest)).to.deep.include({ payoutAssets: 85_000_000n, readings: ['0: 15'] })
    expect(await stated(tx.cutOff)).to.deep.include({ outcome: 'refund', refundAssets: 5_000_000n, readings: [] })
  })

  it('names the payment of a commission as no payout', async () => {
    const error = await reconstruct({ tx: tx.commission, rpcUrl: world.url, packs: packSource(empty) }).catch(e => e)
    expect(error).to.include({ code: 'no-settlement' })
    expect(error.message).to.contain('premium shares, such as a commission. That is not a payout')
    expect((await audit(tx.commission, world.url, empty)).stderr).to.contain('not a payout')
  })

  it("is audited from events: each balance and budget is the contract's", async () => {
    const { client } = world.rpc
    const contract = { address: pools, abi: coverPoolsAbi } as const
    const { chosen, balances } = await readAudit({ client, manifest }, undefined)
    const [pool] = chosen
    expect(pool?.faults).to.deep.equal([])
    expect(balances.map(({ neededAssets, balanceAssets }) => balanceAssets - neededAssets)).to.deep.equal([0n])
    expect(pool?.tokens.at(-1)).to.deep.include({ kind: 'premium shares', units: 1_250n })
    for (const { id, holdings } of pool?.tokens ?? [])
      for (const { account, collectableAssets } of holdings)
        expect(collectableAssets).to.equal(
          await client.readContract({ ...contract, functionName: 'collectable', args: [id, account] }),
        )
    const { subsidy } = await client.readContract({ ...contract, functionName: 'coverLedgerOf', args: [poolId + 2n] })
    const { bps: _, ...stated } = subsidy
    expect(pool?.subsidies).to.deep.equal([{ coverId: poolId + 2n, ...stated }])

    const logs = await client.getContractEvents({ ...contract, fromBlock: 0n, strict: true })
    const cases = [
      ['SubsidySpent', 'assets', 'subsidy'],
      ['SubsidyCancelled', 'refundAssets', 'refund to the sponsor'],
      ['SubsidyWithdrawn', 'assets', 'budget withdrawn'],
      ['PremiumShared', 'assets', 'premium shared'],
      ['PremiumRefunded', 'holderAssets', 'refund to the holders'],
      ['PremiumRefunded', 'sponsorAssets', 'refund to the sponsor'],
    ] as const
    for (const [eventName, field, what] of cases) {
      const forged = structuredClone(logs)
      const args = forged.find(log => log.eventName === eventName)?.args as unknown as Record<typeof field, bigint>
      args[field] += 1n
      const [audited] = await auditPools(forged, async () => DUE_AT, DUE_AT)
      expect(audited?.faults[0]?.what, `${eventName}.${field}`).to.equal(what)
    }
  })

  it('is reported with its subsidies and premium shares, none of which counts as paid to people', async () => {
    const report = async (audience: 'donor' | 'supervisor', to: number) => {
      const period = { from: '2011-12-01T00:00:00Z', to: formatUtcSeconds(to) }
      const made = await makeReport(
        { client: world.rpc.client, manifest },
        { audience, period, pools: null, pages: null },
      )
      return { ...made, values: Object.fromEntries(made.figures.map(({ id, value }) => [id, value])) }
    }
    const { values, tables } = await report('donor', DUE_AT + 100 * DAY)
    expect(values).to.include({
      // 75.000001 + 3 · 5, less 2.7 + 1.999999 at the cancellation, 10.5 + 7 of the basket, and 5 after the void pack
      premiums: '62.800002',
      subsidies: '21.000001',
      // an eighth of the fee of 0.3, of the basket's 52.500002, and of 5
      'premium shares': '7.225',
      paid: '493.5',
      people: '1',
    })
    expect(tables.payouts.find(row => row['transaction'] === tx.raised)).to.include({ evidence: secondPack })
    // The parts' limits add up to 120, but the basket pays at most its sum insured.
    const [basket, , unnamed] = (await report('supervisor', openReportAt)).tables.covers
    expect(basket).to.include({ amount: '719.6', peril: 'drought' })
    expect(unnamed, 'its document came later').not.to.have.property('name')
    expect(tables.covers.map(row => row['name'])).to.deep.equal([undefined, undefined, 'Dry start', undefined])
  })

  it('exports workbooks in which LibreOffice finds the same payouts (long)', async function () {
    needsLibreOffice.call(this)
    const file = path.join(empty, 'payout.xlsx')
    const run = (hash: Hex) =>
      nexus(['reconstruct', hash, '--rpc', world.url, '--store', world.store, '--workbook', file])
    const refund = await run(tx.cutOff)
    expect(refund.stderr).to.contain('no evidence counted')
    expect(refund.stdout).to.contain('premium')
    const { status, stderr } = await run(tx.paid)
    expect(status, stderr).to.equal(0)
    const { workbook } = await checkByUrl({ tx: tx.highest, rpcUrl: world.url, packs: packSource(world.store) })
    const [basket, highest] = await recalculate([await readFile(file), await workbook()])
    expect(basket?.figure('2: part 2: measured index')).to.deep.equal([8.8, 8.8, 0])
    expect(basket?.column('2 index', 'Index')[0]?.formula).to.be.a('string')
    expect(basket?.figure('Payout to all holders')).to.deep.equal([680.400001, 680.400001, 0])
    expect(highest?.figure('Payout to all holders')).to.deep.equal([85, 85, 0])
  })

  it('shows shares and the sponsor in nexus pool audit (long)', async () => {
    const file = path.join(empty, 'manifest.json')
    writeManifest(file, manifest)
    const { status, stdout, stderr } = await nexus(['pool', 'audit', '--rpc', world.url, '--manifest', file])
    expect(status, stderr).to.equal(0)
    expect(stdout)
      .to.contain(`${agent.address}: 10 % of the premium; paid 5.78 nxUSD`)
      .and.to.contain('paid 28.000001 nxUSD of the premium, has a budget of 7 nxUSD')
  })

  it('pays a chosen window before the deadline, and the highest window after it (long)', async () => {
    const found = await derive(tx.highest)
    expect(failing(found)).to.deep.equal([])
    expect(actuals(found, 'formula').map(actual => actual?.['value'])).to.deep.equal(['88', '15'])
    expect(await failingAt(DUE_AT - 1, tx.highest)).to.deep.equal(['history'])
    // the same pack, as if it were of a window that begins a day later
    const [from, to] = [parseUtcSeconds(SECOND.from), parseUtcSeconds(SECOND.to)]
    const inHeader = (start: number) => [start, to].map(time => time.toString(16).padStart(10, '0')).join('')
    expect(await failingUnder(replacing(inHeader(from), inHeader(from + DAY)).lie, tx.chosen)).to.include('history')
  })

  it('pays during a dispute after a challenge window, and closes after the deadline that the void pack extended (long)', async () => {
    const found = await derive(tx.voided)
    expect(failing(found)).to.deep.equal([])
    const cover = await describeCover(
      { client: world.rpc.client, manifest },
      `0x${(poolId + 4n).toString(16).padStart(64, '0')}`,
    )
    expect(partReadingText(cover.parts[0], cover.partReadings[0] ?? null)).to.match(/; voided after it had counted$/)
    expect(actuals(found, 'history').map(actual => actual?.['isDisputed'])).to.deep.equal([true, false])
    expect(actuals(found, 'amount').at(-1)).to.deep.equal({
      status: 'paid',
      freedAssets: '50000000',
      earnedAssets: '0',
    })
    const { blockNumber } = await world.rpc.client.getTransactionReceipt({ hash: tx.inDispute })
    const { timestamp } = await world.rpc.client.getBlock({ blockNumber })
    expect(await failingAt(Number(timestamp) - 3_600, tx.inDispute)).to.deep.equal(['history'])
    // a challenge window of 2 days, and a brief dispute of 4
    expect(await failingAt(DUE_AT + 6 * DAY, tx.voided)).to.deep.equal([])
    expect(await failingAt(DUE_AT + 6 * DAY - 1, tx.voided)).to.deep.equal(['history'])
  })

  it('waits for the replacement of false evidence until the cutoff (long)', async () => {
    const found = await derive(tx.cutOff)
    expect(failing(found)).to.deep.equal([])
    expect(found.steps.find(({ step }) => step === 'history')?.note).to.contain('pack 1 is false')
    expect(await failingAt(DUE_AT + 180 * DAY - 1, tx.cutOff)).to.deep.equal(['history'])
  })

  it('is found out when a basket pays too much, refunds another share, or gives a fallback no time (long)', async () => {
    const saying = (stated: bigint, instead: bigint) => replacing(word(stated), word(instead)).lie
    expect(await failingUnder(saying(486n * 10n ** 15n, 486n * 10n ** 15n + 1n), tx.raised)).to.deep.equal(['formula'])
    expect(await failingUnder(saying(25n * 10n ** 16n, 26n * 10n ** 16n), tx.closed)).to.include('history')
    expect(await failingUnder(saying(7_000_000n, 7_000_001n), tx.closed)).to.deep.equal(['amount'])
    expect(await failingUnder(saying(493_500_000n, 493_500_001n), tx.paid)).to.deep.equal(['amount'])
    expect(await failingAt(DUE_AT + 30 * DAY - 1, tx.closed)).to.deep.equal(['history'])
  })

  it('has proof files that both programs accept, and a relayer publishes all their blocks (long)', async () => {
    const chain = connectChain(chainSchema.parse({ chainId: CHAIN_ID, rpcUrls: [world.url] }))
    const head = await headOf(chain)
    const deps = { chain, database: memoryState().store, registry: { head: () => head } }
    const source = openProofSource(deps, { registry: world.registry, coverPools: pools, fromBlock: 1 })
    expect(await source.sync(new AbortController().signal)).to.equal(true)
    expect(source.file(tx.commission)).to.equal(undefined)
    for (const hash of [tx.paid, tx.highest, tx.voided, tx.cutOff]) {
      const proof = await expectSameByProof(hash, world)
      const published = parseProof(source.file(hash) ?? new Uint8Array(), 'the published file')
      expect(published.blocks).to.include.members([...proof.blocks])
      if (hash !== tx.cutOff) continue
      const forged = { ...proof, blocks: proof.blocks.filter(block => block !== accusedIn) }
      expect(failing(await byProof(forged, world.url))).to.deep.equal(['history'])
    }
  })
})
