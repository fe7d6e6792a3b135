import { type Asset, amountText, assetAt } from '@nexus/actions/asset'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { coversOf, isCoverPublished } from '@nexus/cover/legacy/cover/read'
import { coverTemplate } from '@nexus/cover/legacy/cover/template'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverMostAssets, coverStruct } from '@nexus/cover/terms/covers/terms'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Row, rows } from '../../shared/output.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../../shared/write.ts'
import { planTerms } from '../policy/actions.ts'
import { bindBy, type CoverFile, loadParts, type Parts } from './terms-file.ts'

/** The content of cover terms; what depends on the parts is null while one of them is known by its hash only. */
export function summaryOf(terms: CoverTerms, parts: Parts | null) {
  return {
    coverHash: coverHash(terms),
    asset: parts ? parts[0].terms.asset : null,
    mostAssets: parts ? coverMostAssets(terms, parts) : null,
    buyBy: parts ? formatUtcSeconds(bindBy(parts)) : null,
    parts: terms.parts,
    template: parts ? coverTemplate(terms, parts) : null,
  }
}

const unitsText = (assets: bigint, asset: Asset | null) => (asset ? amountText(assets, asset) : `${assets} base units`)
const percent = (bps: number) => `${bps / 100} %`

/** The limits of all parts together, if there are any. */
export function limitRows(terms: CoverTerms, asset: Asset | null): Row[] {
  const limit = (name: string, assets: bigint): Row[] =>
    assets === NO_LIMIT ? [] : [[name, `at most ${unitsText(assets, asset)}`]]
  const days = Number((terms.refundSeconds / 86_400).toFixed(2))
  return [
    [
      'parts pay',
      { sum: 'their sum', largest: 'the largest of them', smallest: 'the smallest of them' }[terms.combination],
    ],
    ...(terms.occurrenceAssets === terms.annualAssets ? [] : limit('each event', terms.occurrenceAssets)),
    ...limit('each year', terms.annualAssets),
    ...limit('in all', terms.limitAssets),
    ...(terms.reinstatementBps
      ? [['kept back', `${percent(terms.reinstatementBps)} of what restores the limit of an event`] as Row]
      : []),
    [
      'refund',
      terms.refundBps
        ? `${percent(terms.refundBps)} of the premium, falling to nothing in the last ${days} days before the first window`
        : 'none',
    ],
  ]
}

/** The same for people. */
export function summaryRows(terms: CoverTerms, parts: Parts | null, asset: Asset | null): Row[] {
  const summary = summaryOf(terms, parts)
  const unknown = 'unknown: a part is given by its hash, so add --rpc'
  return [
    ['cover hash', summary.coverHash],
    ['max payout', summary.mostAssets === null ? unknown : unitsText(summary.mostAssets, asset)],
    ['buy by', summary.buyBy ?? unknown],
    ...terms.parts.map((hash, i): Row => {
      const part = parts?.[i]?.terms
      const window = part ? `, ${formatUtcSeconds(part.from)} to ${formatUtcSeconds(part.to)}` : ''
      return [`part ${i + 1}`, `${hash}${window}`]
    }),
    ...limitRows(terms, asset),
    ...(summary.template
      ? ([['template', `feedId ${summary.template.feedId}, formulaId ${summary.template.formulaId}`]] as const)
      : []),
  ]
}

/** Publishes the parts that are not on chain yet, and the cover terms. */
export async function planCover(deps: Deps, file: CoverFile): Promise<Plan> {
  const { manifest } = deps.network
  const store = { address: coversOf(manifest).store, abi: coverStoreAbi } as const
  const { terms, documents } = file
  const parts = await loadParts(deps.network, file)
  const summary = summaryOf(terms, parts)
  const calls = new Map<string, PlannedCall>()
  // parts may share a feed or a formula, which is published once
  for (const document of documents)
    if (document) for (const call of (await planTerms(deps, document)).calls) calls.set(call.label, call)
  if (!(await isCoverPublished(deps.network, summary.coverHash))) {
    const publish: PlannedCall = {
      label: `publish cover ${summary.coverHash}`,
      ...store,
      functionName: 'publishCover',
      args: [coverStruct(terms)],
      ...(calls.size ? { afterOthers: true as const } : {}),
    }
    if (!publish.afterOthers) await simulate(deps, publish)
    calls.set(publish.label, publish)
  }
  const asset = await assetAt(deps.network, parts[0].terms.asset)
  const planned = [...calls.values()]
  const text = rows(planned.length ? 'Publish cover terms' : 'These cover terms are already published; nothing to do', [
    ...summaryRows(terms, parts, asset),
    ...planned.map(({ label }, n): Row => [`call ${n + 1}`, label]),
  ])
  return { calls: planned, effects: { ...summary, calls: planned.length }, text }
}
