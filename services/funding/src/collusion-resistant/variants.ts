import type { Round } from '../round.ts'
import { capOf } from '../share.ts'
import { type MatchSettings, paramOf, type Variant } from '../variant.ts'
import { clusterRaw } from './cluster.ts'
import { pairwiseRaw } from './pairwise.ts'
import { indexRound, type PostedTerms } from './round.ts'
import { matchedOf, totalsOf } from './scale.ts'

/** As a post would have them. Addresses only order the sums, which are exact. */
function amountsOf(
  variant: PostedTerms['variant'],
  parameter: bigint,
  { tallies, contributions }: Round,
  settings: MatchSettings,
) {
  const terms: PostedTerms = {
    variant,
    parameter,
    budgetAssets: settings.budget,
    capAssets: capOf(settings.budget, settings.capBps) ?? settings.budget,
    projectCount: tallies.length,
  }
  const given = (contributions?.byProject ?? []).flatMap((gifts, project) =>
    [...gifts].flatMap(([contributor, amount]) =>
      amount === 0n ? [] : [{ project, contributor: addressOf(contributor), amount }],
    ),
  )
  const indexed = indexRound(terms, given)
  const raws = variant === 'pairwise' ? pairwiseRaw(indexed) : clusterRaw(indexed)
  const totals = totalsOf(raws, terms)
  return raws.map(raw => matchedOf(raw, totals, terms).assets)
}

const addressOf = (contributor: number) => `0x${(contributor + 1).toString(16).padStart(40, '0')}` as const

const pairwise: Variant = {
  about: 'resists collusion: two people add less to the match, the more they support the same projects',
  needs: 'contributions',
  params: { m: { about: 'limit M in base units; each pair of people adds less than 2·M', least: 1n, byDefault: null } },
  contained: () => 0n,
  amounts: (round, settings) => amountsOf('pairwise', paramOf(pairwise, 'm', settings), round, settings),
}

const cluster: Variant = {
  about: 'an older form of cocm: people who support the same project add less together',
  needs: 'contributions',
  params: { unit: { about: 'number of base units in one whole token', least: 1n, byDefault: null } },
  contained: () => 0n,
  amounts: (round, settings) => amountsOf('cluster', paramOf(cluster, 'unit', settings), round, settings),
}

export const postedVariants: Readonly<Record<string, Variant>> = { pairwise, cluster }
