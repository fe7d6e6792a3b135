import { Address, BigInt, Bytes, ethereum } from '@graphprotocol/graph-ts'
import {
  Collected,
  CoverBought,
  CoverCancelled,
  CoverClosed,
  CoverCompensated,
  CoverPools,
  PoolAccepted,
  PoolEnded,
  PoolOpened,
  PoolRefunded,
  PremiumRefunded,
  PremiumShared,
  ProductReplaced,
  ReadingCounted,
  SubsidyCancelled,
  SubsidyFunded,
  SubsidySpent,
  SubsidyWithdrawn,
  TransferBatch,
  TransferSingle,
} from '../generated/CoverPools/CoverPools'
import {
  BasketPart,
  CoverCancellation,
  CoverPool,
  CoverPurchase,
  CoverReading,
  OfferSubsidy,
  PoolDeposit,
  PoolHolding,
  PoolOffer,
  PoolPayment,
  PremiumShare,
} from '../generated/schema'
import { ZERO, logId, positionOf } from './protocol'
import { namedAsset } from './tokens'
import { isZero, unsigned, word } from './words'

// asset, manager, isManagerSeller, startsAt, seniorPerJunior, juniorPremiumPercent, offers
// of an offer: productId, from, to, waitingSeconds, premiumPpm, cancelFeeBps, maxBps
const TERMS = '(address,address,bool,uint40,uint8,uint16,(bytes32,uint40,uint40,uint32,uint24,uint16,uint16)[])'
// bonds, maxBondPercent, paysDuringDispute, shares, offers
// of a share: account, bps, kind; of an offer: documentHash, sponsor, subsidyBps
const DETAILS = '(address,uint16,bool,(address,uint16,uint8)[],(bytes32,address,uint16)[])'
/** The terms of `openPool` begin at this byte, after the offset of its details. */
const TERMS_WITH_DETAILS = 64
// In the order of the contract's enums
const SHARE_KIND = ['COMMISSION', 'OPERATORS', 'RAIL', 'AUTHOR']
const STATUS = ['OPEN', 'PAID', 'REFUNDED']
const FIRST_COVER = 2
const SHARES = 0xffff
/** The last two bytes of a token's id say which token of its pool it is. */
const INDEX_BYTES = 2

function indexOf(id: Bytes): i32 {
  return ((id[30] as i32) << 8) | (id[31] as i32)
}

function poolIdOf(id: Bytes): Bytes {
  const bytes = new Uint8Array(32)
  for (let i = 0; i < 32 - INDEX_BYTES; i++) bytes[i] = id[i]
  return Bytes.fromUint8Array(bytes)
}

function offsetOf(text: Bytes, argument: i32): i32 {
  return unsigned(text, 32 * argument, 32).toI32()
}

/** One tuple among ABI-encoded arguments. */
function tupleAt(types: string, text: Bytes, argument: i32): ethereum.Tuple {
  const alone = word(BigInt.fromI32(32)).concat(Bytes.fromUint8Array(text.slice(offsetOf(text, argument))))
  return ethereum.decode(types, alone)!.toTuple()
}

/** Money is read from the contract after each event, so that none of its rules is repeated here. */
function readPool(id: Bytes, contract: Address): void {
  const pool = CoverPool.load(id)!
  const state = CoverPools.bind(contract).poolOf(unsigned(id, 0, id.length))
  pool.startsAt = state.startsAt
  pool.endsAt = state.endsAt
  pool.juniorAssets = state.juniorAssets
  pool.seniorAssets = state.seniorAssets
  pool.freeAssets = state.freeAssets
  pool.earnedAssets = state.earnedAssets
  pool.save()
}

function readOffer(coverId: BigInt, contract: Address): PoolOffer {
  const offer = PoolOffer.load(word(coverId))!
  const state = CoverPools.bind(contract).coverOf(coverId)
  if (state.offer.productId != offer.product && BasketPart.load(state.offer.productId.concatI32(0)) == null)
    offer.product = state.offer.productId
  offer.status = STATUS[state.status]
  offer.payoutWad = state.hasReading ? state.payoutWad : null
  offer.soldAssets = state.soldAssets
  offer.premiumAssets = state.premiumAssets
  offer.compensationAssets = state.compensationAssets
  offer.save()
  readPool(offer.pool, contract)
  return offer
}

export function handlePoolOpened(event: PoolOpened): void {
  const fields = tupleAt(TERMS, event.params.terms, 0)
  const pool = new CoverPool(word(event.params.poolId))
  pool.terms = event.params.terms
  pool.position = positionOf(event)
  pool.asset = namedAsset(event.params.asset).id
  pool.manager = event.params.manager
  pool.paysDuringDispute = false
  pool.onlyManagerSells = fields[2].toBoolean()
  pool.startsAt = fields[3].toBigInt()
  pool.endsAt = pool.startsAt
  pool.seniorPerJunior = fields[4].toI32()
  pool.juniorPremiumPercent = fields[5].toI32()
  pool.juniorAssets = ZERO
  pool.seniorAssets = ZERO
  pool.freeAssets = ZERO
  pool.earnedAssets = ZERO
  pool.sharedAssets = ZERO
  pool.openedAt = event.block.timestamp
  pool.openedTx = event.transaction.hash
  pool.save()

  const offers = fields[6].toTupleArray<ethereum.Tuple>()
  for (let i = 0; i < offers.length; i++) {
    const sold = offers[i]
    const offer = new PoolOffer(word(event.params.poolId.plus(BigInt.fromI32(FIRST_COVER + i))))
    offer.pool = pool.id
    offer.index = i
    offer.product = sold[0].toBytes()
    const firstPart = BasketPart.load(offer.product.concatI32(0))
    if (firstPart != null) {
      offer.basket = firstPart.basket
      offer.product = firstPart.product
    }
    offer.from = sold[1].toBigInt()
    offer.to = sold[2].toBigInt()
    offer.soldUntil = offer.from.minus(sold[3].toBigInt())
    offer.premiumPpm = sold[4].toI32()
    offer.cancelFeeBps = sold[5].toI32()
    offer.maxBps = sold[6].toI32()
    offer.status = STATUS[0]
    offer.soldAssets = ZERO
    offer.premiumAssets = ZERO
    offer.refundAssets = ZERO
    offer.compensationAssets = ZERO
    offer.save()
  }
  if (offsetOf(event.params.terms, 0) == TERMS_WITH_DETAILS)
    addDetails(pool, event.params.poolId, tupleAt(DETAILS, event.params.terms, 1))
  readPool(pool.id, event.address)
}

function addDetails(pool: CoverPool, poolId: BigInt, details: ethereum.Tuple): void {
  pool.paysDuringDispute = details[2].toBoolean()
  pool.save()
  const shares = details[3].toTupleArray<ethereum.Tuple>()
  for (let i = 0; i < shares.length; i++) {
    const share = new PremiumShare(pool.id.concatI32(i))
    share.pool = pool.id
    share.account = shares[i][0].toAddress()
    share.bps = shares[i][1].toI32()
    share.kind = SHARE_KIND[shares[i][2].toI32()]
    share.save()
  }
  const offers = details[4].toTupleArray<ethereum.Tuple>()
  for (let i = 0; i < offers.length; i++) {
    const offer = PoolOffer.load(word(poolId.plus(BigInt.fromI32(FIRST_COVER + i))))!
    const documentHash: Bytes = offers[i][0].toBytes()
    if (!isZero(documentHash)) offer.documentHash = documentHash
    offer.save()
    if (offers[i][2].toI32() == 0) continue
    const subsidy = new OfferSubsidy(offer.id)
    subsidy.offer = offer.id
    subsidy.sponsor = offers[i][1].toAddress()
    subsidy.bps = offers[i][2].toI32()
    subsidy.budgetAssets = ZERO
    subsidy.paidAssets = ZERO
    subsidy.refundAssets = ZERO
    subsidy.save()
  }
}

export function handlePoolAccepted(event: PoolAccepted): void {
  const pool = CoverPool.load(word(event.params.poolId))!
  pool.acceptedAt = event.block.timestamp
  pool.save()
}

export function handlePremiumShared(event: PremiumShared): void {
  const pool = CoverPool.load(poolIdOf(word(event.params.coverId)))!
  pool.sharedAssets = pool.sharedAssets.plus(event.params.assets)
  pool.save()
}

function readSubsidy(coverId: BigInt, contract: Address): OfferSubsidy {
  const subsidy = OfferSubsidy.load(word(coverId))!
  const state = CoverPools.bind(contract).coverLedgerOf(coverId).subsidy
  if (isZero(state.seller)) subsidy.seller = null
  else subsidy.seller = state.seller
  subsidy.budgetAssets = state.budgetAssets
  subsidy.paidAssets = state.paidAssets
  subsidy.save()
  return subsidy
}

export function handleSubsidyFunded(event: SubsidyFunded): void {
  readSubsidy(event.params.coverId, event.address)
}

export function handleSubsidySpent(event: SubsidySpent): void {
  readSubsidy(event.params.coverId, event.address)
}

export function handleSubsidyCancelled(event: SubsidyCancelled): void {
  readSubsidy(event.params.coverId, event.address)
}

export function handleSubsidyWithdrawn(event: SubsidyWithdrawn): void {
  readSubsidy(event.params.coverId, event.address)
}

export function handlePremiumRefunded(event: PremiumRefunded): void {
  const offer = PoolOffer.load(word(event.params.coverId))!
  offer.refundAssets = event.params.holderAssets
  offer.save()
  if (event.params.sponsorAssets.isZero()) return
  const subsidy = readSubsidy(event.params.coverId, event.address)
  subsidy.refundAssets = event.params.sponsorAssets
  subsidy.save()
}

export function handlePoolEnded(event: PoolEnded): void {
  readPool(word(event.params.poolId), event.address)
}

export function handleCoverBought(event: CoverBought): void {
  const purchase = new CoverPurchase(logId(event))
  purchase.offer = readOffer(event.params.coverId, event.address).id
  purchase.holder = event.params.holder
  purchase.payer = event.params.payer
  purchase.coverAssets = event.params.coverAssets
  purchase.premiumAssets = event.params.premiumAssets
  purchase.boughtAt = event.block.timestamp
  purchase.tx = event.transaction.hash
  purchase.save()
}

export function handleCoverCancelled(event: CoverCancelled): void {
  const cancellation = new CoverCancellation(logId(event))
  cancellation.offer = readOffer(event.params.coverId, event.address).id
  cancellation.holder = event.params.holder
  cancellation.coverAssets = event.params.coverAssets
  cancellation.refundAssets = event.params.refundAssets
  cancellation.cancelledAt = event.block.timestamp
  cancellation.tx = event.transaction.hash
  cancellation.save()
}

export function handleReadingCounted(event: ReadingCounted): void {
  const reading = new CoverReading(logId(event))
  reading.offer = readOffer(event.params.coverId, event.address).id
  reading.aep = event.params.aepId
  reading.value = event.params.value
  reading.payoutWad = event.params.payoutWad
  reading.countedAt = event.block.timestamp
  reading.tx = event.transaction.hash
  reading.position = positionOf(event)
  reading.save()
}

export function handleProductReplaced(event: ProductReplaced): void {
  readOffer(event.params.coverId, event.address)
}

export function handleCoverClosed(event: CoverClosed): void {
  const offer = readOffer(event.params.coverId, event.address)
  // Pools of the first version return the whole premium, and have no event for it.
  if (offer.status == 'REFUNDED' && OfferSubsidy.load(offer.id) == null) offer.refundAssets = offer.premiumAssets
  offer.closedAt = event.block.timestamp
  offer.closedTx = event.transaction.hash
  offer.save()
}

export function handlePoolRefunded(event: PoolRefunded): void {
  readOffer(event.params.coverId, event.address)
}

export function handleCoverCompensated(event: CoverCompensated): void {
  readOffer(event.params.coverId, event.address)
}

/** An account's balance of a token; null for a token of no pool, of which anybody can move 0. */
function holding(id: Bytes, account: Address): PoolHolding | null {
  const known = PoolHolding.load(id.concat(account))
  if (known != null) return known
  const pool = poolIdOf(id)
  const index = indexOf(id)
  const isCover = index >= FIRST_COVER && index != SHARES
  if (CoverPool.load(pool) == null || (isCover && PoolOffer.load(id) == null)) return null
  const fresh = new PoolHolding(id.concat(account))
  fresh.pool = pool
  fresh.kind = isCover ? 'COVER' : index == SHARES ? 'SHARES' : index == 0 ? 'JUNIOR' : 'SENIOR'
  if (isCover) fresh.offer = id
  fresh.account = account
  fresh.units = ZERO
  fresh.collectedAssets = ZERO
  return fresh
}

function move(from: Address, to: Address, tokenId: BigInt, units: BigInt): void {
  const id = word(tokenId)
  if (from != Address.zero()) {
    const giver = holding(id, from)
    if (giver == null) return
    giver.units = giver.units.minus(units)
    giver.save()
  }
  if (to != Address.zero()) {
    const taker = holding(id, to)
    if (taker == null) return
    taker.units = taker.units.plus(units)
    taker.save()
  }
}

export function handleTransferSingle(event: TransferSingle): void {
  const id = word(event.params.id)
  move(event.params.from, event.params.to, event.params.id, event.params.value)
  if (event.params.from != Address.zero() || indexOf(id) >= FIRST_COVER) return
  const deposit = new PoolDeposit(logId(event))
  deposit.pool = poolIdOf(id)
  deposit.holding = id.concat(event.params.to)
  deposit.payer = event.params.operator
  deposit.assets = event.params.value
  deposit.depositedAt = event.block.timestamp
  deposit.tx = event.transaction.hash
  deposit.save()
  readPool(deposit.pool, event.address)
}

export function handleTransferBatch(event: TransferBatch): void {
  for (let i = 0; i < event.params.ids.length; i++)
    move(event.params.from, event.params.to, event.params.ids[i], event.params.values[i])
}

export function handleCollected(event: Collected): void {
  const holder = holding(word(event.params.id), event.params.account)!
  holder.collectedAssets = holder.collectedAssets.plus(event.params.assets)
  holder.save()
  const payment = new PoolPayment(logId(event))
  payment.holding = holder.id
  payment.to = event.params.to
  payment.assets = event.params.assets
  payment.paidAt = event.block.timestamp
  payment.tx = event.transaction.hash
  payment.position = positionOf(event)
  payment.save()
}
