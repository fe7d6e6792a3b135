/** The charter of a rail: its own text, and the clauses of standards/clauses.md. */
import { amountText } from '@nexus/actions/asset'
import { readDocument } from '@nexus/actions/documents'
import { leavesOut, type System } from '@nexus/chain/systems'
import { type RailParameter, railParameters } from '@nexus/evidence/packs/clause-rules'
import { describeWording, type ParameterValue, type WordingDescription } from '@nexus/evidence/wording/describe'
import { zeroAddress } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import type { RailView } from './read.ts'

/** A common clause is shown once the network has its system. The published text has it from the start, so growth changes no charter. */
const systemOfRule: Partial<Record<string, System>> = {
  [railParameters['rail.premiumFeeBps']]: 'covers',
  [railParameters['rail.minLevel']]: 'oracle',
}

/** The values are today's: a vote that changes a setting changes what the charter says. */
export async function readCharter(
  network: GovernedNetwork,
  { page, settings, budget, budgetBypasses = [] }: Pick<RailView, 'page' | 'settings' | 'budget'> & Partial<RailView>,
): Promise<WordingDescription> {
  const feeBps = page.fees.find(({ kind }) => kind === 'premium')?.bps ?? 0
  const hasGuardian = settings.guardian !== zeroAddress
  const parameters: Record<string, ParameterValue[]> = {
    'rail.votingPeriodSeconds': [{ kind: 'seconds', value: settings.votingPeriodSeconds }],
    'rail.quorumPercent': [{ kind: 'ppm', value: settings.quorumPercent * 10_000 }],
    'rail.timelockDelaySeconds': [{ kind: 'seconds', value: settings.timelockDelaySeconds }],
    'rail.guardian': hasGuardian ? [{ kind: 'text', value: settings.guardian }] : [],
    'rail.budget': budget ? [{ kind: 'text', value: amountText(budget.assets, budget.asset) }] : [],
    'rail.premiumFeeBps': [{ kind: 'ppm', value: feeBps * 100 }],
    'rail.minLevel': [{ kind: 'text', value: `${page.leastLevel}` }],
  } satisfies Record<RailParameter, ParameterValue[]>
  const charter = describeWording('charter', page.charterHash, await readDocument(network, page.charterHash), {
    conditions: { 'has-budget': budget !== null, 'has-guardian': hasGuardian },
    values: name => parameters[name] ?? [],
  })
  const applicable = charter.clauses.filter(
    ({ isCommon, function: rule }) => !(isCommon && leavesOut(network.manifest, systemOfRule[rule])),
  )
  if (budgetBypasses.length === 0) return { ...charter, clauses: applicable }
  const bypassedBy = budgetBypasses.map(name => `RailTreasury.${name}`)
  const clauses = applicable.map(clause => {
    const isOfBudget =
      clause.function === railParameters['rail.budget'] || clause.parameters.some(({ name }) => name === 'rail.budget')
    return isOfBudget ? { ...clause, bypassedBy } : clause
  })
  return { ...charter, clauses }
}
