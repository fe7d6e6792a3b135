import { withChainErrors } from '@nexus/actions/reading'
import { NexusError } from '@nexus/kit/errors'
import type { Message } from '@nexus/kit/message'
import { Refusal } from '@nexus/kit/refusal'
import { say } from './messages.ts'

/** These checks name commands in English. A page needs the same refusal as a message. */
const messages: Readonly<Record<string, Message>> = {
  'no-such-evidence': say('noPack'),
  'not-disputable': say('notDisputable'),
  'not-disputed': say('notDisputed'),
  'not-brief': say('notBrief'),
  'for-a-panel': say('forPanel'),
  'no-finding': say('noFinding'),
  'no-hearings': say('cannotHear'),
  'cannot-hear': say('cannotHear'),
  'earlier-registry': say('earlierRegistry'),
  'no-bond': say('noBond'),
  'not-decided': say('notDecided'),
  'bond-kept': say('bondKept'),
}

/** Runs such a check. Its error keeps its code, exit status, details and English words. @param others more messages, by code */
export async function refusing<T>(check: () => Promise<T>, others: Readonly<Record<string, Message>> = {}): Promise<T> {
  try {
    return await withChainErrors(check)
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const isDisputed = error.code === 'not-disputable' && error.details['state'] === 'disputed'
    const known = error.details['shortage'] ? say('fewArbiters') : (others[error.code] ?? messages[error.code])
    const message = isDisputed ? say('alreadyDisputed') : known
    if (!message) throw error
    const refusal = new Refusal(error.code, message, error.details, { exitCode: error.exitCode })
    // They name the state and the deadline, whereas those of a revert name only the contract's error.
    if (!(error instanceof Refusal) && error.code !== 'would-revert') refusal.message = error.message
    throw refusal
  }
}
