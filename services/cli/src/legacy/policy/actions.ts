import { amountText, assetAt } from '@nexus/actions/asset'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { bindCall } from '@nexus/cover/legacy/bind'
import { holdCall, lapseCall, settleCall } from '@nexus/cover/legacy/policy/calls'
import { planTermsCalls } from '@nexus/cover/legacy/policy/publish'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import type { SignedQuote } from '@nexus/cover/legacy/policy/quote-file'
import { type PolicyView, readAnchor, readTermsByHash } from '@nexus/cover/legacy/policy/read'
import { premiumOf } from '@nexus/cover/legacy/premium'
import { requireBook } from '@nexus/cover/legacy/quote-file'
import { mostAssets } from '@nexus/cover/terms/most'
import { bindableTerms, type TermsDocument, termsHash } from '@nexus/cover/terms/terms'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { requireBindable } from '../../shared/bindable.ts'
import { rows } from '../../shared/output.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../../shared/write.ts'

/** Publishes what is not on chain yet: feed specification, formula, terms. */
export async function planTerms(deps: Deps, document: TermsDocument): Promise<Plan> {
  const terms = bindableTerms(document)
  const hash = termsHash(terms)
  const asset = await assetAt(deps.network, terms.asset)
  const most = mostAssets(document.formula, terms.coverAssets)
  const calls = await planTermsCalls(deps.network, document)
  for (const call of calls) if (!call.afterOthers) await simulate(deps, call)
  const text = rows(calls.length ? 'Publish insurance terms' : 'These terms are already published; nothing to do', [
    ['terms hash', hash],
    ['cover', amountText(terms.coverAssets, asset)],
    ['max payout', amountText(most, asset)],
    ...calls.map((call, n): [string, string] => [`call ${n + 1}`, call.label]),
  ])
  return {
    calls,
    effects: {
      termsHash: hash,
      formulaId: terms.formulaId,
      feedId: terms.feedId,
      mostAssets: most,
      calls: calls.length,
    },
    text,
  }
}

/** Approves the premium where needed, and binds. */
export async function planBind(deps: Deps, signed: SignedQuote): Promise<Plan> {
  const { manifest } = deps.network
  const { quote } = signed
  requireBook(signed, { chainId: manifest.chainId, book: requirePolicyBook(manifest) })
  const { terms, mostAssets: most } = await readTermsByHash(deps.network, quote.termsHash)
  const { asset, payer, approval } = await premiumOf(deps, quote)
  const bind: PlannedCall = {
    ...bindCall(signed),
    ...(approval ? { afterOthers: true as const } : {}),
  }
  await simulate(deps, approval ?? bind)
  if (approval) await requireBindable(deps, bind)
  const policyId = policyIdOf(quote.pool, quote.nonce)
  const effects = {
    policyId,
    holder: quote.holder,
    payer,
    premiumAssets: quote.premium,
    coverAssets: terms.coverAssets,
    lockedAssets: most,
    from: formatUtcSeconds(terms.from),
    to: formatUtcSeconds(terms.to),
    approves: approval !== null,
  }
  const text = rows('Buy a policy', [
    ['policy ID', `${policyId}`],
    ['holder', quote.holder],
    ['window', `${effects.from} to ${effects.to}`],
    ['premium', `${amountText(quote.premium, asset)}, paid by ${payer}`],
    ['cover', amountText(terms.coverAssets, asset)],
    ['capital', `${amountText(most, asset)} reserved in pool ${quote.pool}`],
    ...(approval ? [['first step', approval.label] as [string, string]] : []),
  ])
  return { calls: approval ? [approval, bind] : [bind], effects, text }
}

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
