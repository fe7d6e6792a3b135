import { deploy, listed } from '../cover/bonded.ts'
import {
  buy,
  DAY,
  day,
  ethers,
  goTo,
  hash,
  networkHelpers,
  type Period,
  people,
  publish,
  week,
  whole,
} from '../cover/world.ts'
import { people as fiatPeople, NO_ORDER, orderTypes } from '../payments/world.ts'

const DISPUTER = 11n
export const DISPUTE_BOND = whole(500)
export const ESCROW = whole(400)

/** Something that operators report on. */
export interface Subject extends Period {
  feedId: string
  truth: bigint
  lie: bigint
}

/** Registry, bonds, disputes, a listed pool with three sold covers of 10,000, and an order that its provider took and never paid. */
export async function deployTogether() {
  const w = await deploy()
  const { stranger } = await people()
  const commons = await w.bonds.commons()
  const disputes = await ethers.deployContract('DisputeBond', [w.registry, w.token, DISPUTE_BOND, commons])
  await w.evidence.authority.grantRole(DISPUTER, disputes, 0)
  await disputes.addOperatorBonds(w.bonds)
  const [hostile, , , honest] = await Promise.all(
    w.evidence.operators.map(({ address }) => ethers.getImpersonatedSigner(address)),
  )
  if (!hostile || !honest) throw new Error('too few operators')
  for (const one of [hostile, honest, stranger]) {
    await networkHelpers.setBalance(one.address, 10n ** 20n)
    await w.token.mint(one, 1_000n * DISPUTE_BOND)
    await w.token.connect(one).approve(disputes, ethers.MaxUint256)
  }
  await w.token.connect((await people()).buyer).approve(w.bonds, ethers.MaxUint256)

  const [feedId, otherFeed] = [w.product.feedId, hash('other feed')]
  const { junior, covers } = await listed(w, 30_000, [
    {},
    { productId: await publish(w, { feedId: otherFeed }) },
    { productId: await publish(w, { paysAnyReading: true }), to: day(w, 1).to },
  ])
  for (const cover of covers) await buy(w, cover, 10_000)
  await goTo(week(w).to)
  const escrow = await openEscrow(w, commons)
  const subjects: Subject[] = [
    { ...week(w), feedId, truth: 900n, lie: 400n },
    { ...week(w), feedId: otherFeed, truth: 100n, lie: 1_000n },
    { ...day(w, 0), feedId, truth: 200n, lie: 1_000n },
    { ...day(w, 1), feedId, truth: 300n, lie: 800n },
  ]
  const answers: Subject = { ...week(w), feedId: await escrow.orders.feedOf(escrow.order.provider), truth: 0n, lie: 1n }
  // a value of v pays v thousandths
  const trueAssets = [9_000, 1_000, 3_000].map(whole)
  return { ...w, ...escrow, disputes, hostile, honest, stranger, junior, covers, subjects, answers, trueAssets }
}
export type Together = Awaited<ReturnType<typeof deployTogether>>

async function openEscrow(w: Awaited<ReturnType<typeof deploy>>, commons: string) {
  const { initiator, approver, provider } = await fiatPeople()
  const orders = await ethers.deployContract('FiatOrders', [w.registry, commons])
  const recipient = { initiator: initiator.address, approver: approver.address, id: hash('a household') }
  const recipientId = await orders.recipientIdOf(recipient)
  await w.token.mint(await orders.accountOf(recipientId), ESCROW)
  await w.token.mint(provider, ESCROW)
  await w.token.connect(provider).approve(orders, ESCROW)
  await orders.connect(provider).deposit(w.token, provider, ESCROW)
  const now = await networkHelpers.time.latest()
  const order = {
    recipientId,
    asset: await w.token.getAddress(),
    assets: ESCROW,
    amount: 1n,
    currency: '0x4b4553',
    rail: hash('bank'),
    provider: provider.address,
    payee: hash('payee'),
    sendBy: now + DAY,
    answerBy: now + 9 * DAY,
    replaces: NO_ORDER,
  }
  const domain = { ...w.evidence.domain, name: 'Nexus Fiat Orders', verifyingContract: await orders.getAddress() }
  await orders.connect(approver).open(recipient, order, await initiator.signTypedData(domain, orderTypes, order))
  await orders.connect(provider).markSent(order)
  return { orders, order, orderId: await orders.orderIdOf(order) }
}
