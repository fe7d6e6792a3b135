/** Two random seasons, beside a plain model of who owns what. The model shares no code with the contracts or their clients. */
import type { HardhatEthersSigner as Signer } from '@nomicfoundation/hardhat-ethers/types'
import { expect } from 'chai'
import {
  deployFacilities,
  type FacilityWorld,
  JUNIOR,
  layerId,
  NOTICE,
  openFacility,
  openSeasonPool,
  SENIOR,
  seasonStart,
} from './facility-world.ts'
import { randomOf } from './random.ts'
import { DAY, ethers, goTo, measure, networkHelpers, people, whole } from './world.ts'

const { alice, bob, buyer, carol, manager, stranger } = await people()
const investors = [alice, bob, buyer]
const min = (a: bigint, b: bigint) => (a < b ? a : b)
const sum = (values: bigint[]) => values.reduce((a, b) => a + b, 0n)

interface Stake {
  who: Signer
  layer: number
  deposited: bigint
  paid: bigint
}
interface Pool {
  id: bigint
  bps: number
  ours: bigint
  others: bigint
  free: bigint
  sold: bigint
  earned: bigint
  hasEnded: boolean
}
interface Season {
  address: string
  cap: bigint
  isClosed: boolean
  /** Gifts, and what no pool took. */
  cash: bigint
  pools: Pool[]
  stakes: Stake[]
  orders: Map<Signer, boolean>
}

const capital = (season: Season, layer: number) =>
  sum(season.stakes.filter(one => one.layer === layer).map(one => one.deposited))

function room(season: Season, layer: number): bigint {
  const [junior, senior] = [capital(season, JUNIOR), capital(season, SENIOR)]
  const left = season.isClosed ? 0n : season.cap - junior - senior
  return layer === JUNIOR ? left : min(left, 2n * junior - senior)
}

function add(season: Season, { who, layer }: Stake, assets: bigint): void {
  for (const stake of season.stakes) if (stake.who === who && stake.layer === layer) stake.deposited += assets
  season.cash += assets
  for (const pool of season.pools.filter(one => !one.hasEnded)) {
    const part = (assets * BigInt(pool.bps)) / 10_000n
    pool.ours += part
    pool.free += part
    season.cash -= part
  }
}

async function play(w: FacilityWorld, seed: number, seen: Set<string>) {
  const random = randomOf(seed)
  const pick = <T>(list: T[]) => list[random(list.length)] as T // no list is empty
  const { facilities, pools, token } = w
  const blacklist = await ethers.getContractAt('BlacklistToken', token)
  async function openSeason(n: number, cap: bigint): Promise<Season> {
    const own: Pool[] = []
    for (const [k, bps] of [3_333, 6_667].entries())
      own.push({
        id: await openSeasonPool(w, n, k),
        bps,
        ours: 0n,
        others: 0n,
        free: 0n,
        sold: 0n,
        earned: 0n,
        hasEnded: false,
      })
    const address = await openFacility(
      w,
      own.map(({ id, bps }) => [id, bps]),
      { maxAssets: cap },
    )
    const stakes = [JUNIOR, SENIOR].flatMap(layer => investors.map(who => ({ who, layer, deposited: 0n, paid: 0n })))
    return { address, cap, isClosed: false, cash: 0n, pools: own, stakes, orders: new Map() }
  }
  const [first, second] = [await openSeason(0, whole(5_000)), await openSeason(1, whole(seed % 2 ? 9_000 : 150))]
  let isRolling = false

  /** A pool rounds off less than one unit whenever it pays. The facility itself is exact. */
  async function due(season: Season, stake: Stake): Promise<bigint> {
    if (!season.isClosed || stake.deposited === 0n) return 0n
    const back = season.pools.map(pool =>
      pool.hasEnded && pool.ours > 0n ? (pool.free * pool.ours) / (pool.ours + pool.others) : 0n,
    )
    const returned = await facilities.returnedAssets(season.address)
    expect(season.cash + sum(back) - returned).to.be.within(0n, 6n)
    // in millionths of a base unit: 4 % of each pool's weight, as far as its premium goes
    const coupons = season.pools.map(({ bps, earned, free, ours, others }) =>
      min(
        capital(season, SENIOR) * 4n * BigInt(bps),
        earned && ((min(earned, free) * ours) / (ours + others)) * 1_000_000n,
      ),
    )
    const senior = min(returned, capital(season, SENIOR) + sum(coupons) / 1_000_000n)
    if (senior === returned && season.pools.every(pool => pool.hasEnded && pool.sold === 0n)) seen.add('senior loses')
    return (
      ((stake.layer === SENIOR ? senior : returned - senior) * stake.deposited) / capital(season, stake.layer) -
      stake.paid
    )
  }
  async function attempt(what: string, isAllowed: boolean, call: Promise<unknown>): Promise<boolean> {
    if (isAllowed) await call
    else await expect(call, what).to.revert(ethers)
    seen.add(`${what} ${isAllowed ? 'done' : 'refused'}`)
    return isAllowed
  }
  async function deposit(season: Season, stake: Stake) {
    const assets = BigInt(random(Number(season.cap / 5n)))
    const call = facilities.connect(stake.who).deposit(layerId(season.address, stake.layer), assets, stake.who)
    if (await attempt('deposit', assets <= room(season, stake.layer), call)) add(season, stake, assets)
  }
  async function order(season: Season, { who }: Stake) {
    const isStanding = random(4) > 0
    await facilities.connect(who).setOrder(season.address, isStanding)
    season.orders.set(who, isStanding)
  }
  async function collect(season: Season, stake: Stake, by = pick([stake.who, stranger, stranger])) {
    const assets = await due(season, stake)
    const waits = season.orders.get(stake.who) === true && (season === second || !second.isClosed)
    // Bob is blacklisted, and names another receiver.
    const to = by === bob ? carol : stake.who
    const before = await token.balanceOf(to)
    const call = facilities.connect(by).collect(layerId(season.address, stake.layer), stake.who, to)
    if (!(await attempt('collect', assets > 0n && to !== bob && (by === stake.who || !waits), call))) return
    expect((await token.balanceOf(to)) - before).to.equal(assets)
    stake.paid += assets
  }
  async function roll(stake: Stake) {
    const all = await due(first, stake)
    const assets = min(all, room(second, stake.layer))
    const call = facilities.connect(stranger).roll(layerId(first.address, stake.layer), stake.who)
    if (!(await attempt('roll', isRolling && first.orders.get(stake.who) === true && assets > 0n, call))) return
    if (assets < all) seen.add('partial roll')
    stake.paid += assets
    add(second, stake, assets)
    if (!second.orders.has(stake.who)) second.orders.set(stake.who, true)
    expect(await facilities.orders(second.address, stake.who)).to.equal(second.orders.get(stake.who) ? 1 : 2)
  }
  async function donate(season: Season) {
    await token.connect(stranger).transfer(season.address, 1_234_567n)
    season.cash += 1_234_567n
  }
  async function sweep({ address, pools: own }: Season) {
    const { id } = pick(own)
    if ((await pools.collectable(id, address)) > 0n) await pools.collect(id, address, address)
  }
  async function shuffle(season: Season) {
    for (let n = 0; n < 4; n++) {
      const target = random(4) > 0 ? season : pick([first, second])
      await pick([deposit, order, collect, collect, donate, sweep, () => roll(pick(first.stakes))])(
        target,
        pick(target.stakes),
      )
    }
  }
  /** Everyone collects, in two orders. */
  async function collectAll(season: Season) {
    const totals: bigint[][] = []
    for (const stakes of [season.stakes, season.stakes.toReversed()]) {
      const snapshot = await networkHelpers.takeSnapshot()
      for (const stake of stakes) await collect(season, { ...stake }, stake.who)
      totals.push(await Promise.all([...investors, carol].map(who => token.balanceOf(who))))
      expect(await token.balanceOf(season.address), 'left over').to.be.below(6n)
      await snapshot.restore()
    }
    expect(totals[0]).to.deep.equal(totals[1])
  }

  await blacklist.setBlacklisted(bob, true, 0)
  for (const [n, season] of [first, second].entries()) {
    for (const stake of season.stakes) await deposit(season, stake)
    if (season === first) for (const stake of season.stakes.slice(0, 3)) await order(season, stake)
    const odd = pick(season.pools)
    if ((seed + n) % 3 === 1) {
      await pools.connect(manager).end(odd.id)
      odd.hasEnded = true
    } else {
      await pools.connect(stranger).deposit(odd.id, whole(700), stranger)
      odd.others += whole(700)
      odd.free += whole(700)
    }
    await deposit(season, pick(season.stakes))
    await shuffle(season)
    await goTo(seasonStart(w, n))
    season.isClosed = true
    const isTotalLoss = (seed + n) % 3 === 0
    const selling = season.pools.filter(pool => !pool.hasEnded)
    for (const pool of selling) {
      pool.sold = (pool.free / (isTotalLoss ? 1_000n : 1_300n)) * 1_000n
      pool.free -= pool.sold
      await pools.connect(stranger).buy(pool.id + 2n, pool.sold, stranger)
    }
    await goTo(seasonStart(w, n) + 11 * DAY)
    for (const pool of selling) pool.hasEnded = true
    if (season === first) await facilities.connect(carol).nameNext(first.address, second.address)
    for (const pool of selling) {
      await shuffle(season)
      const thousandths = isTotalLoss ? 1_000n : BigInt(random(300))
      await measure(w, pool.id + 2n, thousandths)
      pool.free += (pool.sold * (1_100n - thousandths)) / 1_000n
      pool.earned = pool.sold / 10n
      pool.sold = 0n
    }
    await networkHelpers.time.increase(NOTICE)
    isRolling = true
    for (const stake of first.stakes) await roll(stake)
    // Bonds repay a loss after some have left.
    const repaid = pick(selling)
    await pools.connect(stranger).refund(repaid.id + 2n, whole(77))
    repaid.free += whole(77)
    await shuffle(season)
  }
  for (const season of [first, second]) await collectAll(season)
  expect(await token.balanceOf(facilities)).to.equal(0n)
}

const fixture = () => deployFacilities()

describe('Facilities, beside a model (long)', () => {
  it('give each investor its own, whatever happens and in whatever order (INV-FAC-1, INV-FAC-2, INV-FAC-3)', async () => {
    const seen = new Set<string>()
    const seeds = process.env['NEXUS_DEEP'] === '1' ? 60 : 4
    for (let seed = 0; seed < seeds; seed++)
      await play(await networkHelpers.loadFixture(fixture), seed, seen).catch(cause => {
        throw new Error(`seed ${seed} failed`, { cause })
      })
    const attempts = ['deposit', 'collect', 'roll'].flatMap(what => [`${what} done`, `${what} refused`])
    expect([...seen]).to.have.members([...attempts, 'partial roll', 'senior loses'])
  })
})
