/** The match, and its payment by milestones. */

import { type ActionContext, actionCall } from '@nexus/actions/action'
import { addressField, numberField, optionalField } from '@nexus/actions/fields'
import { amountValue, refusal } from '@nexus/actions/message'
import { withChainErrors } from '@nexus/actions/reading'
import { hashReason } from '@nexus/actions/reasons'
import type { Sender } from '@nexus/actions/send-calls'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Address, Hex } from 'viem'
import { toAccount } from 'viem/accounts'
import { readRoundSteps } from '../chain/applicants.ts'
import { lineOf } from '../chain/line.ts'
import { MAX_MILESTONES } from '../chain/milestones.ts'
import { roundsOn } from '../chain/network.ts'
import { planProjectPayouts } from '../chain/payouts.ts'
import { readRound } from '../chain/round.ts'
import { getToken, readRoundTokens } from '../chain/tokens.ts'
import { defineRoundAction, nameProject, onRound } from './define.ts'
import { roundErrorsAbi } from './errors.ts'
import { ofProject, ofRound, readRoundToken, withReason, withToken } from './fields.ts'
import { say } from './messages.ts'

/** Projects that one transaction looks at: about 8 million gas. */
export const MAX_BATCH = 1_000

export const tallyRound = defineRoundAction({
  name: 'round.tally',
  title: say('tally'),
  about: say('tallyAbout'),
  who: say('byAnyone'),
  fields: { ...ofRound, batch: optionalField(numberField(say('batch'), 1, MAX_BATCH)) },
  prepare: async (_, { round, batch = MAX_BATCH }) => ({
    calls: [onRound(say('tallyCall'), round, 'tally', [BigInt(batch)])] as const,
  }),
})

export const adoptResult = defineRoundAction({
  name: 'round.adopt',
  title: say('adopt'),
  about: say('adoptAbout'),
  who: say('byAnyone'),
  fields: ofRound,
  prepare: async (_, { round }) => ({ calls: [onRound(say('adoptCall'), round, 'adoptResult')] }),
})

export const lapseRound = defineRoundAction({
  name: 'round.lapse',
  title: say('lapse'),
  about: say('lapseAbout'),
  who: say('byAnyone'),
  fields: ofRound,
  prepare: async (_, { round }) => ({ calls: [onRound(say('lapseCall'), round, 'lapse')] }),
})

export const collectPayouts = defineRoundAction({
  name: 'round.collect',
  title: say('collect'),
  about: say('collectAbout'),
  who: say('byAnyone'),
  done: say('collectDone'),
  fields: { ...ofProject, to: optionalField(addressField(say('otherReceiver'))) },
  async prepare(context, { round, project, to: other }) {
    const { chain } = context
    const [state, known, { recipient }] = await Promise.all([
      withChainErrors(() => readRound(roundsOn(chain), round)),
      readRoundTokens(chain, round),
      nameProject(context, round, project),
    ])
    const to = other ?? recipient.account
    const network = chain as Sender['network'] // a simulation does not need the client's chain
    const sender = { network, abi: roundErrorsAbi, account: toAccount(recipient.account) }
    const payouts = await planProjectPayouts(sender, state, project, to)
    const calls = payouts.map(({ call, token, assets }) => {
      const values = { project, amount: amountValue(assets, getToken(known, token)), account: { account: to } }
      return actionCall(say(call.functionName === 'collectMatch' ? 'matchCall' : 'giftsCall', values), call)
    })
    return { calls, payouts }
  },
})

/** @param evidenceHash of a reason, or of any other document */
export async function prepareRelease(context: ActionContext, round: Address, project: number, evidenceHash: Hex) {
  const sentence = say('releaseCall', await nameProject(context, round, project))
  return { calls: [onRound(sentence, round, 'release', [project, evidenceHash])] }
}

/**
 * The contract releases whichever milestone is next, so a repeated command would release one more.
 * @param milestone the one that is meant. Without it, only the evidence can show a repetition
 * @returns a warning if the last release had the same evidence, which can be intended
 * @throws NexusError `not-next-milestone`
 */
export async function checkRelease(
  chain: ActionContext['chain'],
  round: Address,
  { project, evidenceHash, milestone }: { project: number; evidenceHash: Hex; milestone?: number | undefined },
): Promise<string[]> {
  if (milestone !== undefined) return requireNext(chain, round, project, milestone).then(() => [])
  const releases = (await readRoundSteps(chain, [round])).filter(step => step.eventName === 'MilestoneReleased')
  const last = releases.findLast(({ args }) => args.projectId === project)?.args
  if (last?.evidenceHash !== evidenceHash) return []
  return [
    `the reviewer has released milestone ${last.released} for the same reason, and this releases one more. With --milestone, a repeated command is refused`,
  ]
}

async function requireNext({ client }: ActionContext['chain'], address: Address, project: number, milestone: number) {
  const { released } = await client.readContract({
    address,
    abi: quadraticRoundAbi,
    functionName: 'projectOf',
    args: [project],
  })
  if (milestone !== released + 1)
    throw refusal('not-next-milestone', say('notNext', { number: released + 1 }), { milestone })
}

export const releaseMilestone = defineRoundAction({
  name: 'round.release',
  title: say('release'),
  about: say('releaseAbout'),
  who: say('byReviewer'),
  fields: { ...ofProject, milestone: numberField(say('milestone'), 2, MAX_MILESTONES), ...withReason },
  async prepare(context, { round, project, milestone, reason }) {
    return { ...(await prepareRelease(context, round, project, hashReason(reason))), round, project, milestone }
  },
  // A page that is out of date would release one more.
  check: ({ chain }, { round, project, milestone }) => requireNext(chain, round, project, milestone),
})

export const forfeitMilestones = defineRoundAction({
  name: 'round.forfeit',
  title: say('forfeit'),
  about: say('forfeitAbout'),
  who: say('byReviewer'),
  fields: { ...ofProject, ...withReason },
  async prepare(context, { round, project, reason }) {
    const { leaf, path } = lineOf(await withChainErrors(() => readRound(roundsOn(context.chain), round)), project)
    const sentence = say('forfeitCall', await nameProject(context, round, project))
    return { calls: [onRound(sentence, round, 'forfeit', [project, leaf, path, hashReason(reason)])] }
  },
})

export const collectOwed = defineRoundAction({
  name: 'round.owed',
  title: say('owed'),
  about: say('owedAbout'),
  who: say('byAnyone'),
  fields: {
    ...ofRound,
    ...withToken,
    from: addressField(say('account')),
    to: optionalField(addressField(say('otherReceiver'))),
  },
  async prepare({ chain }, { round, token, from, to = from }) {
    const asset = await readRoundToken(chain, round, token)
    const args = [asset.address, from] as const
    const assets = await withChainErrors(() =>
      chain.client.readContract({ address: round, abi: quadraticRoundAbi, functionName: 'owedOf', args }),
    )
    const sentence = say('returnCall', { amount: amountValue(assets, asset), account: { account: to } })
    return { calls: [onRound(sentence, round, 'collectOwed', [...args, to])] }
  },
})
