import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { getCover, settleCover } from '@nexus/lib/actions'
import { shopSale } from '@nexus/payments/policies/premiums/shop-api'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { type Hex, toFunctionSelector } from 'viem'
import { readInsured } from '../../../../dapp/src/shop/insured.ts'
import { eventually } from '../../../support/process.ts'
import { poolHelpers } from '../../lib/pool-fixtures.ts'
import {
  CAPACITY,
  type GroupSeller,
  type GroupWorld,
  openGroupSeller,
  phoneOf,
  startGroupWorld,
} from './group-world.ts'
import { sellUnderFaults } from './many-sales.ts'
import { poolsOn, rival, seller } from './seller.ts'

const range = (from: number, count: number) => Array.from({ length: count }, (_, n) => from + n)
const PREPAID = { payer: 'Hill Coop' }
const WAITS = 'not insured yet. Your 50 KES has arrived'

describe('covers that are sold in groups (long)', () => {
  let world: GroupWorld
  let s: GroupSeller
  let maize: Hex
  let beans: Hex
  let sponsored: Hex

  before(async () => {
    world = await startGroupWorld(3)
    ;[maize = '0x', beans = '0x', sponsored = '0x'] = world.coverIds
  })
  after(() => world?.stop())
  afterEach(() => s.close())

  async function open(more = {}): Promise<void> {
    s = await openGroupSeller(world, more)
    await s.start()
  }
  const sizes = async () => (await s.batches()).map(({ length }) => length)
  const purchases = (cover: Hex) => poolsOn(s.fork.rpc, world).purchases(cover)
  const moveTo = (time: number) => chainClock(s.fork.request).moveTo(time)
  const saleOf = async (member: number) =>
    (await s.client().list()).find(({ phone }) => phone === `+${phoneOf(member)}`)
  const cancel = async (member: number) => s.client().cancel(`${(await saleOf(member))?.policy}`, 'Olive')

  it('buys a list in batches, adds a leaf for each top-up, and buys nothing again after a restore (INV-PREM-1)', async () => {
    await open({ batchMembers: 3 })
    await s.order(maize, 9)
    expect(await s.textTo(9, ''))
      .to.include(WAITS)
      .and.include('by 3 Jan 2018')
    const restore = await s.backUp()
    await s.sell(maize, range(1, 4), 1_000)
    await s.reach('covered', 5)
    for (const n of [1, 2]) {
      await s.sell(sponsored, [5], n * 1_000, PREPAID)
      await s.reach('covered', 5 + n)
    }
    async function check(): Promise<void> {
      expect(await sizes()).to.deep.equal([3, 2, 1, 1])
      expect((await purchases(maize)).map(one => one.coverAssets)).to.deep.equal([24n * USD, 16n * USD])
      expect((await s.readLeaves())('F-5').map(one => one.coverAssets)).to.deep.equal([8n * USD, 8n * USD])
      for (const n of [1, 2, 3, 4, 9]) expect(s.shop.movesOn(phoneOf(n))).to.deep.equal([-5_000])
    }
    await check()
    const rateFile = `${world.stores.urls[0]}/rates/${seller.address.toLowerCase()}-${maize}.json`
    expect(
      await eventually('the stored rate', async () => JSON.parse(await (await fetch(rateFile)).text()).rate),
    ).to.equal('125')

    await restore()
    await s.reach('covered', 1)
    await s.sell(maize, range(1, 4), 1_000)
    await s.sell(sponsored, [5], 2_000, PREPAID)
    await s.reach('covered', 6)
    await check()
    await s.sell(sponsored, [5], 2_500, PREPAID)
    await s.reach('covered', 7)
    expect((await purchases(sponsored)).map(one => one.coverAssets)).to.deep.equal([8n * USD, 8n * USD, 4n * USD])

    // INV-BOOK-3: with the replica, no list is sold again.
    await restore({ keepsJournal: true })
    await s.reach('covered', 7)
    await s.sell(maize, [1], 1_500)
    await s.reach('covered', 8)
    expect((await purchases(maize)).map(one => one.coverAssets)).to.deep.equal([24n * USD, 16n * USD, 4n * USD])
    expect([s.shop.movesOn(phoneOf(1)), (await purchases(sponsored)).length]).to.deep.equal([[-5_000, -2_500], 3])

    const answer = shopSale.parse(await s.status(9))
    const leaf = (answer.kind === 'sale' && answer.leaf) || expect.fail('the shop gave no proof')
    const network = { client: s.fork.rpc.client, manifest: world.manifest }
    expect([await readInsured(network, maize, leaf), await readInsured(network, beans, leaf)]).to.deep.equal([
      8n * USD,
      0n,
    ])
  })

  it('sells on under a new key, and neither repeats nor refunds a purchase that the old one signed', async () => {
    await open()
    await s.sell(maize, [1], 1_000)
    await s.reach('covered', 1)
    await s.order(maize, 2)
    await s.textTo(2, WAITS)
    const signed = s.fork.signed.size
    s.fork.faults.drops = () => true
    await s.sell(beans, [3], 1_000)
    await eventually('a signed purchase', async () => s.fork.signed.size > signed || undefined)
    await s.stop()
    s.fork.faults.drops = undefined

    const next = accounts.deployer
    const account = { keystoreFile: s.shop.file('next.json'), passphraseFile: s.shop.file('next.pass') }
    await writeKeystore(next, account.keystoreFile, account.passphraseFile)
    await poolsOn(s.fork.rpc, world).mint(next.address, CAPACITY)
    world.stores.allow(next.address)
    await s.start(config => void Object.assign(config, { account, formerAccounts: [seller.address] }))
    await s.sell(maize, [1, 4], 1_000)
    await s.reach('covered', 2)
    await s.reach('unclear', 1)
    await s.reach('refunded', 1)
    expect(await sizes()).to.deep.equal([1, 1])
    expect([1, 2, 3, 4].map(n => s.shop.movesOn(phoneOf(n)))).to.deep.equal([
      [-5_000],
      [-5_000, 5_000],
      [-5_000],
      [-5_000],
    ])
  })

  it('closes a batch after a day and before sales end, and otherwise refunds her (deep)', async () => {
    await open()
    async function pay(member: number, cover: Hex): Promise<void> {
      await s.order(cover, member)
      await s.textTo(member, WAITS)
    }
    await pay(1, maize)
    await pay(2, maize)
    expect(await s.status(1)).to.include({ awaitsBatch: true })
    await cancel(2)
    await s.reach('refunded', 1)
    expect(await sizes()).to.deep.equal([])
    await moveTo(seconds('2018-01-03') + 3_600)
    await s.textTo(1, 'Maize is insured')

    const pools = coverPoolsOf(world.manifest)
    const { offer } = await s.fork.rpc.client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(maize)] })
    const endsAt = offer.from - offer.waitingSeconds
    await moveTo(endsAt - 5 * 3_600)
    await pay(3, maize)
    await moveTo(endsAt - 3_600)
    await s.reach('covered', 2)
    await pay(4, beans)
    await moveTo(endsAt + 2 * 86_400)
    await s.reach('refunded', 2)
    expect(await sizes()).to.deep.equal([1, 1])
    for (const n of [2, 4]) expect(s.shop.movesOn(phoneOf(n))).to.deep.equal([-5_000, 5_000])
  })

  it('asks nobody for capacity that another has paid for (deep)', async () => {
    await open()
    await poolsOn(s.fork.rpc, world).rivalDoes('buy', maize, CAPACITY - 10n * USD)
    await s.order(maize, 1)
    await s.textTo(1, WAITS)
    await s.order(maize, 2)
    await s.textTo(2, 'NOT insured')
    await s.reach('covered', 1)
    expect([1, 2].map(n => s.shop.movesOn(phoneOf(n)))).to.deep.equal([[-5_000], []])
  })

  it("buys only once a quorum has the list, and takes no stranger's cover for hers (deep)", async () => {
    await open()
    for (const n of [0, 1, 2]) await world.stores.stop(n)
    try {
      const [first] = await s.sell(maize, [1, 2], 1_000)
      const args = [BigInt(maize), 100n * USD, first && 'holder' in first ? first.holder : '0x'] as const
      await s.fork.rpc.send(rival, { ...coverPoolsOf(world.manifest), functionName: 'buy', args })
      await eventually('the wait', async () => (await saleOf(2))?.reason.includes('have not stored') || undefined)
      expect([await purchases(maize), s.shop.texts()]).to.deep.equal([[], []])
      await cancel(2)
    } finally {
      for (const n of [0, 1, 2]) await world.stores.start(n)
    }
    await s.reach('covered', 1)
    expect((await purchases(maize)).map(one => one.coverAssets)).to.deep.equal([8n * USD])
  })

  it('finishes an offer one by one that was begun so, and says when the bridge is down (deep)', async () => {
    s = await openGroupSeller(world)
    await s.start(({ chain }) => delete chain['payoutRuns'])
    await s.sell(maize, [1], 1_000, PREPAID)
    await s.reach('covered', 1)
    const client = s.client()
    await s.stop()
    expect(await client.summary().catch(String))
      .to.include('does not answer')
      .and.not.include('ECONN')
    await s.start()
    await s.sell(maize, [1, 2], 1_000, PREPAID)
    await s.sell(beans, [3, 4], 1_000, PREPAID)
    await s.reach('covered', 4)
    expect([(await purchases(maize)).length, await sizes()]).to.deep.equal([2, [2]])
  })

  it('tells members of their payout, and officers that it needs an order (deep)', async () => {
    await open({ lateMs: 4_000 })
    const [first] = await s.sell(maize, [1, 2], 1_000, PREPAID)
    await s.reach('covered', 2)
    const { manifest } = world
    const helpers = poolHelpers({ ...world, rpc: s.fork.rpc, chain: { ...world.chain, url: `${s.fork.url}/direct` } })
    const client = helpers.clientFor(rival)
    const { feedId } = await getCover(client, { manifest, coverId: maize })
    await moveTo(seconds('2018-02-12'))
    await helpers.measure(feedId, '2018-02-01', '2018-02-11', 50n) // 5 mm pay three quarters
    await moveTo(seconds('2018-04-15'))
    await settleCover(client, { manifest, coverId: maize })
    expect(await s.textTo(2, '750 KES is due')).to.include('5 mm')
    const alarm = (text: string) =>
      eventually(text, async () => listAlarms().find(({ message }) => message.includes(text)))
    await alarm('buyers can collect 12 nxUSD')
    const holder = first && 'holder' in first ? first.holder : '0x'
    const args = [BigInt(maize), holder, holder] as const
    await s.fork.rpc.send(rival, { ...coverPoolsOf(manifest), functionName: 'collect', args })
    await alarm('buyers are owed 12 nxUSD')
  })

  it('reads terms once, and asks no more for 300 farmers than for 60 (deep)', async () => {
    await open()
    await s.sell(maize, [0], 1_000, PREPAID)
    await s.reach('covered', 1)
    await s.textTo(0, 'is insured')
    const count = (...views: string[]) =>
      s.fork.requests.filter(one => views.some(view => toFunctionSelector(view) === one)).length
    const counts: number[] = []
    for (const [first, farmers] of [
      [1, 60],
      [61, 300],
    ] as const) {
      s.fork.requests.length = 0
      await s.sell(maize, range(first, farmers), 1_000, PREPAID)
      await s.reach('covered', first + farmers)
      expect(count('productOf(bytes32)', 'feedPublishedIn(bytes32)', 'basketOf(bytes32)')).to.equal(0)
      counts.push(count('capOf(bytes32)', 'allowance(address,address)', 'balanceOf(address)'))
    }
    expect(counts[1]).to.equal(counts[0]).and.be.within(4, 12)
    expect(await sizes()).to.deep.equal([1, 60, 300])
  })

  it('gives each farmer one leaf or her money back, through kill -9 and reorganisations (INV-PREM-1) (deep)', async () => {
    s = await openGroupSeller(world, { batchMembers: 4 })
    await s.shop.start()
    const seed = Number(BigInt.asIntN(31, BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 48)))
    const seen = await sellUnderFaults({
      ...s,
      world,
      covers: [maize, beans],
      capacityAssets: CAPACITY,
      count: 32,
      kills: 3,
      seed,
    })
    expect(Math.min(seen.kills, seen.reorgs)).to.be.above(0)
    const sum = (all: { coverAssets: bigint }[][]) => all.flat().reduce((total, one) => total + one.coverAssets, 0n)
    expect(sum([await purchases(maize), await purchases(beans)])).to.equal(sum(await s.batches()))
  })
})
