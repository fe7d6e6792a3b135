/** The web app's words for the remedies of actions on chain. */
import type { DeclaredAction } from '@nexus/actions/action'
import { say } from '@nexus/actions/messages'
import type { Message } from '@nexus/kit/message'
import { type ChainRemedies, type Offers, offerOf, type Remedy } from '@nexus/kit/remedies'

interface Form {
  action: DeclaredAction
  /** Shows the box that lifts a refusal. Without it, the refusal names no box. */
  onRisk?: ((name: string) => void) | undefined
}

/** Each offer returns the reason together with the page's way out. */
const offers = (reason: Message, { action, onRisk }: Form): Offers<ChainRemedies, Message> => ({
  earlierAccounts: null, // only the studio takes a table of members, and it has its own words
  acceptRisk: field => {
    const box = onRisk && action.fields[field]?.label
    if (!box) return null
    onRisk(field)
    return say('tickRisk', { reason, box })
  },
  // A form shows all its inputs, and its page shows the subject and the other actions.
  look: null,
  step: null,
  input: null,
  bySafe: null,
  override: null,
  asCalls: null,
  until: null,
  layer: null,
  fundBudget: null,
})

export const withPageRemedies = (refused: { reason: Message; remedies: readonly Remedy[] }, form: Form): Message =>
  refused.remedies.reduce((reason, remedy) => offerOf(offers(reason, form), remedy) ?? reason, refused.reason)
