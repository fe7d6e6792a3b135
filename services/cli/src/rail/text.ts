import { amountText } from '@nexus/actions/asset'
import { canProposerCancelLate } from '@nexus/actions/earlier-governor'
import type { Call } from '@nexus/governance/class-table'
import type { Named } from '@nexus/governance/contracts'
import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import { isOpenState } from '@nexus/governance/rail/proposal'
import type { RailView, readContent } from '@nexus/governance/rail/read'
import type { Simulation } from '@nexus/governance/rail/simulate'
import { tallyText, thresholdText, votesText } from '@nexus/governance/rail/votes-text'
import type { Balance } from '@nexus/governance/treasury/statement'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { zeroAddress } from 'viem'
import { changeRows, warningRows } from '../nvm/rows.ts'
import { listed, type Row, rows } from '../shared/output.ts'

const counted = (n: number, unit: string) => `${n} ${unit}${n === 1 ? '' : 's'}`

export const span = (seconds: number): string =>
  seconds % 86_400 === 0
    ? counted(seconds / 86_400, 'day')
    : seconds % 3_600 === 0
      ? counted(seconds / 3_600, 'hour')
      : counted(seconds, 'second')

export const contentRows = (
  { calls, track, cited, effectsHash, operationId }: Awaited<ReturnType<typeof readContent>>,
  giver = 'NVM',
): Row[] => [
  ...listed(
    'file',
    calls.flatMap(({ fileChange }) => fileChange?.words ?? []),
  ),
  ...listed(
    'calls',
    calls.flatMap(call => {
      const marked = call.highImpact ? (call.words ? 1 : 0) : undefined // the line that names the function
      return callLines([call]).map((line, n) => (n === marked ? `${line}   [needs the ${giver}]` : line))
    }),
  ),
  ['decided by', track === 'rail alone' ? track : `rail and ${giver}`],
  ...listed(
    'cites',
    cited.map(({ aepId, state }) => `${aepId}, ${state}`),
  ),
  ...(effectsHash ? [['effects hash', effectsHash] as const] : []),
  ['operation ID', operationId],
]

/** The description, with the field names that `--json` has always had. */
export const describedDocument = ({
  proposalId,
  votingStartsAt,
  votingEndsAt,
  readyAt,
  ...proposal
}: RailProposalDescription) => ({
  id: proposalId,
  ...proposal,
  description: proposal.untrusted.description,
  snapshot: votingStartsAt,
  deadline: votingEndsAt,
  eta: readyAt ?? 0,
})

/** Rows for a proposal that replaces the guardian. */
function guardianRows({ state, replacement }: RailProposalDescription): Row[] {
  if (!replacement || !['succeeded', 'queued'].includes(state)) return []
  if (replacement.objected) return [['guardian', 'has objected']]
  const when = state === 'queued' ? 'until this is executed' : 'once this is queued'
  return [['guardian', `${replacement.guardian} can object ${when}, with \`nexus rail object\``]]
}

export function proposalText(view: RailProposalDescription): string {
  return rows(`Proposal ${view.proposalId}: ${view.state}`, [
    ...warningRows(view),
    ['proposer', view.proposer],
    ...listed('description', `"${view.untrusted.rationale.replaceAll('\n', ' / ')}"`.match(/.{1,110}/g) ?? []),
    ...changeRows(view),
    ...contentRows(view, view.consentBy),
    ['votes', tallyText(view.rail, view.votes, view.totalVotes)],
    ['voting', `${formatUtcSeconds(view.votingStartsAt)} to ${formatUtcSeconds(view.votingEndsAt)}`],
    ...(view.track === 'rail and NVM'
      ? [[view.consentBy ?? 'NVM', view.consented ? 'has consented' : 'has not consented'] as const]
      : []),
    ...guardianRows(view),
    // Scripts read `waits` in the JSON, so it names the NVM on every network.
    ...listed(
      'waiting for',
      view.waits.map(text => text.replace('NVM', view.consentBy ?? 'NVM')),
    ),
  ])
}

function budgetRows(budget: RailView['budget'], giver: string): Row[] {
  if (!budget) return [['budget', `none: each payment needs the consent of the ${giver}`]]
  const { asset, assets, periodSeconds, leftAssets, renewsAt, heldAssets } = budget
  const period = periodSeconds === 0 ? 'in all' : `every ${span(periodSeconds)}`
  const until = renewsAt === null ? '' : ` until ${formatUtcSeconds(renewsAt)}`
  return [
    ['holds', amountText(heldAssets, asset)],
    ['budget', `${amountText(assets, asset)} ${period}; ${amountText(leftAssets, asset)} left${until}`],
  ]
}

export function railText(
  { settings, page, members, budget, endorsements, rounds, isEarlierRelease, ...rail }: RailView,
  proposals: readonly RailProposalDescription[],
  giver = 'NVM',
  timelockBalances: readonly Balance[] = [],
): string {
  const parked = timelockBalances
    .filter(({ assets }) => assets > 0n)
    .map(({ assets, asset }) => amountText(assets, asset))
  const symbols = timelockBalances.map(({ asset }) => asset.symbol).join(' or ')
  const held = parked.length > 0 ? `${parked.join(' and ')}, outside the treasury` : `no ${symbols}`
  function feeNote(kind: string, bps: number): string {
    if (isEarlierRelease || kind !== 'premium') return ', without effect'
    return `, from endorsed pools, whose "shares" have ${JSON.stringify({ kind: 'rail', account: rail.treasury, percent: bps / 100 })}`
  }
  const head = rows(`Rail ${rail.id}: ${rail.name}`, [
    ['governor', rail.governor],
    ['timelock', `${rail.timelock}, delay ${span(settings.timelockDelaySeconds)}`],
    ...listed('', symbols ? [`it makes the rail's calls, and holds ${held}`] : []),
    ['membership', rail.membership],
    ['treasury', rail.treasury],
    ...budgetRows(budget, giver),
    ...listed(
      'WARNING',
      rail.budgetBypasses.map(name => `no budget is enforced: the members can call RailTreasury.${name} alone`),
    ),
    ['votes', rail.votes === rail.membership ? 'one member, one vote' : rail.votes],
    ['metadata', settings.metadataURI],
    [
      'voting',
      `starts ${span(settings.votingDelaySeconds)} after the proposal and lasts ${span(settings.votingPeriodSeconds)}; once the quorum is reached, it goes on for at least ${span(settings.lateQuorumSeconds)}`,
    ],
    ['quorum', `${settings.quorumPercent} %; a proposal passes early with ${settings.superQuorumPercent} %`],
    ['to propose', thresholdText(rail, settings.proposalThreshold)],
    ['guardian', settings.guardian === zeroAddress ? 'none' : settings.guardian],
    ...listed(
      'WARNING',
      canProposerCancelLate(settings)
        ? ['a proposer can cancel its proposal even after it has passed: `nexus duties` gives members the remedy']
        : [],
    ),
    ['charter hash', page.charterHash],
    ['pack level', `at least CL${page.leastLevel}`],
    ...listed(
      'fees',
      page.fees.map(({ kind, bps }) => `${kind}: ${bps / 100} %${feeNote(kind, bps)}`),
    ),
    ...listed(
      'packs',
      page.packs.map(({ title, inForce }) => `${title}${inForce ? '' : ', not in force'}`),
    ),
    ...listed(
      'endorses',
      endorsements.map(
        ({ poolId, inForce }) => `${poolId}${inForce ? '' : ', suspended: a model of it is not in force'}`,
      ),
    ),
    ...listed('rounds', rounds),
    ...listed(
      'extra votes',
      page.weights.map(
        ({ field, bpsByLevel }) =>
          `${field}: ${bpsByLevel.map(bps => `${bps / 100} %`).join(', ')} (by competence level)`,
      ),
    ),
    ...listed(
      `without ${giver}`,
      page.alone.map(({ target, selector }) => `${target} ${selector}`),
    ),
    ...listed(
      'members',
      members.map(
        ({ account, votes, admittedAt, delegated, railId }) =>
          `${account}${railId ? ` (rail ${railId})` : ''}: ${votesText(rail, votes)}, member since ${admittedAt}${delegated.length ? `, delegates to ${delegated.length} accounts` : ''}`,
      ),
    ),
  ])
  const older = proposals.filter(({ state }) => !isOpenState(state)).slice(0, -ENDED_IN_FULL)
  const past =
    older.length > 0 ? [['Older proposals (--proposal ID shows one)', ...older.map(endedLine)].join('\n')] : []
  return [head, ...past, ...proposals.filter(one => !older.includes(one)).map(proposalText)].join('\n\n')
}

const ENDED_IN_FULL = 2

const endedLine = ({ proposalId, state, calls, untrusted }: RailProposalDescription): string =>
  printable(
    `  ${proposalId}: ${state}, "${untrusted.rationale.split('\n')[0]?.slice(0, 60)}"${calls[0]?.fileChange ? `: ${calls[0].fileChange.words}` : ''}`,
  )

export const argsText = (args: unknown): string =>
  JSON.stringify(args, (_, v) => (typeof v === 'bigint' ? v.toString() : v)) ?? ''

export function simulationText(
  {
    calls,
    simulation,
    effectsHash,
  }: { calls: readonly DecodedCall[]; simulation: Omit<Simulation, 'refused'>; effectsHash: string },
  nameOf: (address: string) => string,
): string {
  const { at, gasUsed, balances, roles, slots, effects, leftOut } = simulation
  return rows(`Simulated execution at ${formatUtcSeconds(at)}`, [
    ...listed('calls', callLines(calls)),
    ['gas', `${gasUsed}`],
    ...listed(
      'balances',
      balances.map(
        ({ token, account, change }) =>
          `${nameOf(account)}: ${change > 0n ? '+' : ''}${change} ${token === zeroAddress ? 'wei' : nameOf(token)}`,
      ),
    ),
    ...listed(
      'roles',
      roles.map(({ contract, event, args }) => `${nameOf(contract)}: ${event} ${argsText(args)}`),
    ),
    ...listed(
      'storage',
      slots.map(
        ({ target, slot, before, after, exposed, steady }) =>
          `${nameOf(target)} ${slot}: ${before} → ${after}${steady ? '' : ', depends on the time'}${exposed ? '' : ', not readable on chain'}`,
      ),
    ),
    [
      'effects hash',
      `${effectsHash}, covers ${effects.balances.length} balances and ${effects.slots.length} slots${leftOut ? `; ${leftOut} more do not fit` : ''}`,
    ],
  ])
}

/** Names where they are known, addresses where not. */
export const namer = (contracts: readonly Named[]) => (address: string) =>
  contracts.find(one => one.address === address)?.name ?? address

/** As a file of calls has them. */
export const rawCalls = (calls: readonly Call[]) =>
  calls.map(({ to, value, data }) => ({ to, value: `${value}`, data }))
