import { type Message, Refusal } from '@nexus/actions/message'
import { withChainErrors } from '@nexus/actions/reading'
import { NexusError } from '@nexus/kit/errors'
import { say } from './messages.ts'

/** The checks of released commands name other commands in English. A page needs the same refusal as a message. */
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

/** Runs such a check. Its error keeps its code, exit status and details. @param others more messages, by code */
export async function refusing<T>(check: () => Promise<T>, others: Readonly<Record<string, Message>> = {}): Promise<T> {
  try {
    return await withChainErrors(check)
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const message = others[error.code] ?? messages[error.code]
    throw message ? new Refusal(error.exitCode, error.code, message, error.details) : error
  }
}
