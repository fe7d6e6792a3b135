import type { ActionContext, ActionPlan } from '@nexus/actions/action'
import { messageText } from '@nexus/actions/message'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { planReason } from '@nexus/actions/reasons'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { adoptResult, lapseRound } from '@nexus/funding/actions/payouts'
import { roundsOn } from '@nexus/funding/chain/network'
import { readRound } from '@nexus/funding/chain/round'
import { type RoundTokens, readRoundTokens } from '@nexus/funding/chain/tokens'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { type ReasonOptions, reasonTextOf } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'
import type { Deps } from '../shared/write.ts'
import { phaseOf, type RoundView } from './text.ts'

/** Runs reads of a round. Commands report an unknown round as the factory's revert, with exit status 3. */
export const readingRound = <T>(work: () => Promise<T>): Promise<T> =>
  withChainErrors(work).catch(error => {
    throw error instanceof NexusError && error.code === 'no-such-round' ? error.cause : error
  })

export const tokensAt = (network: CommandNetwork, text: string): Promise<RoundTokens> =>
  readingRound(() => readRoundTokens(network, parseAddress(text)))

export async function roundAt(network: CommandNetwork, text: string): Promise<RoundView> {
  const known = await tokensAt(network, text)
  return { ...known, round: await withChainErrors(() => readRound(roundsOn(network), known.address)) }
}

export const onRound = (address: Address, functionName: string, args: readonly unknown[] = []): NamedCall => ({
  contract: 'QuadraticRound',
  address,
  function: functionName,
  args,
})

/** Names a call to a round, its factory or its results, the approval of one of its tokens, or the publication of a reason. */
export function toNamedCall({ address, abi, functionName, args }: PlannedCall): NamedCall {
  if (abi === roundFactoryAbi) return { contract: 'RoundFactory', function: functionName, args }
  if (abi === tellerResultsAbi) return { contract: 'TellerResults', address, function: functionName, args }
  if (functionName === 'publishDocument') return { contract: 'CoverProducts', function: functionName, args }
  return { ...onRound(address, functionName, args), contract: functionName === 'approve' ? 'Asset' : 'QuadraticRound' }
}

export const namedCalls = ({ calls }: ActionPlan): NamedCall[] => calls.map(toNamedCall)

/** `--as-calls` has no key, so the account is only looked up for an action that needs it. */
export const contextOf = (deps: Deps): ActionContext => ({
  chain: deps.network,
  get account() {
    return deps.account.address
  },
})

/** The calls of an action, and with `--publish-reason` the one that publishes its reason. */
export async function withPublication(
  { network }: Deps,
  plan: ActionPlan,
  input: ReasonOptions & { publishReason?: true | undefined },
): Promise<NamedCall[]> {
  if (!input.publishReason) return namedCalls(plan)
  const { calls, warnings } = await planReason(network, await reasonTextOf(input))
  for (const warning of warnings) process.stderr.write(`warning: ${messageText(warning)}\n`)
  return [...plan.calls, ...calls].map(toNamedCall)
}

/** Plans one step of a round. It adds the round and its phase to what the user sees. */
export async function planStep(
  network: CommandNetwork,
  round: Address,
  describe: (view: RoundView) => NamedPlan | Promise<NamedPlan>,
): Promise<NamedPlan> {
  const view = await roundAt(network, round)
  const step = await readingRound(async () => describe(view))
  const { phase, what } = phaseOf(view.round)
  return {
    ...step,
    effects: { round: view.address, ...step.effects },
    rows: [['round', view.address], ['phase', `${phase}: ${what}`], ...step.rows],
  }
}

/** Plans a call that takes no argument. */
export const planPlainStep =
  (functionName: 'voidBallots' | 'adoptResult' | 'lapse', title: string) =>
  ({ round }: { round: Address }, deps: Deps): Promise<NamedPlan> =>
    planStep(deps.network, round, async () => {
      const action = { adoptResult, lapse: lapseRound, voidBallots: null }[functionName]
      const calls = action
        ? namedCalls(await action.prepare(contextOf(deps), { round }))
        : [onRound(round, functionName)]
      return { title, calls, effects: {}, rows: [] }
    })

/** @throws NexusError `bad-project`, `no-such-project` */
export function projectOf({ round }: RoundView, text: string) {
  const projectId = parseProject(text)
  const project = round.projects[projectId]
  if (project) return project
  throw inputError(
    'no-such-project',
    `project ${projectId} does not exist: ${round.projects.length === 0 ? 'the round has no projects yet' : `the round has projects 0 to ${round.projects.length - 1}`}`,
    {
      projectId,
    },
  )
}

/** @throws NexusError `bad-project` */
export function parseProject(text: string): number {
  if (/^\d{1,5}$/.test(text)) return Number(text)
  throw inputError('bad-project', `invalid project "${text}": expected its number, starting at 0`, { text })
}

/** By number or symbol; the asset where nothing is said. @throws NexusError `no-such-token` */
export function tokenNamed({ tokens }: RoundTokens, text = '0'): number {
  const index = /^\d$/.test(text) ? Number(text) : tokens.findIndex(({ symbol }) => symbol === text)
  if (tokens[index]) return index
  throw inputError(
    'no-such-token',
    `the round does not accept "${text}"; use one of: ${tokens.map(({ symbol }) => symbol).join(', ')}`,
    {
      text,
    },
  )
}
