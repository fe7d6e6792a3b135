/** Plans the reviewer's decisions on a list of applications. Only what the chain lacks is planned, so a list can be sent again. */
import type { ActionCall } from '@nexus/actions/action'
import { findDocumentLog } from '@nexus/actions/documents'
import { hasMulticall3 } from '@nexus/actions/multicall3'
import { MAX_POSTED_PROJECTS } from '@nexus/actions/posting'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { hashReason, readReasons } from '@nexus/actions/reasons'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Message } from '@nexus/kit/message'
import { visibleText } from '@nexus/kit/printable'
import { refusal } from '@nexus/kit/refusal'
import { type Address, isAddressEqual, stringToHex } from 'viem'
import { say } from '../actions/messages.ts'
import { reviewCall } from '../actions/projects.ts'
import { type Applicant, listApplicants, nameKey, readRoundSteps } from '../chain/applicants.ts'
import { dossierOf } from '../chain/dossier.ts'
import { roundStatuses } from '../chain/round.ts'
import { readRoundTokens } from '../chain/tokens.ts'
import { inChunks } from '../chunks.ts'
import { aggregateChunks, asDifference, MAX_SAFE_STEPS, type RowProblem } from './batches.ts'
import type { Decision } from './lists.ts'

/** With texts of 2,000 characters, that is well within the size of one transaction. */
const REASONS_PER_TRANSACTION = 25

export interface PlannedDecision extends Decision {
  name: string | null
  /** Another application that waits or was accepted has a name that looks the same. */
  hasNamesake: boolean
}

export interface DecisionsPlan {
  calls: ActionCall[]
  /** One for each call, in the list's order. Accepted projects are numbered in that order. */
  planned: PlannedDecision[]
  /** The chain has these already. */
  done: Decision[]
  problems: RowProblem[]
  /** The reasons whose hashes are on chain once the calls are mined. */
  reasons: string[]
  /** Decisions that a Safe's batch has no room for. */
  deferredCount: number
  /** Applications that wait, and that the list does not decide. */
  undecidedCount: number
}

export interface DecisionsRequest {
  round: Address
  decisions: readonly Decision[]
  /** Left out, the plan is that of the reviewer. */
  account?: Address | undefined
  /** The calls will be one transaction, as those of a Safe are. */
  isOneBatch?: boolean | undefined
}

export const readApplicants = async (network: Readable, round: Address, toBlock?: bigint): Promise<Applicant[]> =>
  listApplicants(await withChainErrors(() => readRoundSteps(network, [round], toBlock)))

/** The applicants that share a name with another one that waits or was accepted. */
export function findNamesakes(applicants: readonly Applicant[]): Set<Address> {
  const named = applicants.flatMap(one => {
    const { name } = dossierOf(one)
    return name && (one.status === 'waiting' || one.status === 'accepted') ? { ...one, key: nameKey(name) } : []
  })
  const alike = [...Map.groupBy(named, ({ key }) => key).values()].filter(same => same.length > 1)
  return new Set(alike.flat().map(({ applicant }) => applicant))
}

/** `due`, `done`, or why the row cannot be done. */
function compare({ isAccepted, reason, dossierHash }: Decision, found: Applicant): 'due' | 'done' | Message {
  const isSameDossier = dossierHash === null || dossierHash === found.dossierHash
  // A project can apply again after this very row has rejected it. The row must not reject it twice.
  const wasSent = found.steps.some(
    step =>
      step.eventName === 'ProjectRejected' &&
      step.args.reasonHash === hashReason(reason) &&
      (dossierHash ?? step.args.dossierHash) === step.args.dossierHash,
  )
  if (!isAccepted && wasSent) return 'done'
  if (!isSameDossier) return say('rowOtherDossier', { dossier: found.dossierHash })
  if (found.status === 'rejected') return isAccepted ? say('rowWasRejected') : 'done'
  if (found.status !== 'waiting') return isAccepted ? 'done' : say('rowWasAccepted')
  const isUnambiguous = found.earlier.length === 0 && dossierOf(found).name !== null
  return dossierHash !== null || isUnambiguous ? 'due' : say('rowNeedsDossier')
}

/** @throws Refusal `not-reviewer` */
export async function planDecisions(network: Readable, request: DecisionsRequest): Promise<DecisionsPlan> {
  const { address: round, terms } = await readRoundTokens(network, request.round)
  const { client } = network
  const { account, decisions, isOneBatch } = request
  if (account && !isAddressEqual(account, terms.reviewer))
    throw refusal('not-reviewer', say('onlyAccount', { account: { account: terms.reviewer } }), { account })
  const { number: blockNumber, timestamp } = await withChainErrors(() => client.getBlock())
  const [applicants, status] = await Promise.all([
    readApplicants(network, round, blockNumber),
    withChainErrors(() =>
      client.readContract({ address: round, abi: quadraticRoundAbi, functionName: 'status', blockNumber }),
    ),
  ])
  const byAccount = new Map(applicants.map(one => [one.applicant, one]))
  const namesakes = findNamesakes(applicants)
  let projectCount = applicants.filter(({ projectId }) => projectId !== null).length
  function findObstacle({ isAccepted }: Decision): Message | undefined {
    if (roundStatuses[status] !== 'open') return say('wrongStatus')
    if (timestamp >= terms.contributeFrom) return say('tooLate', { time: { at: terms.contributeFrom } })
    const isFull = isAccepted && terms.posting && projectCount >= MAX_POSTED_PROJECTS
    return isFull ? say('roundIsFull', { count: MAX_POSTED_PROJECTS }) : undefined
  }

  const plan: DecisionsPlan = {
    calls: [],
    planned: [],
    done: [],
    problems: [],
    reasons: [],
    deferredCount: 0,
    undecidedCount: 0,
  }
  const waiting = new Set(applicants.filter(one => one.status === 'waiting'))
  for (const decision of decisions) {
    const { line, applicant, isAccepted, reason } = decision
    const found = byAccount.get(applicant)
    if (!found) {
      plan.problems.push({ line, account: applicant, reason: say('rowNotApplied') })
      continue
    }
    const compared = compare(decision, found)
    const outcome = (compared === 'due' && findObstacle(decision)) || compared
    if (outcome === 'done') {
      plan.done.push(decision)
      const hash = hashReason(reason)
      if (found.steps.some(({ args }) => 'reasonHash' in args && args.reasonHash === hash)) plan.reasons.push(reason)
    } else if (outcome !== 'due') plan.problems.push({ line, account: applicant, reason: outcome })
    else {
      waiting.delete(found)
      if (isAccepted) projectCount++
      if (isOneBatch && plan.planned.length === MAX_SAFE_STEPS) plan.deferredCount++
      else {
        const { dossierHash: dossier } = found
        const { name } = dossierOf(found)
        plan.planned.push({ ...decision, dossierHash: dossier, name, hasNamesake: namesakes.has(applicant) })
        plan.reasons.push(reason)
        plan.calls.push(reviewCall(isAccepted ? 'accept' : 'reject', { round, applicant, dossier, reason }, name))
      }
    }
  }
  return { ...plan, calls: asDifference(plan.calls), undecidedCount: waiting.size }
}

/** Publishes each reason of a plan once, also those that an interrupted run has left unpublished. */
export async function planPublications(
  network: Readable,
  { reasons }: DecisionsPlan,
): Promise<{ calls: ActionCall[]; warnings: Message[] }> {
  const log = await findDocumentLog(network)
  if (!log) return { calls: [], warnings: [say('reasonsUnpublished')] }
  const texts = new Map(reasons.map(reason => [hashReason(reason), reason]))
  const known = await readReasons(network, [...texts.keys()])
  const single = [...texts].flatMap(([hash, text]) =>
    known.has(hash)
      ? []
      : {
          ...log,
          label: 'publish a reason',
          sentence: say('reasonsCall', { count: 1 }),
          functionName: 'publishDocument',
          args: [stringToHex(text)],
        },
  )
  const isSlow = single.length > 1 && !(await hasMulticall3(network))
  const chunks = inChunks(single, isSlow ? 1 : REASONS_PER_TRANSACTION)
  const calls = aggregateChunks(chunks, count => say('reasonsCall', { count }))
  return {
    calls: calls.map(call => ({ ...call, isOptional: true, isDifference: true })),
    warnings: isSlow ? [say('noMulticall')] : [],
  }
}

/** The waiting applications as a list that `readDecisions` reads once the reviewer has filled it in. */
export function tableOfApplications(applicants: readonly Applicant[]): string[][] {
  const namesakes = findNamesakes(applicants)
  return [
    ['applicant', 'decision', 'reason', 'name', 'description', 'warning', 'dossier'],
    ...applicants
      .filter(({ status }) => status === 'waiting')
      .map(one => {
        const { name, description } = dossierOf(one)
        const warning = namesakes.has(one.applicant) ? 'another application has this name' : ''
        const texts = [name, name ? description : one.uri].map(text => visibleText(text) ?? '')
        return [one.applicant, '', '', ...texts, warning, one.dossierHash]
      }),
  ]
}
