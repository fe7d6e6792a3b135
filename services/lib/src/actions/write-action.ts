import { planDeclared } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { messageText } from '@nexus/kit/message'
import type { Client } from 'viem'
import type { NexusActions } from '../../generated/actions.ts'
import type { NetworkParameters } from '../connect.ts'
import { toFieldTexts } from '../declared/args.ts'
import { findAction, listActions } from '../declared/catalogue.ts'
import type { ActionMethod, WriteActionReturnType } from '../declared/types.ts'
import type { SendErrorCode } from '../errors.ts'
import { findManifestOf } from '../generation.ts'
import { throwForSdk } from '../remedies.ts'
import { createSigner } from '../signer.ts'
import { requireNetwork, requireParameters } from '../usage.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'

export type { NexusActions, WriteActionReturnType }

/** An area and a verb, such as `round.fund`. */
export type ActionName = {
  [Area in keyof NexusActions]: `${Area}.${keyof NexusActions[Area] & string}`
}[keyof NexusActions]

export type ActionArgs<Name extends string> = Name extends `${infer Area extends keyof NexusActions}.${infer Verb}`
  ? NexusActions[Area][Verb & keyof NexusActions[Area]] extends ActionMethod<infer Args>
    ? Args
    : never
  : Readonly<Record<string, unknown>>

export interface WriteActionParameters<Name extends string = string> extends WriteParameters {
  /** A misspelt literal fails the type check. A `string` is checked when it runs. */
  actionName: string extends Name ? Name : Name extends ActionName ? Name : ActionName
  args: ActionArgs<NoInfer<Name>>
}

export interface PrepareWriteActionReturnType extends Omit<WriteActionReturnType, 'transactions'> {
  calls: PlannedCall[]
}

/** Each action adds the codes of its own refusals. */
export type WriteActionErrorCode = SendErrorCode | 'bad-address' | 'bad-amount' | 'bad-time' | 'too-long'

/**
 * Checks a declared action, and returns its calls and warnings. It sends nothing, but an action may ask the account for a signature.
 * @throws NexusError with a `WriteActionErrorCode`, or the code of the action's refusal
 * @example
 * const args = { round, amount: '5000 USDC' }
 * const { calls } = await prepareWriteAction(client, { manifest, account: safe, actionName: 'round.fund', args })
 */
export async function prepareWriteAction<Name extends string>(
  client: Client,
  parameters: WriteActionParameters<Name>,
): Promise<PrepareWriteActionReturnType> {
  requireNetwork(client, parameters, '{ manifest, actionName, args }')
  const action = findAction(parameters.actionName)
  const args = parameters.args ?? {}
  const texts = toFieldTexts(action, args)
  const sender = await connectSender(client, parameters)
  const chain = { ...sender.network, manifest: await findManifestOf(sender.network, Object.values(texts)) }
  const context = { chain, account: sender.account.address, signer: createSigner(sender) }
  const { calls, effects = {}, warnings = [] } = await planDeclared(context, action, texts).catch(throwForSdk)
  return { calls: [...calls], effects, warnings: warnings.map(messageText) }
}

/**
 * Sends one of [the declared actions](sdk-actions.md), with the checks that the web app makes.
 * @throws NexusError with a `WriteActionErrorCode`, or the code of the action's refusal
 * @example
 * await writeAction(client, { manifest, actionName: 'dispute.open', args: { aepId, reason: 'It rained all week' } })
 */
export async function writeAction<Name extends string>(
  client: Client,
  parameters: WriteActionParameters<Name>,
): Promise<WriteActionReturnType> {
  return sendAction(client, parameters, 'writeAction', () => prepareWriteAction<Name>(client, parameters))
}

/**
 * Gives a viem client each declared action as a method. A method's second argument can name the `account` that sends.
 * @example
 * const nexus = client.extend(nexusActions({ manifest }))
 * await nexus.round.apply({ round, text: 'A well for the school' }, { account })
 */
export function nexusActions(parameters: NetworkParameters): (client: Client) => NexusActions {
  requireParameters(parameters, '{ manifest }')
  const { manifest } = parameters
  return client => {
    const methods: Record<string, Record<string, ActionMethod<ActionArgs<string>>>> = {}
    for (const actionName of listActions().keys()) {
      const [area = '', verb = ''] = actionName.split('.')
      methods[area] ??= {}
      methods[area][verb] = (args, options) => writeAction(client, { ...options, manifest, actionName, args })
    }
    return methods as unknown as NexusActions // that type is generated from the same list
  }
}
