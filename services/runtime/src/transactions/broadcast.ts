/** What an endpoint's answer to a transaction means. Everything that sends asks here. */
import type { Hex, PublicClient } from 'viem'
import { isAnswer, lacksEther, passingFaultOf, revertDataOf, saysNoAnswer, wordsOf } from '../rpc/failures.ts'
import { finalRefusal, isOverInFlightLimit, isTooCheap } from '../sender/refusals.ts'

export type Delivery =
  | { kind: 'accepted' }
  /** A mined transaction has the nonce. It may be this one. */
  | { kind: 'nonce-used'; error: unknown }
  /** It may have arrived: only the chain can tell. */
  | { kind: 'unclear'; error: unknown }
  /** This node did not take it now. An earlier attempt may still have arrived. */
  | { kind: 'refused'; error: unknown }

const KNOWN =
  /already ?(known|imported|exists|in (the )?(mem|tx)?pool)|\bknown transaction|existing txn? with same hash/i
const NONCE_USED = /nonce[ _]?(is )?too[ _]?low|nonce.*already|old ?nonce/i

export function classifyDelivery(error: unknown): Delivery {
  if (!isAnswer(error)) return { kind: 'unclear', error }
  const words = wordsOf(error)
  if (revertDataOf(error) !== undefined) return { kind: 'refused', error }
  if (KNOWN.test(words)) return { kind: 'accepted' }
  if (NONCE_USED.test(words)) return { kind: 'nonce-used', error }
  const hasReason = finalRefusal(error) !== undefined || isTooCheap(error) || isOverInFlightLimit(error)
  const mayBeForwarded = saysNoAnswer(words) || (passingFaultOf(error) === 'interrupted' && !lacksEther(error))
  return { kind: !hasReason && mayBeForwarded ? 'unclear' : 'refused', error }
}

/** Offers a signed transaction. It never throws, and is safe to repeat. */
export const broadcast = (client: Pick<PublicClient, 'sendRawTransaction'>, raw: Hex): Promise<Delivery> =>
  client.sendRawTransaction({ serializedTransaction: raw }).then(() => ({ kind: 'accepted' }), classifyDelivery)
