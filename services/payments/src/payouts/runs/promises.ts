import { findOrigin } from '@nexus/cover/runs/check'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Hex } from 'viem'
import type { AccountClaims } from '../../policies/local-currency/claims.ts'
import { listOfferRates } from '../../policies/local-currency/offer-rates.ts'
import { findRoundUpAmount } from '../../policies/local-currency/rate-rule.ts'
import { spend } from '../../policies/local-currency/spend.ts'
import type { DraftOrder } from '../../store/batches.ts'
import type { PayoutDeps } from '../deps.ts'
import { hasBlockedSource } from './group-checks.ts'
import type { RunDraft } from './lines.ts'
import { readShares, type Shares } from './shares.ts'

/** Compares a run's local money with what its members are still promised. @returns the problems, by the number of their line */
export async function checkPromises(
  deps: PayoutDeps,
  view: RunsView,
  draft: RunDraft,
  orders: Iterable<DraftOrder>,
): Promise<Map<number, string>> {
  const problems = new Map<number, string>()
  if (await hasBlockedSource(deps.network, view, draft))
    return problems.set(0, "the token now blocks the account of one of the run's groups")
  if (listOfferRates(deps.store).length === 0) return problems
  const roundUpAmount = findRoundUpAmount(deps.store, draft.run.provider)
  let group: { id: Hex; shares: Shares | undefined; left: Map<Hex, AccountClaims> } | undefined
  for (const { line, recipient, order } of orders) {
    if (!line) continue
    if (group?.id !== line.origin) {
      const origin = findOrigin(view, draft, line.origin)?.origin
      group = { id: line.origin, shares: origin && (await readShares(deps, view, draft.run, origin)), left: new Map() }
    }
    const funds = group.left.get(recipient.id) ?? group.shares?.fundsOf(recipient.id)
    if (funds) group.left.set(recipient.id, funds)
    const problem = funds ? spend(funds, order, roundUpAmount) : 'its group is not among the sources'
    if (problem) problems.set(line.number, problem)
  }
  return problems
}
