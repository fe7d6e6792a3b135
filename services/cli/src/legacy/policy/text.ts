import { amountText } from '@nexus/actions/asset'
import type { PolicyView } from '@nexus/cover/legacy/policy/read'
import { percentOf } from '@nexus/cover/terms/percent'
import { renderTerms } from '@nexus/cover/terms/terms'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Knot } from '@nexus/kit/formula'
import { formatUtcSeconds } from '@nexus/kit/time'

export const policyDocument = (policy: PolicyView) => ({
  policyId: policy.policyId,
  status: policy.status,
  holder: policy.holder,
  pool: policy.pool,
  asset: policy.asset.address,
  assetDecimals: policy.asset.decimals,
  coverAssets: policy.terms.coverAssets,
  mostAssets: policy.mostAssets,
  paidAssets: policy.paidAssets,
  premiumAssets: policy.premiumAssets,
  openHolds: Number(policy.openHolds),
  lapsesAt: policy.lapsesAt === null ? null : formatUtcSeconds(policy.lapsesAt),
  termsHash: policy.termsHash,
  terms: renderTerms(policy.terms, policy.formula),
})

/** The payout at an index value, and next to it where it jumps there. */
function knotText({ x, below, at, above }: Knot, decimals: number): string {
  const jump = below === at && at === above ? '' : `; ${percentOf(below)} just below, ${percentOf(above)} just above`
  return `${unscaleDecimal(x, decimals)}: ${percentOf(at)}${jump}`
}

export function policyText(policy: PolicyView): string {
  const { terms, asset, formula } = policy
  const rows: [string, string][] = [
    ['status', policy.status],
    ['holder', policy.holder],
    ['pool', policy.pool],
    ['feed', terms.feedId],
    ['window', `${formatUtcSeconds(terms.from)} to ${formatUtcSeconds(terms.to)}, readings: ${terms.readings}`],
    ['evidence', `${terms.evidence}, quality level (EQL) ${terms.minEql} or higher`],
    ['cover', amountText(terms.coverAssets, asset)],
    ['max payout', amountText(policy.mostAssets, asset)],
    ['paid so far', amountText(policy.paidAssets, asset)],
    ['premium', amountText(policy.premiumAssets, asset)],
    ['open holds', `${policy.openHolds}`],
    ['terms', policy.termsHash],
    ...formula.knots.map((knot): [string, string] => ['pays at', knotText(knot, formula.xDecimals)]),
    ...(policy.lapsesAt === null
      ? []
      : [
          ['can close', `${formatUtcSeconds(policy.lapsesAt)} at the earliest, if no evidence arrives`] as [
            string,
            string,
          ],
        ]),
  ]
  return [`Policy ${policy.policyId}`, ...rows.map(([name, value]) => `  ${name.padEnd(11)} ${value}`)].join('\n')
}
