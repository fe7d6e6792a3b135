/** Making a proposal. */

import { type ActionCall, type ActionContext, defineAction } from '@nexus/actions/action'
import { type ActionField, addressesField, optionalField, reasonField } from '@nexus/actions/fields'
import type { Sender } from '@nexus/actions/send-calls'
import { NexusError } from '@nexus/kit/errors'
import { isDiscussionUrl, withDiscussion } from '@nexus/kit/published-text'
import { refusal } from '@nexus/kit/refusal'
import type { Call } from '../../call.ts'
import { readCallsFile } from '../../calls-file.ts'
import type { Rail } from '../../contracts.ts'
import { checkRailPayments } from '../../treasury/rail.ts'
import { againField } from '../../treasury/twins.ts'
import { planAction } from '../actions/plan.ts'
import { type ProposalDraft, type ProposalPlan, planProposal } from '../calls.ts'
import { say } from '../messages.ts'
import { resolveRail } from '../read.ts'
import { thresholdText, votesText } from '../votes-text.ts'
import { checkCall, numberOf, railField, reword, senderOf } from './common.ts'

/** @throws Refusal `would-revert`, `pays-token`, `repeated-payment`, and the errors of `planProposal` */
export async function planProposing(
  sender: Sender,
  rail: Rail,
  draft: ProposalDraft & { again?: boolean | undefined },
): Promise<ProposalPlan & { calls: [ActionCall] }> {
  const { network: chain, account } = sender
  const description = await checkRailPayments({ chain, account: account.address }, rail, draft)
  const plan = await planProposal(chain, rail, account.address, { ...draft, description })
  try {
    const call = await checkCall(sender, plan.calls[0], say('proposeCall', numberOf(rail)), () => say('notProposed'))
    return { ...plan, calls: [call] }
  } catch (error) {
    if (!(error instanceof NexusError) || error.details['reason'] !== 'GovernorInsufficientProposerVotes') throw error
    const [proposer, votes, threshold] = error.details['args'] as [string, string, string] // as that error has them
    throw reword(
      error,
      `Account ${proposer} has ${votesText(rail, BigInt(votes))}, and needs ${thresholdText(rail, BigInt(threshold))} to propose.`,
    )
  }
}

const discussionField: ActionField<string> = {
  type: 'code',
  label: say('discussion'),
  parse(text) {
    if (isDiscussionUrl(text.trim())) return text.trim()
    throw refusal('usage', say('badDiscussion'), { text })
  },
}

/** A proposal carries its own text, so the limit of a published reason binds only the form. */
const descriptionField: ActionField<string> = { ...reasonField(say('description')), parse: text => text }

const textFields = { description: descriptionField, discussion: optionalField(discussionField) }

async function planWith(
  context: ActionContext,
  input: { rail: string | undefined; description: string; discussion: string | undefined; again?: boolean | undefined },
  planCalls: (sender: Sender, rail: Rail, description: string) => Call[] | Promise<Call[]>,
) {
  const sender = senderOf(context)
  const rail = await resolveRail(context.chain, input.rail)
  const description = withDiscussion(input.description, input.discussion)
  const draft = { calls: await planCalls(sender, rail, description), description, aepIds: [], effects: null }
  const { calls, proposalId } = await planProposing(sender, rail, { ...draft, again: input.again })
  return { calls, effects: { rail: rail.id, proposalId } }
}

const callsField: ActionField = {
  type: 'text',
  label: say('calls'),
  maxLength: 100_000,
  parse(text) {
    try {
      return JSON.parse(text)
    } catch {
      throw refusal('bad-calls', say('badCalls'))
    }
  },
}

export const propose = defineAction({
  name: 'rail.propose',
  title: say('propose'),
  about: say('proposeAbout'),
  who: say('voters'),
  done: say('proposed'),
  fields: { rail: railField, calls: callsField, ...textFields, again: againField },
  plan: (context, input) =>
    planWith(context, input, ({ network }, rail) => readCallsFile(input.calls, network.manifest, rail)),
})

const defineChange = (kind: 'admit' | 'remove') =>
  defineAction({
    name: `rail.${kind}`,
    title: say(kind),
    about: say(`${kind}About`),
    who: say('voters'),
    done: say('proposed'),
    fields: { rail: railField, accounts: addressesField(say('accounts')), ...textFields },
    plan: (context, input) =>
      planWith(context, input, ({ network }, rail, description) =>
        planAction(network, rail, { kind, accounts: input.accounts }, description),
      ),
  })

export const admit = defineChange('admit')
export const remove = defineChange('remove')
