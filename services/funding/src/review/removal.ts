/**
 * Plans the removal of false donors: their attestations are revoked, they are struck, and after half the review their donations are
 * refunded. Only the steps that are due and not done are planned, so the same list serves for each of them.
 */
import type { ActionCall } from '@nexus/actions/action'
import { canAggregate, hasMulticall3 } from '@nexus/actions/multicall3'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { amountValue, type Message } from '@nexus/kit/message'
import { type Abi, type Address, getAbiItem, type Hex, isAddressEqual } from 'viem'
import { onRound } from '../actions/define.ts'
import { roundErrorsAbi } from '../actions/errors.ts'
import { say } from '../actions/messages.ts'
import { roundsOn } from '../chain/network.ts'
import { personAt } from '../chain/person.ts'
import { getStrikeDeadline, type RoundOnChain, readRound } from '../chain/round.ts'
import { getToken, readRoundTokens } from '../chain/tokens.ts'
import { inChunks, readEach } from '../chunks.ts'
import { aggregateChunks, asDifference, CALLS_PER_TRANSACTION, MAX_SAFE_STEPS, type RowProblem } from './batches.ts'
import type { ListedDonor } from './lists.ts'
import { type Registrations, readRegistrations } from './registrations.ts'
import { listUnrevoked, planRevocations } from './revocations.ts'

export interface Refund {
  projectId: number
  token: number
  /** Base units of that token. */
  assets: bigint
}

/** What a plan does with one donor. */
export interface DonorSteps extends ListedDonor {
  revoke: Hex[]
  strike: boolean
  refunds: Refund[]
  /** Unix seconds from which the donations that this plan leaves can be refunded. After a strike in this plan, it is the earliest time. */
  refundableFrom: number | null
}

export interface RemovalPlan {
  calls: ActionCall[]
  donors: DonorSteps[]
  problems: RowProblem[]
  warnings: Message[]
  /** Donors that a Safe's batch has no room for. */
  deferredCount: number
  /** When the list must be sent again for the refunds, in unix seconds; null if none will be due. */
  next: { from: number; until: number } | null
}

export interface RemovalRequest {
  round: Address
  donors: readonly ListedDonor[]
  /** Only the attester revokes. Anyone strikes and refunds. Left out, the plan is that of the attester. */
  account?: Address | undefined
  /** The calls will be one transaction, as those of a Safe are. */
  isOneBatch?: boolean | undefined
}

interface Facts extends Registrations {
  network: Readable
  round: RoundOnChain
  canRevoke: boolean
  donations: ReadonlyMap<Address, RoundOnChain['given']>
}

async function readFacts(network: Readable, { round: address, donors, account }: RemovalRequest): Promise<Facts> {
  const round = await readRound(roundsOn(network), address)
  const accounts = donors.map(donor => donor.account)
  const registrations = await readRegistrations(network, round, accounts)
  const { gate } = registrations
  return {
    ...registrations,
    network,
    round,
    canRevoke: gate !== undefined && isAddressEqual(account ?? gate.attester, gate.attester),
    donations: Map.groupBy(round.given, one => one.contributor),
  }
}

/** `refund` as a view, which every client can simulate. */
const refundAbi: Abi = [
  { ...getAbiItem({ abi: quadraticRoundAbi, name: 'refund' }), stateMutability: 'view' },
  ...roundErrorsAbi,
]

async function planDonor(facts: Facts, donor: ListedDonor): Promise<{ steps: DonorSteps; problems: Message[] }> {
  const { network, round, gate } = facts
  const { address, terms, timestamp } = round
  const { account } = donor
  const steps: DonorSteps = { ...donor, revoke: [], strike: false, refunds: [], refundableFrom: null }
  const outcome = (...problems: Message[]) => ({ steps, problems })
  const used = facts.registered.get(account) ?? []
  if (used.length === 0) return outcome(say('rowNoDonor'))

  // INV-ROUND-10: a removed donor may come back. The list that is sent again for the refunds must not undo that.
  const all = facts.attestations.get(account) ?? []
  const revokedAt = Math.max(0, ...all.filter(({ uid }) => used.includes(uid)).map(one => one.revokedAt))
  const standing = all.filter(one => one.revokedAt === 0)
  const person = await personAt(network, round, account)
  const donations = facts.donations.get(account) ?? []
  const isCancelled = round.status === 'cancelled'
  const canRegister = donations.length > 0 && !isCancelled && timestamp < terms.reviewUntil
  if (revokedAt > 0 && standing.some(({ attestedAt }) => attestedAt >= revokedAt))
    return outcome(say(canRegister && (!person.isRegistered || person.isRevoked) ? 'rowMustRegister' : 'rowCameBack'))
  // A refund goes to who paid, so that of a lost wallet would be lost too.
  const successor = facts.successors.get(account)
  if (successor) return outcome(say('rowNewWallet', { account: { account: successor } }))

  if (gate && standing.length > 0 && !facts.canRevoke)
    return outcome(say('rowNotRevoked', { attester: { account: gate.attester } }))
  if (standing.some(({ isRevocable }) => !isRevocable) || (!gate && person.isRegistered && !person.isRevoked))
    return outcome(say('rowIrrevocable'))
  if (facts.canRevoke) steps.revoke = listUnrevoked(all)

  steps.strike = person.isRegistered && !isCancelled && timestamp < getStrikeDeadline(round)
  if (donations.length === 0) return outcome()
  // A round of the first release refunds at once.
  const waitSeconds = terms.reviewUntil - getStrikeDeadline(round)
  const struckFrom = person.isRegistered ? Number.POSITIVE_INFINITY : (person.refundableFrom ?? 0)
  const from = steps.strike ? timestamp + Math.max(waitSeconds, 1) : struckFrom
  if (!isCancelled && Math.max(from, timestamp) >= terms.reviewUntil) {
    const counts = donations.some(({ projectId }) => round.projects[projectId]?.status === 'accepted')
    return counts && !round.cocm?.leftOut.includes(account) ? outcome(say('strikeLate')) : outcome()
  }
  if (!isCancelled && timestamp < from) {
    steps.refundableFrom = from
    return outcome()
  }

  // One refund that fails would undo all others of its transaction, so each is tried alone first.
  const problems: Message[] = []
  for (const { projectId, byToken } of donations)
    for (const [token, assets] of byToken) {
      const args = [projectId, account, token]
      const tried = await unlessRefused(() =>
        network.client.readContract({ address, abi: refundAbi, functionName: 'refund', args }),
      )
      if ('value' in tried) steps.refunds.push({ projectId, token, assets })
      else if (tried.refusal === 'Rounds_NothingToRefund')
        continue // a keeper was faster
      else problems.push(say('rowRefundFails', { project: projectId, error: tried.refusal ?? '?' }))
    }
  return outcome(...problems)
}

export const countSteps = ({ revoke, strike, refunds }: DonorSteps): number =>
  Math.max(revoke.length, Number(strike)) + refunds.length

export async function planRemoval(network: Readable, request: RemovalRequest): Promise<RemovalPlan> {
  const tokens = await readRoundTokens(network, request.round)
  const { address, terms } = tokens
  const facts = await withChainErrors(() => readFacts(network, { ...request, round: address }))
  const planned = await withChainErrors(() => readEach(request.donors, donor => planDonor(facts, donor)))
  const donors: DonorSteps[] = []
  let stepCount = 0
  for (const { steps } of planned) {
    const count = countSteps(steps)
    if (request.isOneBatch && stepCount > 0 && count > 0 && stepCount + count > MAX_SAFE_STEPS) continue
    stepCount += count
    donors.push(steps)
  }

  const uids = donors.flatMap(({ revoke }) => revoke)
  const strikes = donors.flatMap(({ account, strike }) =>
    strike ? onRound(say('strikeCall', { account: { account } }), address, 'strike', [account]) : [],
  )
  const refunds = donors.flatMap(({ account, refunds }) =>
    refunds.map(({ projectId, token, assets }) => {
      const values = { amount: amountValue(assets, getToken(tokens, token)), account: { account } }
      return onRound(say('refundOneCall', values), address, 'refund', [projectId, account, token])
    }),
  )
  const isSlow = Math.max(strikes.length, refunds.length) > 1 && !(await hasMulticall3(network))
  const size = isSlow ? 1 : CALLS_PER_TRANSACTION
  // A token can use up all gas when it refuses a transfer. Such a refund must not stop the others.
  const chunks = inChunks(refunds, size)
  const fits = await readEach(chunks, async chunk => chunk.length === 1 || canAggregate(network, chunk))
  const refundChunks = chunks.flatMap((chunk, n) => (fits[n] ? [chunk] : inChunks(chunk, 1)))
  const calls = [
    ...(facts.gate ? await planRevocations(network, facts.gate, uids) : []),
    ...aggregateChunks(inChunks(strikes, size), count => say('strikeManyCall', { count })),
    ...aggregateChunks(refundChunks, count => say('refundManyCall', { count })),
  ]
  const from = donors.reduce((latest, { refundableFrom }) => Math.max(latest, refundableFrom ?? 0), 0)
  return {
    calls: asDifference(calls),
    donors,
    problems: planned.flatMap(({ steps: { line, account }, problems }) =>
      problems.map(reason => ({ line, account, reason })),
    ),
    warnings: [
      ...(isSlow && !request.isOneBatch ? [say('noMulticall')] : []),
      ...(fits.includes(false) ? [say('refundsApart')] : []),
    ],
    deferredCount: planned.length - donors.length,
    next: from > 0 ? { from, until: terms.reviewUntil } : null,
  }
}
