import { amountText } from '@nexus/actions/asset'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { holdCall, lapseCall, settleCall } from '@nexus/cover/legacy/policy/calls'
import { type PolicyView, readAnchor } from '@nexus/cover/legacy/policy/read'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { rows } from '../../shared/output.ts'
import { type Deps, type Plan, simulate } from '../../shared/write.ts'

const evidenceRows = (
  evidence: Awaited<ReturnType<typeof readAnchor>>,
  { formula }: PolicyView,
): [string, string][] => [
  [
    'evidence',
    `index ${unscaleDecimal(evidence.value, formula.xDecimals)}, quality level (EQL) ${evidence.eql}, ${evidence.state}`,
  ],
  ['window', `${formatUtcSeconds(evidence.from)} to ${formatUtcSeconds(evidence.to)}`],
]

/** `settle` and `lapse` with evidence differ in what they close; both pay what is due less what was paid. */
export async function planSettlement(
  deps: Deps,
  kind: 'settle' | 'lapse',
  policy: PolicyView,
  aepId: Hex,
): Promise<Plan> {
  const evidence = await readAnchor(deps.network, aepId)
  const call = { settle: settleCall, lapse: lapseCall }[kind](
    requirePolicyBook(deps.network.manifest),
    policy.policyId,
    aepId,
  )
  const paidAssets = (await simulate(deps, call)) as bigint
  const { asset, holder, pool, mostAssets: most } = policy
  const closes = kind === 'lapse' || policy.paidAssets + paidAssets === most
  const effects = {
    policyId: policy.policyId,
    aepId,
    value: evidence.value,
    paidAssets,
    paidBefore: policy.paidAssets,
    paidTo: holder,
    closes,
  }
  const text = rows(kind === 'settle' ? 'Settle a policy' : 'Settle and close a policy', [
    ['policy ID', `${policy.policyId}`],
    ...evidenceRows(evidence, policy),
    ['payout', `${amountText(paidAssets, asset)} from pool ${pool} to ${holder}`],
    ['paid before', `${amountText(policy.paidAssets, asset)} of at most ${amountText(most, asset)}`],
    ['afterwards', closes ? 'the policy is closed' : 'the policy stays open'],
  ])
  return { calls: [call], effects, text }
}

/** Without evidence, after the reporting deadline. */
export async function planLapse(deps: Deps, policy: PolicyView): Promise<Plan> {
  const call = lapseCall(requirePolicyBook(deps.network.manifest), policy.policyId)
  await simulate(deps, call)
  const released = policy.mostAssets - policy.paidAssets
  return {
    calls: [call],
    effects: { policyId: policy.policyId, paidAssets: 0n, releasedAssets: released, closes: true },
    text: rows('Close a policy without evidence', [
      ['policy ID', `${policy.policyId}`],
      ['payout', 'none'],
      ['capital', `${amountText(released, policy.asset)} released to pool ${policy.pool}`],
    ]),
  }
}

export async function planHold(deps: Deps, policy: PolicyView, aepId: Hex): Promise<Plan> {
  const evidence = await readAnchor(deps.network, aepId)
  const call = holdCall(requirePolicyBook(deps.network.manifest), policy.policyId, aepId)
  await simulate(deps, call)
  return {
    calls: [call],
    effects: { policyId: policy.policyId, aepId, openHolds: Number(policy.openHolds) + 1 },
    text: rows('Keep a policy open', [
      ['policy ID', `${policy.policyId}`],
      ...evidenceRows(evidence, policy),
      [
        'afterwards',
        'the policy cannot be closed, nor its capital withdrawn, until this evidence is final or rejected',
      ],
    ]),
  }
}
