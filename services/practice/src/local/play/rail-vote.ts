/** The rail member's vote. It opens when somebody chooses that role, so that the demo starts no later for it. */
import { accounts } from '../accounts.ts'
import type { ShownProposal } from '../governance/proposal.ts'
import type { Sent } from '../shell.ts'
import { type PlayDeps, updateSeason } from './season.ts'

/** The demo's only rail, or the first of several. */
export const RAIL = '1'
const [proposer, opponent] = accounts.holders

const show = ({ shell }: PlayDeps, proposal: string) =>
  shell.run<ShownProposal & { deadline: number }>('rail show', { rail: RAIL, proposal })

/** One member is for it and one against, so the player's vote decides. Moves the clock by an hour. */
export async function openRailVote(deps: PlayDeps): Promise<void> {
  const { shell, layout, clock } = deps
  const year = new Date((await clock.nowSeconds()) * 1_000).getUTCFullYear()
  const percent = 1 + (year % 3)
  const { effects } = await shell.send<Sent<{ proposalId: string }>>(proposer, `rail fee ${percent}`, {
    rail: RAIL,
    description: `Save for a second rain gauge in ${year + 1}\n\nPools that we endorse give ${percent} % of their premiums to our treasury.`,
    out: shell.relative(layout.files('play', `proposal-${await deps.client.getBlockNumber()}.json`)),
  })
  const { proposalId } = effects
  await updateSeason(layout, { proposalId })
  await clock.moveTo((await show(deps, proposalId)).snapshot + 1)
  await shell.send(proposer, `rail vote ${proposalId} for`, { rail: RAIL, reason: 'One gauge can fail' })
  await shell.send(opponent, `rail vote ${proposalId} against`, { rail: RAIL, reason: 'Covers would cost more' })
}

/** Lets the vote end. Its proposer carries it out if it has won, since it would expire while the season passes. */
export async function concludeRailVote(deps: PlayDeps, proposalId: string): Promise<void> {
  const { shell, clock } = deps
  await clock.moveTo((await show(deps, proposalId)).deadline + 1)
  if ((await show(deps, proposalId)).state === 'succeeded')
    await shell.send(proposer, `rail queue ${proposalId}`, { rail: RAIL })
  const { state, eta } = await show(deps, proposalId)
  if (state !== 'queued') return
  await clock.moveTo(eta)
  await shell.send(proposer, `rail execute ${proposalId}`, { rail: RAIL })
}
