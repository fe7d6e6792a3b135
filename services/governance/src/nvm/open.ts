import type { PlannedCall } from '@nexus/actions/planned-call'
import { namePayments } from '@nexus/actions/twins'
import { bytesToBigInt, type Hex } from 'viem'
import type { ClassName } from '../class-table.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { decisionIdOf, type Proposal } from '../decision.ts'
import { citedStates, type DecisionView, type Rule, readDecision, readOpened } from '../decisions.ts'
import type { DecodedCall } from '../decode.ts'
import type { CallEffects, Warning } from '../effects/effect.ts'
import type { Transfer } from '../money.ts'
import type { SeatView } from '../seats.ts'
import { areSameCalls } from './constraints.ts'
import { isOpenDecision, readDraft } from './effects.ts'
import { moduleAt, moduleCall } from './module.ts'

export interface OpeningPlan {
  calls: [PlannedCall]
  decisionId: Hex
  contextHash: Hex
  /** The module derives it from the calls. */
  class: ClassName
  rule: Rule
  seat: SeatView
  proposal: Proposal
  /** The calls that the decision would execute. */
  decoded: DecodedCall[]
  money: Transfer[]
  effects: CallEffects
  cited: DecisionView['cited']
}

export const randomNonce = (): bigint => bytesToBigInt(crypto.getRandomValues(new Uint8Array(8)))

/** Builds the call that opens a decision. The owner of the seat sends it; with the holder's signature, anyone can. */
export function openingCall(
  network: Pick<GovernedNetwork, 'manifest'>,
  proposal: Proposal,
  signature: Hex = '0x',
): PlannedCall {
  return moduleCall(network, 'open', 'open', [proposal, signature])
}

/** Votes that are split between two decisions pass neither. Payments have their own warning. */
async function warnOfDuplicates(network: GovernedNetwork, id: Hex, calls: readonly DecodedCall[]): Promise<Warning[]> {
  if (namePayments(calls).length > 0) return []
  const same = (await readOpened(network)).filter(one => one.id !== id && areSameCalls(calls, one.proposal.calls))
  const others = await Promise.all(same.map(one => readDecision(network, one.id)))
  return others.filter(({ state }) => isOpenDecision(state)).map(one => ({ kind: 'duplicate', decision: one.id }))
}

/** What the proposer must see before a decision is opened. */
export async function describeOpening(
  network: GovernedNetwork,
  seat: SeatView,
  proposal: Proposal,
): Promise<Omit<OpeningPlan, 'calls'>> {
  const { id: decisionId, contextHash } = decisionIdOf(moduleAt(network), proposal, seat.epoch)
  const [{ class: className, rule, calls: decoded, money, effects }, cited] = await Promise.all([
    readDraft(network, proposal.calls),
    citedStates(network, proposal.citedAeps),
  ])
  const duplicates = await warnOfDuplicates(network, decisionId, decoded)
  return {
    decisionId,
    contextHash,
    class: className,
    rule,
    seat,
    proposal,
    decoded,
    money,
    effects: { ...effects, warnings: [...duplicates, ...effects.warnings] },
    cited,
  }
}
