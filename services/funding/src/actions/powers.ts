/** What needs a role of the AccessManager: opening and cancelling a round, and holding a project's payouts. */

import { type ActionContext, defineAction } from '@nexus/actions/action'
import { addressField, numberField, textField, timeField } from '@nexus/actions/fields'
import { refusal } from '@nexus/actions/message'
import { type Readable, reading } from '@nexus/actions/reading'
import { hashReason } from '@nexus/actions/reasons'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { type Address, getAbiItem, toFunctionSelector, zeroAddress } from 'viem'
import { equalMilestones, MAX_MILESTONES } from '../chain/milestones.ts'
import { roundsOn } from '../chain/network.ts'
import { FORFEITS_TO_FUNDERS, type RoundTerms, variantNames } from '../chain/terms.ts'
import { defineRoundAction, nameProject, onFactory } from './define.ts'
import { ofProject, ofRound, withReason } from './fields.ts'
import { say } from './messages.ts'

const MAX_NAME = 200

/** Whether an account can use a power at once. */
export async function hasRoundPower(
  network: Readable,
  account: Address,
  name: 'openRound' | 'cancelRound' | 'holdPayouts',
): Promise<boolean> {
  const [isAllowed] = await reading(() =>
    network.client.readContract({
      address: network.manifest.accessManager,
      abi: accessManagerAbi,
      functionName: 'canCall',
      args: [account, roundsOn(network).factory, toFunctionSelector(getAbiItem({ abi: roundFactoryAbi, name }))],
    }),
  )
  return isAllowed
}

/** The terms in the form of the contract's `openRound`. */
export const termsArgument = ({ forfeits, ...terms }: RoundTerms) => ({
  ...terms,
  capBps: terms.capBps + (forfeits ? FORFEITS_TO_FUNDERS : 0),
  variant: variantNames.indexOf(terms.variant),
})

/** Takes any terms. The form asks only for the usual ones. */
export function prepareOpening(context: ActionContext, terms: RoundTerms) {
  const sentence = say('openCall', {
    from: { at: terms.contributeFrom },
    until: { at: terms.contributeUntil },
    reviewer: { account: terms.reviewer },
    milestones: terms.milestoneBps.length,
  })
  return { calls: [onFactory(context, sentence, 'openRound', [termsArgument(terms)])] }
}

/** It is not simulated, because a call before it may create its gate. */
export const openRound = defineAction({
  name: 'round.open',
  title: say('open'),
  about: say('openAbout'),
  who: say('byRole'),
  done: say('done'),
  fields: {
    name: textField(say('name'), MAX_NAME),
    asset: addressField(say('asset')),
    applyUntil: timeField(say('applyUntil')),
    contributeFrom: timeField(say('contributeFrom')),
    contributeUntil: timeField(say('contributeUntil')),
    reviewUntil: timeField(say('reviewUntil')),
    payoutUntil: timeField(say('payoutUntil')),
    cap: numberField(say('cap'), 1, 100),
    milestones: numberField(say('milestones'), 1, MAX_MILESTONES),
    reviewer: addressField(say('reviewer')),
    gate: addressField(say('gate')),
  },
  async plan(context, { name, cap, milestones, ...terms }) {
    const { chain, account } = context
    const now = Number((await chain.client.getBlock()).timestamp)
    if (!areTimesInOrder(terms, now)) throw refusal('bad-terms', say('badDates'))
    if (!(await hasRoundPower(chain, account, 'openRound'))) throw refusal('no-power', say('noPower'), { account })
    return prepareOpening(context, {
      ...terms,
      variant: 'linear',
      capBps: cap * 100,
      results: zeroAddress,
      postedParameter: 0n,
      milestoneBps: equalMilestones(milestones),
      others: [],
      metadataURI: `data:,${encodeURIComponent(name)}`,
    })
  },
})

export const areTimesInOrder = (
  times: Pick<RoundTerms, 'applyUntil' | 'contributeFrom' | 'contributeUntil' | 'reviewUntil' | 'payoutUntil'>,
  now: number,
): boolean =>
  now < times.applyUntil &&
  times.applyUntil <= times.contributeFrom &&
  times.contributeFrom < times.contributeUntil &&
  times.contributeUntil < times.reviewUntil &&
  times.reviewUntil < times.payoutUntil

export const cancelRound = defineRoundAction({
  name: 'round.cancel',
  title: say('cancel'),
  about: say('cancelAbout'),
  who: say('byRole'),
  fields: { ...ofRound, ...withReason },
  prepare: async (context, { round, reason }) => ({
    calls: [onFactory(context, say('cancelCall'), 'cancelRound', [round, hashReason(reason)])],
  }),
})

export const holdPayouts = defineRoundAction({
  name: 'round.hold',
  title: say('hold'),
  about: say('holdAbout'),
  who: say('byRole'),
  fields: { ...ofProject, until: timeField(say('until')), ...withReason },
  async prepare(context, { round, project, until, reason }) {
    const sentence = say('holdCall', { ...(await nameProject(context, round, project)), time: { at: until } })
    return { calls: [onFactory(context, sentence, 'holdPayouts', [round, project, until, hashReason(reason)])] }
  },
})

export const endHold = defineRoundAction({
  name: 'round.end-hold',
  title: say('endHold'),
  about: say('endHoldAbout'),
  who: say('byRole'),
  fields: { ...ofProject, ...withReason },
  async prepare(context, { round, project, reason }) {
    const sentence = say('endHoldCall', await nameProject(context, round, project))
    return { calls: [onFactory(context, sentence, 'endHold', [round, project, hashReason(reason)])] }
  },
})
