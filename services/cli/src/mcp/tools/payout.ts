import type { Manifest } from '@nexus/chain/manifest'
import { type CheckPayoutReturnType, checkPayout } from '@nexus/lib/actions/check-payout'
import type { PaidCover } from '@nexus/payout/reconstruct/describe'
import { type Hex, toHex } from 'viem'
import { z } from 'zod'
import { othersName } from '../others-words.ts'
import { own } from '../own-words.ts'
import { tool, type World } from '../tool.ts'
import { amountText, ownAsset, reasonsFor, settlementText } from '../wording.ts'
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
        covers: await Promise.all(payout.covers.map(cover => renderCover(world, manifest, payout, cover))),
      }
    }),
})

async function renderCover(world: World, manifest: Manifest, payout: CheckPayoutReturnType, cover: PaidCover) {
  const { coverId, paidAssets, settlement, readings, verdict } = cover
  const asset = cover.asset && ownAsset(manifest, cover.asset)
  const steps = payout.steps.filter(step => step.coverId === coverId)
  return {
    id: toHex(BigInt(coverId)),
    verdict,
    paid: asset ? amountText(paidAssets ?? 0n, asset) : null,
    ...(asset &&
      settlement && {
        outcome: settlement.outcome,
        settled: own`This transaction ${settlementText(settlement, asset)}`,
      }),
    because: reasonsFor(manifest, cover),
    evidence: await Promise.all(readings.map(({ aepId }) => contentOf(world, aepId))),
    checked: steps.length,
    wrong: steps
      .filter(({ ok }) => !ok)
      .map(({ step, verdict, note }) =>
        step === PRIVATE_STEP
          ? { step, verdict, note: own`` }
          : { step, verdict, note: own`see "finding", which can quote the evidence pack`, finding: othersName(note) },
      ),
  }
}
