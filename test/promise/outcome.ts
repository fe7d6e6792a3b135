/** What a story ends with, and who ends with less than without the extra party. */
import type { Victim } from '@nexus/governance/powers/keys'
import { encode } from './abis.ts'
import { listEvents, type Tape } from './stage.ts'

/** By name: each party's tokens, each executed vote, and each promise of the story that holds. */
export type Outcome = Map<string, { is: Victim[]; assets?: bigint; voteId?: string }>

export interface Loss {
  name: string
  is: Victim[]
  /** Absent for a vote or a promise. */
  assets?: bigint
}

/** Shares are rounded down, so another order of the same calls can move a few base units. */
const ROUNDING_ASSETS = 10n
const EXECUTIONS = [
  { event: 'DecisionExecuted', idName: 'id', kind: 'decision' },
  { event: 'ProposalExecuted', idName: 'proposalId', kind: 'proposal' },
] as const

export async function readOutcome({ chain, manifest, keeper }, tape: Tape): Promise<Outcome> {
  const outcome: Outcome = new Map()
  const parties = Object.entries(tape.parties).filter(([, party]) => !party.isUndeserving)
  const balances = await chain.probe(
    keeper.address,
    parties.map(([, { address }]) => ({
      to: manifest.assets.nxUSD,
      data: encode('TestStablecoin', 'balanceOf', address),
    })),
  )
  for (const [n, [name, { is }]] of parties.entries()) outcome.set(name, { is, assets: BigInt(balances[n].returnData) })
  for (const { event, idName, kind } of EXECUTIONS)
    for (const args of listEvents(chain.logs(), event)) {
      const voteId = `${args[idName]}`
      outcome.set(`${kind} ${voteId.slice(0, 12)}`, { is: [kind], voteId })
    }
  for (const { name, is, holds } of tape.promises) if (await holds()) outcome.set(name, { is })
  return outcome
}

export async function listLosses(tape: Tape, baseline: Outcome, outcome: Outcome, extra?: string): Promise<Loss[]> {
  const losses = []
  for (const [name, { is, assets, voteId }] of baseline) {
    if (name === extra) continue
    if (assets !== undefined) {
      const lost = assets - outcome.get(name).assets
      if (lost > ROUNDING_ASSETS) losses.push({ name, is, assets: lost })
    } else if (!outcome.has(name) && !(await tape.aims.get(voteId)?.())) losses.push({ name, is })
  }
  return losses
}
