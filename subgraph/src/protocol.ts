import { Address, BigInt, Bytes, ethereum } from '@graphprotocol/graph-ts'
import { Asset, Feed, Operator, Pause, Protocol } from '../generated/schema'

export const ZERO = BigInt.fromI32(0)
/** The highest level of evidence. */
const NO_CAP = 4

/** The one row of totals. */
export function protocol(): Protocol {
  const known = Protocol.load('nexus')
  if (known != null) return known
  const fresh = new Protocol('nexus')
  fresh.feedCount = 0
  fresh.aepCount = 0
  fresh.disputedAepCount = 0
  fresh.voidAepCount = 0
  fresh.operatorCount = 0
  fresh.decisionCount = 0
  fresh.railCount = 0
  fresh.componentCount = 0
  fresh.registryPausedUntil = ZERO
  return fresh
}

/** A feed is first heard of in a specification, in terms or in an AEP, whichever comes first. */
export function feed(id: Bytes): Feed {
  const known = Feed.load(id)
  if (known != null) return known
  const fresh = new Feed(id)
  fresh.aepCount = 0
  fresh.mostEql = NO_CAP
  fresh.save()
  const totals = protocol()
  totals.feedCount += 1
  totals.save()
  return fresh
}

export function operator(account: Address): Operator {
  const known = Operator.load(account)
  if (known != null) return known
  const fresh = new Operator(account)
  fresh.signatureCount = 0
  fresh.missedCount = 0
  fresh.takenOverCount = 0
  fresh.disputedCount = 0
  fresh.voidedCount = 0
  fresh.slashedBondCount = 0
  fresh.servedSeconds = ZERO
  fresh.save()
  const totals = protocol()
  totals.operatorCount += 1
  totals.save()
  return fresh
}

/** Terms may name anything as their asset: nothing is called here. tokens.ts adds symbols and decimals. */
export function asset(token: Address): Asset {
  const known = Asset.load(token)
  if (known != null) return known
  const fresh = new Asset(token)
  fresh.save()
  return fresh
}

/** Names the log: no two share it. */
export function logId(event: ethereum.Event): Bytes {
  return event.transaction.hash.concatI32(event.logIndex.toI32())
}

/** Sorts logs as the chain does. Several blocks can have one time. */
export function positionOf(event: ethereum.Event): BigInt {
  return event.block.number.leftShift(32).plus(event.logIndex)
}

/** `cause`: null for a pause, what an extension names. */
export function recordPause(event: ethereum.Event, by: Address, until: BigInt, cause: Bytes | null): void {
  const pause = new Pause(logId(event))
  pause.target = event.address
  pause.by = by
  pause.pausedAt = event.block.timestamp
  pause.until = until
  pause.cause = cause
  pause.tx = event.transaction.hash
  pause.save()
}
