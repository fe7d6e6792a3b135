/** What waits for the account of a project. */
import type { Duty } from '@nexus/actions/duty'
import { NexusError } from '@nexus/kit/errors'
import { isAddressEqual } from 'viem'
import { say } from '../actions/messages.ts'
import { collectPayouts } from '../actions/payouts.ts'
import type { Applicant } from '../chain/applicants.ts'
import { isPosted, tokensOf } from '../chain/terms.ts'
import { kinds, type RoundContext, roundAt, roundDuty } from './kinds.ts'

/** Reads little for a project that has got everything. */
async function isPaymentDue(context: RoundContext, { steps }: Applicant, project: number): Promise<boolean> {
  const { chain, part, terms } = context
  const { client } = chain
  const round = roundAt(context)
  const unpaidTokens = [...tokensOf(terms).keys()].filter(
    token => !steps.some(({ eventName, args }) => eventName === 'ContributedPaid' && args.token === token),
  )
  const [{ released, paid }, matched, given] = await Promise.all([
    client.readContract({ ...round, functionName: 'projectOf', args: [project] }),
    isPosted(terms.variant) ? null : client.readContract({ ...round, functionName: 'matchedOf', args: [project] }),
    Promise.all(
      unpaidTokens.map(token =>
        client.readContract({ ...round, functionName: 'contributedAssetsOf', args: [project, token] }),
      ),
    ),
  ])
  if ((released === paid || matched === 0n) && given.every(assets => assets === 0n)) return false
  return collectPayouts.prepare(context, { round: part.address, project, to: undefined }).then(
    () => true,
    error => {
      if (error instanceof NexusError && error.code === 'nothing-due') return false
      throw error
    },
  )
}

/** A rejection stays in sight while people give. */
function listRejection(context: RoundContext, about: Applicant): Duty[] {
  const { terms, status, now } = context
  if (status !== 'open' || now >= terms.contributeUntil) return []
  const canApply = now < terms.applyUntil
  const task = say(canApply ? 'reapplyTask' : 'rejectedTask')
  const deadline = canApply ? terms.applyUntil : null
  return [roundDuty(context, kinds.rejected, { task, ifSilent: say('takesNoPart'), deadline, about })]
}

async function findProjectDuties(context: RoundContext, about: Applicant): Promise<Duty[]> {
  const { account, status, now } = context
  const { projectId: project, proposed, heldUntil } = about
  if (about.status === 'rejected') return listRejection(context, about)
  if (about.status !== 'accepted' || project === null || status === 'cancelled') return []
  if (!isAddressEqual(about.recipient, account)) {
    const facts = { task: say('takeOverTask', { project }), ifSilent: say('takeOverSilent'), about }
    return proposed && now >= proposed.from ? [roundDuty(context, kinds.takeOver, facts)] : []
  }
  const duties: Duty[] = []
  if (proposed) {
    const task = say('objectTask', { project, account: { account: proposed.account } })
    duties.push(
      roundDuty(context, kinds.object, { task, ifSilent: say('objectSilent'), deadline: proposed.from, about }),
    )
  }
  if (now < heldUntil) {
    const task = say('heldTask', { project, time: { at: heldUntil } })
    return [...duties, roundDuty(context, kinds.held, { task, ifSilent: say('holdSilent'), about })]
  }
  const item = `the payouts of project ${project} in round ${context.part.address}`
  if (status === 'matched' && (await context.readItem(item, () => isPaymentDue(context, about, project)))) {
    const facts = { task: say('collectTask', { project }), ifSilent: say('moneyWaits'), about, input: { to: '' } }
    duties.push(roundDuty(context, kinds.collect, facts))
  }
  return duties
}

export const findOwnerDuties = async (context: RoundContext): Promise<Duty[]> =>
  (await Promise.all(context.part.own.map(one => findProjectDuties(context, one)))).flat()
