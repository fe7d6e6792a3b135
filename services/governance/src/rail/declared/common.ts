/** What the declared actions of rails share. */
import type { ActionCall, ActionContext } from '@nexus/actions/action'
import { type ActionField, optionalField } from '@nexus/actions/fields'
import { nameValue } from '@nexus/actions/names'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { toSender } from '@nexus/actions/sender'
import { NexusError } from '@nexus/kit/errors'
import type { Message } from '@nexus/kit/message'
import { Refusal } from '@nexus/kit/refusal'
import { eventsAndErrorsAbi, type Rail } from '../../contracts.ts'
import { say } from '../messages.ts'

/** For `resolveRail`. */
export const railField: ActionField<string | undefined> = optionalField({
  type: 'code',
  label: say('rail'),
  hint: say('railHint'),
  parse: text => text.trim(),
})

export const numberOf = ({ id }: Pick<Rail, 'id'>) => ({ rail: `${id}` })

/** For a message. Fields take the number. */
export const nameOf = ({ id, name }: Pick<Rail, 'id' | 'name'>) => ({ rail: nameValue(name, `${id}`) })

export const senderOf = (context: ActionContext): Sender => ({ ...toSender(context), abi: eventsAndErrorsAbi })

/** Gives an error a reason that pages translate. It keeps its code, text and details, on which callers of released commands rely. */
export function withReason({ exitCode, code, message, details, cause }: NexusError, reason: Message): Refusal {
  return Object.assign(new Refusal(code, reason, details, { exitCode }), { message, cause })
}

/** Replaces the text of a revert whose arguments are hashes or raw weights. Its code and details stay. */
export function reword(error: NexusError, explanation: string): NexusError {
  return Object.assign(error, {
    message: `${explanation} (${error.details['reason']})`,
    details: { ...error.details, explanation },
  })
}

/**
 * Simulates a call.
 * @param explain gets the name of the contract's error. Pages know only those of the book, the timelock and the treasury
 * @throws Refusal `would-revert`
 */
export async function checkCall(
  sender: Sender,
  call: PlannedCall,
  sentence: Message,
  explain: (errorName: unknown) => Message = () => say('notAccepted'),
): Promise<ActionCall> {
  try {
    await simulateCall(sender, call)
    return { ...call, sentence }
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
    throw withReason(error, explain(error.details['reason']))
  }
}
