/** What both officers sign when they decide a payout (EIP-712). It names nobody, so the committee may read it. */
import { address, hash } from '@nexus/runtime/service/config'
import { type Hex, hashTypedData, isHex, type TypedDataDefinition } from 'viem'
import { z } from 'zod'
import { moneyText } from '../../formats/currency.ts'
import { currencyCode, recipientIdOf } from '../../formats/orders/order.ts'
import { checkSignature, type SigningChain } from '../../store/onchain/signature.ts'
import type { KnownOrder } from '../../store/orders.ts'
import { type Deployment, officersDomain } from './message.ts'

const signature = z.custom<Hex>(isHex)

export const signedDecisionSchema = z.object({
  orderId: hash,
  round: z.uint32(),
  result: z.enum(['paid', 'unpaid']),
  /** How many different things the provider had said. */
  answers: z.uint32(),
  recipient: z.object({ initiator: address, approver: address, id: hash }),
  initiatorSignature: signature,
  approverSignature: signature,
})
export type SignedDecision = z.infer<typeof signedDecisionSchema>

/** Signed, so never reword them. */
export const RESULT_WORDS = { paid: 'Paid: the person has the money', unpaid: 'Unpaid: the person can be paid again' }

const types = {
  PayoutDecision: [
    { name: 'payment', type: 'string' },
    { name: 'amount', type: 'string' },
    { name: 'result', type: 'string' },
    { name: 'order', type: 'bytes32' },
    { name: 'round', type: 'uint32' },
    { name: 'answers', type: 'uint32' },
  ],
} as const

export const decisionTypedData = (
  at: Deployment,
  { orderId, paymentId, order }: KnownOrder,
  { result, round, answers }: Pick<SignedDecision, 'result' | 'round' | 'answers'>,
): TypedDataDefinition => ({
  domain: officersDomain(at),
  types,
  primaryType: 'PayoutDecision',
  message: {
    payment: paymentId,
    amount: moneyText(order.amount, currencyCode(order.currency)),
    result: RESULT_WORDS[result],
    order: orderId,
    round,
    answers,
  },
})

/** Whether the two officers of this very order have signed. */
export async function isSignedByBoth(
  chain: SigningChain,
  known: KnownOrder,
  decision: SignedDecision,
): Promise<boolean> {
  const { recipient, initiatorSignature, approverSignature } = decision
  const { initiator, approver } = recipient
  if (recipientIdOf(recipient) !== known.order.recipientId || initiator.toLowerCase() === approver.toLowerCase())
    return false
  const digest = hashTypedData(decisionTypedData(chain, known, decision))
  return (
    (await checkSignature(chain, initiator, digest, initiatorSignature)) !== null &&
    (await checkSignature(chain, approver, digest, approverSignature)) !== null
  )
}

/** The decision among the answers on its payment. */
export const toAnswer = ({ result, round }: SignedDecision) =>
  ({ said: `found ${result}`, source: `officers ${round}`, reason: 'decided by both officers' }) as const
