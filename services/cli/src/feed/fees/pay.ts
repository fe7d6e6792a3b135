import { amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { collectFees } from '@nexus/staking/fees/actions'
import { readCoverFeeCall } from '@nexus/staking/fees/cover-fees'
import { findPayingBudgets } from '@nexus/staking/fees/payments'
import { declaredCommand } from '../../shared/declared.ts'
import { flag, required } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { withChainErrors } from '../../shared/network.ts'
import { parseAepId } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'

const toCoverPlan = (coverId: string, { label, functionName, args }: PlannedCall): NamedPlan => ({
  title: "Pay operators from a cover's premium",
  calls: [{ contract: functionName === 'checkpoint' ? 'CoverProducts' : 'FeedFees', function: functionName, args }],
  effects: { coverId, step: functionName },
  rows: [
    ['cover', coverId],
    ['step', label],
    ['afterwards', 'run this again, until nothing is due'],
  ],
})

export const pay = transaction({
  description:
    'Pay the operators who signed an evidence pack, from every budget of its feed that has the money, and covers its window. A budget pays once in a period. Anyone can do this once the evidence is final.',
  example: '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59',
  args: { aepId: required('evidence-id', 'ID of the evidence pack; with --cover, of the cover', parseAepId) },
  options: { cover: flag("pay from the operators' share of a closed cover's premium; repeat until nothing is due") },
  async plan({ aepId, cover }, { network }): Promise<NamedPlan> {
    if (cover) return toCoverPlan(aepId, await readCoverFeeCall(network, aepId))
    const report = await withChainErrors(() => anchoredReport(network.client, network.manifest, aepId))
    const budgets = await findPayingBudgets(network, report)
    return {
      title: 'Pay the operators who signed this evidence',
      calls: budgets.map(({ id }) => ({ contract: 'FeedFees', function: 'pay', args: [id, report] })),
      effects: { aepId: report.aepId, budgets: budgets.map(({ id }) => `${id}`) },
      rows: budgets.map(({ id, feeAssets, asset }) => [`budget ${id}`, amountText(feeAssets, asset)]),
    }
  },
})

export const collect = declaredCommand(collectFees, {
  description: 'Send an operator the fees that were paid and not collected yet, in all tokens. Anyone can do this.',
  example: '',
})
