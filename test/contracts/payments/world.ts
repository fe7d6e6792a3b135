import { AbiCoder, encodeBytes32String, keccak256 } from 'ethers'
import type { FiatOrders, TestStablecoin } from '../../../types/ethers-contracts/index.ts'
import { type Leaf, leafHash, pathOf, rootOf } from '../evidence/tree.ts'
import { anchor, CHALLENGE, DAY, deploy, ethers, hash, networkHelpers, type World } from '../evidence/world.ts'

const { time } = networkHelpers
export const State = { none: 0n, open: 1n, sent: 2n, paid: 3n, returned: 4n } as const
export const OWED = 1_000n * 10n ** 6n
export const BALANCE = 5_000n * 10n ** 6n
export const RETURN_SECONDS = 90 * DAY
export const NO_ORDER = `0x${'00'.repeat(32)}`

/** An order as its initiator signs it, written out here once more. */
export const orderTypes = {
  Order: [
    { name: 'recipientId', type: 'bytes32' },
    { name: 'asset', type: 'address' },
    { name: 'assets', type: 'uint128' },
    { name: 'amount', type: 'uint128' },
    { name: 'currency', type: 'bytes3' },
    { name: 'rail', type: 'bytes32' },
    { name: 'provider', type: 'address' },
    { name: 'payee', type: 'bytes32' },
    { name: 'sendBy', type: 'uint40' },
    { name: 'answerBy', type: 'uint40' },
    { name: 'replaces', type: 'bytes32' },
  ],
}

export interface Order {
  recipientId: string
  asset: string
  assets: bigint
  amount: bigint
  currency: string
  rail: string
  provider: string
  payee: string
  sendBy: number
  answerBy: number
  replaces: string
}

export async function people() {
  const [, , , , , , initiator, approver, provider, other, stranger] = await ethers.getSigners()
  if (!initiator || !approver || !provider || !other || !stranger) throw new Error('too few accounts')
  return { initiator, approver, provider, other, stranger }
}

/** A recipient who is owed 1,000, and a provider with a balance of 5,000. */
export async function deployWith(tokenName: string, ...args: unknown[]) {
  const w = await deploy(4)
  const { initiator, approver, provider } = await people()
  // the hostile tokens have what the tests call
  const token = (await ethers.deployContract(tokenName, args)) as unknown as TestStablecoin
  const commons = await ethers.deployContract('TestCommonsInflow')
  const orders = await ethers.deployContract('FiatOrders', [w.registry.target, commons.target])
  const recipient = { initiator: initiator.address, approver: approver.address, id: hash('household 1, salted') }
  const recipientId = keccak256(
    AbiCoder.defaultAbiCoder().encode(['address', 'address', 'bytes32'], Object.values(recipient)),
  )
  const account = await orders.accountOf(recipientId)
  await token.mint(account, OWED)
  await token.mint(provider, 2n * BALANCE)
  await token.connect(provider).approve(orders, 2n * BALANCE)
  await orders.connect(provider).deposit(token, provider, BALANCE)
  const domain = { ...w.domain, name: 'Nexus Fiat Orders', verifyingContract: await orders.getAddress() }
  const now = await time.latest()
  const order: Order = {
    recipientId,
    asset: await token.getAddress(),
    assets: 400n * 10n ** 6n,
    amount: 5_180_000n,
    currency: '0x4b4553', // KES
    rail: encodeBytes32String('iso20022'),
    provider: provider.address,
    payee: hash('name and account, salted'),
    sendBy: now + 2 * DAY,
    answerBy: now + 9 * DAY,
    replaces: NO_ORDER,
  }
  return { ...w, token, commons, orders, recipient, recipientId, account, fiatDomain: domain, order }
}
export const deployOrders = () => deployWith('TestStablecoin', 'Test Dollar', 'TUSD', 6)
export type Orders = World & Awaited<ReturnType<typeof deployOrders>>

export const idOf = (w: Orders, order: Order) => ethers.TypedDataEncoder.hash(w.fiatDomain, orderTypes, order)

export async function open(w: Orders, over: Partial<Order> = {}) {
  const { initiator, approver } = await people()
  const order = { ...w.order, ...over }
  const signature = await initiator.signTypedData(w.fiatDomain, orderTypes, order)
  await w.orders.connect(approver).open(w.recipient, order, signature)
  return { order, id: idOf(w, order) }
}

/** Opened, and taken by its provider. */
export async function sent(w: Orders, over: Partial<Order> = {}) {
  const opened = await open(w, over)
  await w.orders.connect((await people()).provider).markSent(opened.order)
  return opened
}

export interface Said {
  id: string
  isPaid: boolean
}
let packs = 0

/** Anchors a pack with these answers, and gives what proves each of them. */
export async function sign(
  w: Orders,
  said: readonly Said[],
  over: { provider?: string; sequence?: number; to?: number } = {},
) {
  const provider = over.provider ?? w.order.provider
  const to = over.to ?? (await time.latest())
  packs++
  const leaves: Leaf[] = [
    { salt: hash(`claim ${packs}`), content: hash('the index claim') },
    ...said.map(({ id, isPaid }, n) => ({
      salt: hash(`answer ${packs} ${n}`),
      content: ethers.concat([id, isPaid ? '0x01' : '0x00']),
    })),
  ]
  const hashes = leaves.map(leafHash)
  const aepId = rootOf(hashes)
  await anchor(w, {
    ...w.report,
    feedId: await w.orders.feedOf(provider),
    aepRoot: aepId,
    value: BigInt(said.length),
    from: to - DAY,
    to,
    sequence: over.sequence ?? packs,
  })
  return said.map(({ isPaid }, n) => {
    const leaf = leaves[n + 1]
    if (!leaf) throw new Error('no such answer')
    return { aepId, isPaid, salt: leaf.salt, index: n + 1, size: leaves.length, proof: pathOf(n + 1, hashes) }
  })
}

/** The committee's answer, once nobody can dispute it any more. */
export async function finalAnswer(w: Orders, id: string, isPaid: boolean) {
  const [answer] = await sign(w, [{ id, isPaid }])
  if (!answer) throw new Error('no answer')
  await time.increase(CHALLENGE)
  return answer
}

export async function answered(w: Orders, { order, id }: { order: Order; id: string }, isPaid: boolean) {
  const answer = await finalAnswer(w, id, isPaid)
  return w.orders.answer(order, answer)
}

/** The contract's balance, by owner. `escrow`: of orders and of their bonds. */
export async function expectBooks(
  w: { orders: FiatOrders; token: TestStablecoin; recipientId: string; commons: { target: unknown } },
  books: { owed: bigint; balance: bigint; escrow: bigint; commons?: bigint },
) {
  const { expect } = await import('chai')
  const { provider } = await people()
  const found = {
    owed: await w.orders.owedOf(w.recipientId, w.token),
    balance: await w.orders.balanceOf(w.token, provider),
    commons: await w.orders.balanceOf(w.token, w.commons.target as string),
  }
  expect(found).to.deep.equal({ owed: books.owed, balance: books.balance, commons: books.commons ?? 0n })
  const held = await w.token.balanceOf(w.orders)
  expect(held - found.owed - found.balance - found.commons, 'escrow and bonds').to.equal(books.escrow)
}
