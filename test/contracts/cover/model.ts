/**
 * Pools and covers as `contracts/cover/README.md` describes them, and nothing else. It shares out money at the moment when it is given, as exact
 * fractions; the contracts add up what each unit was given, and compute what an account is due when it collects.
 */

/** One base unit of the asset. */
export const WHOLE = 10n ** 60n
/** More than all the fractions that this model cuts off. */
const DUST = 10n ** 30n
const PERCENT = 100n
const MILLION = 1_000_000n
const ONE_BPS = 10_000n
/** The account that sponsors every subsidised offer. */
export const SPONSOR = 1

export interface ModelOffer {
  from: number
  /** When it can no longer be bought or cancelled. */
  closesAt: number
  premiumPpm: bigint
  cancelFeeBps: bigint
  maxBps: bigint
  subsidyBps: bigint
}

export interface ModelTerms {
  startsAt: number
  manager: number
  isManagerSeller: boolean
  seniorPerJunior: bigint
  juniorPremiumPercent: bigint
  offers: ModelOffer[]
  shares: { account: number; bps: number }[]
}

/** A layer, a cover or the premium shares, and what its holders were given. */
interface Token {
  units: Map<number, bigint>
  total: bigint
  /** Fractions of base units, by account. */
  due: Map<number, bigint>
  taken: Map<number, bigint>
  /** How often an account's money was rounded: each time takes less than a unit. */
  roundings: Map<number, bigint>
}

interface Cover {
  offer: ModelOffer
  token: Token
  /** What its buyers paid, and what its sponsor paid. */
  premium: bigint
  subsidy: bigint
  budget: bigint
  seller?: number
  status: 'open' | 'paid' | 'refunded'
  /** Thousandths of the sum insured that evidence makes due so far. */
  thousandths: bigint
}

export interface ModelPool {
  terms: ModelTerms
  startsAt: number
  endsAt: number
  junior: Token
  senior: Token
  shares: Token
  /** The assets that the layers were given so far. */
  given: { junior: bigint; senior: bigint }
  covers: Cover[]
  /** The depositors' part of fees, and of the premiums of closed covers. */
  earned: bigint
  refunds: bigint
}

const add = (map: Map<number, bigint>, account: number, amount: bigint) =>
  map.set(account, (map.get(account) ?? 0n) + amount)
const upwards = (a: bigint, b: bigint) => (a + b - 1n) / b

const newToken = (): Token => ({
  units: new Map(),
  total: 0n,
  due: new Map(),
  taken: new Map(),
  roundings: new Map(),
})

export function newPool(terms: ModelTerms): ModelPool {
  const shares = newToken()
  for (const { account, bps } of terms.shares) issue(shares, account, BigInt(bps))
  return {
    terms,
    startsAt: terms.startsAt,
    endsAt: Math.max(terms.startsAt, ...terms.offers.map(offer => offer.closesAt)),
    junior: newToken(),
    senior: newToken(),
    shares,
    given: { junior: 0n, senior: 0n },
    covers: terms.offers.map(offer => ({
      offer,
      token: newToken(),
      premium: 0n,
      subsidy: 0n,
      budget: 0n,
      status: 'open',
      thousandths: 0n,
    })),
    earned: 0n,
    refunds: 0n,
  }
}

/** Each unit is given the same. */
function give(token: Token, fractions: bigint) {
  if (fractions < 0n) throw new Error('what was given is taken back')
  if (token.total === 0n) return // nobody is there
  for (const [account, units] of token.units) add(token.due, account, (fractions * units) / token.total)
}

function earn(pool: ModelPool, assets: bigint) {
  const shared = (assets * pool.shares.total) / ONE_BPS
  give(pool.shares, shared * WHOLE)
  pool.earned += assets - shared
}

const payoutOf = ({ token, thousandths }: Cover) => upwards(token.total * thousandths, 1_000n)

/** From what everybody paid in and what covers took, not from the order in which it happened. */
function freeOf(pool: ModelPool): { free: bigint; earned: bigint } {
  const { earned } = pool
  let taken = 0n
  for (const cover of pool.covers) {
    if (cover.status === 'open') taken += cover.token.total
    if (cover.status === 'paid') taken += payoutOf(cover)
  }
  return { free: pool.junior.total + pool.senior.total + pool.refunds + earned - taken, earned }
}

/** Gives the layers what became free. To be called before and after everything that happens. */
export function share(pool: ModelPool, time: number) {
  if (time < pool.endsAt) return
  const { free, earned } = freeOf(pool)
  const [junior, senior] = [pool.junior.total, pool.senior.total]
  const weight = senior * PERCENT
  const premium = senior === 0n ? 0n : (earned * weight) / (weight + junior * pool.terms.juniorPremiumPercent)
  const seniorPart = senior === 0n ? 0n : senior + premium
  const parts = seniorPart < free ? { senior: seniorPart, junior: free - seniorPart } : { senior: free, junior: 0n }
  for (const layer of ['junior', 'senior'] as const) {
    give(pool[layer], (parts[layer] - pool.given[layer]) * WHOLE)
    pool.given[layer] = parts[layer]
  }
}

export function deposit(
  pool: ModelPool,
  time: number,
  layer: 'junior' | 'senior',
  assets: bigint,
  to: number,
): boolean {
  if (time >= pool.startsAt) return false
  if (layer === 'senior' && pool.senior.total + assets > pool.junior.total * pool.terms.seniorPerJunior) return false
  issue(pool[layer], to, assets)
  return true
}

export function premiumOf({ premiumPpm }: ModelOffer, assets: bigint) {
  return upwards(assets * premiumPpm, MILLION)
}

export function buy(
  pool: ModelPool,
  time: number,
  actor: number,
  index: number,
  assets: bigint,
  holder: number,
): boolean {
  const cover = pool.covers[index]
  if (!cover || time < pool.startsAt || time >= pool.endsAt || time >= cover.offer.closesAt) return false
  if (pool.terms.isManagerSeller && actor !== pool.terms.manager) return false
  const capital = pool.junior.total + pool.senior.total
  if (cover.token.total + assets > (capital * cover.offer.maxBps) / ONE_BPS) return false
  if (assets > freeOf(pool).free) return false
  const premium = premiumOf(cover.offer, assets)
  const subsidy = (premium * cover.offer.subsidyBps) / ONE_BPS
  if (cover.offer.subsidyBps > 0n && (actor !== cover.seller || subsidy > cover.budget)) return false
  issue(cover.token, holder, assets)
  cover.premium += premium - subsidy
  cover.subsidy += subsidy
  cover.budget -= subsidy
  return true
}

/** @returns what the holder gets back, or undefined if the cover cannot be cancelled */
export function cancel(
  pool: ModelPool,
  time: number,
  actor: number,
  index: number,
  assets: bigint,
): bigint | undefined {
  const cover = pool.covers[index]
  if (!cover || time >= cover.offer.closesAt || cover.offer.cancelFeeBps >= ONE_BPS) return undefined
  if ((cover.token.units.get(actor) ?? 0n) < assets || cover.token.total === 0n) return undefined
  const partOf = (total: bigint) => {
    const paid = (total * assets) / cover.token.total
    return { paid, back: (paid * (ONE_BPS - cover.offer.cancelFeeBps)) / ONE_BPS }
  }
  const [holder, sponsor] = [partOf(cover.premium), partOf(cover.subsidy)]
  issue(cover.token, actor, -assets)
  cover.premium -= holder.paid
  cover.subsidy -= sponsor.paid
  cover.budget += sponsor.paid
  earn(pool, holder.paid - holder.back)
  return holder.back
}

export function fund(pool: ModelPool, actor: number, index: number, seller: number, assets: bigint): boolean {
  const cover = pool.covers[index]
  if (!cover || cover.offer.subsidyBps === 0n || actor !== SPONSOR) return false
  cover.seller = seller
  cover.budget += assets
  return true
}

/** @returns what leaves the budget, or undefined if nothing does */
export function withdraw(pool: ModelPool, time: number, actor: number, index: number, to: number): bigint | undefined {
  const cover = pool.covers[index]
  if (!cover || cover.budget === 0n) return undefined
  const isSalesOver = time >= Math.min(pool.endsAt, cover.offer.closesAt)
  if (actor !== SPONSOR && !(isSalesOver && to === SPONSOR)) return undefined
  const assets = cover.budget
  cover.budget = 0n
  return assets
}

function issue(token: Token, account: number, units: bigint) {
  add(token.units, account, units)
  token.total += units
}

export function transfer(token: Token, from: number, to: number, units: bigint): boolean {
  if ((token.units.get(from) ?? 0n) < units) return false
  for (const account of [from, to]) add(token.roundings, account, 1n)
  add(token.units, from, -units)
  add(token.units, to, units)
  return true
}

/** Evidence makes this part of the sum due; less than before changes nothing. */
export function count(cover: Cover, thousandths: bigint) {
  if (thousandths <= cover.thousandths) return
  give(cover.token, (cover.token.total * (thousandths - cover.thousandths) * WHOLE) / 1_000n)
  cover.thousandths = thousandths
}

export function close(pool: ModelPool, cover: Cover, measured: number, windows: number) {
  cover.status = measured > 0 ? 'paid' : 'refunded'
  const share = cover.thousandths === 1_000n ? 0n : (BigInt(windows - measured) * 10n ** 18n) / BigInt(windows)
  const back = (assets: bigint) => (assets * share) / 10n ** 18n
  if (share > 0n) give(cover.token, back(cover.premium) * WHOLE)
  cover.budget += back(cover.subsidy)
  earn(pool, cover.premium - back(cover.premium) + cover.subsidy - back(cover.subsidy))
}

export function refund(pool: ModelPool, index: number, assets: bigint): boolean {
  const cover = pool.covers[index]
  if (!cover || (cover.status === 'open' && cover.thousandths === 0n)) return false
  pool.refunds += assets
  return true
}

export function compensate(pool: ModelPool, index: number, assets: bigint): boolean {
  const cover = pool.covers[index]
  if (!cover || cover.status === 'open') return false
  give(cover.token, assets * WHOLE)
  return true
}

export function end(pool: ModelPool, time: number, actor: number): boolean {
  if (actor !== pool.terms.manager || time >= pool.endsAt) return false
  pool.startsAt = Math.min(pool.startsAt, time)
  pool.endsAt = time
  return true
}

/** The least and the most that an account can collect now, in base units. */
export function collectable({ due, taken, roundings }: Token, account: number): { min: bigint; max: bigint } {
  const exact = (due.get(account) ?? 0n) - (taken.get(account) ?? 0n) * WHOLE
  const max = (exact + DUST) / WHOLE
  const min = max - (roundings.get(account) ?? 0n) - 1n
  return { min: min < 0n ? 0n : min, max }
}

export function take(token: Token, account: number, assets: bigint) {
  add(token.taken, account, assets)
  add(token.roundings, account, 1n)
}
