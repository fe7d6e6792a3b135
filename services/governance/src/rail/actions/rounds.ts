/** The calls by which a rail opens, funds and reviews a round. */

import { readResults, requireNoLockRisk } from '@nexus/actions/lock-risk'
import { MAX_POSTED_PROJECTS, readPosting } from '@nexus/actions/posting'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listGenerations, listMatchPosts } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { durationText } from '@nexus/kit/time'
import { type Address, encodeFunctionData, getAddress, type Hex, isAddressEqual, parseAbi, zeroHash } from 'viem'
import type { Call } from '../../call.ts'
import type { Rail } from '../../contracts.ts'
import { type GovernedNetwork, railsOf } from '../../contracts.ts'
import type { ActionOf } from './action.ts'
import { readDecisionSeconds, requireBudget, requireTime } from './limits.ts'

/** @throws NexusError `no-rounds` */
function roundFactoryOf({ funding }: Manifest) {
  if (funding) return { address: funding.factory, abi: roundFactoryAbi } as const
  throw inputError('no-rounds', 'this chain has no funding rounds: the manifest does not list their factory')
}

/** The factory, of any generation, that opened a round. */
async function findFactory({ client, manifest }: GovernedNetwork, round: Address) {
  for (const factory of manifest.funding ? listGenerations(manifest).map(roundFactoryOf) : [])
    if (await client.readContract({ ...factory, functionName: 'isRound', args: [round] })) return factory
  return undefined
}

export const isRound = async (network: GovernedNetwork, address: Address): Promise<boolean> =>
  (await findFactory(network, address)) !== undefined

/** A register of residents gives credits in the rounds of the factory with which it was made. */
async function chooseFactory({ client, manifest }: GovernedNetwork, gate: Address): Promise<Address> {
  const newest = roundFactoryOf(manifest).address
  if (!manifest.earlier) return newest
  const abi = parseAbi(['function rounds() view returns (address)'])
  const bound = await unlessRefused(() => client.readContract({ address: gate, abi, functionName: 'rounds' }))
  return 'value' in bound && manifest.earlier.some(one => one.funding?.factory === bound.value) ? bound.value : newest
}

/** @throws NexusError `no-such-round` */
export async function readRoundTerms(network: GovernedNetwork, round: Address) {
  const factory = await findFactory(network, round)
  if (!factory) throw inputError('no-such-round', `there is no round at ${round}`, { round })
  return network.client.readContract({ ...factory, functionName: 'termsOf', args: [round] })
}

/** @throws NexusError `bad-terms`, `overlong-round`, `unknown-results`, and those of `requireBudget` and `requireTime` */
export async function planRound(
  network: GovernedNetwork,
  rail: Rail,
  { terms, assets }: ActionOf<'openRound'>,
): Promise<Call[]> {
  const { client, manifest } = network
  requireNoLockRisk(await readResults(client, terms.results, listMatchPosts(manifest)))
  if (assets !== 0n) await requireBudget(network, rail, assets, terms.asset)
  await requireTime(network, rail, terms.applyUntil, 'applications end (applyUntil)')
  if ([rail.treasury, rail.governor, rail.membership].some(one => isAddressEqual(one, terms.reviewer)))
    throw inputError('bad-terms', `reviewer: that contract could never review. For the members, name ${rail.timelock}`)
  const { usual } = await readDecisionSeconds(network, rail)
  if (isAddressEqual(terms.reviewer, rail.timelock) && terms.contributeFrom - terms.applyUntil <= usual)
    throw inputError(
      'bad-terms',
      `the members review the projects, and a vote takes ${durationText(usual)}: put contributeFrom more than that after applyUntil`,
    )
  const args = [await chooseFactory(network, terms.gate), railsOf(manifest).factory, rail.id, terms, assets] as const
  return [
    {
      to: rail.treasury,
      value: 0n,
      data: encodeFunctionData({ abi: railTreasuryAbi, functionName: 'openRound', args }),
    },
  ]
}

/** @throws NexusError `no-such-round`, `overlong-round`, `unknown-results`, and those of `requireBudget` and `requireTime` */
export async function planRoundFunding(
  network: GovernedNetwork,
  rail: Rail,
  { round, assets }: ActionOf<'fundRound'>,
): Promise<Call[]> {
  const terms = await readRoundTerms(network, round)
  requireNoLockRisk(await readResults(network.client, terms.results, listMatchPosts(network.manifest)))
  await requireBudget(network, rail, assets, terms.asset)
  await requireTime(network, rail, terms.reviewUntil, 'the matching pool closes')
  const data = encodeFunctionData({ abi: railTreasuryAbi, functionName: 'fundRound', args: [round, assets] })
  return [{ to: rail.treasury, value: 0n, data }]
}

async function readReviewedTerms(network: GovernedNetwork, rail: Rail, round: Address) {
  const terms = await readRoundTerms(network, round)
  if (isAddressEqual(terms.reviewer, rail.timelock)) return terms
  throw inputError('not-reviewer', `the reviewer of round ${round} is ${terms.reviewer}, not the rail`, { round })
}

/** The proposal names each dossier by its hash, so that none can be swapped. @throws NexusError `usage`, `not-reviewer`, `not-applied`, `too-late`, `too-many-projects` */
export async function planReview(
  network: GovernedNetwork,
  rail: Rail,
  action: ActionOf<'review'>,
  reasonHash: Hex,
): Promise<Call[]> {
  const { round, accept, reject } = action
  const applicants = [...accept, ...reject].map(one => getAddress(one))
  if (applicants.length === 0) throw inputError('usage', 'name at least one applicant to accept or reject')
  const twice = applicants.find((one, n) => applicants.indexOf(one) < n)
  if (twice) throw inputError('usage', `the applicant ${twice} is named twice`)
  const { contributeFrom, results } = await readReviewedTerms(network, rail, round)
  await requireTime(network, rail, contributeFrom, 'the review of applications ends')
  const contract = { address: round, abi: quadraticRoundAbi } as const
  if (await readPosting(network.client, results)) {
    const room =
      MAX_POSTED_PROJECTS - Number(await network.client.readContract({ ...contract, functionName: 'projectCount' }))
    if (accept.length > Math.max(room, 0))
      throw inputError(
        'too-many-projects',
        `a COCM round can have ${MAX_POSTED_PROJECTS} projects, because one transaction posts all matches: accept at most ${Math.max(room, 0)} more`,
        { round },
      )
  }
  const read = new Map(
    Object.entries(action.dossiers ?? {}).map(([one, hash]) => [getAddress(one), hash.toLowerCase()]),
  )
  return Promise.all(
    applicants.map(async (applicant, n) => {
      const dossierHash = await network.client.readContract({
        ...contract,
        functionName: 'dossierOf',
        args: [applicant],
      })
      if (dossierHash === zeroHash)
        throw inputError('not-applied', `${applicant} has no open application in round ${round}`, { applicant })
      if (action.dossiers && read.get(applicant) !== dossierHash)
        throw inputError('not-applied', `${applicant} has replaced the application: read the new one`, { applicant })
      const args = [applicant, dossierHash, n < accept.length, reasonHash] as const
      return { to: round, value: 0n, data: encodeFunctionData({ ...contract, functionName: 'review', args }) }
    }),
  )
}

/** @throws NexusError `usage`, `not-reviewer`, `too-late` */
export async function planRelease(
  network: GovernedNetwork,
  rail: Rail,
  action: ActionOf<'release' | 'releaseMany'>,
  reasonHash: Hex,
): Promise<Call[]> {
  const { round } = action
  const projectIds = action.kind === 'release' ? [action.projectId] : action.projectIds
  if (projectIds.length === 0) throw inputError('usage', 'name at least one project')
  const twice = projectIds.find((one, n) => projectIds.indexOf(one) < n)
  if (twice !== undefined)
    throw inputError('usage', `project ${twice} is named twice, which would release two milestones`)
  const { payoutUntil } = await readReviewedTerms(network, rail, round)
  await requireTime(network, rail, payoutUntil, 'all milestones are released anyway')
  return projectIds.map(projectId => ({
    to: round,
    value: 0n,
    data: encodeFunctionData({ abi: quadraticRoundAbi, functionName: 'release', args: [projectId, reasonHash] }),
  }))
}
