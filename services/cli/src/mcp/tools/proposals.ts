import type { CallEffects } from '@nexus/governance/effects/effect'
import type { DecisionDescription } from '@nexus/governance/nvm/describe'
import { type RailProposalDescription, readProposalDescription } from '@nexus/governance/rail/describe'
import { createdProposals } from '@nexus/governance/rail/list'
import { findRail } from '@nexus/governance/rail/read'
import { readEach } from '@nexus/governance/read-each'
import { inputError } from '@nexus/kit/errors'
import { getDecision } from '@nexus/lib/actions/get-decision'
import { getDecisions } from '@nexus/lib/actions/get-decisions'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { type Hex, toHex } from 'viem'
import { z } from 'zod'
import type { CommandNetwork } from '../../shared/network.ts'
import { othersWords } from '../others-words.ts'
import { type Own, own } from '../own-words.ts'
import { nextPage, pageOfLists, skipInput, UNREADABLE } from '../page.ts'
import { tool } from '../tool.ts'
import {
  changeLines,
  cut,
  decisionWaitsFor,
  effectLines,
  formatUtcSeconds,
  markAll,
  missingAssessmentText,
  proposalWaitsFor,
  ruleText,
} from '../wording.ts'

const MAX_LISTED = 20
const MAX_LINES = 60
const MAX_REPEATED_WARNINGS = 5
const MIN_LINE = 500
const SHOWN_CHARACTERS = 8_000
const MAX_LISTED_LINES = 12
const MAX_LISTED_LINE = 400
const LISTED_CHARACTERS = 12_000

const railOption = z.string().optional().describe('Number of a rail (a local DAO); without it, decisions of the seats')

export const listProposals = tool({
  name: 'list_proposals',
  title: 'List proposals',
  description:
    'Lists proposals, the newest first, with their calls, their state and what each waits for: decisions of the seats, or proposals of a rail, a local DAO.',
  input: z.object({ rail: railOption, skip: skipInput('of the newest') }),
  answer: ({ rail, skip = 0 }, world) =>
    world.onChain(async network =>
      rail === undefined ? listDecisions(network, skip) : listOfRail(network, rail, skip),
    ),
})

const unreadableAnswer = (id: Hex) => ({ id, problem: UNREADABLE })

/** Those that cannot be read come first, so that nobody overlooks them. */
async function listDecisions(network: CommandNetwork, skip: number) {
  const { decisions, unreadable } = await getDecisions(network.client, { manifest: network.manifest })
  const all = [...unreadable, ...decisions.toReversed()]
  const page = all.slice(skip, skip + MAX_LISTED)
  const read = page.filter(one => typeof one !== 'string')
  const calls = await listedCalls(network, read)
  const proposals = [
    ...page.filter(one => typeof one === 'string').map(unreadableAnswer),
    ...read.map((one, n) => ({
      id: one.decisionId,
      state: one.state,
      class: one.class,
      waitsFor: decisionWaitsFor(one),
      ...calls[n],
    })),
  ]
  return { total: all.length, proposals, ...nextPage(skip + page.length, all.length) }
}

async function listOfRail(network: CommandNetwork, reference: string, skip: number) {
  const rail = await findRail(network, reference)
  const all = await createdProposals(network, rail)
  const page = all.toReversed().slice(skip, skip + MAX_LISTED)
  const { read, unread } = await readEach(page, one => readProposalDescription(network, rail, one))
  const calls = await listedCalls(network, read)
  const proposals = [
    ...unread.map(({ proposalId }) => unreadableAnswer(toHex(proposalId))),
    ...read.map((one, n) => ({
      id: toHex(one.proposalId),
      state: one.state,
      waitsFor: proposalWaitsFor(one),
      ...calls[n],
    })),
  ]
  return { total: all.length, proposals, ...nextPage(skip + page.length, all.length) }
}

/** `changes` is the first of `calls`. The lines share a budget, so that long calls cannot make the list too long to answer. */
async function listedCalls(network: CommandNetwork, proposals: readonly Described[]) {
  const all = await Promise.all(proposals.map(({ calls }) => changeLines(network, calls)))
  const count = all.reduce((sum, lines) => sum + Math.min(lines.length, MAX_LISTED_LINES), 0)
  const length = Math.min(MAX_LISTED_LINE, Math.floor(LISTED_CHARACTERS / (count + all.length)))
  const warningCounts = proposals.map(({ effects }) => effectLines(effects).warnings.length)
  return all.map((lines, n) => {
    const calls = limited(lines, MAX_LISTED_LINES, length)
    const count = warningCounts[n]
    return {
      changes: calls[0],
      calls,
      ...(lines.length > MAX_LISTED_LINES && { note: own`show_proposal has all lines` }),
      ...(count ? { warning: own`show_proposal has warnings about it: ${count}` } : {}),
    }
  })
}

export const showProposal = tool({
  name: 'show_proposal',
  title: 'Show a proposal',
  description:
    'Says what one proposal changes if it passes, from its calls and a simulation of them, and not from what its author says: tell the user all "warnings". Also says who still has to agree, and the evidence that it cites.',
  input: z.object({
    id: z.string().describe('ID of the proposal, from list_proposals'),
    rail: railOption,
    skip: skipInput('lines'),
  }),
  answer: ({ id, rail, skip = 0 }, world) =>
    world.onChain(async network => {
      const { client, manifest } = network
      if (!/^0x[0-9a-fA-F]{1,64}$/.test(id))
        throw inputError(
          'bad-proposal-id',
          `invalid proposal ID "${id}": expected 0x and hex digits, see list_proposals`,
        )
      if (rail !== undefined)
        return railAnswer(network, await getRailProposal(client, { manifest, rail, proposalId: BigInt(id) }), skip)
      return decisionAnswer(
        network,
        await getDecision(client, { manifest, decisionId: toHex(BigInt(id), { size: 32 }) }),
        skip,
      )
    }),
})

async function decisionAnswer(network: CommandNetwork, decision: DecisionDescription, skip: number) {
  const { rationale, rationaleUrl, assessment } = decision.untrusted
  return {
    id: decision.decisionId,
    state: decision.state,
    class: decision.class,
    ...(await effects(network, decision, skip)),
    requires: ruleText(decision.rule),
    votes: markAll(Object.fromEntries(Object.entries(decision.tally).map(([choice, seats]) => [choice, seats.length]))),
    waitsFor: decisionWaitsFor(decision),
    ends: formatUtcSeconds(decision.expiresAt),
    cites: decision.cited,
    ...(assessment && { assessment: { url: othersWords(assessment.url), hash: assessment.hash } }),
    ...(decision.isAssessmentMissing && { warning: missingAssessmentText }),
    ...(rationale && { reason: othersWords(rationale) }),
    ...(rationaleUrl && { reasonAt: othersWords(rationaleUrl) }),
  }
}

const railAnswer = async (network: CommandNetwork, proposal: RailProposalDescription, skip: number) => ({
  id: toHex(proposal.proposalId),
  state: proposal.state,
  decidedBy: proposal.track,
  ...(await effects(network, proposal, skip)),
  votes: proposal.votes,
  waitsFor: proposalWaitsFor(proposal),
  ends: formatUtcSeconds(proposal.votingEndsAt),
  cites: proposal.cited,
  description: othersWords(proposal.untrusted.rationale),
})

type Described = DecisionDescription | RailProposalDescription

/** Every line is on some page. Later pages repeat the first warnings. */
async function effects(network: CommandNetwork, described: Described, skip: number) {
  const { simulation, constitution } = described.effects
  const { warnings, changes } = effectLines(described.effects)
  const whole = (lines: readonly Own[]) => lines.map(line => cut(line, SHOWN_CHARACTERS))
  const lists = {
    warnings: whole(warnings),
    changes: whole(await changeLines(network, described.calls)),
    effects: whole(changes),
    texts: described.untrusted.callTexts.map(othersWords),
  }
  const page = pageOfLists(lists, skip)
  const repeated = limited(warnings.slice(0, skip), MAX_REPEATED_WARNINGS, MIN_LINE)
  return { ...page, warnings: [...repeated, ...page.warnings], simulation, constitution }
}

export function effectsAnswer(found: CallEffects) {
  const { warnings, changes } = effectLines(found)
  const { simulation, constitution } = found
  return { simulation, constitution, warnings: limited(warnings), effects: limited(changes) }
}

function limited(
  lines: readonly Own[],
  maxLines = MAX_LINES,
  length = Math.max(MIN_LINE, SHOWN_CHARACTERS / lines.length),
): Own[] {
  const more = lines.length - maxLines
  return [
    ...lines.slice(0, maxLines).map(line => cut(line, length)),
    ...(more > 0 ? [own`and ${more} more lines`] : []),
  ]
}
