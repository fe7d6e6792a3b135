/** Builds the commands of a round's declared actions. Each shows the round and its phase above its own rows. */
import type { ActionPlan, DeclaredAction } from '@nexus/actions/action'
import { type Asset, amountText } from '@nexus/actions/asset'
import type { ActionFields, ActionInput } from '@nexus/actions/fields'
import { hashReason } from '@nexus/actions/reasons'
import type { RoundActionContext } from '@nexus/funding/actions/define'
import type { Address } from 'viem'
import { type DeclaredSpec, declaredCommand, type FieldValues, type Shown } from '../shared/declared.ts'
import type { Definition } from '../shared/define.ts'
import type { Fields, Input } from '../shared/fields.ts'
import { roleOptions } from '../shared/named-calls.ts'
import { publishOption, reasonOptions } from '../shared/reason.ts'
import type { TransactOptions } from '../shared/transact.ts'
import type { Deps } from '../shared/write.ts'
import { parseProject, roundAt, tokensAt } from './chain.ts'
import { roundArgument } from './fields.ts'
import { phaseOf, type RoundView } from './text.ts'

/** The options of a decision that has a reason, and that a Safe, a rail or the seats can take. */
export const decisionOptions = { ...roleOptions, ...reasonOptions, ...publishOption }

export const commandContext = (input: object): Partial<RoundActionContext> => ({
  isCommand: true,
  isReasonPrivate: !('publishReason' in input),
})

export const withRound = (view: RoundView, shown: Shown = {}): Shown => {
  const { phase, what } = phaseOf(view.round)
  return {
    ...shown,
    effects: { round: view.address, ...shown.effects },
    rows: [['round', view.address], ['phase', `${phase}: ${what}`], ...(shown.rows ?? [])],
  }
}

/** Shows the result of a call that returns base units. */
export const showAssets = (label: string, token: Asset) => (assets: unknown) => ({
  effects: { assets },
  rows: [[label, amountText(BigInt(`${assets}`), token)] as const],
})

export const readReviewer = async ({ round }: { round: Address }, { network }: Deps): Promise<Address> =>
  (await tokensAt(network, round)).terms.reviewer

type RoundInput<O extends Fields> = Input<O> & TransactOptions & { round: Address }

interface RoundSpec<F extends ActionFields, P extends ActionPlan, O extends Fields>
  extends Omit<DeclaredSpec<F, P, O, object>, 'read' | 'context' | 'show'> {
  /** Gives values that no input has as they are. */
  read?(input: RoundInput<O>, view: RoundView, deps: Deps): FieldValues<F> | Promise<FieldValues<F>>
  show?(facts: { planned: P; values: ActionInput<F>; input: RoundInput<O>; view: RoundView }, deps: Deps): Shown
}

/** The round is the first argument, and `args` names those after it. The effects name the project and the reason's hash, if there is one. */
export const roundCommand = <F extends ActionFields, P extends ActionPlan, O extends Fields>(
  action: DeclaredAction<F, P>,
  { args = [], inputs, read, show, ...spec }: RoundSpec<F, P, O>,
): Definition =>
  declaredCommand<F, P, Fields, { view: RoundView }>(action, {
    ...(spec as Omit<DeclaredSpec<F, P, Fields, object>, 'read' | 'show'>), // it reads no input
    args: ['round', ...args],
    inputs: { round: roundArgument, ...inputs },
    context: commandContext,
    async read(given, deps) {
      const input = given as RoundInput<O> & { project?: string } // those of `inputs`
      const view = await roundAt(deps.network, input.round)
      const project = input.project === undefined ? {} : { project: parseProject(input.project) }
      return { ...project, ...(await read?.(input, view, deps)), view } as FieldValues<F> & { view: RoundView } // the fields check them
    },
    show({ planned, values, input, read: { view } }, deps) {
      const shown = show?.({ planned, values, input: input as RoundInput<O>, view }, deps) ?? {} // as above
      const { project, reason }: Record<string, unknown> = values
      const { projectId, recipient } = view.round.projects[Number(project)] ?? {}
      const reasonHash = typeof reason === 'string' ? hashReason(reason) : undefined
      return withRound(view, {
        ...shown,
        effects: { ...(recipient && { projectId, recipient }), ...(reasonHash && { reasonHash }), ...shown.effects },
        rows: [...(shown.rows ?? []), ...(reasonHash ? [['reason hash', reasonHash] as const] : [])],
      })
    },
  })
