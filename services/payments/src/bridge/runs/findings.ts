/** What a member of the committee makes of what it sees at the provider. It needs no database and no network of its own. */
import { readClaims } from '@nexus/cover/runs/claims'
import type { LineState } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import { readLineIndex } from '@nexus/cover/runs/line-index'
import { listRepaidMeanwhile } from '@nexus/cover/runs/repaid'
import { decidedAssets } from '@nexus/cover/runs/rule'
import { readStates } from '@nexus/cover/runs/states'
import { changesTotals, laterState, readNextStates } from '@nexus/cover/runs/verdict'
import type { RunsView } from '@nexus/cover/runs/view'
import { isConfirmed } from '../confirm.ts'
import { mergePending, type PendingVerdict } from './pending.ts'
import { verdictIn } from './protocol.ts'

export interface Observation {
  /** `failed` is a refusal that the provider has not repeated yet. `missing` is its express word that it has no such payment. */
  answer: 'paid' | 'refused' | 'failed' | 'missing' | 'unknown'
  /** By people at the member's institution. */
  isFoundUnpaid?: boolean
  /** The provider has called it paid at some time. */
  wasPaid?: boolean
  /** Why `missing` may only mean that the member looks into another account. */
  accountDoubt?: string
}

export interface Inquiry {
  view: RunsView
  record: RunRecord
  nowSeconds: number
  /** Asks the provider about these lines. */
  observe(numbers: readonly number[]): Promise<(number: number) => Observation>
}

/** INV-FIAT-7 @returns the state to which each of these lines may move, or `open` if it stays as it is */
export async function readFindings(
  { view, record, nowSeconds, observe }: Inquiry,
  numbers: readonly number[],
): Promise<(number: number) => LineState> {
  const { stateOf } = await readStates(view, record.runId)
  const { isClaimed } = await readClaims(view, record.runId)
  const repaid = await listRepaidMeanwhile(view, record)
  const observationOf = await observe(numbers)
  // Until `sendBy`, a bridge may still hand over a line that has waited.
  const isPastSendBy = nowSeconds >= record.run.sendBy
  return number => {
    if (repaid.has(number)) return 'returned'
    const { answer, isFoundUnpaid = false } = observationOf(number)
    const state = stateOf(number)
    // A provider that gives a line back bears the risk that it is paid after all.
    if (state === 'open' && isClaimed(number) && (answer === 'failed' || (answer === 'missing' && isPastSendBy)))
      return 'returned'
    const isPaid = answer === 'paid'
    const isSeen = isConfirmed({
      state: state === 'open' ? 'sent' : state,
      isPaid,
      answer: { kind: isPaid || answer === 'refused' ? answer : 'unknown' },
      isFoundUnpaid: isFoundUnpaid && isPastSendBy,
    })
    if (!isSeen) return 'open'
    return isPaid ? 'paid' : 'returned'
  }
}

async function sumStates({ view, record }: Inquiry, stateOf: (number: number) => LineState) {
  const { assetsOf } = await readLineIndex(view, record.run)
  const assets = { open: 0n, paid: 0n, returned: 0n }
  for (let number = 0; number < record.run.count; number++) assets[stateOf(number)] += assetsOf(number)
  return { paidAssets: assets.paid, returnedAssets: assets.returned }
}

export interface Survey {
  /** Whether the run needs a verdict that nobody has started. */
  isDue: boolean
  /** Whether it would need one without any finding. */
  needsRepair: boolean
  findings: Map<number, LineState>
  /** The lines that would still be open after it. */
  undecided: number[]
  /** Whether a pending verdict will change any line. */
  isChanging: boolean
}

/**
 * Looks at a marked run unasked. Until `sendBy`, open lines are left to the bridge unless it has given them back: a member that asks
 * early can hear "failed" of a payment that then completes, and would need two people to decide it.
 * @param refused lines that the provider's reports call refused or reversed
 */
export async function surveyRun(
  inquiry: Inquiry,
  pending: readonly Pick<PendingVerdict, 'codes'>[],
  refused: ReadonlySet<number>,
): Promise<Survey> {
  const { view, record, nowSeconds } = inquiry
  const { stateOf, unread } = await readStates(view, record.runId)
  const { isClaimed } = await readClaims(view, record.runId)
  const repaid = await listRepaidMeanwhile(view, record)
  const pendingOf = mergePending(pending)
  const expectedOf = (number: number) => laterState(stateOf(number), pendingOf(number))
  const looksAtOpen = unread.length > 0 || nowSeconds >= record.run.sendBy
  const all = [...Array(record.run.count).keys()]
  const numbers = all.filter(number => {
    const state = expectedOf(number)
    const isDoubted = isClaimed(number) || refused.has(number) || repaid.has(number)
    return state !== 'returned' && (isDoubted || (state === 'open' && looksAtOpen))
  })
  const findingOf = await readFindings(inquiry, numbers)
  const findings = new Map<number, LineState>()
  for (const number of numbers) {
    const next = laterState(expectedOf(number), findingOf(number))
    if (next !== expectedOf(number)) findings.set(number, next)
  }
  const undecided = all.filter(number => expectedOf(number) === 'open' && !findings.has(number))
  const isChanging = all.some(number => expectedOf(number) !== stateOf(number))
  const survey = { findings, undecided, isChanging }
  // A replacement may leave findings for later, so nothing follows it until it is applied.
  if (unread.length > 0) return { ...survey, isDue: pending.length === 0, needsRepair: pending.length === 0 }
  const totals = await sumStates(inquiry, stateOf)
  const isOff = changesTotals(record, totals) || totals.returnedAssets !== decidedAssets(record)
  // A provider can keep a signed verdict back, anchor it after a fuller one, and apply it first. The contract then refuses the fuller one.
  const lastOf = mergePending(pending.slice(-1))
  const isOvertaken = all.some(number => laterState(stateOf(number), lastOf(number)) !== expectedOf(number))
  const needsRepair = isOvertaken || (isOff && pending.length === 0)
  return { ...survey, needsRepair, isDue: findings.size > 0 || needsRepair }
}

/**
 * @param vouchedOf the states in the pending verdicts that this member trusts, which others must repeat
 * @param onDoubt hears why a line that is not found refutes nothing
 * @returns why a verdict of others is false. What this member cannot see is no reason
 */
export async function refuteVerdict(
  inquiry: Inquiry,
  one: Pick<PendingVerdict, 'codes' | 'pack'>,
  vouchedOf: (number: number) => LineState,
  onDoubt?: (doubt: string) => void,
): Promise<string | undefined> {
  const { view, record, observe } = inquiry
  if (!one.codes) return 'its list is invalid'
  const statedOf = mergePending([one])
  if ((await sumStates(inquiry, statedOf)).returnedAssets !== verdictIn(one.pack).returnedAssets)
    return 'its returned assets are not those of its lines'
  const { stateOf } = await readStates(view, record.runId)
  // In place of a lost list, a verdict must return some lines whatever the provider says.
  const { nextOf } = await readNextStates(view, record, number => (statedOf(number) === 'paid' ? 'paid' : 'open'))
  const repaid = await listRepaidMeanwhile(view, record)
  const { isClaimed } = await readClaims(view, record.runId)
  const numbers = [...one.codes.keys()].filter(number => {
    const known = laterState(stateOf(number), vouchedOf(number))
    if (nextOf(number) === 'returned' || laterState(known, statedOf(number)) === known) return false
    // An open line that was given back may have been paid since the verdict, at the provider's own cost.
    const mayReturn = repaid.has(number) || (stateOf(number) === 'open' && isClaimed(number))
    return !(statedOf(number) === 'returned' && mayReturn)
  })
  const observationOf = await observe(numbers)
  let doubt: string | undefined
  for (const number of numbers) {
    const { answer, wasPaid, accountDoubt } = observationOf(number)
    if (statedOf(number) === 'returned' && answer === 'paid') return `the provider has paid line ${number}`
    if (statedOf(number) !== 'paid' || wasPaid || (answer !== 'refused' && answer !== 'missing')) continue
    if (accountDoubt === undefined) return `the provider has not paid line ${number}`
    doubt ??= `line ${number} is not found, but ${accountDoubt}`
  }
  if (doubt) onDoubt?.(doubt)
  return undefined
}
