import { BigInt, Bytes } from '@graphprotocol/graph-ts'
import {
  BondPosted,
  BondReturned,
  BondSlashed,
  CommitteeBonded,
  DeclaredCulpable,
  LossCompensated,
  LossReported,
  NoticeGiven,
  OffenceProved,
  OperatorBonds,
  PotDivided,
} from '../generated/OperatorBonds/OperatorBonds'
import {
  BondedCommittee,
  BondPot,
  BondSlash,
  Operator,
  OperatorBond,
  OperatorOffence,
  ReportedLoss,
} from '../generated/schema'
import { ZERO, logId } from './protocol'

/** A committee is first heard of when somebody posts a bond, or, where bonds are off, when it is announced. */
function committee(id: Bytes): BondedCommittee {
  const known = BondedCommittee.load(id)
  if (known != null) return known
  const fresh = new BondedCommittee(id)
  fresh.save()
  return fresh
}

export function handleBondPosted(event: BondPosted): void {
  const id = event.params.committeeId.concat(event.params.operator)
  const known = OperatorBond.load(id)
  const bond = known == null ? new OperatorBond(id) : known
  bond.committee = committee(event.params.committeeId).id
  bond.account = event.params.operator
  bond.operator = event.params.operator
  bond.payer = event.params.payer
  bond.state = 'POSTED'
  bond.freeAt = null
  bond.postedAt = event.block.timestamp
  bond.postedTx = event.transaction.hash
  bond.endedAt = null
  bond.endedTx = null
  bond.save()
}

/** After the registry's own event of the announcement, in the same transaction. */
export function handleCommitteeBonded(event: CommitteeBonded): void {
  const bonded = committee(event.params.committeeId)
  bonded.configuration = event.params.configVersion.toString()
  bonded.save()
}

export function handleNoticeGiven(event: NoticeGiven): void {
  const bond = OperatorBond.load(event.params.committeeId.concat(event.params.operator))!
  bond.freeAt = event.params.freeAt
  bond.save()
}

export function handleBondReturned(event: BondReturned): void {
  const bond = OperatorBond.load(event.params.committeeId.concat(event.params.operator))!
  bond.state = 'RETURNED'
  bond.endedAt = event.block.timestamp
  bond.endedTx = event.transaction.hash
  bond.save()
}

function offence(id: Bytes): OperatorOffence {
  const known = OperatorOffence.load(id)
  if (known != null) return known
  const fresh = new OperatorOffence(id)
  fresh.aep = id
  fresh.anchored = false
  fresh.culpable = false
  return fresh
}

/** The size of a pot follows from the size of a bond and the reward, which no event reports: so the contract is asked. */
function updatePot(id: BigInt, contract: OperatorBonds): void {
  const known = BondPot.load(id.toString())
  const pot = known == null ? new BondPot(id.toString()) : known
  if (known == null) {
    pot.configuration = id.rightShift(32).toString()
    pot.coverLossAssets = ZERO
    pot.poolLossAssets = ZERO
  }
  const said = contract.potOf(id)
  pot.assets = said.assets
  pot.closesAt = said.closesAt
  pot.save()
}

export function handleBondSlashed(event: BondSlashed): void {
  const bond = OperatorBond.load(event.params.committeeId.concat(event.params.operator))!
  bond.state = 'SLASHED'
  bond.endedAt = event.block.timestamp
  bond.endedTx = event.transaction.hash
  bond.save()
  const operator = Operator.load(event.params.operator)!
  operator.slashedBondCount += 1
  operator.save()

  const proved = offence(event.params.offence)
  proved.save()
  // `OffenceProved` follows only if the pot is another one
  const pot = proved.pot
  if (pot !== null) updatePot(BigInt.fromString(pot), OperatorBonds.bind(event.address))

  const slash = new BondSlash(logId(event))
  slash.bond = bond.id
  slash.offence = proved.id
  slash.accuser = event.params.accuser
  slash.slashedAt = event.block.timestamp
  slash.tx = event.transaction.hash
  slash.save()
}

export function handleOffenceProved(event: OffenceProved): void {
  updatePot(event.params.potId, OperatorBonds.bind(event.address))
  const proved = offence(event.params.offence)
  proved.pot = event.params.potId.toString()
  proved.anchored = proved.anchored || event.params.isAnchored
  proved.save()
}

export function handleDeclaredCulpable(event: DeclaredCulpable): void {
  const declared = offence(event.params.aepId)
  declared.culpable = true
  declared.reasonHash = event.params.reasonHash
  declared.save()
}

/** A later report of the same loss replaces the one before. */
export function handleLossReported(event: LossReported): void {
  const id = event.params.policyId.toString()
  const known = ReportedLoss.load(id)
  const loss = known == null ? new ReportedLoss(id) : known
  const pot = BondPot.load(event.params.potId.toString())!
  if (known != null) {
    if (known.ofPool) pot.poolLossAssets = pot.poolLossAssets.minus(known.lostAssets)
    else pot.coverLossAssets = pot.coverLossAssets.minus(known.lostAssets)
  }
  if (event.params.ofPool) pot.poolLossAssets = pot.poolLossAssets.plus(event.params.assets)
  else pot.coverLossAssets = pot.coverLossAssets.plus(event.params.assets)
  pot.save()
  loss.pot = pot.id
  loss.ofPool = event.params.ofPool
  loss.lostAssets = event.params.assets
  loss.reportedAt = event.block.timestamp
  loss.reportedTx = event.transaction.hash
  loss.save()
}

export function handlePotDivided(event: PotDivided): void {
  const pot = BondPot.load(event.params.potId.toString())!
  pot.coverAssets = event.params.coverAssets
  pot.poolAssets = event.params.poolAssets
  pot.commonsAssets = event.params.commonsAssets
  pot.dividedAt = event.block.timestamp
  pot.dividedTx = event.transaction.hash
  pot.save()
}

export function handleLossCompensated(event: LossCompensated): void {
  const loss = ReportedLoss.load(event.params.policyId.toString())!
  loss.paidAssets = event.params.assets
  loss.paidTo = event.params.to
  loss.paidAt = event.block.timestamp
  loss.paidTx = event.transaction.hash
  loss.save()
}
