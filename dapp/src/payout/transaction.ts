import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { PoolSettlement } from '@nexus/payout/reconstruct/pool-settlement'
import { readStatedPayout, type StatedPayout, type StatedReading } from '@nexus/payout/reconstruct/stated-payout'
import { type Address, type Hex, isAddressEqual, isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { findDistribution, isFiatList } from '../cover/is-list.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'
import type { Payout } from './read.ts'
import { findSettlements } from './settlements.ts'

export interface CoverPayout extends Omit<StatedPayout, 'readings'> {
  tx: Hex
  blockNumber: bigint
  /** Whose money moved. A holder can have it sent to another account. */
  collected: { account: Address; assets: bigint }[]
  /** The only payee is a list of households. */
  isShared: boolean
  isFiat?: boolean
  /** A reading of an unreadable feed is left out. */
  readings: (StatedReading & { feed: FeedSpec })[]
}

export interface PayoutTransaction {
  covers: CoverPayout[]
  /** Payouts of the released policy books. */
  policies: Payout[]
}

/** @throws NexusError `not-a-payout-id`, `no-such-transaction`, `no-settlement`, `another-book` */
export async function readPayoutTransaction(suite: Suite, tx: string): Promise<PayoutTransaction> {
  const hash = tx.toLowerCase()
  if (!isHash(hash)) throw inputError('not-a-payout-id', `invalid transaction hash "${tx}"`)
  const { settlements, ofPools } = await findSettlements(suite, hash)
  const pools = suite.manifest.contracts?.['CoverPools']
  // Any contract can emit these events, also within a real payout.
  const own = ofPools.filter(({ book }) => pools && isAddressEqual(book, pools))
  if (own.length + settlements.length === 0)
    throw inputError(ofPools.length > 0 ? 'another-book' : 'no-settlement', `${hash} is a payout of another contract`)
  return {
    covers: await Promise.all(own.map(settlement => readCoverPayout(suite, hash, settlement))),
    policies: settlements.length > 0 ? await (await import('./read.ts')).readPayouts(suite, hash) : [],
  }
}

async function readCoverPayout(suite: Suite, tx: Hex, settlement: PoolSettlement): Promise<CoverPayout> {
  const stated = await readStatedPayout(suite, settlement)
  const [payment, ...others] = stated.payments
  async function addFeed(reading: StatedReading) {
    const { feedId } = reading.anchor
    const feed = await keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnreadable))
    return feed ? [{ ...reading, feed }] : []
  }
  const [readings, distribution] = await Promise.all([
    Promise.all(stated.readings.map(addFeed)),
    payment && others.length === 0 ? findDistribution(suite.client, payment.to) : null,
  ])
  const collected = settlement.events.flatMap(event => (event.eventName === 'Collected' ? event.args : []))
  const isShared = distribution !== null
  const isFiat = isFiatList(suite.manifest, distribution)
  return { ...stated, tx, collected, blockNumber: settlement.blockNumber, isShared, isFiat, readings: readings.flat() }
}
