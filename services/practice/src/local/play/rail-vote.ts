/** The rail member's vote. After the first season, it opens when somebody chooses that role. */
import type { ShownProposal } from '../governance/proposal.ts'
import { proposer } from './community.ts'
import { moveAndVote, RAIL } from './motion.ts'
import { type PlayDeps, updateSeason } from './season.ts'

const REASONS = ['One gauge can fail', 'Covers would cost more']

const show = ({ shell }: PlayDeps, proposal: string) =>
  shell.run<ShownProposal & { deadline: number }>('rail show', { rail: RAIL, proposal })

/** As many members are for it as against, so the player's vote decides. Moves the clock by an hour. */
export async function openRailVote(deps: PlayDeps): Promise<void> {
  const year = new Date((await deps.clock.nowSeconds()) * 1_000).getUTCFullYear()
  const percent = 1 + (year % 3)
  const { proposalId } = await moveAndVote(deps, {
    action: { kind: 'setFee', bps: percent * 100 },
    description: `Save for a second rain gauge in ${year + 1}\n\nPools that we endorse give ${percent} % of their premiums to our treasury.`,
    ballotOf: voter => [voter % 2 === 0 ? 'for' : 'against', REASONS[voter] ?? ''],
  })
  await updateSeason(deps.layout, { proposalId: `${proposalId}` })
}

export const isRailVoteOpen = async (deps: PlayDeps, proposalId: string): Promise<boolean> =>
  (await show(deps, proposalId)).state === 'active'

/** Lets the vote end. Its proposer carries it out if it has won, since it would expire while the season passes. */
export async function concludeRailVote(deps: PlayDeps, proposalId: string): Promise<void> {
  const { shell, clock } = deps
  await clock.moveTo((await show(deps, proposalId)).deadline + 1)
  if ((await show(deps, proposalId)).state === 'succeeded')
    await shell.send(proposer.account, `rail queue ${proposalId}`, { rail: RAIL })
  const { state, eta } = await show(deps, proposalId)
  if (state !== 'queued') return
  await clock.moveTo(eta)
  await shell.send(proposer.account, `rail execute ${proposalId}`, { rail: RAIL })
}
