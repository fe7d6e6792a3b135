/** What is at stake: a listed pool with three sold covers of 10,000, a facility, and an order that its provider took and never paid. */
import { DAY } from '@nexus/kit/time'
import {
  concat,
  encodeAbiParameters,
  getAbiItem,
  type Hex,
  keccak256,
  stringToHex,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { createPerson, hash } from './chain.ts'
import { HONEST_SEATS, propose } from './decisions.ts'
import { at, keeper, type Network, whole } from './network.ts'

export const SUM = whole(10_000)
export const ESCROW = whole(400)
export const REPORT = 30 * DAY
/** From the end of a period to the end of every wait for evidence. */
export const CUTOFF = REPORT + 180 * DAY

export const manager = createPerson('manager')
export const curator = createPerson('curator')
export const sponsor = createPerson('sponsor')
export const seller = createPerson('seller')
export const provider = createPerson('provider')
/** Has put 30,000 into the pool. */
export const depositor = createPerson('depositor')
/** Has put in 10,000 through the facility, with a standing order. */
export const follower = createPerson('follower')

/** Something that operators report on. */
export interface Subject {
  feedId: Hex
  from: number
  to: number
  truth: bigint
  lie: bigint
}

const ONE = 10n ** 18n
const HEADER = (1n << 248n) | (2n << 232n) // rounds down, two decimals
/** From nothing at 0 to everything at 1,000: a value of v pays v thousandths. */
const RAMP = [0n, (1000n << 192n) | (ONE << 128n) | (ONE << 64n) | ONE]

async function publishProduct({ chain, store, products }: Network, feed: string, paysAnyReading = false) {
  await chain.send(keeper, store.publishFormula(HEADER, RAMP))
  await chain.send(keeper, store.publishFeed(stringToHex(feed)))
  const product = {
    feedId: hash(feed),
    formulaId: keccak256(concat([HEADER, ...RAMP].map(word => toHex(word, { size: 32 })))),
    insteadId: zeroHash,
    reportSeconds: REPORT,
    minEql: 3,
    acceptsProvisional: false,
    paysAnyReading,
  }
  await chain.send(keeper, products.publish(product))
  return keccak256(encodeAbiParameters(getAbiItem({ abi: products.abi, name: 'publish' }).inputs, [product]))
}

/** Each offer costs a tenth of its sum. The sponsor pays half of the last one's premium. */
async function openPool(w: Network, startsAt: number, offers: readonly { productId: Hex; from: number; to: number }[]) {
  const { chain, pools, facilities } = w
  const terms = {
    asset: w.token.address,
    manager: manager.address,
    isManagerSeller: false,
    startsAt,
    seniorPerJunior: 0,
    juniorPremiumPercent: 100,
    offers: offers.map(one => ({
      ...one,
      waitingSeconds: DAY,
      premiumPpm: 100_000,
      cancelFeeBps: 1_000,
      maxBps: 10_000,
    })),
  }
  const unsponsored = { documentHash: zeroHash, sponsor: zeroAddress, subsidyBps: 0 }
  const details = {
    bonds: zeroAddress,
    maxBondPercent: 0,
    paysDuringDispute: false,
    shares: [],
    offers: [
      ...offers.slice(1).map(() => unsponsored),
      { ...unsponsored, sponsor: sponsor.address, subsidyBps: 5_000 },
    ],
  }
  await chain.send(manager, pools.openPool(terms, details))
  const opened = at(await chain.listEvents(pools, 'PoolOpened'), -1).args
  await chain.send(keeper, facilities.registerPool(opened.terms))
  const facility = {
    curator: curator.address,
    maxAssets: whole(100_000),
    couponBps: 0,
    maxSeniorPercent: 0,
    allocations: [{ poolId: opened.poolId, weightBps: 10_000 }],
  }
  await chain.send(keeper, facilities.open(facility))
  return { poolId: opened.poolId, facility: await facilities.predictAddress(facility) }
}

async function openOrder({ chain, token, orders, fund }: Network) {
  const [initiator, approver] = [createPerson('initiator'), createPerson('approver')]
  await fund(approver, [])
  const recipient = { initiator: initiator.address, approver: approver.address, id: hash('a household') }
  const recipientId = await orders.recipientIdOf(recipient)
  await chain.send(keeper, token.transfer(await orders.accountOf(recipientId), ESCROW))
  await chain.send(provider, orders.deposit(token.address, provider.address, ESCROW))
  const order = {
    recipientId,
    asset: token.address,
    assets: ESCROW,
    amount: 1n,
    currency: stringToHex('KES'),
    rail: hash('bank'),
    provider: provider.address,
    payee: hash('payee'),
    sendBy: chain.now() + DAY,
    answerBy: chain.now() + 40 * DAY,
    replaces: zeroHash,
  }
  const orderId = await orders.orderIdOf(order)
  await chain.send(approver, orders.open(recipient, order, await initiator.sign({ hash: orderId })))
  await chain.send(provider, orders.markSent(order))
  return { recipient, order, orderId }
}

export type Season = Awaited<ReturnType<typeof openSeason>>

/** It returns while the covers are still on sale, and 10,000 of the capital are free. */
export async function openSeason(w: Network) {
  const { chain, pools, facilities, compensation } = w
  const { send } = chain
  for (const one of [manager, curator, sponsor, seller, provider, depositor, follower]) await w.fund(one)
  const startsAt = chain.now() + DAY
  const week = { from: startsAt + 14 * DAY, to: startsAt + 21 * DAY }
  const day = (n: number) => ({ from: week.from + n * DAY, to: week.from + (n + 1) * DAY })
  const productId = await publishProduct(w, 'rain')
  const { poolId, facility } = await openPool(w, startsAt, [
    { ...week, productId },
    { ...week, productId: await publishProduct(w, 'wind') },
    { ...week, productId: await publishProduct(w, 'rain', true), to: day(1).to },
  ])
  const nextYear = { productId, from: week.from + 365 * DAY, to: week.to + 365 * DAY }
  const next = await openPool(w, startsAt + 365 * DAY, [nextYear])
  const layerId = BigInt(facility) * 256n
  await send(depositor, pools.deposit(poolId, whole(30_000), depositor.address))
  await send(follower, facilities.deposit(layerId, whole(10_000), follower.address))
  await send(follower, facilities.setOrder(facility, true))

  await chain.goTo(startsAt)
  const listing = await propose(w, HONEST_SEATS, [compensation.listPool(poolId)])
  await chain.goTo(chain.now() + 2 * DAY)
  await send(keeper, listing.execution)

  const subjects: Subject[] = [
    { ...week, feedId: hash('rain'), truth: 900n, lie: 400n },
    { ...week, feedId: hash('wind'), truth: 100n, lie: 1_000n },
    { ...day(0), feedId: hash('rain'), truth: 200n, lie: 1_000n },
    { ...day(1), feedId: hash('rain'), truth: 300n, lie: 800n },
  ]
  // The last cover pays on the higher of its two days.
  const covers = [[0], [1], [2, 3]].map((indices, n) => ({
    id: poolId + 2n + BigInt(n),
    holder: createPerson(`holder ${n}`),
    subjects: indices.map(index => at(subjects, index)),
    trueThousandths: at([900n, 100n, 300n], n),
  }))
  await send(sponsor, pools.fundSubsidy(at(covers, -1).id, seller.address, whole(800)))
  for (const { id, holder } of covers) await send(seller, pools.buy(id, SUM, holder.address))

  const answers: Subject = { ...week, feedId: await w.orders.feedOf(provider.address), truth: 0n, lie: 1n }
  const escrow = await openOrder(w)
  return { ...w, ...escrow, week, poolId, facility, nextFacility: next.facility, layerId, covers, subjects, answers }
}
