import { Bytes, ethereum, store } from '@graphprotocol/graph-ts'
import {
  FindingExecuted,
  FindingMade,
  FindingOverruled,
  FindingsOverruled,
  HearingClosed,
  HearingOpened,
} from '../generated/EvidenceHearings/EvidenceHearings'
import { Finding, Hearing, OperatorConfiguration } from '../generated/schema'

/** As in HearingState. A hearing closes in one of the last three. */
const STATES = ['OPEN', 'OPEN', 'OPEN', 'FOUND_FALSE', 'FOUND_TRUE', 'UNDECIDED']

/** A retry takes the place of the hearing before it, and of its overruled finding. */
export function handleHearingOpened(event: HearingOpened): void {
  const earlier = Hearing.load(event.params.aepId)
  if (Finding.load(event.params.aepId) != null) store.remove('Finding', event.params.aepId.toHexString())
  const hearing = new Hearing(event.params.aepId)
  hearing.aep = event.params.aepId
  hearing.state = 'OPEN'
  hearing.retries = earlier == null ? 0 : earlier.retries + 1
  hearing.opener = event.params.opener
  hearing.feeAssets = event.params.feeAssets
  hearing.falseVotes = 0
  hearing.trueVotes = 0
  hearing.openedAt = event.block.timestamp
  hearing.openedTx = event.transaction.hash
  hearing.closedAt = null
  hearing.save()
}

export function handleHearingClosed(event: HearingClosed): void {
  const hearing = Hearing.load(event.params.aepId)!
  hearing.state = STATES[event.params.state]
  hearing.falseVotes = event.params.falseVotes.toI32()
  hearing.trueVotes = event.params.trueVotes.toI32()
  hearing.closedAt = event.block.timestamp
  hearing.save()
}

export function handleFindingMade(event: FindingMade): void {
  const finding = new Finding(event.params.aepId)
  finding.hearing = event.params.aepId
  finding.configuration = event.params.configVersion.toString()
  finding.state = 'WAITING'
  finding.executableAt = event.params.executableAt
  finding.save()
}

function end(finding: Finding, state: string, reasonHash: Bytes | null, event: ethereum.Event): void {
  finding.state = state
  finding.reasonHash = reasonHash
  finding.endedAt = event.block.timestamp
  finding.endedTx = event.transaction.hash
  finding.save()
}

export function handleFindingExecuted(event: FindingExecuted): void {
  end(Finding.load(event.params.aepId)!, 'EXECUTED', null, event)
}

export function handleFindingOverruled(event: FindingOverruled): void {
  end(Finding.load(event.params.aepId)!, 'OVERRULED', event.params.reasonHash, event)
}

export function handleFindingsOverruled(event: FindingsOverruled): void {
  const findings = OperatorConfiguration.load(event.params.configVersion.toString())!.findings.load()
  for (let i = 0; i < findings.length; i++) {
    if (findings[i].state == 'WAITING') end(findings[i], 'OVERRULED', event.params.reasonHash, event)
  }
}
