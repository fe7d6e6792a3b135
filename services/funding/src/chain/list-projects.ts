/** The projects of a round, for a list that names those it cannot read. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Address, zeroAddress } from 'viem'
import { describeProjects, type ProjectDescription } from './describe.ts'
import { forecast } from './forecast.ts'
import { roundsOn } from './network.ts'
import { type ReplaceUnread, readRound } from './round.ts'
import { readRoundTokens } from './tokens.ts'

export type ListedProject = { projectId: number } & ({ project: ProjectDescription } | { error: unknown })

/** No other project's match depends on these fields, and `listProjects` returns none of them. */
const UNREAD = {
  recipient: zeroAddress,
  heldUntil: 0,
  released: 0,
  paid: 0,
  forfeited: false,
  capped: false,
  sqrtSum: 0n,
  contributed: 0n,
  contributors: 0,
} as const

/**
 * Lists the projects, oldest first. A match depends on the donations and the status of all projects.
 * The round's events have both, so the matches stay exact if a project cannot be read.
 */
export async function listProjects(network: Readable, round: Address): Promise<ListedProject[]> {
  const { address } = await readRoundTokens(network, round)
  const errors = new Map<number, unknown>()
  const replaceUnread: ReplaceUnread = ({ projectId, isDisqualified, error }) => {
    errors.set(projectId, error)
    return { ...UNREAD, projectId, status: isDisqualified ? 'disqualified' : 'accepted' }
  }
  const state = await withChainErrors(() => readRound(roundsOn(network), address, undefined, replaceUnread))
  return describeProjects(state, forecast(state)).map(project => {
    const { projectId } = project
    return errors.has(projectId) ? { projectId, error: errors.get(projectId) } : { projectId, project }
  })
}
