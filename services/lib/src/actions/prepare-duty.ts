import type { Duty } from '@nexus/actions/duty'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { inputError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import type { Client } from 'viem'
import { planDuty } from '../duties/plan.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type WriteParameters } from '../write.ts'

export interface PrepareDutyParameters extends WriteParameters {
  /** One of `getDuties`. */
  duty: Pick<Duty, 'kind' | 'action' | 'generation'>
  /** The duty's `action.fields` as text, by name. A field of the type `reason` becomes public for ever. */
  input?: Readonly<Record<string, string>> | undefined
}

export interface PrepareDutyReturnType {
  /** The `label` of each says what it does. */
  calls: PlannedCall[]
  /** What the person should know before sending. */
  warnings: string[]
}

/** Each action adds the codes of its own refusals. */
export type PrepareDutyErrorCode = ChainErrorCode | 'no-account' | 'bad-address' | 'bad-amount' | 'too-long'

/**
 * Checks the action of a duty, and plans its calls for `sendPrepared`. It sends nothing.
 * @throws NexusError with a `PrepareDutyErrorCode`, or the code of the action's refusal
 * @example
 * const { duties } = await getDuties(client, { manifest })
 * for (const duty of duties.filter(({ kind }) => kind === 'holder.collect')) {
 *   const { calls } = await prepareDuty(client, { manifest, duty })
 *   await sendPrepared(client, { manifest, calls })
 * }
 */
export async function prepareDuty(client: Client, parameters: PrepareDutyParameters): Promise<PrepareDutyReturnType> {
  requireNetwork(client, parameters, '{ manifest, duty, input }')
  const { duty, input = {} } = parameters
  if (!duty?.action?.input) throw inputError('usage', 'expected a duty in `duty`: pass one of the result of getDuties')
  const { network, account } = await connectSender(client, parameters)
  const signer = account.type === 'local' ? account : undefined
  const { calls, warnings = [] } = await planDuty({ chain: network, account: account.address, signer }, duty, input)
  return { calls: [...calls], warnings: warnings.map(messageText) }
}
