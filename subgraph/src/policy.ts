import { Address, BigInt, Bytes, ethereum } from '@graphprotocol/graph-ts'
import { Asset, CancelledNonce, Policy, Pool } from '../generated/schema'
import { ZERO, protocol } from './protocol'

// Code shared by the book of policies and the book of covers.

// In the order of the contracts' enum
const STATUSES = ['', 'ACTIVE', 'PAID', 'ZERO', 'LAPSED', 'CANCELLED']

/** @returns the policy, saved; its book may add what only it knows */
export function addPolicy(
  id: BigInt,
  pool: Address,
  termsHash: Bytes,
  holder: Address,
  premiumAssets: BigInt,
  mostAssets: BigInt,
  event: ethereum.Event,
): Policy {
  const policy = new Policy(id.toString())
  policy.nonce = id.mod(BigInt.fromI32(2).pow(96))
  policy.pool = pool
  policy.terms = termsHash
  policy.holder = holder
  policy.distribution = holder
  policy.premiumAssets = premiumAssets
  policy.mostAssets = mostAssets
  policy.paidAssets = ZERO
  policy.status = 'ACTIVE'
  policy.releasedAssets = ZERO
  policy.openHoldCount = 0
  policy.boundAt = event.block.timestamp
  policy.boundTx = event.transaction.hash
  policy.save()

  const backing = Pool.load(pool)!
  backing.policyCount += 1
  backing.activePolicyCount += 1
  backing.save()
  const held = Asset.load(backing.asset)!
  held.premiumAssets = held.premiumAssets.plus(premiumAssets)
  held.save()
  const totals = protocol()
  totals.policyCount += 1
  totals.activePolicyCount += 1
  totals.save()
  return policy
}

export function addPaid(policy: Policy, paidAssets: BigInt): void {
  policy.paidAssets = policy.paidAssets.plus(paidAssets)
  policy.save()
  const held = Asset.load(Pool.load(policy.pool)!.asset)!
  held.paidAssets = held.paidAssets.plus(paidAssets)
  held.save()
}

/** Whether what a pool pays for a policy goes to who cancelled it. */
export function isRefund(id: BigInt): boolean {
  return Policy.load(id.toString())!.status == 'CANCELLED'
}

export function closePolicy(id: BigInt, status: i32, releasedAssets: BigInt, event: ethereum.Event): void {
  const policy = Policy.load(id.toString())!
  policy.status = STATUSES[status]
  policy.releasedAssets = releasedAssets
  policy.closedAt = event.block.timestamp
  policy.closedTx = event.transaction.hash
  policy.save()

  const pool = Pool.load(policy.pool)!
  pool.activePolicyCount -= 1
  pool.save()
  const totals = protocol()
  totals.activePolicyCount -= 1
  totals.save()
}

/**
 * The mint comes before the policy is bound, and names the same holder. A cover that is cancelled is burnt: it stays with who
 * cancelled it.
 */
export function movePolicy(id: BigInt, to: Address): void {
  const policy = Policy.load(id.toString())
  if (policy == null || to == Address.zero()) return
  policy.holder = to
  policy.distribution = to
  policy.save()
}

export function cancelNonce(id: BigInt, pool: Address, nonce: BigInt, event: ethereum.Event): void {
  const cancelled = new CancelledNonce(id.toString())
  cancelled.pool = pool
  cancelled.nonce = nonce
  cancelled.cancelledAt = event.block.timestamp
  cancelled.cancelledTx = event.transaction.hash
  cancelled.save()
}
