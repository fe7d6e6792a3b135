import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import {
  type Address,
  decodeAbiParameters,
  type GetContractEventsReturnType,
  getAbiItem,
  type Hex,
  zeroAddress,
} from 'viem'
import { type Capital, given, layersOf, payoutOf, perUnit, premiumOf, WAD } from './shares.ts'

export type PoolLog = GetContractEventsReturnType<typeof coverPoolsAbi, undefined, true>[number]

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
  /** Capital counts deposited assets, a cover the sum insured. */
  kind: 'junior capital' | 'senior capital' | 'cover'
  units: bigint
  holdings: Holding[]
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
  /** Money received for this pool, less payments. */
  heldAssets: bigint
  tokens: AuditedToken[]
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

interface Cover {
  premiumPpm: bigint
  cancelFeeBps: bigint
  soldAssets: bigint
  premiumAssets: bigint
  compensationAssets: bigint
  payoutWad: bigint
  hasReading: boolean
  isRefunded: boolean
}

interface Pool extends Capital {
  poolId: bigint
  asset: Address
  manager: Address
  startsAt: number
  endsAt: number
  heldAssets: bigint
  covers: Cover[]
  accounts: Map<bigint, Map<Address, Account>>
  faults: Fault[]
}

const INDEX_MASK = 0xffffn
const ONE_BPS = 10_000n
const [terms] = getAbiItem({ abi: coverPoolsAbi, name: 'open' }).inputs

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
  for (const log of logs) {
    if (log.eventName === 'PoolOpened') pools.set(log.args.poolId, openedBy(log.args))
    else for (const id of idsOf(log)) await apply(pools.get(poolIdOf(id)), id, log, timeOf)
  }
  return [...pools.values()].map(pool => resultOf(pool, now))
}

function openedBy(args: { poolId: bigint; terms: `0x${string}` }): Pool {
  const [{ asset, manager, startsAt, juniorPremiumPercent, offers }] = decodeAbiParameters([terms], args.terms)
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
    covers: offers.map(offer => ({
      premiumPpm: BigInt(offer.premiumPpm),
      cancelFeeBps: BigInt(offer.cancelFeeBps),
      soldAssets: 0n,
      premiumAssets: 0n,
      compensationAssets: 0n,
      payoutWad: 0n,
      hasReading: false,
      isRefunded: false,
    })),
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
    case 'CoverBought':
    case 'CoverCancelled':
    case 'CoverClosed':
    case 'CoverCompensated':
    case 'PoolRefunded':
    case 'ReadingCounted':
      return [log.args.coverId]
    default:
      return []
  }
}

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
  if (cover) {
    const more = cover.compensationAssets + (cover.isRefunded ? cover.premiumAssets : 0n)
    return perUnit(cover.payoutWad, WAD) + perUnit(more, cover.soldAssets)
  }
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
  const expect = (what: string, statedAssets: bigint, computedAssets: bigint) => {
    const { blockNumber, logIndex, transactionHash } = log
    if (statedAssets !== computedAssets)
      pool.faults.push({ blockNumber, logIndex, transactionHash, what, statedAssets, computedAssets })
  }
  const free = (assets: bigint, earned: bigint) => {
    pool.freeAssets += assets + earned
    pool.earnedAssets += earned
  }
  // what capital was given depends on the time, what covers were given does not
  const each = async () => perUnitOf(pool, id, cover ? 0 : await timeOf(log.blockNumber))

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
    if (cover || from !== zeroAddress) return
    pool[(id & INDEX_MASK) === 0n ? 'juniorAssets' : 'seniorAssets'] += amount
    pool.heldAssets += amount
    free(amount, 0n)
  } else if (log.eventName === 'Collected') {
    const account = accountAt(pool, id, log.args.account)
    credit(account, await each())
    expect('payment', log.args.assets, account.credits)
    account.credits = 0n
    account.collected += log.args.assets
    account.paymentTxs.push(log.transactionHash)
    pool.heldAssets -= log.args.assets
  } else if (!cover) {
    return
  } else if (log.eventName === 'CoverBought') {
    const { coverAssets, premiumAssets } = log.args
    expect('premium', premiumAssets, premiumOf(coverAssets, cover.premiumPpm))
    cover.soldAssets += coverAssets
    cover.premiumAssets += premiumAssets
    pool.heldAssets += premiumAssets
    free(-coverAssets, 0n)
  } else if (log.eventName === 'CoverCancelled') {
    const { coverAssets, refundAssets } = log.args
    const paid = (cover.premiumAssets * coverAssets) / cover.soldAssets
    expect('refund', refundAssets, (paid * (ONE_BPS - cover.cancelFeeBps)) / ONE_BPS)
    cover.soldAssets -= coverAssets
    cover.premiumAssets -= paid
    pool.heldAssets -= refundAssets
    free(coverAssets, paid - refundAssets)
  } else if (log.eventName === 'ReadingCounted') {
    cover.payoutWad = log.args.payoutWad
    cover.hasReading = true
  } else if (log.eventName === 'CoverClosed') {
    const [freed, earned] = cover.hasReading
      ? [cover.soldAssets - payoutOf(cover.soldAssets, cover.payoutWad), cover.premiumAssets]
      : [cover.soldAssets, 0n]
    expect('capital freed', log.args.freedAssets, freed)
    expect('premium earned', log.args.earnedAssets, earned)
    cover.isRefunded = !cover.hasReading
    free(freed, earned)
  } else if (log.eventName === 'PoolRefunded') {
    pool.heldAssets += log.args.assets
    free(log.args.assets, 0n)
  } else if (log.eventName === 'CoverCompensated') {
    pool.heldAssets += log.args.assets
    cover.compensationAssets += log.args.assets
  }
}

function resultOf(pool: Pool, now: number): PoolAudit {
  const { poolId, asset, manager, startsAt, endsAt, heldAssets, faults } = pool
  const tokens = [poolId, poolId + 1n, ...pool.covers.map((_, i) => poolId + 2n + BigInt(i))].map(
    (id, i): AuditedToken => {
      const each = perUnitOf(pool, id, now)
      const holdings = [...(pool.accounts.get(id) ?? [])].map(([account, found]) => ({
        account,
        units: found.units,
        collectedAssets: found.collected,
        paymentTxs: found.paymentTxs,
        collectableAssets: found.credits + given(found.units, each - found.creditedPerUnit),
      }))
      return {
        id,
        kind: i === 0 ? 'junior capital' : i === 1 ? 'senior capital' : 'cover',
        units: holdings.reduce((sum, { units }) => sum + units, 0n),
        holdings,
      }
    },
  )
  return { poolId, asset, manager, startsAt, endsAt, heldAssets, tokens, faults }
}
