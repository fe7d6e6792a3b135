import { setTimeout as pause } from 'node:timers/promises'
import { USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { seededRandom } from '../../../support/power-cut/random.ts'
import type { RecordsWorld } from '../../cli/records.ts'
import type { Fork } from './relays.ts'
import { poolsOn, type Seller } from './seller.ts'

/** The endings of numbers for which the sandbox has a fault, and some for which it has none. */
const ENDINGS = [20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 50, 51, 52, 53]
/** Those who pay the price, and of whom the sandbox says so in time. */
const PAYS = [21, 23, 24, 25, 26, 30, 31, 50, 51, 52, 53]
const ENDED = ['covered', 'declined', 'refunded']

interface Run {
  world: RecordsWorld
  fork: Fork
  shop: Seller
  /** Both cost 5 %, at 125 KES a token. The first has room for everybody, and the rival buys the second up. */
  covers: readonly [Hex, Hex]
  /** Of the second cover. */
  capacityAssets: bigint
  count: number
  kills: number
  seed: number
  /** For a sale in groups: each person's leaves. */
  readLeaves?(): Promise<(person: string) => { coverId: bigint; coverAssets: bigint }[]>
}

/** Sells to many farmers while everything fails, and judges each by pawaPay's books and the chain's events. @returns what happened */
export async function sellUnderFaults({
  world,
  fork,
  shop,
  covers,
  capacityAssets,
  count,
  kills,
  seed,
  readLeaves,
}: Run) {
  const random = seededRandom(seed)
  const chance = (probability: number) => random() < probability
  const pools = poolsOn(fork.rpc, world)
  const { wallet } = shop.pawapay
  const seen = { kills: 0, lost: 0, late: 0, doubled: 0, denied: 0, dropped: 0, reorgs: 0, emptyWallet: 0, commands: 0 }
  const farmers = Array.from({ length: count }, (_, n) => {
    const ending = ENDINGS[n % ENDINGS.length] ?? 50
    const shillings = 1_000 + Math.floor(random() * 9_000)
    return {
      person: `F-${n}`,
      phone: `2547${100_000 + n}${ending}`,
      ending,
      shillings,
      cover: covers[Math.floor(n / ENDINGS.length) % 2] as Hex, // one of two
      sumAssets: BigInt(shillings) * 8_000n,
      priceCents: Math.ceil(shillings / 20) * 100,
    }
  })
  for (const [n, cover] of covers.entries()) {
    const rows = farmers.filter(one => one.cover === cover).map(f => `${f.person},Farmer,+${f.phone},${f.shillings}`)
    shop.write(`list-${n}.csv`, ['id,name,phone,amount', ...rows].join('\n'))
  }

  // The bridge dies while it waits for an answer: before or after its request had an effect.
  const nextKill = () => Math.ceil(((0.2 + random()) * 10 * count) / kills)
  let requestsToKill = nextKill()
  async function kill(): Promise<void> {
    if (seen.kills >= kills || !shop.isRunning()) return
    seen.kills++
    requestsToKill = nextKill()
    await shop.kill9()
  }
  /** The second cover's farmers pay, and the seller hears of it only when the rival has been faster. */
  let isSoldOut = false
  const wantsSecond = new Set(farmers.filter(({ cover }) => cover === covers[1]).map(({ phone }) => phone))
  const denied = new Set<string>()
  shop.relay.faults.meddle = async (route, forward) => {
    const isKill = --requestsToKill === 0
    if (isKill && chance(0.5)) return kill().then(() => null)
    const deposit = shop.pawapay.deposits.get(route.slice(-36))
    const isHeld = !isSoldOut && deposit && wantsSecond.has(deposit.phone)
    if (isHeld && !isKill) return { status: 503, body: '{}' }
    const dice = isKill ? 1 : random()
    const isStatus = /^GET \/v2\/(deposits|refunds)\//.test(route)
    if (dice < 0.03) {
      seen.lost++
      return chance(0.5) ? null : forward().then(() => null)
    }
    if (dice < 0.05) {
      seen.late++
      void pause(400).then(forward) // it arrives after the seller has given up on it
      return { status: 504, body: '' }
    }
    if (dice < 0.08) {
      seen.doubled++
      await forward()
    } else if (dice < 0.1 && isStatus && !denied.has(route)) {
      // One server of the provider has not heard of it yet.
      seen.denied++
      denied.add(route)
      return { status: 200, body: '{"status":"NOT_FOUND"}' }
    }
    const reply = await forward()
    if (reply?.body.includes('PAWAPAY_WALLET_OUT_OF_FUNDS')) seen.emptyWallet++
    if (isKill) await kill()
    return reply
  }
  fork.faults.drops = () => chance(0.25) && ++seen.dropped > 0
  fork.faults.afterSending = async () => (chance(0.2) ? kill() : undefined)

  /** Makes a few blocks, and sometimes takes them back with all their transactions. Only older ones are final. */
  async function mine(): Promise<void> {
    const first = Number(await fork.request('eth_blockNumber'))
    fork.faults.finalized = first
    const snapshot = await fork.request('evm_snapshot')
    const before = fork.signed.size
    await pause(500)
    await fork.request('evm_mine')
    if (fork.signed.size > before && (seen.reorgs === 0 || chance(0.3))) {
      const last = Number(await fork.request('eth_blockNumber'))
      await fork.request('evm_revert', snapshot)
      for (let n = first; n <= last; n++) await fork.request('evm_mine')
      seen.reorgs++
    }
    if (chance(0.3)) await replay([...fork.signed].slice(-4))
  }
  /** Anyone who has kept a signed transaction can send it. */
  async function replay(all: readonly Hex[]): Promise<void> {
    for (const raw of all) await fork.request('eth_sendRawTransaction', raw).catch(() => {})
  }

  const roomAssets = BigInt(count) * 4n * USD
  const enrolled = new Set<number>()
  async function enrol(n: number): Promise<void> {
    seen.commands++
    const { status, stderr } = await shop.sell('--list', `list-${n}.csv`, '--cover', covers[n] ?? '')
    expect(status, stderr).to.be.oneOf([0, 75])
    if (status === 0) enrolled.add(n)
  }
  async function judge(isFinal: boolean) {
    const sales = await shop.sales()
    if (!sales) return undefined
    const bought = Map.groupBy((await Promise.all(covers.map(pools.purchases))).flat(), ({ holder }) => holder)
    const leavesOf = await readLeaves?.()
    const byPerson = Map.groupBy(sales, ({ person }) => person)
    const moves = Map.groupBy(wallet.entries, ({ phone }) => phone)
    const texts = Map.groupBy(shop.texts(), ({ to }) => to)
    let open = 0
    for (const { person, phone, sumAssets, priceCents, cover, ending } of farmers) {
      const [sale, ...others] = byPerson.get(person) ?? []
      const cents = (moves.get(`${phone}`) ?? []).map(one => one.cents)
      const held = leavesOf?.(person) ?? (sale && bought.get(sale.holder)) ?? []
      const about = `${person}, ending ${ending}: ${sale?.line}, moves ${cents}`
      expect(others, about).to.deep.equal([])
      expect(sale?.state, about).not.to.equal('unclear')
      expect(cents.length, about).to.be.at.most(2)
      if (held.length > 0) {
        expect(
          held.map(one => [one.coverId, one.coverAssets]),
          about,
        ).to.deep.equal([[BigInt(cover), sumAssets]])
        expect(cents, about).to.deep.equal([priceCents])
      }
      const isEven = cents.length === 0 || (cents.length === 2 && cents[0] === -(cents[1] ?? 0))
      const truth = held.length > 0 ? 'covered' : !isEven ? 'owed' : cents.length === 0 ? 'declined' : 'refunded'
      const told = (texts.get(`+${phone}`) ?? []).map(({ text }) =>
        /We sent your/.test(text) ? 'refunded' : /NOT insured/.test(text) ? 'declined' : 'covered',
      )
      const isDone = sale?.state === truth && ENDED.includes(truth) && told.some(one => one === truth)
      if (!isDone) open++
      // She hears of a failed request before a late payment changes it.
      else expect(told.slice(truth !== 'declined' && told[0] === 'declined' ? 1 : 0), about).to.deep.equal([truth])
      if (isFinal) expect(isDone, about).to.equal(true)
    }
    return { open, sales }
  }

  let isOver = false
  const miner = (async () => {
    while (!isOver) {
      await mine()
      const asked = [...shop.pawapay.deposits.values()].filter(({ phone }) => wantsSecond.has(phone)).length
      if (!isSoldOut && enrolled.has(1) && asked >= count * 0.4) {
        await pools.rivalDoes('buy', covers[1], capacityAssets - roomAssets)
        isSoldOut = true
      }
      // The seller has spent the wallet's money elsewhere, and fills it when refunds have failed.
      const cents = seen.emptyWallet < count / 20 ? -wallet.cents() : count * 50_000 - wallet.cents()
      if (cents !== 0) wallet.book({ id: 'seller', phone: '', cents })
    }
  })()
  const keeper = (async () => {
    while (!isOver) await (shop.isRunning() ? pause(50) : shop.start())
  })()
  const sell = async () => {
    while (enrolled.size < 2) {
      await enrol(enrolled.has(1) ? 0 : 1)
      await pause(300)
    }
    await enrol(0)
    while ((await judge(false))?.open !== 0 && !isOver) await pause(500 + 5 * count)
  }
  try {
    await Promise.race([sell(), miner, keeper])
  } finally {
    isOver = true
    await Promise.allSettled([miner, keeper])
    shop.relay.faults.meddle = undefined
    fork.faults.drops = fork.faults.afterSending = fork.faults.finalized = undefined
  }

  // With room in the offer again, no old transaction and no repeated command changes anything.
  if (!shop.isRunning()) await shop.start()
  await pools.rivalDoes('cancel', covers[1], capacityAssets - roomAssets)
  await replay([...fork.signed])
  for (const n of [0, 1]) await enrol(n)
  const { sales } = (await judge(true)) ?? expect.fail()
  const inState = (state: string) => sales.filter(sale => sale.state === state)
  const couldBuy = farmers.filter(({ cover, ending }) => cover === covers[0] && PAYS.includes(ending))
  expect(inState('covered').length).to.be.above(couldBuy.length / 2)
  expect(inState('refunded').filter(({ line }) => line.includes('sold out'))).not.to.deep.equal([])
  return { ...Object.fromEntries(ENDED.map(state => [state, inState(state).length])), ...seen }
}
