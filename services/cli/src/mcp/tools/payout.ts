import { findSold } from '@nexus/cover/legacy/sold'
import { type Asset, amountText, assetAt } from '@nexus/cover/onchain/asset'
import { assetOfPool, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { reconstruct, type StepResult } from '@nexus/payout/reconstruct/reconstruct'
import { z } from 'zod'
import type { Network } from '../../shared/network.ts'
import { tool, type World } from '../tool.ts'
import { contentOf } from './evidence.ts'

/** Says who was paid. */
const PRIVATE_STEP = 'transfer'

export const explainPayout = tool({
  name: 'explain_payout',
  title: 'Explain a payout',
  description:
    'Says why a payout was made: the measurement, the rule that turned it into money, and the evidence with its public sources. Computes everything again and says whether it was correct. Find the transaction with list_covers.',
  input: z.object({ transaction: z.string().describe('Hash of the transaction that paid, from list_covers') }),
  answer: ({ transaction }, world) =>
    world.onChain(async network => {
      const { manifest, client } = network
      const rpcUrl = client.transport.url
      if (!rpcUrl) throw inputError('no-rpc', 'no chain given: start the server with --rpc URL')
      const { ok, steps, payoutTx } = await reconstruct({
        tx: transaction,
        rpcUrl,
        packs: await world.packs(),
        manifest,
      })
      const byCover = Map.groupBy(steps, ({ policyId }) => policyId)
      const covers = [...byCover].map(([id, all]) => explained(network, world, BigInt(id), all))
      return { transaction: payoutTx, isCorrect: ok, covers: await Promise.all(covers) }
    }),
})

/** Notes of a reconstruction count in base units, which a model would take for whole tokens. */
const inTokens = (note: string, asset: Asset): string =>
  note.replace(/\b(\d+) base units is (\d+)/, (_, all, part) =>
    [all, part].map(assets => amountText(BigInt(assets), asset)).join(' is '),
  )

async function explained(network: Network, world: World, id: bigint, steps: readonly StepResult[]) {
  const sold = await findSold(network, id)
  const address = sold?.parts[0]?.terms.asset
  const asset = address ? await assetAt(network, address) : await assetOfPool(network, poolIdOf(tokenIdText(id)))
  const [amount] = steps.filter(({ step }) => step === 'amount')
  const paid = BigInt(String(amount?.expected?.['paidAssets'] ?? amount?.expected?.['assets'] ?? 0))
  const packs = steps.flatMap(({ step, expected }) => (step === 'root' && expected ? [String(expected['aepId'])] : []))
  const wrong = steps.filter(({ ok, step }) => !ok && step !== PRIVATE_STEP)
  return {
    id: `0x${id.toString(16)}`,
    paid: amountText(paid, asset),
    because: steps.flatMap(({ step, note }) => (step === 'formula' && note ? [inTokens(note, asset)] : [])),
    evidence: await Promise.all(packs.map(aepId => contentOf(world, aepId))),
    checked: steps.length,
    wrong: wrong.map(({ step, note }) => ({ step, note })),
  }
}
