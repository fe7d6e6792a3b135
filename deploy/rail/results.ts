/** The pool from which a rail pays for what meters measure. */
import { planOpening } from '@nexus/cover/onchain/pools/open'
import { type PoolDefinition, parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { type Commitment, readCommitments, toAssets } from '@nexus/cover/plan/results/commit'
import { createResultsPool } from '@nexus/cover/plan/results/pool'
import type { ResultsPlan } from '@nexus/cover/plan/results/read'
import { checkSites, type SiteState } from '@nexus/cover/plan/results/sites'
import { budgetOf } from '@nexus/cover/plan/results/words'
import { compileResults } from '@nexus/cover/playbooks/results'
import { createFeedCatalogue } from '@nexus/cover/terms/complete-feed'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import type { PoolSettings } from '@nexus/governance/rail/file/schema'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import { lastDayBefore } from './days.ts'
import { badRail } from './input.ts'
import type { RailState } from './state.ts'

/** The manager has so long to commit the budget before the first period. */
const COMMIT_SECONDS = 14 * DAY

/** @throws NexusError `bad-terms` */
export function readResults({ book, file, fileName, year, asset }: RailState, name: string, settings: PoolSettings) {
  const unused = Object.keys(settings).find(field => !['manager', 'salesFrom'].includes(field))
  if (unused) throw badRail(fileName, `pools.${name}.${unused} has no effect on a payment for results: remove it`)
  const results = compileResults(book, name, { railName: file.name, year })
  const { token, periods } = results.plan
  if (token !== asset.symbol)
    throw badRail(
      fileName,
      `playbooks.${name}.pays is in ${token}: write it in ${asset.symbol}, the token of the budget`,
    )
  const salesEndAt = Math.min(...periods.map(({ from }) => from))
  return {
    results,
    capitalAssets: toAssets(budgetOf(results.plan).maxMicros, asset),
    startsAt: settings.salesFrom ? lastDayBefore(salesEndAt, settings.salesFrom) : salesEndAt - COMMIT_SECONDS,
    salesEndAt,
    seasonEndsAt: Math.max(...periods.map(({ to }) => to)),
  }
}
export type RailResults = ReturnType<typeof compileResults>

export const readPromised = ({ network, asset, once }: RailState, poolId: Hex): Promise<Commitment[]> =>
  once(`commitments ${poolId}`, () => readCommitments(network, poolId, asset))

export const readSites = ({ network, once }: RailState, plan: ResultsPlan): Promise<SiteState[]> =>
  once(`sites ${plan.name}`, () => checkSites(network, plan))

/** It is not rehearsed, because a new meter has no past. @throws NexusError `bad-sites`, and those of `planOpening` */
export async function prepareResultsPool(
  state: RailState,
  plan: ResultsPlan,
  { manager, startsAt, shares }: Pick<PoolDefinition, 'shares'> & { manager: Address; startsAt: number },
) {
  const { network, catalogue, asset } = state
  const refusals = (await readSites(state, plan)).flatMap(({ name, refusal }) => (refusal ? `${name}: ${refusal}` : []))
  if (refusals.length > 0) throw inputError('bad-sites', refusals.join('; '), { refusals })
  const own = createResultsPool(plan, catalogue, { funder: manager, register: registerOf(network).address })
  const written = { ...own, asset: asset.address, startsAt, shares }
  const parsed = await parsePool(network, written, { catalogue: createFeedCatalogue(catalogue) })
  // Operators learn of the receivers from this apply. The commitment checks that they read them.
  const { poolId, calls } = await planOpening(network, parsed, { allowUnmeasured: true })
  return { written, poolId, calls }
}
