import type { Hex } from 'viem'
import { accounts } from '../accounts.ts'
import { slug } from '../layout.ts'
import { openShell, type Sent } from '../shell.ts'
import { type GovernanceDeps, must } from './deps.ts'

/** What `nexus rail show --proposal` prints. */
export interface ShownProposal {
  state: string
  operationId: Hex
  snapshot: number
  eta: number
  votes: { for: string; against: string }
}

export interface Motion {
  governor: Hex
  description: string
  /** In the form of `nexus rail propose --calls`. */
  calls: readonly object[]
  cite: readonly Hex[]
  beforeVotes?(): Promise<unknown>
}

/** A member of the rail proposes calls. One of the four members votes against them and three for them, which ends the vote. */
export async function winVote(deps: GovernanceDeps, { governor: rail, description, calls, cite, beforeVotes }: Motion) {
  const shell = openShell(deps)
  const [proposer, second, third, opponent] = accounts.holders
  const name = `proposals/${slug(description)}`
  const { effects } = await shell.send<Sent<{ proposalId: string }>>(proposer, 'rail propose', {
    rail,
    calls: shell.write(`${name}-calls.json`, calls),
    description,
    out: shell.relative(deps.layout.files(`${name}.json`)),
    ...(cite.length > 0 && { cite }),
  })
  const id = effects.proposalId
  const show = () => shell.run<ShownProposal>('rail show', { rail, proposal: id })
  await deps.clock.moveTo((await show()).snapshot + 1)
  await beforeVotes?.()
  await shell.send(opponent, `rail vote ${id} against`, { rail })
  for (const member of [proposer, second, third]) await shell.send(member, `rail vote ${id} for`, { rail })
  const { state } = await show()
  // The keeper may have queued it already.
  must(state === 'succeeded' || state === 'queued', 'a proposal did not succeed with three quarters for it', { state })
  return { id, proposer, show }
}
