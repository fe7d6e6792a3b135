import { amountText } from '@nexus/cover/onchain/asset'
import { printable } from '@nexus/kit/printable'
import { type CheckPayoutReturnType, checkPayout } from '@nexus/lib/actions/check-payout'
import type { PaidCover } from '@nexus/payout/reconstruct/describe'
import { reasonsFor, settlementText } from '@nexus/payout/reconstruct/text'
import type { Hex } from 'viem'
import { z } from 'zod'
import { tool, type World } from '../tool.ts'
import { contentOf } from './evidence.ts'

/** Its note can say who was paid. */
const PRIVATE_STEP = 'transfer'

export const explainPayout = tool({
  name: 'explain_payout',
  title: 'Explain a payout',
  description:
    'Says why a payout was made: the measurement, the rule that turned it into money, and the evidence with its public sources. Computes everything again and says whether it was correct. A settlement moves no money itself: `settled` says what it decided. Find the transaction with list_covers.',
  input: z.object({ transaction: z.string().describe('Hash of the transaction that paid, from list_covers') }),
  answer: ({ transaction }, world) =>
    world.onChain(async ({ manifest, client }) => {
      const hash = transaction as Hex // `checkPayout` refuses anything else
      const payout = await checkPayout(client, { manifest, hash, packs: [await world.packs()] })
      return {
        transaction: payout.hash,
        isCorrect: payout.ok,
        verdict: payout.verdict,
        covers: await Promise.all(payout.covers.map(cover => renderCover(world, payout, cover))),
      }
    }),
})

async function renderCover(world: World, payout: CheckPayoutReturnType, cover: PaidCover) {
  const { coverId, asset, paidAssets, settlement, readings, verdict } = cover
  const steps = payout.steps.filter(step => step.coverId === coverId)
  return {
    id: `0x${BigInt(coverId).toString(16)}`,
    verdict,
    paid: asset ? amountText(paidAssets ?? 0n, asset) : null,
    ...(asset &&
      settlement && { outcome: settlement.outcome, settled: `This transaction ${settlementText(settlement, asset)}` }),
    because: reasonsFor(cover),
    evidence: await Promise.all(readings.map(({ aepId }) => contentOf(world, aepId))),
    checked: steps.length,
    wrong: steps
      .filter(({ ok }) => !ok)
      .map(({ step, verdict, note }) => ({ step, verdict, note: step === PRIVATE_STEP ? '' : printable(note) })),
  }
}
