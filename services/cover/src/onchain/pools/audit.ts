import { type Address, type Hex, zeroAddress } from 'viem'
import {
  applyToCover,
  type CoverTotals,
  coverPerUnit,
  type Expect,
  emptyTotals,
  type PoolLog,
  type PoolTotals,
} from './audit-cover.ts'
import { decodePoolTerms } from './pool-terms.ts'
import { type Capital, given, layersOf, perUnit } from './shares.ts'

export type { PoolLog }

/** An account's share of one token of a pool. */
export interface Holding {
  account: Address
  units: bigint
  collectedAssets: bigint
  /** The transactions that paid it, oldest first. */
  paymentTxs: Hex[]
  /** The amount that it can collect now. */
  collectableAssets: bigint
}

export interface AuditedToken {
  id: bigint
  /** Capital counts deposited assets, a cover the sum insured, and premium shares basis points. */
  kind: 'junior capital' | 'senior capital' | 'cover' | 'premium shares'
  units: bigint
  holdings: Holding[]
}

/** The money of an offer's sponsor. */
export interface AuditedSubsidy {
  coverId: bigint
  sponsor: Address
  /** Null until the sponsor has named one. */
  seller: Address | null
  /** The sponsor's part of the cover's premium, before any refund at its closing. */
  paidAssets: bigint
  /** What the sponsor can spend or withdraw. */
  budgetAssets: bigint
}

/** An event that does not follow from the events before it. */
export interface Fault {
  blockNumber: bigint
  logIndex: number
  transactionHash: Hex
  what: string
  statedAssets: bigint
  computedAssets: bigint
}

export interface PoolAudit {
  poolId: bigint
  asset: Address
  manager: Address
  startsAt: number
  endsAt: number
  /** Money received for this pool, less payments. It includes the budgets of sponsors. */
  heldAssets: bigint
  /** Junior and senior capital, the covers, and last the premium shares if the terms have any. */
  tokens: AuditedToken[]
  subsidies: AuditedSubsidy[]
  faults: Fault[]
}

interface Account {
  units: bigint
  /** The amount per unit when the account was last credited. */
  creditedPerUnit: bigint
  credits: bigint
  collected: bigint
  paymentTxs: Hex[]
}

interface Pool extends Capital, PoolTotals {
  poolId: bigint
  asset: Address
  manager: Address
  startsAt: number
  endsAt: number
  covers: CoverTotals[]
  accounts: Map<bigint, Map<Address, Account>>
  faults: Fault[]
}

const INDEX_MASK = 0xffffn
const SHARES = INDEX_MASK

export const poolIdOf = (id: bigint): bigint => id & ~INDEX_MASK

/**
 * Computes who owns what in each pool, from the contract's events alone, and compares each payment with what it should have been.
 * @param logs all events of the contract, in order
 * @param timeOf the time of a block; asked for only where it matters
 * @param now unix seconds
 */
export async function auditPools(
  logs: readonly PoolLog[],
  timeOf: (blockNumber: bigint) => Promise<number>,
  now: number,
): Promise<PoolAudit[]> {
  const pools = new Map<bigint, Pool>()
  const chargesSponsors = logs.some(
    log => log.eventName === 'SubsidyCancelled' && log.args.refundAssets < log.args.paidAssets,
  )
  for (const log of logs) {
    if (log.eventName === 'PoolOpened') pools.set(log.args.poolId, openedBy(log.args, chargesSponsors))
    else for (const id of idsOf(log)) await apply(pools.get(poolIdOf(id)), id, log, timeOf)
  }
  return [...pools.values()].map(pool => resultOf(pool, now))
}

function openedBy(args: { poolId: bigint; terms: `0x${string}` }, chargesSponsors: boolean): Pool {
  const { asset, manager, startsAt, juniorPremiumPercent, offers, shares } = decodePoolTerms(args.terms)
  return {
    poolId: args.poolId,
    asset,
    manager,
    startsAt,
    endsAt: Math.max(startsAt, ...offers.map(offer => offer.from - offer.waitingSeconds)),
    juniorPremiumPercent: BigInt(juniorPremiumPercent),
    freeAssets: 0n,
    earnedAssets: 0n,
    juniorAssets: 0n,
    seniorAssets: 0n,
    heldAssets: 0n,
    chargesSponsors,
    shareBps: BigInt(shares.reduce((sum, { bps }) => sum + bps, 0)),
    sharedAssets: 0n,
    covers: offers.map(emptyTotals),
    accounts: new Map(),
    faults: [],
  }
}

/** The tokens that an event is about. */
function idsOf(log: PoolLog): readonly bigint[] {
  switch (log.eventName) {
    case 'PoolEnded':
      return [log.args.poolId]
    case 'TransferSingle':
    case 'Collected':
      return [log.args.id]
    case 'TransferBatch':
      return [...new Set(log.args.ids)]
    default:
      return 'coverId' in log.args ? [log.args.coverId] : []
  }
}

const isCapital = (id: bigint) => (id & INDEX_MASK) < 2n
const coverAt = (pool: Pool, id: bigint) => pool.covers[Number(id & INDEX_MASK) - 2]

function accountAt(pool: Pool, id: bigint, address: Address): Account {
  const accounts = pool.accounts.get(id) ?? new Map<Address, Account>()
  pool.accounts.set(id, accounts)
  const account = accounts.get(address) ?? {
    units: 0n,
    creditedPerUnit: 0n,
    credits: 0n,
    collected: 0n,
    paymentTxs: [],
  }
  accounts.set(address, account)
  return account
}

function perUnitOf(pool: Pool, id: bigint, time: number): bigint {
  const cover = coverAt(pool, id)
  if (cover) return coverPerUnit(cover)
  if ((id & INDEX_MASK) === SHARES) return perUnit(pool.sharedAssets, pool.shareBps)
  if (time < pool.endsAt) return 0n
  const { junior, senior } = layersOf(pool)
  return (id & INDEX_MASK) === 0n ? perUnit(junior, pool.juniorAssets) : perUnit(senior, pool.seniorAssets)
}

function credit(account: Account, each: bigint) {
  account.credits += given(account.units, each - account.creditedPerUnit)
  account.creditedPerUnit = each
}

async function apply(
  pool: Pool | undefined,
  id: bigint,
  log: PoolLog,
  timeOf: (blockNumber: bigint) => Promise<number>,
): Promise<void> {
  if (!pool) return
  const cover = coverAt(pool, id)
  const expect: Expect = (what, statedAssets, computedAssets) => {
    const { blockNumber, logIndex, transactionHash } = log
    if (statedAssets !== computedAssets)
      pool.faults.push({ blockNumber, logIndex, transactionHash, what, statedAssets, computedAssets })
  }
  // only what capital was given depends on the time
  const each = async () => perUnitOf(pool, id, isCapital(id) ? await timeOf(log.blockNumber) : 0)

  if (log.eventName === 'PoolEnded') {
    pool.endsAt = log.args.endsAt
    pool.startsAt = Math.min(pool.startsAt, pool.endsAt)
  } else if (log.eventName === 'TransferSingle' || log.eventName === 'TransferBatch') {
    const { from, to } = log.args
    const amount =
      log.eventName === 'TransferSingle'
        ? log.args.value
        : log.args.ids.reduce((sum, one, i) => (one === id ? sum + (log.args.values[i] ?? 0n) : sum), 0n)
    const all = from === zeroAddress ? 0n : await each() // new units were given nothing yet
    for (const address of [from, to]) if (address !== zeroAddress) credit(accountAt(pool, id, address), all)
    if (from !== zeroAddress) accountAt(pool, id, from).units -= amount
    if (to !== zeroAddress) accountAt(pool, id, to).units += amount
    if (!isCapital(id) || from !== zeroAddress) return
    pool[(id & INDEX_MASK) === 0n ? 'juniorAssets' : 'seniorAssets'] += amount
    pool.heldAssets += amount
    pool.freeAssets += amount
  } else if (log.eventName === 'Collected') {
    const account = accountAt(pool, id, log.args.account)
    credit(account, await each())
    expect('payment', log.args.assets, account.credits)
    account.credits = 0n
    account.collected += log.args.assets
    account.paymentTxs.push(log.transactionHash)
    pool.heldAssets -= log.args.assets
  } else if (cover) {
    applyToCover(pool, cover, log, expect)
  }
}

function resultOf(pool: Pool, now: number): PoolAudit {
  const { poolId, asset, manager, startsAt, endsAt, heldAssets, faults } = pool
  const token = (kind: AuditedToken['kind'], index: bigint): AuditedToken => {
    const id = poolId + index
    const each = perUnitOf(pool, id, now)
    const holdings = [...(pool.accounts.get(id) ?? [])].map(([account, found]) => ({
      account,
      units: found.units,
      collectedAssets: found.collected,
      paymentTxs: found.paymentTxs,
      collectableAssets: found.credits + given(found.units, each - found.creditedPerUnit),
    }))
    return { id, kind, units: holdings.reduce((sum, { units }) => sum + units, 0n), holdings }
  }
  const tokens = [
    token('junior capital', 0n),
    token('senior capital', 1n),
    ...pool.covers.map((_, i) => token('cover', 2n + BigInt(i))),
    ...(pool.shareBps > 0n ? [token('premium shares', SHARES)] : []),
  ]
  const subsidies = pool.covers.flatMap(({ offer: { sponsor }, seller, subsidyAssets, budgetAssets }, i) =>
    sponsor ? { coverId: poolId + 2n + BigInt(i), sponsor, seller, paidAssets: subsidyAssets, budgetAssets } : [],
  )
  return { poolId, asset, manager, startsAt, endsAt, heldAssets, tokens, subsidies, faults }
}
