/** A seat proposes a table of payments from the Safe, and carries it out once the other seats have voted. */
import { readSafeTables } from '@nexus/governance/treasury/safe'
import type { Hex } from 'viem'
import { passDecision, readDecision, readDecisionState } from '../act.ts'
import type { MoveDeps } from '../pass-season.ts'
import type { Job } from './job.ts'
import { concludeVotes } from './season-tasks.ts'

async function letSeatsVote(deps: MoveDeps, id: Hex): Promise<void> {
  await passDecision(deps, id, 'The groups have earned it')
  await concludeVotes(deps)
  await deps.clock.moveTo((await readDecision(deps, id)).readyAt)
}

export const payTable: Job = {
  async read(deps) {
    const id = (await readSafeTables(deps)).at(-1)?.id as Hex | undefined // a Safe's table has its decision's ID
    const state = id && (await readDecisionState(deps, id))
    const at = { role: 'seat', page: `#/decision/${id}` } as const
    if (state === 'executed') return { ...at, step: 'paid', isDone: true }
    if (state === 'ready') return { ...at, step: 'execute' }
    if (id && (state === 'open' || state === 'passed'))
      return { ...at, step: 'vote', proceed: () => letSeatsVote(deps, id) }
    return { role: 'seat', page: '#/decision/new/payTable', step: 'table' }
  },
}
