/** How the demo's people act: by the declared actions and commands that everybody has. */

import { type DeclaredAction, planDeclared } from '@nexus/actions/action'
import type { FieldTexts } from '@nexus/actions/fields'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { governanceOf } from '@nexus/governance/contracts'
import { stateNames } from '@nexus/governance/decision'
import type { Hex } from 'viem'
import { type Account, accounts } from '../accounts.ts'
import { players } from './cast.ts'
import type { PlayDeps } from './season.ts'

export async function act(deps: PlayDeps, by: Account, action: DeclaredAction, texts: FieldTexts): Promise<void> {
  const { calls } = await planDeclared({ chain: deps, account: by.address }, action, texts)
  for (const { address, abi, functionName, args } of calls)
    await deps.rpc.send(by, { address, abi, functionName, args })
}

export const readDecision = ({ client, manifest }: PlayDeps, id: Hex) =>
  client.readContract({
    address: governanceOf(manifest).nvm,
    abi: nexusValidationModuleAbi,
    functionName: 'decisionOf',
    args: [id],
  })

export const readDecisionState = async (deps: PlayDeps, id: Hex) => stateNames[(await readDecision(deps, id)).state]

/** The seats that the demo plays vote yes, until the decision has passed. */
export async function passDecision(deps: PlayDeps, decision: Hex, reason: string): Promise<void> {
  for (const [seat, holder] of accounts.seats.entries()) {
    const { quorumAt, yes } = await readDecision(deps, decision)
    if (quorumAt !== 0) return
    if (holder === players.seat || yes & (1 << seat)) continue
    await deps.shell.send(holder, 'nvm vote', { decision, seat, choice: 'yes', reason, 'publish-reason': true })
  }
  if ((await readDecision(deps, decision)).quorumAt === 0)
    throw new Error(`the decision ${decision} needs your vote too: vote on its page, as the seat holder`)
}

/** Lets its delay pass first. */
export async function executeIfPassed(deps: PlayDeps, decision: Hex): Promise<void> {
  const { state, readyAt } = await readDecision(deps, decision)
  if (stateNames[state] !== 'passed' && stateNames[state] !== 'ready') return
  await deps.clock.moveTo(readyAt)
  await deps.shell.send(accounts.city, 'nvm execute', { decision })
}
