import { AbiCoder, keccak256, toUtf8Bytes } from 'ethers'
import type {
  CoverBook,
  CoverStore,
  RiskPool,
  SeasonPool,
  TermsStore,
  TestStablecoin,
  WindowRegistry,
} from '../../../../types/ethers-contracts/index.ts'
import {
  anchor,
  DAY,
  deploy as deployRegistry,
  type World as Evidence,
  ethers,
  HOUR,
  hash,
  networkHelpers,
} from '../../evidence/world.ts'

export { CHALLENGE, DAY, ethers, HOUR, hash, networkHelpers, roles } from '../../evidence/world.ts'

export const UNIT = 10n ** 6n
export const ONE = 10n ** 18n
export const NO_LIMIT = 2n ** 96n - 1n
export const Status = { none: 0n, active: 1n, paid: 2n, zero: 3n, lapsed: 4n, cancelled: 5n } as const
export const Combination = { sum: 0, largest: 1, smallest: 2 } as const

const HEADER = (1n << 248n) | (2n << 232n) // rounds down, two decimals
/** From nothing at 0 to everything at 1,000: a value of v pays v thousandths. */
const RAMP = [0n, (1000n << 192n) | (ONE << 128n) | (ONE << 64n) | ONE]
export const FORMULA = keccak256(ethers.concat([HEADER, ...RAMP].map(word => ethers.toBeHex(word, 32))))

export interface Terms {
  version: number
  feedId: string
  formulaId: string
  asset: string
  coverAssets: bigint
  from: number
  to: number
  minEql: number
  evidence: number
  readings: number
  waitingSeconds: number
  reportingDeadline: number
}

export interface CoverTerms {
  parts: string[]
  combination: number
  occurrenceAssets: bigint
  annualAssets: bigint
  limitAssets: bigint
  reinstatementBps: number
  refundBps: number
  refundSeconds: number
}

const coverType =
  'tuple(bytes32[] parts,uint8 combination,uint96 occurrenceAssets,uint96 annualAssets,uint96 limitAssets,uint16 reinstatementBps,uint16 refundBps,uint32 refundSeconds)'
export const coverHashOf = (terms: CoverTerms) => keccak256(AbiCoder.defaultAbiCoder().encode([coverType], [terms]))

const quoteTypes = {
  CoverQuote: [
    { name: 'coverHash', type: 'bytes32' },
    { name: 'holder', type: 'address' },
    { name: 'premium', type: 'uint256' },
    { name: 'pool', type: 'address' },
    { name: 'nonce', type: 'uint96' },
    { name: 'expiry', type: 'uint40' },
  ],
}

export interface Quote {
  coverHash: string
  holder: string
  premium: bigint
  pool: string
  nonce: bigint
  expiry: number
}

/** A pack as the registry lists it. */
export interface Pack {
  aepId: string
  listedAt: bigint
}

export interface World {
  evidence: Evidence
  registry: WindowRegistry
  token: TestStablecoin
  store: TermsStore
  covers: CoverStore
  book: CoverBook
  pool: RiskPool
  /** Full cover of 1,000 on the ramp, for a week that begins in ten days. */
  terms: Terms
  domain: { name: string; version: string; chainId: bigint; verifyingContract: string }
}

export async function people() {
  const [admin] = await ethers.getSigners()
  const [underwriter, holder, investor, payer, stranger] = (await ethers.getSigners()).slice(10)
  if (!admin || !underwriter || !holder || !investor || !payer || !stranger) throw new Error('too few accounts')
  return { admin, underwriter, holder, investor, payer, stranger }
}

export const deploy = () => deployWith('TestStablecoin', 'Test Dollar', 'TUSD', 6)

/** The real registry with four operators, a pool of 1,000,000 with a queue, and the book. */
export async function deployWith(tokenName: string, ...tokenArgs: unknown[]): Promise<World> {
  const { admin, underwriter, investor, payer } = await people()
  const evidence = await deployRegistry(4, 'WindowRegistry')
  const registry = evidence.registry as unknown as WindowRegistry // deployed by that name
  const manager = await evidence.authority.getAddress()
  // the hostile tokens have what the tests call
  const token = (await ethers.deployContract(tokenName, tokenArgs)) as unknown as TestStablecoin
  const store = await ethers.deployContract('TermsStore', [manager])
  const covers = await ethers.deployContract('CoverStore', [store, registry])
  const book = await ethers.deployContract('CoverBook', [manager, covers])
  const pool = await ethers.deployContract('RiskPool', [token, 'Pool', 'POOL', manager, book, 28 * DAY])
  await book.connect(admin).listPool(pool)
  await pool.connect(admin).setUnderwriter(underwriter.address, true)
  for (const who of [investor, payer]) {
    await token.mint(who.address, 10_000_000n * UNIT)
    await token.connect(who).approve(pool, 10_000_000n * UNIT)
  }
  await pool.connect(investor).deposit(1_000_000n * UNIT, investor.address)
  await store.publishFormula(HEADER, RAMP)
  await store.publishFeed(toUtf8Bytes('feed'))
  await store.publishFeed(toUtf8Bytes('other feed'))
  const from = (await networkHelpers.time.latest()) + 10 * DAY
  const { chainId } = await ethers.provider.getNetwork()
  return {
    evidence,
    registry,
    token,
    store,
    covers,
    book,
    pool,
    terms: {
      version: 1,
      feedId: hash('feed'),
      formulaId: FORMULA,
      asset: await token.getAddress(),
      coverAssets: 1_000n * UNIT,
      from,
      to: from + 7 * DAY,
      minEql: 3,
      evidence: 0,
      readings: 0,
      waitingSeconds: DAY,
      reportingDeadline: from + 200 * DAY,
    },
    domain: { name: 'Nexus Cover', version: '1', chainId, verifyingContract: await book.getAddress() },
  }
}

/** Publishes the parts, and a cover over them that has no limits unless told otherwise. */
export async function publish(w: World, parts: readonly Partial<Terms>[] = [{}], changes: Partial<CoverTerms> = {}) {
  const hashes: string[] = []
  for (const part of parts) {
    const terms = { ...w.terms, ...part }
    await w.store.publishTerms(terms)
    hashes.push(await w.store.hashTerms(terms))
  }
  const terms: CoverTerms = {
    parts: hashes,
    combination: Combination.sum,
    occurrenceAssets: NO_LIMIT,
    annualAssets: NO_LIMIT,
    limitAssets: NO_LIMIT,
    reinstatementBps: 0,
    refundBps: 0,
    refundSeconds: 0,
    ...changes,
  }
  await w.covers.publishCover(terms)
  return terms
}

export const sign = async (w: World, quote: Quote, domain = w.domain) =>
  (await people()).underwriter.signTypedData(domain, quoteTypes, quote)

let lastNonce = 0n

export async function quoteOf(w: World, terms: CoverTerms, changes: Partial<Quote> = {}): Promise<Quote> {
  return {
    coverHash: coverHashOf(terms),
    holder: (await people()).holder.address,
    premium: 50n * UNIT,
    pool: await w.pool.getAddress(),
    nonce: ++lastNonce,
    expiry: w.terms.from,
    ...changes,
  }
}

export async function bind(w: World, terms: CoverTerms, changes: Partial<Quote> = {}) {
  const { underwriter, payer } = await people()
  const quote = await quoteOf(w, terms, changes)
  const receipt = await (await w.book.connect(payer).bind(quote, underwriter.address, await sign(w, quote))).wait()
  return { policyId: (BigInt(quote.pool) << 96n) | quote.nonce, quote, gasUsed: receipt?.gasUsed ?? 0n }
}

export interface PackChoice {
  feedId?: string
  from?: number
  to?: number
  eql?: number
  flags?: number
}

let lastSequence = 0

/** Anchors a pack of `value`, signed by a quorum, for the window of the world's terms unless told otherwise. */
export async function anchorPack(w: World, value: bigint, choice: PackChoice = {}): Promise<string> {
  const sequence = ++lastSequence
  const aepRoot = hash(`pack ${sequence}`)
  const { from, to, feedId } = w.terms
  await anchor(w.evidence, { ...w.evidence.report, feedId, from, to, ...choice, value, sequence, aepRoot })
  return aepRoot
}

/** The arguments that a keeper brings: the packs of a window, read from the registry's events. */
export async function historyOf(w: World, part: Partial<Terms> = {}): Promise<Pack[]> {
  const { feedId, from, to } = { ...w.terms, ...part }
  const events = await w.registry.queryFilter(w.registry.filters.PackListed(feedId, from, to))
  return events.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))
}

/** Settles a cover of one part, as a stranger. */
export async function settle(w: World, policyId: bigint) {
  return w.book.connect((await people()).stranger).settle(policyId, [await historyOf(w)])
}

export const policyOf = async (w: World, policyId: bigint) => {
  const { status, paidAssets } = await w.book.policyOf(policyId)
  return { status, paidAssets }
}

/** A pool with seasons behind the same book: season 1 has begun, with 1,000,000 in it, and allows what `covers` are made of. */
export async function addSeasonPool(w: World, covers: readonly CoverTerms[]): Promise<SeasonPool> {
  const { admin, underwriter, investor, payer } = await people()
  const start = (await networkHelpers.time.latest()) + DAY
  const pool = await ethers.deployContract('SeasonPool', [
    w.token,
    'Season Pool',
    'sPOOL',
    await w.evidence.authority.getAddress(),
    w.book,
    {
      firstStartsAt: start,
      periodSeconds: 150 * DAY,
      coverSeconds: 90 * DAY,
      reportingLagSeconds: 13 * DAY,
      maxDeadlineSeconds: 300 * DAY,
      choiceSeconds: HOUR,
      minJuniorBps: 0,
      juniorWeightBps: 10_000,
      minPremiumBps: 0,
      minCapitalAssets: 0n,
      firstPool: ethers.ZeroAddress,
    },
  ])
  await w.book.connect(admin).listPool(pool)
  await pool.connect(admin).setUnderwriter(underwriter.address, true)
  await pool.connect(admin).setUnderwriterLimit(underwriter.address, 1_000_000n * UNIT)
  for (const cover of covers) {
    const [, index] = await w.covers.publishCover.staticCall(cover)
    const [{ feedId, formulaId, minEql, evidence, readings }] = await w.covers.termsAt(index)
    await pool.connect(admin).setTemplateLimits(
      { feedId, formulaId, minEql, evidence, readings },
      {
        maxGroupAssets: 1_000_000n * UNIT,
        expectedLossWad: ONE / 10n,
        maxWindowSeconds: 90 * DAY,
        minWaitingSeconds: 0,
        group: 1,
      },
    )
  }
  for (const who of [investor, payer]) await w.token.connect(who).approve(pool, 10_000_000n * UNIT)
  await pool.connect(investor).deposit(1_000_000n * UNIT, investor.address)
  await networkHelpers.time.increaseTo(start)
  return pool
}
