import { describeRound, listRounds, type ProjectDescription, type RoundSummary } from '@nexus/funding/chain/describe'
import { z } from 'zod'
import type { Network } from '../../shared/network.ts'
import { parseAddress } from '../../shared/suite.ts'
import { othersName } from '../others-words.ts'
import { own } from '../own-words.ts'
import { nextPage, readPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, formatUtcSeconds, type OwnAsset, readOwnAsset } from '../wording.ts'

const MAX_ROUNDS = 20
const MAX_PROJECTS = 25
const MAX_URI = 300

export const showRounds = tool({
  name: 'show_rounds',
  title: 'Show funding rounds',
  description:
    'Without an address, lists quadratic funding rounds, the newest first. With one, says what each project of that round got: its donations, its match from the pool, and both together. Until "isMatchFinal", the match is a forecast.',
  input: z.object({
    round: z.string().optional().describe('Address of a round, as this tool lists them'),
    skip: skipInput('rounds or projects'),
  }),
  answer: ({ round, skip }, world) =>
    world.onChain(async network => (round === undefined ? allRounds(network, skip) : oneRound(network, round, skip))),
})

const summaryAnswer = (round: RoundSummary, asset: OwnAsset) => ({
  round: round.address,
  about: othersName(round.untrusted.metadataURI.slice(0, MAX_URI)),
  phase: round.phase,
  phaseEnds: round.phaseEndsAt === null ? null : formatUtcSeconds(round.phaseEndsAt),
  hasLapsed: round.hasLapsed,
  matchingPool: amountText(round.poolAssets, asset),
  projectCount: round.projectCount,
})

async function allRounds(network: Network, skip: number) {
  const all = (await listRounds(network)).toReversed()
  const rounds = await readPage(
    all.slice(skip, skip + MAX_ROUNDS),
    ({ address }) => ({ round: address }),
    async round => summaryAnswer(round, await readOwnAsset(network, round.asset)),
  )
  return { total: all.length, rounds, ...nextPage(skip + rounds.length, all.length) }
}

async function oneRound(network: Network, address: string, skip: number) {
  const round = await describeRound(network, parseAddress(address))
  const asset = await readOwnAsset(network, round.asset)
  const projects = await readPage(
    round.projects.slice(skip, skip + MAX_PROJECTS),
    ({ projectId }) => ({ project: projectId }),
    async project => projectAnswer(project, asset),
  )
  return {
    ...summaryAnswer(round, asset),
    isMatchFinal: round.isMatchFinal,
    ...(round.differences.length > 0 && {
      warning: own`the contract's totals differ from its events: nexus round show ${round.address}`,
    }),
    projects,
    ...nextPage(skip + projects.length, round.projects.length),
  }
}

const projectAnswer = (project: ProjectDescription, asset: OwnAsset) => ({
  project: project.projectId,
  about: othersName(project.untrusted.uri.slice(0, MAX_URI)),
  recipient: project.recipient,
  status: project.status,
  donors: project.donorCount,
  donated: amountText(project.donatedAssets, asset),
  matched: amountText(project.matchedAssets, asset),
  total: amountText(project.donatedAssets + project.matchedAssets, asset),
})
