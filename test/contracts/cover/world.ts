import type { HardhatEthersSigner } from '@nomicfoundation/hardhat-ethers/types'
import { AbiCoder, keccak256, Signature, toUtf8Bytes, type Wallet, ZeroAddress, ZeroHash } from 'ethers'
import type {
  CoverPools,
  CoverProducts,
  TermsStore,
  TestStablecoin,
  WindowRegistry,
} from '../../../types/ethers-contracts/index.ts'
import {
  anchor,
  CHALLENGE,
  DAY,
  deploy as deployRegistry,
  type World as Evidence,
  ethers,
  hash,
  networkHelpers,
} from '../evidence/world.ts'

export { CHALLENGE, DAY, ethers, HOUR, hash, networkHelpers, roles } from '../evidence/world.ts'
export { ZeroAddress, ZeroHash }

export const UNIT = 10n ** 6n
export const ONE = 10n ** 18n
export const Status = { open: 0n, paid: 1n, refunded: 2n } as const
export const REPORT = 30 * DAY
/** From the end of a period to the end of every wait. */
export const CUTOFF = REPORT + 180 * DAY
export const Combine = { sum: 0, largest: 1, smallest: 2 } as const

export const whole = (units: number) => BigInt(units) * UNIT

const HEADER = (1n << 248n) | (2n << 232n) // rounds down, two decimals
/** From nothing at 0 to everything at 1,000: a value of v pays v thousandths. */
const RAMP = [0n, (1000n << 192n) | (ONE << 128n) | (ONE << 64n) | ONE]
export const FORMULA = keccak256(ethers.concat([HEADER, ...RAMP].map(word => ethers.toBeHex(word, 32))))

export interface Product {
  feedId: string
  formulaId: string
  insteadId: string
  reportSeconds: number
  minEql: number
  acceptsProvisional: boolean
  paysAnyReading: boolean
}

export interface Offer {
  productId: string
  from: number
  to: number
  waitingSeconds: number
  premiumPpm: number
  cancelFeeBps: number
  maxBps: number
}

export interface PoolTerms {
  asset: string
  manager: string
  isManagerSeller: boolean
  startsAt: number
  seniorPerJunior: number
  juniorPremiumPercent: number
  offers: Offer[]
}

export interface Period {
  from: number
  to: number
}

export interface Windows {
  lengthSeconds: number
  stepSeconds: number
}

export interface Part extends Period {
  productId: string
  limit: number | bigint
}

export interface Details {
  bonds: string
  maxBondPercent: number
  paysDuringDispute: boolean
  shares: { account: string; bps: number; kind: number }[]
  offers: { documentHash: string; sponsor: string; subsidyBps: number }[]
}

const productType = 'tuple(bytes32,bytes32,bytes32,uint32,uint8,bool,bool)'
/** keccak256 of the ABI encoding, as the interface defines the id. */
export const productIdOf = (product: Product) =>
  keccak256(AbiCoder.defaultAbiCoder().encode([productType], [Object.values(product)]))

export interface World {
  evidence: Evidence
  registry: WindowRegistry
  store: TermsStore
  products: CoverProducts
  pools: CoverPools
  token: TestStablecoin
  product: Product
  /** When pools start, unless told otherwise: in ten days. */
  startsAt: number
}

export async function people() {
  const [admin] = await ethers.getSigners()
  const [alice, bob, carol, holder, buyer, manager, stranger] = (await ethers.getSigners()).slice(10)
  if (!admin || !alice || !bob || !carol || !holder || !buyer || !manager || !stranger)
    throw new Error('too few accounts')
  return { admin, alice, bob, carol, holder, buyer, manager, stranger }
}

export const deploy = () => deployWith('TestStablecoin', 'Test Dollar', 'TUSD', 6)

/** The real registry with four operators, one product, and 10,000,000 for everybody but the holder. */
export async function deployWith(tokenName: string, ...tokenArgs: unknown[]): Promise<World> {
  const { alice, bob, carol, buyer, manager, stranger } = await people()
  const evidence = await deployRegistry(4, 'WindowRegistry')
  const registry = evidence.registry as unknown as WindowRegistry // deployed by that name
  // the hostile tokens have what the tests call
  const token = (await ethers.deployContract(tokenName, tokenArgs)) as unknown as TestStablecoin
  const store = await ethers.deployContract('TermsStore', [evidence.authority])
  const products = await ethers.deployContract('CoverProducts', [registry, store])
  const pools = await ethers.deployContract('CoverPools', [products])
  const one = 10n ** BigInt(await token.decimals())
  for (const who of [alice, bob, carol, buyer, manager, stranger]) {
    await token.mint(who.address, 10_000_000n * one)
    await token.connect(who).approve(pools, 2n ** 256n - 1n)
  }
  await store.publishFormula(HEADER, RAMP)
  await store.publishFeed(toUtf8Bytes('feed'))
  await store.publishFeed(toUtf8Bytes('other feed'))
  const product: Product = {
    feedId: hash('feed'),
    formulaId: FORMULA,
    insteadId: ZeroHash,
    reportSeconds: REPORT,
    minEql: 3,
    acceptsProvisional: false,
    paysAnyReading: false,
  }
  await products.publish(product)
  return {
    evidence,
    registry,
    store,
    products,
    pools,
    token,
    product,
    startsAt: (await networkHelpers.time.latest()) + 10 * DAY,
  }
}

/** Publishes the world's product with changes. With `windows` it pays on any reading. @returns its ID */
export async function publish(w: World, changes: Partial<Product> = {}, windows?: Windows) {
  const product = { ...w.product, ...changes }
  if (!windows) {
    await w.products.publish(product)
    return productIdOf(product)
  }
  product.paysAnyReading = true
  await w.products.publishWithWindows(product, windows)
  const values = [Object.values(product), windows.lengthSeconds, windows.stepSeconds]
  return keccak256(AbiCoder.defaultAbiCoder().encode([productType, 'uint32', 'uint32'], values))
}

/** @returns the product and period of an offer that sells the basket */
export async function publishBasket(w: World, combine: number, limit: number | bigint, parts: Part[]) {
  const basket = { combine, limit, parts }
  await w.products.publishBasket(basket)
  const type = 'tuple(uint8 combine,uint64 limit,tuple(bytes32 productId,uint40 from,uint40 to,uint64 limit)[] parts)'
  return {
    productId: keccak256(AbiCoder.defaultAbiCoder().encode([type], [basket])),
    from: Math.min(...parts.map(part => part.from)),
    to: Math.max(...parts.map(part => part.to)),
  }
}

/** The week of the default offer, or one that begins some days later. */
export const week = (w: World, days = 0): Period => ({
  from: w.startsAt + (10 + days) * DAY,
  to: w.startsAt + (17 + days) * DAY,
})

/** A day of the default offer's period, from 0. */
export const day = (w: World, n: number): Period => ({
  from: w.startsAt + (10 + n) * DAY,
  to: w.startsAt + (11 + n) * DAY,
})

/** A week that begins ten days after the start, for 10 % of the sum, a day of waiting, and a tenth of the premium for a change of mind. */
export const offerOf = (w: World, changes: Partial<Offer> = {}): Offer => ({
  productId: productIdOf(w.product),
  from: w.startsAt + 10 * DAY,
  to: w.startsAt + 17 * DAY,
  waitingSeconds: DAY,
  premiumPpm: 100_000,
  cancelFeeBps: 1_000,
  maxBps: 10_000,
  ...changes,
})

export async function termsOf(w: World, offers: readonly Partial<Offer>[] = [{}], changes: Partial<PoolTerms> = {}) {
  const terms: PoolTerms = {
    asset: await w.token.getAddress(),
    manager: (await people()).manager.address,
    isManagerSeller: false,
    startsAt: w.startsAt,
    seniorPerJunior: 4,
    juniorPremiumPercent: 300,
    offers: offers.map(offer => offerOf(w, offer)),
    ...changes,
  }
  return terms
}

export interface PoolIds {
  junior: bigint
  senior: bigint
  covers: bigint[]
}

export const detailsOf = (offers: number, changes: Partial<Details> = {}): Details => ({
  bonds: ZeroAddress,
  maxBondPercent: 0,
  paysDuringDispute: false,
  shares: [],
  offers: Array.from({ length: offers }, () => ({ documentHash: ZeroHash, sponsor: ZeroAddress, subsidyBps: 0 })),
  ...changes,
})

/** The default manager opens the pool, and so consents to it. */
export async function open(
  w: World,
  offers: readonly Partial<Offer>[] = [{}],
  changes: Partial<PoolTerms> = {},
  details?: Partial<Details>,
): Promise<PoolIds> {
  const terms = await termsOf(w, offers, changes)
  const pools = w.pools.connect((await people()).manager)
  const all = detailsOf(offers.length, details)
  const poolId = await (details ? pools.openPool.staticCall(terms, all) : pools.poolIdOf(terms))
  await (details ? pools.openPool(terms, all) : pools.open(terms))
  return { junior: poolId, senior: poolId + 1n, covers: offers.map((_, i) => poolId + 2n + BigInt(i)) }
}

/** A pool that has started, with 200,000 junior capital of alice and 800,000 senior capital of bob. */
export async function running(
  w: World,
  offers?: readonly Partial<Offer>[],
  changes?: Partial<PoolTerms>,
  details?: Partial<Details>,
) {
  const { alice, bob } = await people()
  const ids = await open(w, offers, changes, details)
  await w.pools.connect(alice).deposit(ids.junior, 200_000n * UNIT, alice.address)
  await w.pools.connect(bob).deposit(ids.senior, 800_000n * UNIT, bob.address)
  await networkHelpers.time.increaseTo(w.startsAt)
  const [first] = ids.covers
  if (first === undefined) throw new Error('a pool without offers')
  return { ...ids, cover: first }
}

let lastSequence = 0

/** A report of the committee in force, with a sequence number above all earlier ones. */
export async function nextReport(w: World, value: bigint, { from, to }: Period, choice: object = {}) {
  const sequence = ++lastSequence
  const configVersion = Number(await w.registry.currentConfigVersion())
  const aepRoot = hash(`pack ${sequence}`)
  return { ...w.evidence.report, from, to, configVersion, ...choice, value, sequence, aepRoot }
}

/** Anchors a pack signed by a quorum. */
export async function anchorPack(w: World, value: bigint, window: Period, choice: object = {}) {
  const report = await nextReport(w, value, window, choice)
  await anchor(w.evidence, report)
  return report.aepRoot
}

/** The packs of a product's windows, read from the registry's events as a keeper does. */
async function packsOf(w: World, productId: string, { from, to }: Period, withFallbacks: boolean) {
  const { feedId, insteadId } = await w.products.productOf(productId)
  const [length, step] = (await w.products.windowsOf(productId)).map(Number)
  const isWindow = (start: number, end: number) =>
    length && step
      ? start >= from && end <= to && end - start === length && (start - from) % step === 0
      : start === from && (end === to || (!!step && end < to && (end - from) % step === 0))
  const packs = (await w.registry.queryFilter(w.registry.filters.PackListed(feedId)))
    .filter(({ args }) => isWindow(Number(args.from), Number(args.to)))
    .sort((a, b) => Number(a.args.to - b.args.to))
    .map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))
  if (withFallbacks && insteadId !== ZeroHash) packs.push(...(await packsOf(w, insteadId, { from, to }, true)))
  return packs
}

/** What closing a cover takes: the history of its product, or the full history of its basket. Compensation needs `isFull`. */
export async function historyOf(w: World, coverId: bigint, isFull = false) {
  const { offer } = await w.pools.coverOf(coverId)
  const { parts } = await w.products.basketOf(offer.productId)
  const packs: { aepId: string; listedAt: bigint }[] = []
  for (const { productId, from, to } of parts.length > 0 ? parts : [offer])
    packs.push(...(await packsOf(w, productId, { from: Number(from), to: Number(to) }, isFull || parts.length > 0)))
  return packs
}

export async function settle(w: World, coverId: bigint) {
  return w.pools.connect((await people()).stranger).settle(coverId, await historyOf(w, coverId))
}

/** Goes to the end of the cover's window, anchors a value, waits until it is final, and settles. */
export async function measure(w: World, coverId: bigint, value: bigint) {
  const { offer } = await w.pools.coverOf(coverId)
  const window = { from: Number(offer.from), to: Number(offer.to) }
  await goTo(window.to)
  await anchorPack(w, value, window)
  await networkHelpers.time.increase(CHALLENGE)
  return settle(w, coverId)
}

/** Settles an any-reading cover before its deadline, on chosen packs. */
export async function settleOn(w: World, coverId: bigint, ...aepIds: string[]) {
  const packs = aepIds.map(aepId => ({ aepId, listedAt: 0 }))
  return w.pools.connect((await people()).stranger).settle(coverId, packs)
}

/** The buyer pays for a cover of the holder. */
export async function buy(w: World, coverId: bigint, units: number) {
  const { buyer, holder } = await people()
  return w.pools.connect(buyer).buy(coverId, whole(units), holder.address)
}

/** The signature that lets pools take an account's assets of the test dollar, with its arguments in the order of both `permit` functions. */
export async function permissionOf(w: World, owner: Wallet | HardhatEthersSigner, assets: bigint) {
  const [token, spender] = [await w.token.getAddress(), await w.pools.getAddress()]
  const { chainId } = await ethers.provider.getNetwork()
  const deadline = w.startsAt * 2
  const signature = await owner.signTypedData(
    { name: 'Test Dollar', version: '1', chainId, verifyingContract: token },
    {
      Permit: [
        { name: 'owner', type: 'address' },
        { name: 'spender', type: 'address' },
        { name: 'value', type: 'uint256' },
        { name: 'nonce', type: 'uint256' },
        { name: 'deadline', type: 'uint256' },
      ],
    },
    { owner: owner.address, spender, value: assets, nonce: 0, deadline },
  )
  const { v, r, s } = Signature.from(signature)
  return {
    forToken: [owner.address, spender, assets, deadline, v, r, s] as const,
    forPools: [token, assets, deadline, v, r, s] as const,
  }
}

/** Moves the clock forward, unless it is there already. */
export async function goTo(time: number) {
  if (time > (await networkHelpers.time.latest())) await networkHelpers.time.increaseTo(time)
}

/** The amount that collecting pays an account; 0 if there is nothing. */
export async function collect(w: World, id: bigint, who: HardhatEthersSigner): Promise<bigint> {
  const before = await w.token.balanceOf(who.address)
  if ((await w.pools.collectable(id, who.address)) === 0n) return 0n
  await w.pools.connect((await people()).stranger).collect(id, who.address, who.address)
  return (await w.token.balanceOf(who.address)) - before
}
