/** Reads as much of a round as a donor needs, from the contract's storage. It takes no events, so its cost does not grow with the chain. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { type Address, zeroHash } from 'viem'
import type { Applicant } from './applicants.ts'
import { type RoundDescription, summarize } from './describe.ts'
import { forecastOf } from './forecast.ts'
import { roundsOn } from './network.ts'
import { type ProjectOnChain, phases, type RoundOnChain, readProject } from './round.ts'
import { readRoundTokens } from './tokens.ts'

/** The block, phase and size of a round, in one round trip. */
export async function readRoundHead({ client }: Readable, address: Address) {
  const round = { address, abi: quadraticRoundAbi } as const
  const [block, phase, count] = await Promise.all([
    client.getBlock(),
    client.readContract({ ...round, functionName: 'phase' }),
    client.readContract({ ...round, functionName: 'projectCount' }),
  ])
  return { address, block, phase: phases[phase], projectCount: Number(count) }
}

/** Who is paid, and whether a project takes part, is in storage. Only its dossier comes from `known`, which may be old. */
function listProjects(stored: readonly Awaited<ReturnType<typeof readProject>>[], known: readonly Applicant[]) {
  const byProject = new Map(known.map(one => [one.projectId, one]))
  return stored.map(one => {
    const { projectId, recipient, heldUntil, released, forfeited } = one
    const { applicant = recipient, dossierHash = zeroHash, uri = '', earlier = [] } = byProject.get(projectId) ?? {}
    const project: ProjectOnChain = { ...one, hasLeft: false, newRecipient: null, dossierHash, uri }
    const application: Applicant = {
      applicant,
      dossierHash,
      uri,
      status: one.status === 'accepted' ? 'accepted' : 'removed',
      projectId,
      recipient,
      proposed: null,
      heldUntil,
      released,
      isForfeited: forfeited,
      earlier,
      steps: [],
    }
    return { project, application }
  })
}

/**
 * Describes a round that takes donations. The terms, the pool and each project's totals are right. The single donations, the open
 * applications and the matches are unknown and left empty: **a caller must not show them.**
 * @param known the applicants of any earlier block. A project that they lack has no dossier
 */
export const describeWithoutHistory = (
  network: Readable,
  { address, block, projectCount }: Awaited<ReturnType<typeof readRoundHead>>,
  known: readonly Applicant[],
): Promise<{ description: RoundDescription; applicants: Applicant[] }> =>
  withChainErrors(async () => {
    const at = { address, abi: quadraticRoundAbi, blockNumber: block.number } as const
    const [{ address: round, terms, tokens }, poolAssets, stored] = await Promise.all([
      readRoundTokens(network, address),
      network.client.readContract({ ...at, functionName: 'poolAssets' }),
      Promise.all(Array.from({ length: projectCount }, (_, id) => readProject(roundsOn(network), at, id))),
    ])
    const listed = listProjects(stored, known)
    const state: RoundOnChain = {
      address: round,
      terms,
      atBlock: block.number,
      timestamp: Number(block.timestamp),
      phase: 'contribution',
      status: 'open',
      poolAssets,
      applications: [],
      projects: listed.map(({ project }) => project),
      given: [],
      removed: [],
      hasLapsed: false,
      resultRoot: zeroHash,
      leftoverAssets: 0n,
      unmatchedAssets: 0n,
    }
    const description: RoundDescription = {
      ...summarize(state),
      tokens,
      projects: [],
      isMatchFinal: false,
      leftoverAssets: 0n,
      differences: [],
      isPostRight: null,
      state,
      forecast: forecastOf(state, []),
    }
    return { description, applicants: listed.map(({ application }) => application) }
  })
