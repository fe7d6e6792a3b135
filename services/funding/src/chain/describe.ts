import type { Asset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import { matchDifferences } from './compare.ts'
import { type Dossier, describeMetadata, dossierOf, visibleDossier } from './dossier.ts'
import { type Difference, type Forecast, forecast, isPostRight, tallyDifferences } from './forecast.ts'
import { roundsOn } from './network.ts'
import { type PhaseName, type ProjectStatusName, type RoundOnChain, readRound } from './round.ts'
import type { VariantName } from './terms.ts'
import { readRoundTokens } from './tokens.ts'

/** Times are unix seconds. Amounts are base units of `asset`. */
export interface RoundSummary {
  address: Address
  variant: VariantName
  phase: PhaseName
  /** When the present step ends; null if it has no deadline. */
  phaseEndsAt: number | null
  /** No posted result became final in time, so every match is 0. */
  hasLapsed: boolean
  asset: Address
  poolAssets: bigint
  projectCount: number
  /** Written by the round's organiser. `name` and `description` are null unless the text is on chain. */
  untrusted: Dossier & { metadataURI: string }
}

export interface ProjectDescription {
  projectId: number
  recipient: Address
  status: ProjectStatusName
  donorCount: number
  donatedAssets: bigint
  /** The project's part of the matching pool, without its donations. */
  matchedAssets: bigint
  /** Written by the applicant. `name` and `description` are null unless the text is on chain, and is the one that was reviewed. */
  untrusted: Dossier & { uri: string }
}

export interface RoundDescription extends RoundSummary {
  /** The tokens that donors can give, by number. Token 0 is `asset`. */
  tokens: readonly Asset[]
  projects: readonly ProjectDescription[]
  /** Until it is true, `matchedAssets` and `leftoverAssets` are what the donations so far would give. */
  isMatchFinal: boolean
  /** The part of the pool that no project gets. Once the match is final, the part of it that the round still holds. */
  leftoverAssets: bigint
  /** Totals of the contract that its events do not give. Empty if all is well. */
  differences: readonly Difference[]
  /** Whether the adopted posted result is correct; null if the round has adopted none. */
  isPostRight: boolean | null
  /** The terms, the contract's state and every donation. Its URIs are the texts under `untrusted`. */
  state: RoundOnChain
  /** The match that follows from `state`. */
  forecast: Forecast
}

export function phaseEndsAt({ phase, terms, timestamp, hasLapsed, cocm }: RoundOnChain): number | null {
  if (hasLapsed) return null
  if (phase === 'matching' && cocm?.post.status === 'awaited') return cocm.post.deadline
  if (phase === 'matching' && cocm?.post.status === 'pending') return cocm.post.standing?.finalAt ?? null
  if (phase === 'application') return timestamp < terms.applyUntil ? terms.applyUntil : terms.contributeFrom
  if (phase === 'contribution') return terms.contributeUntil
  if (phase === 'review') return terms.reviewUntil
  return phase === 'payout' && timestamp < terms.payoutUntil ? terms.payoutUntil : null
}

export const summarize = (state: RoundOnChain): RoundSummary => ({
  address: state.address,
  variant: state.terms.variant,
  phase: state.phase,
  phaseEndsAt: phaseEndsAt(state),
  hasLapsed: state.hasLapsed,
  asset: state.terms.asset,
  poolAssets: state.poolAssets,
  projectCount: state.projects.length,
  untrusted: { metadataURI: state.terms.metadataURI, ...describeMetadata(state.terms.metadataURI) },
})

/** A project's part of the matching pool. A forecast of the variant `clr-fund` includes the donations. */
export function matchFromPool({ terms, given }: RoundOnChain, { matched }: Forecast, projectId: number): bigint {
  const total = matched[projectId] ?? 0n
  if (terms.variant !== 'clr-fund') return total
  const donated = given.reduce((sum, one) => (one.projectId === projectId ? sum + one.units : sum), 0n)
  return total > donated ? total - donated : 0n
}

export function describeProjects(state: RoundOnChain, computed: Forecast): ProjectDescription[] {
  // A round pays what it has adopted, right or wrong.
  const adopted = state.status === 'matched' ? state.cocm?.post.standing?.amounts : undefined
  return state.projects.map(project => ({
    projectId: project.projectId,
    recipient: project.recipient,
    status: project.status,
    donorCount: project.contributors,
    donatedAssets: project.contributed,
    matchedAssets: adopted?.[project.projectId] ?? matchFromPool(state, computed, project.projectId),
    untrusted: { uri: project.uri, ...visibleDossier(dossierOf(project)) },
  }))
}

/**
 * Reads a round, computes its match from its events, and compares that with the contract's totals.
 * @param compute replaces `forecast`, for a page that must not compute COCM on its main thread
 */
export async function describeRound(
  network: Readable,
  round: Address,
  compute: (state: RoundOnChain) => Forecast | Promise<Forecast> = forecast,
): Promise<RoundDescription> {
  const { address, tokens } = await readRoundTokens(network, round)
  const state = await withChainErrors(() => readRound(roundsOn(network), address))
  const computed = await compute(state)
  const isMatchFinal = state.status === 'matched'
  return {
    ...summarize(state),
    tokens,
    projects: describeProjects(state, computed),
    isMatchFinal,
    leftoverAssets: isMatchFinal ? state.leftoverAssets : computed.leftoverAssets,
    differences: [
      ...tallyDifferences(state),
      ...(await withChainErrors(() => matchDifferences(network, state, computed))),
    ],
    isPostRight: isPostRight(state, computed),
    state,
    forecast: computed,
  }
}

/** All rounds of a network, oldest first. */
export const listRounds = (network: Readable): Promise<RoundSummary[]> =>
  withChainErrors(async () => {
    const chain = roundsOn(network)
    const opened = await readEvents(network.client, {
      address: chain.factories ? [...chain.factories] : chain.factory,
      abi: roundFactoryAbi,
      eventName: 'RoundOpened',
      fromBlock: chain.fromBlock,
      strict: true,
    } as const)
    return Promise.all(opened.map(async ({ args }) => summarize(await readRound(chain, args.round))))
  })
