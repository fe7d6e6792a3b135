/** The settings that an open rail's contracts hold. */

import { isDeepStrictEqual } from 'node:util'
import { amountText } from '@nexus/actions/asset'
import type { Call } from '@nexus/governance/call'
import { encodeCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { PREMIUM_FEE } from '@nexus/governance/rail/budget'
import { type RailView, readContent } from '@nexus/governance/rail/read'
import { MIN_SUPER_QUORUM_PERCENT } from '@nexus/governance/rail/terms'
import { maxSafeThresholdOf } from '@nexus/governance/rail/threshold'
import { durationText } from '@nexus/kit/time'
import { isAddressEqual, slice, zeroAddress } from 'viem'
import { readPath } from '../../apply/overlay.ts'
import { warning } from '../../engine/items.ts'
import type { RailModel } from '../models.ts'
import { BUDGET } from '../schedule.ts'
import { findExecuted } from '../state.ts'
import { callsOf, type RailItem, refusalText } from '../step.ts'
import type { RailWorld } from '../world.ts'
import { checkFileGuardian } from './round.ts'

export const FEE = 'premiumFeePercent'
const SUPER_QUORUM = 'voting.superQuorumPercent'
const GUARDIAN = 'voting.guardian'
const THRESHOLD = 'voting.proposalThreshold'

/** Values are as people read them. */
type Setting = [field: string, name: string, present: string, wanted: string, calls: Call[]]

const encoder =
  ({ network }: RailWorld, rail: RailView, contract: string) =>
  (name: string, ...args: unknown[]) =>
    encodeCalls([{ contract, function: name, args }], contractsOf(network.manifest, rail))

const presentFeeBps = ({ page }: RailView) => page.fees.find(({ kind }) => kind === 'premium')?.bps ?? 0
const percent = (value: number) => `${value} %`
const budgetText = (amount: string, seconds: number) =>
  `${amount} ${seconds > 0 ? `every ${durationText(seconds)}` : 'once'}`
const weightsText = (weights: RailView['page']['weights']) =>
  weights.map(one => `${one.field} (${one.bpsByLevel.join(', ')})`).join(' and ') || 'none'
const accountText = (account: string) => (account === zeroAddress ? 'nobody' : account)
/** `durationText` rounds. */
const timeText = (seconds: number) => `${seconds} seconds`

function listSettings(world: RailWorld, rail: RailView): Setting[] {
  const { terms, budget, asset, file } = world
  const { voting, page } = terms
  const { settings: now, page: book } = rail
  const onBook = encoder(world, rail, 'RailBook')
  const onGovernor = encoder(world, rail, 'RailGovernor')
  const onTimelock = encoder(world, rail, 'RailTimelock')
  const setting = <T>(
    field: string,
    name: string,
    show: (value: T) => string,
    present: T,
    wanted: T,
    on: typeof onBook,
    setter: string,
  ): Setting => [field, name, show(present), show(wanted), on(setter, wanted)]
  // In an earlier governor, the rail's own timelock stands for no guardian. A duty asks the members to name it.
  const isStandIn = now.isEarlierGovernor && voting.guardian === zeroAddress && now.guardian !== zeroAddress
  const guardian = isStandIn ? rail.timelock : voting.guardian
  const quorums = [
    setting(
      'voting.quorumPercent',
      'quorum',
      percent,
      now.quorumPercent,
      voting.quorumPercent,
      onGovernor,
      'updateQuorumNumerator',
    ),
    setting(
      SUPER_QUORUM,
      'super quorum',
      percent,
      now.superQuorumPercent,
      voting.superQuorumPercent,
      onGovernor,
      'updateSuperQuorumNumerator',
    ),
  ]
  const times = [
    setting(
      'voting.lateQuorumSeconds',
      'extension after a late quorum',
      timeText,
      now.lateQuorumSeconds,
      voting.lateQuorumExtension,
      onGovernor,
      'setLateQuorumVoteExtension',
    ),
    setting(
      'voting.periodSeconds',
      'voting period',
      timeText,
      now.votingPeriodSeconds,
      voting.votingPeriod,
      onGovernor,
      'setVotingPeriod',
    ),
  ]
  return [
    [
      BUDGET,
      'budget',
      rail.budget?.assets
        ? budgetText(amountText(rail.budget.assets, rail.budget.asset), rail.budget.periodSeconds)
        : 'none',
      budget.assets ? budgetText(amountText(budget.assets, asset), budget.periodSeconds) : 'none',
      encoder(world, rail, 'RailTreasury')('setBudget', budget),
    ],
    [
      FEE,
      'fee on premiums',
      percent(presentFeeBps(rail) / 100),
      percent(file.premiumFeePercent / 100),
      onBook('setFee', PREMIUM_FEE, file.premiumFeePercent),
    ],
    setting('charter', 'charter', String, book.charterHash, page.charterHash, onBook, 'setCharter'),
    setting('leastLevel', 'lowest level of a model', String, book.leastLevel, page.leastLevel, onBook, 'setLeastLevel'),
    setting('weights', 'weights of credentials', weightsText, book.weights, page.weights, onBook, 'setWeights'),
    setting(
      'metadataURI',
      'address of the metadata',
      String,
      now.metadataURI,
      terms.metadataURI,
      onTimelock,
      'setDaoURI',
    ),
    setting(
      'timelockDelaySeconds',
      'delay after a vote',
      timeText,
      now.timelockDelaySeconds,
      Number(terms.timelockDelay),
      onTimelock,
      'updateDelay',
    ),
    setting(
      'voting.delaySeconds',
      'delay before a vote',
      timeText,
      now.votingDelaySeconds,
      voting.votingDelay,
      onGovernor,
      'setVotingDelay',
    ),
    // The first of each pair must never exceed the second, so that one rises first.
    ...(voting.votingPeriod > now.votingPeriodSeconds ? times.toReversed() : times),
    ...(voting.superQuorumPercent > now.superQuorumPercent ? quorums.toReversed() : quorums),
    setting(
      THRESHOLD,
      'votes that a proposer needs',
      String,
      now.configuredProposalThreshold,
      voting.proposalThreshold,
      onGovernor,
      'setProposalThreshold',
    ),
    setting(GUARDIAN, 'guardian', accountText, now.guardian, guardian, onGovernor, 'setProposalGuardian'),
  ]
}

/** The fee after this apply's votes. */
export function plannedFeeBps(world: RailWorld, rail: RailView): number {
  const isKept = findOverruled(world, FEE, encoder(world, rail, 'RailBook')('setFee', PREMIUM_FEE, 0))
  return isKept ? presentFeeBps(rail) : world.file.premiumFeePercent
}

/** The proposal by which the members set a value without the file, unless the file's value was edited since its adoption. */
function findOverruled(world: RailWorld, field: string, calls: readonly Call[]) {
  const { adopted, published } = world
  const [last] = calls.map(({ to, data }) => findExecuted(world, to, slice(data, 0, 4)))
  const place = field.split('.')
  const isEdited = adopted?.json && !isDeepStrictEqual(readPath(adopted.json, place), readPath(published, place))
  return last?.fileHash === null && !isEdited ? last : undefined
}

export function findDisabling(world: RailWorld, { certifiedId }: RailModel) {
  const [call] = world.rail && certifiedId ? encoder(world, world.rail, 'RailBook')('disablePack', certifiedId) : []
  return call && findExecuted(world, call.to, call.data)
}

export async function planRules(world: RailWorld): Promise<RailItem[]> {
  const { rail, terms } = world
  if (!rail) return []
  const fixed = {
    name: terms.name === rail.name,
    votes: isAddressEqual(terms.votes === zeroAddress ? rail.membership : terms.votes, rail.votes),
    voteUnit: terms.page.voteUnit === rail.page.voteUnit,
  }
  const changed = listSettings(world, rail).filter(([, , present, wanted]) => present !== wanted)
  return [
    ...Object.entries(fixed).flatMap(([field, isSame]) =>
      isSame ? [] : warning(`${field} differs from that of rail ${rail.id}, and can never change`),
    ),
    ...(await Promise.all(changed.map(setting => planSetting(world, rail, setting)))),
  ]
}

async function planSetting(
  world: RailWorld,
  rail: RailView,
  [field, name, present, wanted, calls]: Setting,
): Promise<RailItem> {
  const last = findOverruled(world, field, calls)
  if (last)
    return warning(
      `the members set the ${name} to ${present} by proposal ${last.number}, and apply does not undo that: correct ${field}, or propose ${wanted} by a single command`,
    )
  const lowestPercent = Math.min(MIN_SUPER_QUORUM_PERCENT, rail.settings.superQuorumPercent)
  if (field === SUPER_QUORUM && world.terms.voting.superQuorumPercent < lowestPercent)
    return warning(
      `${field} is not proposed: with ${wanted}, those who vote first could pass what the majority rejects. Set it to at least ${MIN_SUPER_QUORUM_PERCENT}`,
    )
  if (field === THRESHOLD && rail.settings.isEarlierGovernor) {
    const max = maxSafeThresholdOf(rail)
    if (world.terms.voting.proposalThreshold > max)
      return warning(
        `${field} is not proposed: with the governor of rail ${rail.id}, a threshold of ${wanted} could lock the treasury. Set it to at most ${max}`,
      )
  }
  try {
    if (field === GUARDIAN && world.round && world.now < world.round.times.payoutUntil) checkFileGuardian(world)
  } catch (error) {
    return warning(`${field} is not proposed: ${refusalText(error)}`)
  }
  const { track } = await readContent(world.network, rail, { calls, description: '' })
  return {
    kind: 'motion',
    key: field,
    text: `change the ${name} from ${present} to ${wanted}`,
    createCalls: async () => calls,
    needsConsent: track !== 'rail alone',
    alone: field === GUARDIAN ? field : undefined,
    isDifference: true,
  }
}

/** No model is disabled: covers of earlier years may still run on it. */
export async function planEnabling(world: RailWorld): Promise<RailItem[]> {
  const { rail, models } = world
  if (!rail) return []
  return models.flatMap((model): RailItem[] => {
    const { key, name, certifiedId } = model
    if (rail.page.packs.some(({ componentId }) => componentId === certifiedId)) return []
    const disabled = findDisabling(world, model)
    if (disabled)
      return [
        warning(
          `the members disabled the model ${name} by proposal ${disabled.number}: only nexus rail enable proposes it again`,
        ),
      ]
    const createCalls = certifiedId && callsOf(world, { kind: 'enable', componentIds: [certifiedId] })
    return [{ kind: 'motion', key, text: `enable the model ${name}`, createCalls, isDifference: true }]
  })
}
