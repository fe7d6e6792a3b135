import { Address, BigInt, Bytes, ethereum } from '@graphprotocol/graph-ts'
import {
  AepAnchored,
  AepDisputed,
  AepStillHeld,
  AepUpheld,
  AepVoided,
  CommitteeDiscredited,
  CommitteeHeld,
  DisputeExtended,
  ConfigurationAnnounced,
  ConfigurationClosed,
  EvidenceRegistry,
  FeedCapped,
  FeedOpened,
  PauseExtended,
  Paused,
  Stopped,
  WindowHeld,
} from '../generated/EvidenceRegistry/EvidenceRegistry'
import { Aep, Dispute, OperatorConfiguration } from '../generated/schema'
import { Header } from './header'
import { countDisputed, countVoided, updateTimes } from './operators'
import { feed, operator, protocol, recordPause } from './protocol'

/** The configuration that the new one succeeds. One that was announced and had not begun is replaced, and never is in force. */
function inForce(newVersion: BigInt, now: BigInt): OperatorConfiguration | null {
  const newest = OperatorConfiguration.load(newVersion.minus(BigInt.fromI32(1)).toString())
  if (newest == null || newest.activeFrom.le(now)) return newest
  newest.activeUntil = newest.activeFrom
  newest.save()
  const before = newest.predecessor
  return before === null ? null : OperatorConfiguration.load(before)
}

export function handleConfigurationAnnounced(event: ConfigurationAnnounced): void {
  const configuration = new OperatorConfiguration(event.params.configVersion.toString())
  const operators: Bytes[] = []
  for (let i = 0; i < event.params.operators.length; i++) operators.push(operator(event.params.operators[i]).id)
  configuration.configVersion = event.params.configVersion
  configuration.activeFrom = event.params.activeFrom
  configuration.quorum = event.params.quorum
  configuration.keys = event.params.keys
  configuration.operators = operators
  configuration.pqKeyHashes = event.params.pqKeyHashes
  const predecessor = inForce(event.params.configVersion, event.block.timestamp)
  if (predecessor != null) {
    predecessor.activeUntil = event.params.activeFrom
    predecessor.save()
    configuration.predecessor = predecessor.id
  }
  configuration.announcedAt = event.block.timestamp
  configuration.announcedTx = event.transaction.hash
  configuration.closed = false
  configuration.save()
  updateTimes(configuration)
  const totals = protocol()
  totals.registry = event.address
  totals.save()
}

export function handleConfigurationClosed(event: ConfigurationClosed): void {
  const configuration = OperatorConfiguration.load(event.params.configVersion.toString())!
  configuration.closed = event.params.closed
  configuration.save()
}

export function handleFeedOpened(event: FeedOpened): void {
  const opened = feed(event.params.feedId)
  opened.feedIndex = event.params.feedIndex
  opened.openedAt = event.block.timestamp
  opened.save()
}

export function handleFeedCapped(event: FeedCapped): void {
  const capped = feed(event.params.feedId)
  capped.mostEql = event.params.mostEql
  capped.save()
}

/** The index of the operator whose turn it is to send a report. */
function firstToLead(operators: i32, feedId: Bytes, sequence: BigInt): i32 {
  let remainder = 0
  for (let i = 0; i < feedId.length; i++) remainder = ((remainder << 8) + feedId[i]) % operators
  return (remainder + (sequence.toI64() % operators) as i32) % operators
}

export function handleAepAnchored(event: AepAnchored): void {
  const header = new Header(event.params.header)
  const configuration = OperatorConfiguration.load(header.configVersion.toString())!
  const leader = firstToLead(configuration.operators.length, event.params.feedId, header.sequence)
  const signers: Bytes[] = []
  for (let i = 0; i < configuration.operators.length; i++) {
    const member = operator(changetype<Address>(configuration.operators[i]))
    if (header.signedBy(i)) {
      member.signatureCount += 1
      signers.push(member.id)
    } else {
      member.missedCount += 1
      if (i == leader) member.takenOverCount += 1
    }
    member.save()
  }

  const aep = new Aep(event.params.aepId)
  aep.feed = event.params.feedId
  aep.value = header.value
  aep.from = header.from
  aep.to = header.to
  aep.sequence = header.sequence
  aep.eql = header.eql
  aep.provisional = header.provisional
  aep.revision = header.revision
  aep.state = 'ANCHORED'
  aep.finalAt = event.params.finalAt
  const contestedUntil = configuration.contestedUntil
  if (contestedUntil !== null && contestedUntil.gt(event.block.timestamp)) aep.finalAt = readFinalAt(aep, event)
  aep.configuration = configuration.id
  aep.signers = signers
  aep.receiptsRoot = event.params.receiptsRoot
  aep.anchoredAt = event.block.timestamp
  aep.anchorBlock = event.block.number
  aep.anchorTx = event.transaction.hash
  aep.save()

  const anchored = feed(event.params.feedId)
  // An AEP of an earlier window than the latest leaves the latest as it is.
  const latest = anchored.latest
  if (latest === null || Aep.load(latest)!.to.le(aep.to)) anchored.latest = aep.id
  anchored.aepCount += 1
  anchored.save()

  const totals = protocol()
  totals.aepCount += 1
  totals.save()
}

export function handleAepDisputed(event: AepDisputed): void {
  const aep = Aep.load(event.params.aepId)!
  const dispute = new Dispute(aep.id)
  dispute.aep = aep.id
  dispute.disputer = event.params.disputer
  dispute.reasonHash = event.params.reasonHash
  dispute.openedAt = event.block.timestamp
  dispute.openedTx = event.transaction.hash
  dispute.upheldAt = event.params.upheldAt
  dispute.save()
  aep.state = 'DISPUTED'
  aep.finalAt = event.params.upheldAt
  aep.dispute = dispute.id
  aep.save()
  countDisputed(aep)
  const totals = protocol()
  totals.disputedAepCount += 1
  totals.save()
}

export function handleDisputeExtended(event: DisputeExtended): void {
  const dispute = Dispute.load(event.params.aepId)!
  dispute.upheldAt = event.params.upheldAt
  dispute.save()
  const aep = Aep.load(event.params.aepId)!
  aep.finalAt = event.params.upheldAt
  aep.save()
}

/** A proof voids a report without a dispute too, and after a ruling. */
function rule(aepId: Bytes, upheld: boolean, adjudicator: Address, rulingHash: Bytes, event: ethereum.Event): void {
  const aep = Aep.load(aepId)!
  const dispute = Dispute.load(aepId)
  if (aep.state == 'DISPUTED' && dispute != null && dispute.ruledAt === null) {
    dispute.upheld = upheld
    dispute.adjudicator = adjudicator
    dispute.rulingHash = rulingHash
    dispute.ruledAt = event.block.timestamp
    dispute.ruledTx = event.transaction.hash
    dispute.save()
  }
  if (upheld) aep.finalAt = event.block.timestamp
  else countVoided(aep)
  decide(aep, upheld)
}

function decide(aep: Aep, upheld: boolean): void {
  if (aep.state == 'VOID') return
  const totals = protocol()
  if (aep.state == 'DISPUTED') totals.disputedAepCount -= 1
  if (!upheld) totals.voidAepCount += 1
  totals.save()
  aep.state = upheld ? 'UPHELD' : 'VOID'
  aep.save()
}

function readFinalAt(aep: Aep, event: ethereum.Event): BigInt {
  return EvidenceRegistry.bind(event.address).anchorOf(aep.id).value0.finalAt
}

/** The registry says what a hold does. */
function refresh(aep: Aep, event: ethereum.Event): void {
  if (aep.state == 'VOID' || aep.finalAt.le(event.block.timestamp)) return
  aep.finalAt = readFinalAt(aep, event)
  aep.save()
}

function contest(configVersion: BigInt, until: BigInt): OperatorConfiguration {
  const configuration = OperatorConfiguration.load(configVersion.toString())!
  const before = configuration.contestedUntil
  if (before === null || before.lt(until)) configuration.contestedUntil = until
  configuration.save()
  return configuration
}

export function handleWindowHeld(event: WindowHeld): void {
  contest(event.params.configVersion, event.params.heldUntil)
  const aeps = feed(event.params.feedId).aeps.load()
  for (let i = 0; i < aeps.length; i++) {
    if (aeps[i].from.equals(event.params.from) && aeps[i].to.equals(event.params.to)) refresh(aeps[i], event)
  }
}

export function handleCommitteeHeld(event: CommitteeHeld): void {
  const aeps = contest(event.params.configVersion, event.params.heldUntil).aeps.load()
  for (let i = 0; i < aeps.length; i++) refresh(aeps[i], event)
}

/** These AEPs may be true, so they do not count against their signers. */
export function handleCommitteeDiscredited(event: CommitteeDiscredited): void {
  const configuration = OperatorConfiguration.load(event.params.configVersion.toString())!
  configuration.discreditedAt = event.block.timestamp
  configuration.save()
  const aeps = configuration.aeps.load()
  for (let i = 0; i < aeps.length; i++) {
    if (aeps[i].finalAt.gt(event.block.timestamp)) decide(aeps[i], false)
  }
}

export function handleAepUpheld(event: AepUpheld): void {
  rule(event.params.aepId, true, event.params.adjudicator, event.params.reasonHash, event)
}

/** Follows `AepUpheld`, which has counted the AEP as final. */
export function handleAepStillHeld(event: AepStillHeld): void {
  const aep = Aep.load(event.params.aepId)!
  aep.state = 'DISPUTED'
  aep.finalAt = event.params.finalAt
  aep.save()
  const totals = protocol()
  totals.disputedAepCount += 1
  totals.save()
}

export function handleAepVoided(event: AepVoided): void {
  rule(event.params.aepId, false, event.params.adjudicator, event.params.reasonHash, event)
}

function standStill(until: BigInt): void {
  const totals = protocol()
  totals.registryPausedUntil = until
  totals.save()
}

export function handlePaused(event: Paused): void {
  recordPause(event, event.params.by, event.params.until, null)
  standStill(event.params.until)
}

export function handlePauseExtended(event: PauseExtended): void {
  recordPause(event, event.params.by, event.params.until, event.params.cause)
  standStill(event.params.until)
}

/** Not a pause: a committee was closed or opened again. */
export function handleStopped(event: Stopped): void {
  standStill(event.params.until)
}
