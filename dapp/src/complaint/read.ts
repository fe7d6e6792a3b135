import { type Asset, assetAt } from '@nexus/actions/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { type CaseView, caseTerms, viewCase } from '@nexus/governance/grievance/case'
import { type CaseMoney, readCaseMoney } from '@nexus/governance/grievance/case-money'
import { type Progress, progressOf } from '@nexus/governance/grievance/next'
import { type Payments, paymentsTo } from '@nexus/governance/grievance/payments'
import { type CaseProgress, readCaseProgress } from '@nexus/governance/grievance/progress'
import { findAward, type Ruling } from '@nexus/governance/grievance/ruling'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'

export interface Complaint {
  view: CaseView
  progress: Progress
  /** The token of deposits and compensation. */
  asset: Asset
  /** The deposit of an appeal. */
  appealAssets: bigint
  /** The decision of the arbiters that stands; null before their first. */
  ruling: Ruling | null
  /** The amount that the ruling or the settlement gives the complainant. */
  awardedAssets: bigint
  /** Payments that complaints still owe the complainant; null until the complaint is closed. */
  payments: Payments | null
  /** Where the money of this complaint is; null until it is closed. */
  money: CaseMoney | null
  claimHash: Hex
  /** Null without an answer. */
  answerHash: Hex | null
}

/** @throws NexusError `no-such-case` */
export async function readComplaint(suite: Suite, id: string): Promise<Complaint> {
  if (!/^[1-9]\d{0,17}$/.test(id) || !suite.manifest.grievance)
    throw inputError('no-such-case', `there is no complaint ${id}`)
  const caseId = BigInt(id)
  const [view, { asset }, { appealBondAssets }] = await Promise.all([
    viewCase(suite, caseId),
    grievanceAssets(suite),
    caseTerms(suite, caseId),
  ])
  const isClosed = view.state === 'closed'
  const { ruling, awardedAssets } = findAward(view)
  const last = (event: string) => view.timeline.findLast(one => one.event === event)?.args ?? {}
  const payments = isClosed ? await paymentsTo(suite, view.complainant) : null
  return {
    view,
    ruling,
    awardedAssets,
    appealAssets: appealBondAssets,
    progress: isClosed ? { isLate: false, isReady: false } : await progressOf(suite, view),
    asset: await assetAt(suite, asset),
    payments,
    money: payments && (await readCaseMoney(suite, view, payments)),
    claimHash: last('CaseClaim')['claimHash'] as Hex, // every complaint has one
    answerHash: (last('CaseAnswered')['answerHash'] ?? null) as Hex | null,
  }
}

export interface ComplaintInFull extends Complaint, CaseProgress {
  /** What an arbiter loses by silence. */
  penaltyAssets: bigint
  /** The time of the newest block. */
  now: number
}

/** With what its own page needs. @throws NexusError `no-such-case` */
export async function readComplaintInFull(suite: Suite, id: string): Promise<ComplaintInFull> {
  const [complaint, { timestamp }] = await Promise.all([readComplaint(suite, id), suite.client.getBlock()])
  const { view } = complaint
  const now = Number(timestamp)
  const [{ penaltyAssets }, progress] = await Promise.all([
    caseTerms(suite, view.caseId),
    readCaseProgress(suite, view, now),
  ])
  return { ...complaint, ...progress, penaltyAssets, now }
}
