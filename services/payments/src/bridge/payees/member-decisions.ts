/** What a member of the payment committee accepts of the officers' decisions. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import type { Hex } from 'viem'
import { isSignedByBoth, type SignedDecision, toAnswer } from '../../people/payees/decision-message.ts'
import { hear, heardOf } from '../../store/heard.ts'
import type { SigningChain } from '../../store/onchain/signature.ts'
import { orderOf } from '../../store/orders.ts'
import { verdictOf } from '../../store/verdict.ts'

/** A member of an earlier release lacks the route. One that misses them gets them again with the next request. */
export async function sendDecisions(
  transport: Transport,
  members: readonly string[],
  decisions: readonly SignedDecision[],
  timeoutMs: number,
): Promise<void> {
  if (decisions.length === 0) return
  const body = new TextEncoder().encode(JSON.stringify(decisions))
  await Promise.allSettled(
    members.map(member =>
      transport.request({ method: 'POST', url: `${member}/decisions`, body, timeoutMs, mostBytes: 10_000 }),
    ),
  )
}

/**
 * INV-FIAT-7: officers can only choose between two answers that this member has heard itself. It takes no "unpaid" from them, which could
 * cost a provider its escrow. A return, or a finding of its own people, outranks them.
 * @param ownOfficers the officers of its own institution, whose word counts as its decisions.csv does
 */
export function createDecisionInbox(store: Store, chain: SigningChain, ownOfficers: readonly Hex[] = []) {
  const waiting = new Map<Hex, SignedDecision>()
  const isOwn = (officer: Hex) => ownOfficers.some(own => own.toLowerCase() === officer.toLowerCase())
  return {
    async receive(decisions: readonly SignedDecision[]): Promise<void> {
      for (const decision of decisions) {
        const known = orderOf(store, decision.orderId)
        if (decision.result === 'paid' && known?.state === 'sent' && (await isSignedByBoth(chain, known, decision)))
          waiting.set(known.orderId, decision)
      }
    },
    /** Call it once the provider's answers on this order are read. */
    apply(orderId: Hex, payment: string): void {
      const decision = waiting.get(orderId)
      if (!decision) return
      waiting.delete(orderId)
      const heard = heardOf(store, payment)
      if (heard.some(({ said }) => said === 'found unpaid' || said === 'returned')) return
      const { initiator, approver } = decision.recipient
      if (verdictOf(heard) === 'contradiction' || (isOwn(initiator) && isOwn(approver)))
        store.atomically(() => hear(store, payment, toAnswer(decision)))
    },
  }
}
