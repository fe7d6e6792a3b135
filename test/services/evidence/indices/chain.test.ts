import { easAbi } from '@nexus/chain/eas'
import { easArtifact } from '@nexus/deploy/eas'
import { verifyPack } from '@nexus/evidence/aep/verify'
import {
  attestConsentCall,
  readConsents,
  registerConsentCall,
  revokeConsentCall,
} from '@nexus/evidence/indices/consent'
import { memberReader } from '@nexus/evidence/indices/inputs'
import type { IndexPin } from '@nexus/evidence/indices/pin'
import { readIndex } from '@nexus/evidence/indices/read'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { createChecker } from '@nexus/evidence/relayer/disputes/checker'
import { createEditions } from '@nexus/evidence/relayer/disputes/editions'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { computeMaxLevel } from '@nexus/evidence/relayer/own-level'
import { createOwnReadings, obtainFrom } from '@nexus/evidence/relayer/own-reading'
import { type FeedSpec, feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import type { Report } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { connectChain } from '@nexus/runtime/chain/chain'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import type { SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { systemClock as clock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { encodeDeployData, encodeFunctionData, type Hex, toEventSelector, toHex, zeroHash } from 'viem'
import { anchorCall } from '../../cli/anchor-report.ts'
import { account, clientOver, openWorld, transportTo } from '../../deploy/world.ts'
import { catalogue, compute, configuration, fakeRegistry, memoryState, operators } from '../relayer/support/parts.ts'
import { FUND, indexFeed, JUNE, member, pinOf, rainFeed } from './fixture.ts'

const rails = [1, 2, 3, 4].map(n => toHex(0xa000 + n, { size: 20 })) as [Hex, Hex, Hex, Hex]
const [north, coast, hills] = [rainFeed('north'), rainFeed('coast'), rainFeed('hills')]
const DEADLINE = JUNE.to + 10 * DAY
const registryAbi = ownArtifact('WindowRegistry').abi

describe('an index over rails, on a registry and EAS', () => {
  let world: SimulatedChain
  let pin: IndexPin
  let fund: FeedSpec
  let coverPools: Hex
  let snapshot: unknown
  let sequence = 0
  const request: SimulatedChain['request'] = (...args) => world.request(...args)
  const client = clientOver(request)

  async function transact(transaction: object) {
    const hash = (await request('eth_sendTransaction', { gas: toHex(16_000_000), ...transaction })) as Hex
    const receipt = await client.getTransactionReceipt({ hash })
    expect(receipt.status).to.equal('success')
    return receipt
  }
  const send = (call: { address: Hex }, from: Hex = account.address) =>
    transact({ from, to: call.address, data: encodeFunctionData(call as never) })
  const deploy = async (artifact: object, ...args: unknown[]) =>
    (await transact({ from: account.address, data: encodeDeployData({ ...artifact, args } as never) }))
      .contractAddress as Hex
  const inRegistry = (functionName: string, ...args: unknown[]) =>
    send({ address: pin.registry, abi: registryAbi, functionName, args } as never)
  const moveTo = (time: number) => request('evm_mine', time)
  const now = async () => Number((await client.getBlock()).timestamp)
  const publish = (feed: FeedSpec) =>
    send({
      address: pin.termsStore,
      abi: ownArtifact('TermsStore').abi,
      functionName: 'publishFeed',
      args: [toHex(feedSpecBytes(feed))],
    } as never)
  async function join(feed: FeedSpec, some: Hex[] = rails.slice(0, 3)) {
    for (const rail of some) await send(attestConsentCall(pin.attestations, feedIdOf(feed)), rail)
  }
  async function leave(rail: Hex) {
    const { attestations } = pin
    const [consent] = await readConsents(client, { attestations, rail, indexFeedId: feedIdOf(fund), fromBlock: 0n })
    await send(revokeConsentCall(attestations, consent?.uid ?? zeroHash), rail)
  }
  async function anchor(feed: FeedSpec, value: bigint, rest: Partial<Report> = {}): Promise<Hex> {
    const aepRoot = toHex(++sequence, { size: 32 })
    const report = { feedId: feedIdOf(feed), aepRoot, value, ...JUNE, sequence, eql: 3, flags: 0, ...rest }
    await send(anchorCall(pin as never, report, { members: operators as never, signing: 3 }))
    return report.aepRoot
  }
  /** As the hearings do it. */
  const voidFinal = (aepId: Hex) => inRegistry('voidAndHold', aepId, rails[3], zeroHash)

  before(async () => {
    world = await openWorld()
    for (const address of [account.address, ...rails]) {
      await request('hardhat_impersonateAccount', address)
      await request('hardhat_setBalance', address, toHex(10n ** 21n))
    }
    const authority = await deploy(ownArtifact('AccessManager'), account.address)
    const schemas = await deploy(easArtifact('SchemaRegistry'))
    const feeds = [north, coast, hills]
    pin = pinOf(
      feeds.map((feed, n) => member('abc'.charAt(n), { rail: rails[n] as Hex, feedId: feedIdOf(feed) })),
      {
        registry: await deploy(ownArtifact('WindowRegistry'), authority, DAY),
        termsStore: await deploy(ownArtifact('TermsStore'), authority),
        attestations: await deploy(easArtifact('EAS'), schemas),
      },
    )
    const products = await deploy(ownArtifact('CoverProducts'), pin.registry, pin.termsStore)
    coverPools = await deploy(ownArtifact('CoverPools'), products)
    fund = indexFeed(pin, FUND)
    await inRegistry('announceConfiguration', configuration.operators, configuration.pqKeyHashes, 3, 0)
    await send(registerConsentCall(schemas))
    for (const feed of feeds) await publish(feed)
    await join(fund)
  })
  beforeEach(async () => {
    snapshot = await request('evm_snapshot')
    sequence = 0
  })
  afterEach(() => request('evm_revert', snapshot))
  after(() => world?.close())

  /** One operator, with an endpoint of its own. */
  function operator({ ask = request, confirmations = 1, registry = pin.registry } = {}) {
    const config = chainSchema.parse({ chainId: 31_337, rpcUrls: ['http://127.0.0.1:1'], confirmations })
    const chain = connectChain(config, transportTo(ask))
    const readMembers = memberReader([{ chain, registry, coverPools, fromBlock: 0 }], {})
    const obtain = obtainFrom(catalogue, {}, clock, undefined, undefined, readMembers)
    const readings = createOwnReadings({ catalogue, clock, compute, obtain })
    const asked = { catalogue, window: JUNE, sequence: 1, clock: { nowSeconds: () => 0 }, readMembers, compute }
    const produce = (feed = fund) => produceAep({ ...asked, feed })
    async function seal(feed = fund) {
      const produced = await produce(feed)
      if (produced.kind !== 'aep') throw new Error(`no index: ${produced.waitingFor}`)
      return produced.pack
    }
    const awaited = async (feed = fund) => ((await produce(feed)) as { waitingFor?: string[] }).waitingFor?.join('; ')
    return { chain, obtain, readings, asked, produce, seal, awaited }
  }

  /** The verdict on each anchor of the fund, by an operator that did not sign it. */
  async function checkLater() {
    const { chain, readings } = operator()
    const { store: database } = memoryState()
    const registry = createRegistry(chain, database, { address: pin.registry, fromBlock: 0 })
    await registry.sync()
    const listEditions = createEditions({ catalogue, readings, compute, clock, sources: {}, collection: {} as never })
    const checker = createChecker({
      ...{ clock, log, chain, database, registry, readings, confirmMs: 0, operator: rails[3] },
      store: { files: () => undefined },
      isOurs: feedId => feedId === feedIdOf(fund),
      feeds: {
        ...{ read: async () => fund, isServed: () => true, isRevised: async () => false, listed: [] },
        ...{ compute, listEditions, maxLevel: (feed, own) => computeMaxLevel(catalogue, feed, own) },
      },
    })
    const anchors = checker.listUnconfirmed()
    await checker.check(anchors, await now())
    const open = checker.listUnconfirmed().map(({ aepId }) => aepId)
    const verdicts = anchors.map(({ aepId }) =>
      open.includes(aepId) ? (checker.contradiction(aepId)?.verdict ?? checker.failure(aepId)) : 'agrees',
    )
    database.close()
    return verdicts
  }

  const kinds = async (asOf?: number) =>
    (await readIndex({ client, chainId: 31_337, fromBlock: 0n }, { feed: fund, window: JUNE, asOf })).members.map(
      ({ rows }) => rows.map(row => (row.kind === 'counts' ? row.pack.value : row.why)).join(),
    )
  const failure = (work: Promise<unknown>) => work.then(() => 'no failure').catch(error => error.code)

  it('is sealed with one member silent, and another operator arrives at the same bytes', async () => {
    await moveTo(JUNE.to)
    const pack = await anchor(north, 450n)
    await anchor(coast, 600n)
    await anchor(hills, 10n, { from: JUNE.from + DAY })
    await moveTo(DEADLINE - 60)
    expect(await operator().awaited()).to.match(/^the member c can anchor its evidence for 2090-06-01 to 2090-06-30/)
    await moveTo(DEADLINE)
    const sealed = await operator().seal()
    const text = (name: string) => new TextDecoder().decode(sealed.files.get(`inputs/${name}.csv`))
    expect([text('a'), text('c')]).to.deep.equal([`time,value,pack\n2090-06,45.0,${pack}\n`, ''])
    expect([sealed.claims.index.value, sealed.claims.eql]).to.deep.equal(['50.00', 3])

    await anchor(hills, 2_000n)
    await moveTo(DEADLINE + 5 * DAY)
    const { readings, obtain, asked } = operator()
    const deps = { catalogue, registry: fakeRegistry().registry, readings, compute, freshMs: 0 }
    expect(await evaluate(deps, sealed, sealed.files)).to.include({ kind: 'agrees' })

    const namesAnother = async () =>
      (await obtain(fund, JUNE)).map(input => ({
        ...input,
        bytes: new TextEncoder().encode(new TextDecoder().decode(input.bytes).replace(pack, zeroHash)),
      }))
    const forged = (await produceAep({ ...asked, feed: fund, obtain: namesAnother })) as { pack: typeof sealed }
    const verdict = (await evaluate(deps, forged.pack, forged.pack.files)) as { differences?: { check: string }[] }
    expect(verdict.differences?.map(({ check }) => check)).to.deep.equal(['tables'])
  })

  it('waits for a disputed member beyond the deadline, and an index that leaves it out is false', async () => {
    await moveTo(JUNE.to)
    await anchor(north, 450n)
    await anchor(coast, 600n)
    const disputed = await anchor(hills, 2_000n)
    await inRegistry('dispute', disputed, zeroHash)
    await moveTo(DEADLINE + DAY)
    expect(await operator().awaited()).to.match(/^the evidence of the member c .* is not final yet$/)
    await anchor(fund, 5_000n)
    await moveTo(DEADLINE + DAY + 60)
    await inRegistry('rule', disputed, true, zeroHash)
    expect(await kinds()).to.deep.equal(['450', '600', '2000'])
    await anchor(fund, 5_000n)
    expect(await checkLater()).to.deep.equal(['false', 'agrees'])
  })

  it('gives a later checker the same answer, although a pack is void and a member has left', async () => {
    await moveTo(JUNE.to)
    await anchor(north, 450n)
    const voided = await anchor(coast, 600n)
    await anchor(hills, 2_000n)
    await moveTo(JUNE.to + 2 * DAY)
    const { report } = await operator().seal()
    await anchor(fund, report.value)
    const anchoredAt = await now()
    await moveTo(anchoredAt + 600)
    await leave(rails[0])
    await voidFinal(voided)
    // Signed before the void, and anchored just after it, or weeks later.
    await anchor(fund, report.value)
    await moveTo(DEADLINE)
    expect(await operator().awaited()).to.match(/^the member b can anchor .* until 2090-07-17/)
    await moveTo(anchoredAt + 15 * DAY)
    await anchor(fund, report.value)
    await anchor(fund, report.value + 1n)
    expect(await kinds()).to.deep.equal(['450', 'void', '2000'])
    expect(await kinds(anchoredAt)).to.deep.equal(['450', '600', '2000'])
    expect(await checkLater()).to.deep.equal(['agrees', 'agrees', 'agrees', 'false'])
  })

  it('reads at a finalized block, and waits if a newer one voids a pack', async () => {
    await moveTo(JUNE.to)
    const voided = await anchor(north, 450n)
    await anchor(coast, 600n)
    await anchor(hills, 2_000n)
    // The anchors can share one second, and a reading is as of the second before its block.
    await moveTo(JUNE.to + 3_600)
    await moveTo(JUNE.to + 2 * DAY)
    const careful = operator({ confirmations: 2 })
    expect(await careful.awaited()).to.contain('is not final yet')
    await moveTo(JUNE.to + 3 * DAY)
    expect(await careful.produce()).to.include({ kind: 'aep' })
    await moveTo(JUNE.to + 4 * DAY)
    await voidFinal(voided)
    expect(await careful.awaited()).to.equal('a block that is not final yet voids evidence of the member a')
  })

  it("counts only the rail's own consent to this very index, and its notice", async () => {
    await moveTo(JUNE.from - 31 * DAY)
    await leave(rails[0])
    await leave(rails[2])
    await join(fund, [rails[3]])
    await join(indexFeed(pin, { ...FUND, payout: '40:0/1/1' }), [rails[0]])
    await moveTo(JUNE.from - 29 * DAY)
    await leave(rails[1])
    await moveTo(JUNE.to)
    await join(fund, [rails[2]])
    for (const feed of [north, coast, hills]) await anchor(feed, 450n)
    await moveTo(DEADLINE)
    expect(await kinds()).to.deep.equal(['no-consent', '450', 'no-consent'])
    expect(await operator().produce()).to.include({ kind: 'no-index' })
  })

  it('never takes a failed request, or an event that is left out, for a missing member', async () => {
    await moveTo(JUNE.to)
    for (const feed of [north, coast, hills]) await anchor(feed, 450n)
    await moveTo(DEADLINE)
    const asksFor = (abi: readonly unknown[], name: string, params: unknown[]) =>
      JSON.stringify(params).includes(
        toEventSelector(abi.find(item => (item as { name?: string }).name === name) as never),
      )
    const forgetful: typeof request = async (method, ...params) =>
      asksFor(registryAbi, 'PackListed', params) ? [] : request(method, ...params)
    const failing: typeof request = async (method, ...params) => {
      if (asksFor(easAbi, 'Attested', params)) throw new Error('fetch failed')
      return request(method, ...params)
    }
    expect(await failure(operator({ ask: forgetful }).produce())).to.equal('history-incomplete')
    expect(await failure(operator({ ask: failing }).produce())).to.be.oneOf(['chain-unavailable', 'chain-refused'])
  })

  it("refuses a member's clamped or unpublished feed, and another registry or terms store than the operator's", async () => {
    const clamped = rainFeed('north', { payout: '100:1/1/1 200:0/0/0' })
    const members = [member('a', { rail: rails[0], feedId: feedIdOf(clamped) })]
    const feed = indexFeed({ ...pin, members }, { expression: 'sum(a)' })
    expect(await failure(operator().produce(feed))).to.equal('feed-unavailable')
    await publish(clamped)
    expect(await failure(operator().produce(feed))).to.equal('clamped-member')
    expect(await failure(operator({ registry: pin.termsStore }).produce())).to.equal('no-access')
    const termsStore = await deploy(ownArtifact('TermsStore'), pin.registry)
    expect(await failure(operator().produce(indexFeed({ ...pin, termsStore }, FUND)))).to.equal('no-access')
  })

  it('is a member of another index, whose level is the lowest of all', async () => {
    const members = pin.members.map(one => ({ ...one, minEql: one.variable === 'b' ? 2 : 3 }))
    const region = indexFeed({ ...pin, members }, { expression: FUND.expression })
    const ofRegion = member('region', { rail: rails[3], feedId: feedIdOf(region), minEql: 2 })
    const country = indexFeed({ ...pin, gapDays: 20, members: [ofRegion] }, { expression: 'sum(region) / 2' }, '')
    await publish(region)
    await join(region)
    await join(country, [rails[3]])
    await moveTo(JUNE.to)
    await anchor(north, 450n)
    await anchor(coast, 600n, { eql: 2 })
    await anchor(hills, 2_000n, { eql: 4 })
    await moveTo(JUNE.to + 2 * DAY)
    const { report } = await operator().seal(region)
    expect([report.value, report.eql]).to.deep.equal([7_500n, 2])
    await anchor(region, report.value, report)
    await moveTo(JUNE.to + 4 * DAY)
    const { claims, files } = await operator().seal(country)
    expect([claims.index.value, claims.eql]).to.deep.equal(['37.50', 2])
    expect(await verifyPack(files)).to.include({ ok: true })
  })
})
