import { type Asset, amountText } from '@nexus/cover/onchain/asset'
import { readClaimStep } from '@nexus/cover/onchain/operator-bonds/claim'
import type { ClaimStep } from '@nexus/cover/onchain/operator-bonds/harm'
import { readBondTerms } from '@nexus/cover/onchain/operator-bonds/terms'
import { required } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { reading } from '../../shared/network.ts'
import type { Row } from '../../shared/output.ts'
import { parsePolicyId } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'

export const claim = transaction({
  description:
    'Claim what false evidence cost a policy or a cover from the bonds of the operators who signed it. Run it once to report the loss, and again after the date that it prints, to have it paid. Until then, it renews a report that later evidence has changed. Anyone can do this for the holder.',
  example: '902691613035822054145296129169675678284256974150106',
  args: { id: required('policy', 'ID of the policy or cover', parsePolicyId) },
  async plan({ id }, { network }) {
    const { asset } = await readBondTerms(network)
    return toClaimPlan(id, await reading(() => readClaimStep(network, id)), asset)
  },
})

export function toClaimPlan(id: bigint, step: ClaimStep, asset: Asset): NamedPlan {
  const rows: Row[] = [['policy', `${id}`]]
  if (step.kind === 'pay') rows.push(['loss', amountText(step.lossAssets, asset)])
  if (step.kind === 'checkpoint') rows.push(['afterwards', 'run this again: the evidence needs several transactions'])
  const contract = step.kind === 'checkpoint' ? 'CoverProducts' : 'OperatorBonds'
  return {
    title: step.kind === 'pay' ? 'Pay what false evidence cost' : 'Report what false evidence cost',
    calls: step.calls.map(call => ({ contract, ...call })),
    effects: Object.fromEntries(rows),
    rows,
  }
}
