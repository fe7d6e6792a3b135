import { Address, DataSourceContext, ethereum } from '@graphprotocol/graph-ts'
import { RiskPool as RiskPoolContract } from '../generated/PolicyBook/RiskPool'
import { SeasonPool as SeasonPoolContract } from '../generated/PolicyBook/SeasonPool'
import { Pool } from '../generated/schema'
import { JuniorShares, RiskPool, SeasonPool } from '../generated/templates'
import { ZERO, protocol } from './protocol'
import { readBalances } from './seasons'
import { trustedAsset } from './tokens'

/** The pool may have had a life before: its balances start from what it says at the end of this block. */
export function listPool(address: Address, event: ethereum.Event): void {
  if (Pool.load(address) != null) return
  const contract = RiskPoolContract.bind(address)
  const held = trustedAsset(contract.asset())

  const pool = new Pool(address)
  pool.asset = held.id
  pool.name = contract.name()
  pool.symbol = contract.symbol()
  pool.noticeSeconds = contract.noticeSeconds()
  pool.freeAssets = contract.freeAssets()
  pool.lockedAssets = contract.lockedAssets()
  pool.unearnedAssets = contract.unearnedAssets()
  pool.owedAssets = contract.owedAssets()
  pool.exposedAssets = contract.exposedAssets()
  pool.queuedShares = contract.queuedShares()
  pool.totalAssets = pool.freeAssets.plus(pool.lockedAssets)
  pool.totalShares = contract.totalSupply()
  pool.depositedAssets = ZERO
  pool.redeemedAssets = ZERO
  pool.premiumAssets = ZERO
  pool.earnedAssets = ZERO
  pool.paidAssets = ZERO
  pool.refundedAssets = ZERO
  pool.policyCount = 0
  pool.activePolicyCount = 0
  pool.listedAt = event.block.timestamp
  pool.listedBlock = event.block.number

  const juniorShares = SeasonPoolContract.bind(address).try_juniorShares()
  if (juniorShares.reverted) {
    RiskPool.create(address)
  } else {
    pool.juniorToken = juniorShares.value
    readBalances(pool, event)
    const context = new DataSourceContext()
    context.setBytes('pool', address)
    SeasonPool.createWithContext(address, context)
    JuniorShares.createWithContext(juniorShares.value, context)
  }
  pool.save()

  const totals = protocol()
  totals.poolCount += 1
  totals.save()
}
