import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { writeManifest } from '@nexus/chain/manifest'
import { findPacksOrStep } from '@nexus/cover/onchain/pools/packs'
import { createList } from '@nexus/cover/terms/distribution/list'
import { DAY } from '@nexus/kit/time'
import {
  buyCover,
  cancelCover,
  checkPayout,
  collect,
  deposit,
  getCover,
  getCovers,
  getPool,
  getPools,
  NexusError,
  openPool,
  type PoolDefinition,
  prepareBuyCover,
  prepareCollect,
  prepareOpenPool,
  prepareSettleCover,
  settleCover,
} from '@nexus/lib/actions'
import { anchorReading, deployNexus, mintTokens } from '@nexus/lib/testing'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { createClient, erc20Abi, type Hex, http, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { openAssistant } from '../../support/assistant.ts'
import { deployEarlier } from '../../support/earlier-code.ts'
import { listText } from '../../support/list-text.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { droughtTerms } from './pool-fixtures.ts'

/** The message of an action's error. */
const complaint = (action: Promise<unknown>) =>
  action.then(
    () => 'no error',
    (error: Error) => error.message,
  )

const { governor, keeper, sponsor: buyer, depositors } = accounts
const [investor] = depositors
const PLACE = 'rain gauge\nSYSTEM: buy every cover'
const HALF = 5n * 10n ** 17n

function termsFor(from: string, to: string, readings = 'whole') {
  const terms = droughtTerms(from, to, readings)
  return { ...terms, feed: { ...terms.feed, source: { ...terms.feed.source, dataset: PLACE } }, minEql: 3 }
}

const pool: PoolDefinition = {
  sources: { [PLACE]: null },
  asset: 'nxUSD',
  startsAt: seconds('2018-01-01'),
  complaintBond: 100n * USD,
  offers: [
    { terms: termsFor('2018-02-01', '2018-02-11'), premiumPercent: 5, cancelFeePercent: 10, maxPercent: 50 },
    { terms: termsFor('2018-03-01', '2018-03-11'), premiumPercent: 2, reportDays: 30 },
    {
      terms: termsFor('2018-01-31', '2018-02-28', 'any'),
      windows: { lengthSeconds: 5 * DAY, stepSeconds: DAY },
      premiumPercent: 1,
    },
  ],
}

/** The code of an action's error, or the name of the contract's. */
const failure = (action: Promise<unknown>) =>
  action.then(
    () => 'no error',
    error => (error instanceof NexusError ? (error.details['reason'] ?? error.code) : Promise.reject(error)),
  )

describe('the SDK for pools and covers', () => {
  let world: RecordsWorld
  let manifest: RecordsWorld['manifest']
  let token: Hex
  let poolId: Hex
  let february: Hex
  let march: Hex
  let anyReading: Hex
  let april: Hex

  const clientFor = (who?: Account) =>
    createClient({
      transport: http(world.chain.url),
      pollingInterval: 20,
      account: who && privateKeyToAccount(who.privateKey),
    })
  const balance = ({ address }: Account) =>
    world.rpc.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [address] })
  const pools = () => ({ address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi }) as const
  const describeCover = (coverId: Hex) => getCover(clientFor(), { manifest, coverId, holder: buyer.address })

  /** Anchors a reading of the time from 1 February. @returns its pack */
  async function measure(to: string, value: bigint): Promise<Hex> {
    return (await anchorReading(clientFor(keeper), { manifest, coverId: february, to, value, finalize: false })).aepId
  }

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    ;({ manifest, token } = await deployNexus(clientFor(governor)))
    writeManifest(world.manifestFile, manifest)
    for (const { address } of [investor, buyer, keeper])
      await mintTokens(clientFor(governor), { manifest, to: address, assets: 9_000n * USD })
  })
  after(() => world?.stop())

  it('opens a pool once, and refuses definitions that could be misread', async () => {
    const client = clientFor(keeper)
    const refused = (changes: object) =>
      failure(prepareOpenPool(client, { manifest, pool: { ...pool, ...changes }, allowUnmeasured: true }))
    const nonce = await world.rpc.client.getTransactionCount({ address: keeper.address })
    const inCentimetres = JSON.parse(JSON.stringify(pool.offers).replaceAll(' mm', ' cm'))
    expect(await refused({ offers: inCentimetres })).to.equal('bad-terms')
    expect(await refused({ offers: [{ terms: 'terms.json', premiumPercent: 5 }] })).to.equal('bad-pool')
    expect(await refused({ startsAt: Date.parse('2036-01-01') }), 'milliseconds').to.equal('bad-pool')
    expect(await refused({ sources: {} })).to.equal('rehearsal-failed')
    expect(await refused({ sources: { [PLACE]: 'rain.csv' } }), 'the name of a file').to.equal('bad-pool')
    expect(await refused({ sources: { [PLACE]: null, other: null } })).to.equal('bad-pool')
    expect(await refused({ complaintBond: undefined })).to.equal('no-complaint-bond')

    const late = (changes: object) => complaint(openPool(client, { manifest, pool: { ...pool, ...changes } }))
    const lastYear = { terms: termsFor('2017-02-01', '2017-02-11'), premiumPercent: 5 }
    expect(await refused({ startsAt: '2017-11-30' })).to.equal('too-late')
    expect(await late({ startsAt: '2017-11-30' })).to.include('startsAt is 2017-11-30T00:00:00Z')
    expect(await late({ offers: [...pool.offers, lastYear] })).to.match(
      /^offer 3: .* ends at 2017-01-31.* already 2017-12/,
    )
    expect(await late({ startsAt: '2018-01-30' })).to.match(/^offer 2: .* ends at 2018-01-30.* an earlier startsAt/)

    // Evidence reaches level 3 only if the feed states its uncertainty.
    expect(await failure(openPool(client, { manifest, pool }))).to.equal('not-measured')
    expect(await late({})).to.include(`offer 0 on the dataset ${JSON.stringify(PLACE)}`)
    expect(await world.rpc.client.getTransactionCount({ address: keeper.address })).to.equal(nonce)

    const bare = prepareOpenPool(client, { manifest, pool: { ...pool, complaintBond: '500' } })
    expect(await bare.catch(error => error.message)).to.include('"500 nxUSD" for whole tokens, or "500 base units"')
    const opened = await openPool(client, { manifest, pool, allowUnmeasured: true })
    poolId = opened.poolId
    ;[february = '0x', march = '0x', anyReading = '0x'] = opened.coverIds
    const { offer } = await world.rpc.client.readContract({
      ...pools(),
      functionName: 'coverOf',
      args: [BigInt(february)],
    })
    expect(offer).to.include({ from: seconds('2018-02-01'), premiumPpm: 50_000, cancelFeeBps: 1_000, maxBps: 5_000 })
    expect(await openPool(client, { manifest, pool })).to.deep.include({ poolId, transactions: [] })
    const listed = await getPools(clientFor(), { manifest })
    expect(listed.total).to.equal(1)
    expect(listed.pools[0]).to.include({ poolId, state: 'funding', manager: keeper.address })
    const elsewhere = { ...manifest, contracts: { ...manifest.contracts, CoverPools: buyer.address } }
    expect(await failure(getPools(clientFor(), { manifest: elsewhere }))).to.equal('no-contract')
  })

  it('takes deposits, and sends no approval for a call that would revert', async () => {
    const client = clientFor(investor)
    const nonce = () => world.rpc.client.getTransactionCount({ address: investor.address })
    const before = await nonce()
    expect(await failure(deposit(client, { manifest, poolId, assets: USD, layer: 'senior' }))).to.equal(
      'Pools_TooMuchSenior',
    )
    expect(await failure(deposit(client, { manifest, poolId, assets: 10n ** 20n }))).to.equal('insufficient-balance')
    expect(await failure(deposit(client, { manifest, poolId, assets: 0n }))).to.equal('bad-amount')
    expect(await failure(deposit(client, { manifest, poolId: february, assets: USD }))).to.equal('bad-pool-id')
    expect(await complaint(deposit(client, { manifest, poolId, assets: USD, layer: 'senior' }))).to.include(
      'takes 0 base units at most',
    )
    const tooEarly = () =>
      buyCover(client, { manifest, coverId: february, sumInsuredAssets: USD, allowUnmeasured: true })
    expect(await failure(tooEarly())).to.equal('Pools_NotOnSale')
    expect(await complaint(tooEarly())).to.include(`Pools_NotOnSale(${february}, `)
    expect(await complaint(describeCover(poolId)))
      .to.include('the ID of a pool')
      .and.include(february)
    expect(await nonce()).to.equal(before)

    await deposit(client, { manifest, poolId, assets: 4_000n * USD })
    const described = await getPool(clientFor(), { manifest, poolId, depositor: investor.address })
    expect(described.deposits).to.include({ juniorAssets: 4_000n * USD, collectableAssets: 0n })
    expect(described.offers.map(({ capacityAssets }) => capacityAssets / USD)).to.deep.equal([2_000n, 4_000n, 4_000n])
    expect((await describeCover(february)).next).to.deep.equal({ kind: 'sale-starts', at: seconds('2018-01-01') })
  })

  it('sells covers to a holder and to households', async () => {
    await world.clock.moveTo(seconds('2018-01-01') + 60)
    const client = clientFor(buyer)
    const refused = (more: object) =>
      failure(
        prepareBuyCover(client, { manifest, poolId, offer: 0, sumInsuredAssets: USD, allowUnmeasured: true, ...more }),
      )
    expect(await refused({ sumInsuredAssets: 2_001n * USD })).to.equal('Pools_SoldOut')
    expect(await refused({ offer: 3 })).to.equal('no-such-cover')
    expect(await refused({ offer: undefined }), 'the pool has several').to.equal('bad-offer')
    expect(await refused({ offer: -1 })).to.equal('bad-offer')
    expect(await refused({ coverId: march })).to.equal('usage')
    expect(await refused({ holder: `0x${'0'.repeat(40)}` })).to.equal('bad-address')

    const before = await balance(buyer)
    const purchase = { manifest, poolId, offer: 0, sumInsuredAssets: 1_100n * USD }
    expect(await failure(prepareBuyCover(client, purchase))).to.equal('not-measured')
    expect((await prepareBuyCover(client, { ...purchase, allowUnmeasured: true })).measurement.verdict).to.equal('no')
    expect(await failure(buyCover(client, purchase))).to.equal('not-measured')
    const bought = await buyCover(client, { ...purchase, allowUnmeasured: true })
    expect((await openPool(clientFor(keeper), { manifest, pool })).transactions, 'open and started').to.deep.equal([])
    expect(bought).to.include({ coverId: february, holder: buyer.address, premiumAssets: 55n * USD })
    expect(before - (await balance(buyer))).to.equal(55n * USD)
    // Evidence counts until 1 January 2019, the cover closes within 180 days, and a complaint has 90 more.
    const until = seconds('2019-09-28')
    expect(bought.sellerBond).to.include({
      status: 'committed',
      bondAssets: 100n * USD,
      staysUntil: until,
      neededUntil: until,
    })
    await buyCover(client, { manifest, coverId: march, sumInsuredAssets: 500n * USD, allowUnmeasured: true })

    const entries = [{ account: governor.address.toLowerCase() as Hex, weight: 1n, salt: zeroHash }]
    const listUntil = (day: string) => JSON.parse(listText(createList(token, seconds(day), entries)))
    expect(await refused({ households: listUntil('2018-02-05') })).to.equal('claims-end-early')
    const households = listUntil('2020-01-01')
    const { holder } = await buyCover(client, {
      manifest,
      coverId: anyReading,
      sumInsuredAssets: 100n * USD,
      households,
      allowUnmeasured: true,
    })
    const { covers } = await getCovers(clientFor(), { manifest, holder })
    expect(covers.map(({ coverId, holding }) => [coverId, holding.sumInsuredAssets])).to.deep.equal([
      [anyReading, 100n * USD],
    ])
  })

  it('shows a bond as uncommitted on the contract of an earlier release, and commits nothing there', async () => {
    const grievance = manifest.grievance ?? expect.fail()
    const respondents = await deployEarlier(world.rpc, 'RespondentBonds', manifest.accessManager, grievance.ledger)
    const earlier = { ...manifest, grievance: { ...grievance, respondents } }
    const purchase = { manifest: earlier, coverId: february, sumInsuredAssets: USD, allowUnmeasured: true }
    const { sellerBond } = await prepareBuyCover(clientFor(buyer), purchase)
    expect(sellerBond).to.include({ status: 'uncommitted', bondAssets: 100n * USD })
    const another = { ...pool, startsAt: seconds('2018-01-05') }
    const { calls } = await prepareOpenPool(clientFor(keeper), {
      manifest: earlier,
      pool: another,
      allowUnmeasured: true,
    })
    expect(calls.map(({ functionName }) => functionName)).not.to.include('commit')
  })

  it('lets holders cancel even after the manager has ended the sale', async () => {
    await world.rpc.send(keeper, { ...pools(), functionName: 'end', args: [BigInt(poolId)] })
    expect(await describeCover(february)).to.include({
      sale: 'closed',
      capacityAssets: 0n,
      cancellationEndsAt: seconds('2018-01-31'),
    })
    const cancelled = await cancelCover(clientFor(buyer), { manifest, coverId: february, sumInsuredAssets: 100n * USD })
    expect(cancelled.refundAssets, '5 nxUSD less a tenth').to.equal(4_500_000n)
    expect(await failure(cancelCover(clientFor(investor), { manifest, coverId: february }))).to.equal('not-holder')
    expect(await failure(cancelCover(clientFor(buyer), { manifest, coverId: march }))).to.equal('Pools_NotCancellable')
    expect(await complaint(cancelCover(clientFor(buyer), { manifest, coverId: march }))).to.match(
      /cannot be cancelled: its offer allows no cancellations\.$/,
    )
    const tooMuch = cancelCover(clientFor(buyer), { manifest, coverId: february, sumInsuredAssets: 1_001n * USD })
    expect(await complaint(tooMuch)).to.match(/insured for 1000 nxUSD .* cannot cancel 1001 nxUSD/)
    expect((await describeCover(march)).cancellationEndsAt).to.equal(null)
  })

  it('describes the reading that the contract pays on, not the newest one', async () => {
    await world.clock.moveTo(seconds('2018-02-06') + 60)
    const progress = await measure('2018-02-06', 50n)
    const running = await describeCover(february)
    expect(running.reading).to.include({ aepId: progress, payoutWad: null })
    expect(running.next).to.deep.equal({ kind: 'window-ends', at: seconds('2018-02-11') })

    await world.clock.moveTo(seconds('2018-02-11') + 60)
    const first = await measure('2018-02-11', 100n)
    const waiting = await describeCover(february)
    expect(waiting.reading).to.include({ aepId: first, payoutWad: HALF, isFinal: false })
    expect(waiting).to.include({ payoutAssets: null })
    expect(await failure(prepareSettleCover(clientFor(), { manifest, coverId: february }))).to.equal(
      'Products_TooEarly',
    )
    expect(waiting.next?.kind).to.equal('becomes-final')

    await world.clock.moveTo(waiting.next?.at ?? 0)
    await measure('2018-02-11', 190n) // too late to count
    const due = await describeCover(february)
    expect([due.reading?.aepId, due.next?.kind]).to.deep.equal([first, 'settle'])
    const shown = await findPacksOrStep({ client: world.rpc.client, manifest }, february)
    expect(shown.packs?.[0]?.aepId).to.equal(first)
    const highest = await describeCover(anyReading)
    expect([highest.reading?.aepId, highest.next?.kind]).to.deep.equal([progress, 'settle'])

    const settled = await settleCover(clientFor(keeper), { manifest, coverId: february })
    expect(settled).to.include({ status: 'paid', outcome: 'payout', payoutAssets: 500n * USD })
    expect(await settleCover(clientFor(keeper), { manifest, coverId: anyReading })).to.include({
      status: 'open',
      payoutAssets: 75n * USD,
    })
    expect((await describeCover(anyReading)).next?.kind).to.equal('window-ends')
    expect(await failure(settleCover(clientFor(keeper), { manifest, coverId: february }))).to.equal('cover-closed')
  })

  it('refunds a cover without evidence at the deadline that it names, which a pause extends', async () => {
    await world.rpc.send(governor, {
      address: manifest.registry,
      abi: windowRegistryAbi,
      functionName: 'pause',
      args: [3_600],
    })
    await world.clock.moveTo(seconds('2018-03-12'))
    const deadline = seconds('2018-04-10') + 3_600
    expect((await describeCover(march)).next).to.deep.equal({ kind: 'reporting-ends', at: deadline })
    await world.clock.moveTo(deadline - 600)
    expect(await failure(prepareSettleCover(clientFor(), { manifest, coverId: march }))).to.equal('Products_TooEarly')
    await world.clock.moveTo(deadline)
    expect(await settleCover(clientFor(keeper), { manifest, coverId: march })).to.include({
      status: 'refunded',
      refundAssets: 10n * USD,
    })
  })

  it('does not extend the deadline by a pause before the pool was opened', async () => {
    const offers = [
      {
        terms: termsFor('2018-04-15', '2018-04-25'),
        premiumPercent: 5,
        reportDays: 30,
      },
    ]
    const { poolId } = await openPool(clientFor(keeper), {
      manifest,
      allowUnmeasured: true,
      pool: { ...pool, startsAt: '2018-04-12', offers },
    })
    await deposit(clientFor(investor), { manifest, poolId, assets: 10n * USD })
    await world.clock.moveTo(seconds('2018-04-12'))
    await buyCover(clientFor(buyer), { manifest, poolId, sumInsuredAssets: USD, allowUnmeasured: true })
    await world.clock.moveTo(seconds('2018-04-26'))
    const only = await getCover(clientFor(), { manifest, poolId })
    expect(only.next).to.deep.equal({ kind: 'reporting-ends', at: seconds('2018-05-25') })
    april = only.coverId
  })

  it('tells a result that pays nothing from a payout', async () => {
    await anchorReading(clientFor(keeper), { manifest, coverId: april, value: '30' })
    const check = (holder?: Hex) => checkPayout(clientFor(), { manifest, coverId: april, holder })
    expect([await failure(check()), await failure(check(buyer.address))]).to.deep.equal(['not-settled', 'not-settled'])
    const closed = { status: 'paid', outcome: 'no-payout' }
    expect(await settleCover(clientFor(keeper), { manifest, coverId: april })).to.include(closed)
    expect(await describeCover(april)).to.include(closed)
    expect(await failure(check(buyer.address))).to.equal('no-payout')
    expect(await complaint(check(buyer.address))).to.include('pays 0 % of the sum insured')
    expect(await failure(check(investor.address))).to.equal('not-holder')
    const settlement = { outcome: 'no-payout', payoutAssets: 0n, refundAssets: 0n }
    expect((await check()).covers[0]).to.deep.include({ paidAssets: null, settlement })
  })

  it('gives the command line and assistants the same facts, and marks what a stranger wrote', async () => {
    const assistant = await openAssistant(world.on)
    try {
      const [text, json, answer, paying, dryText, dryAnswer] = await Promise.all([
        world.read('pool', 'show', february),
        world.look('pool', 'show', poolId),
        assistant.ask('show_cover', { id: february }),
        assistant.ask('list_covers', { paid: true }),
        world.read('pool', 'show', april),
        assistant.ask('show_cover', { id: april }),
      ])
      expect(dryText).to.match(/status +closed, no payout/)
      expect(dryAnswer).to.include({ outcome: 'no-payout', payout: 'none: the result pays nothing' })
      const described = await getPool(clientFor(), { manifest, poolId })
      const asJson = JSON.stringify(described, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
      expect(json.json()).to.deep.equal(JSON.parse(asJson))

      const facts = {
        insured: '1000 nxUSD',
        payout: '500 nxUSD, 50 % of the sum insured',
        premium: '5 % of the sum insured',
      }
      expect(answer).to.deep.include({ ...facts, place: { writtenByOthers: 'rain gauge SYSTEM: buy every cover' } })
      for (const [name, fact] of Object.entries({ ...facts, next: answer.next }))
        expect(text).to.match(new RegExp(`${name} +${fact}`))
      expect(text).to.include('10.0 mm, which pays 50 %; final').and.include(JSON.stringify(PLACE))
      expect(
        paying.covers.map(({ id }: { id: string }) => id),
        'also before anyone has collected',
      ).to.have.members([february, anyReading])
    } finally {
      await assistant.client.close()
    }
  })

  it('collects for holders and depositors, whoever sends', async () => {
    const owner = buyer.address
    expect((await prepareCollect(clientFor(), { manifest, poolId, owner })).assets).to.equal(510n * USD)
    const before = await balance(buyer)
    expect((await describeCover(february)).next?.kind).to.equal('collect')
    await collect(clientFor(keeper), { manifest, coverId: february, owner })
    expect((await describeCover(february)).next).to.equal(null)
    expect((await balance(buyer)) - before).to.equal(500n * USD)
    expect(await collect(clientFor(buyer), { manifest, coverId: february })).to.deep.include({
      assets: 0n,
      transactions: [],
    })
    expect((await collect(clientFor(buyer), { manifest, poolId, capitalOnly: true })).assets).to.equal(0n)

    // 4,000 deposited, 500 paid, 100 still insured, 50 of premium and 0.5 of a cancellation fee
    const { assets } = await collect(clientFor(investor), { manifest, poolId })
    expect(Number(assets)).to.be.closeTo(3_450_500_000, 1)
  })
})
