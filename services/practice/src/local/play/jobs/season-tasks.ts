/** A job moves the clock, so the season's votes and its round can end before the visitor has played them. */
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import { executeIfPassed, readDecisionState } from '../act.ts'
import type { MoveDeps } from '../pass-season.ts'
import type { SeasonRole } from '../protocol.ts'
import { concludeRailVote, isRailVoteOpen } from '../rail-vote.ts'
import { readSeason, updateSeason } from '../season.ts'

/** What has won would expire while a job's weeks pass. */
export async function concludeVotes(deps: MoveDeps): Promise<void> {
  const { decisionId, proposalId } = readSeason(deps.layout)
  if (decisionId) await executeIfPassed(deps, decisionId).catch(deps.report)
  if (proposalId) await concludeRailVote(deps, proposalId).catch(deps.report)
}

export async function markEndedTasks(deps: MoveDeps): Promise<void> {
  const { decisionId, proposalId, round } = readSeason(deps.layout)
  const { terms } = await readRoundTokens(deps, round)
  const endedTasks: SeasonRole[] = []
  if (decisionId && (await readDecisionState(deps, decisionId)) !== 'open') endedTasks.push('seat')
  if (proposalId && !(await isRailVoteOpen(deps, proposalId))) endedTasks.push('member')
  if ((await deps.clock.nowSeconds()) >= terms.contributeUntil) endedTasks.push('resident')
  await updateSeason(deps.layout, { endedTasks })
}
