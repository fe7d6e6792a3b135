/** What anyone can do about evidence. */

import {
  type ActionCall,
  type ActionContext,
  type ActionPlan,
  actionCall,
  defineAction,
  inOrder,
  planApprovalOf,
} from '@nexus/actions/action'
import { isApproval } from '@nexus/actions/approval'
import { hashField, reasonField } from '@nexus/actions/fields'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { hashReason, planReason } from '@nexus/actions/reasons'
import { simulateCall } from '@nexus/actions/send-calls'
import { toSender } from '@nexus/actions/sender'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { amountValue, type Message } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { zeroAddress } from 'viem'
import { prepareCommitteeHold } from './committee-holds.ts'
import { say } from './messages.ts'
import { prepareDispute, prepareHold } from './open.ts'
import { refusing } from './refusing.ts'
import { quoteHearing } from './ruling.ts'
import { prepareDisputeSettlement } from './settle.ts'
import type { DisputeCost } from './view.ts'

/** Gives each call of a bonded step its sentence, and adds the reason. */
async function planBonded(
  { chain }: ActionContext,
  { calls, cost }: { calls: readonly PlannedCall[]; cost: DisputeCost | null },
  sentence: Message,
  reason: string,
): Promise<ActionPlan> {
  function sentenceOf(call: PlannedCall): Message {
    if (cost && isApproval(call)) return say('approveCall', { amount: amountValue(cost.bondAssets, cost.asset) })
    return call.functionName === 'addOperatorBonds' ? say('protectCall') : sentence
  }
  const { calls: publishing, warnings } = await planReason(chain, reason)
  return { calls: inOrder([...calls.map(call => actionCall(sentenceOf(call), call)), ...publishing]), warnings }
}

const aepId = hashField(say('pack'))
const reason = reasonField(say('objection'))
const lacksBond = { 'not-held': say('lacksBond') }

export const open = defineAction({
  name: 'dispute.open',
  title: say('open'),
  about: say('openAbout'),
  who: say('anyone'),
  done: say('opened'),
  fields: { aepId, reason },
  async plan(context, { aepId, reason }) {
    const { calls, dispute } = await refusing(
      () => prepareDispute(toSender(context), aepId, hashReason(reason)),
      lacksBond,
    )
    return {
      ...(await planBonded(context, { calls, cost: dispute.cost }, say('openCall', { pack: aepId }), reason)),
      dispute,
    }
  },
})

export const hold = defineAction({
  name: 'dispute.hold',
  title: say('hold'),
  about: say('holdAbout'),
  who: say('anyone'),
  done: say('held'),
  fields: { aepId, reason },
  async plan(context, { aepId, reason }) {
    const prepared = await refusing(() => prepareHold(toSender(context), aepId, hashReason(reason)), lacksBond)
    return { ...prepared, ...(await planBonded(context, prepared, say('extendCall', { pack: aepId }), reason)) }
  },
})

export const holdCommittee = defineAction({
  name: 'dispute.holdCommittee',
  title: say('holdCommittee'),
  about: say('holdCommitteeAbout'),
  who: say('operators'),
  done: say('held'),
  fields: { aepId, reason },
  async plan(context, { aepId, reason }) {
    const { call, configVersion } = await refusing(() => prepareCommitteeHold(context.chain, aepId, hashReason(reason)))
    // A dry run without a key has no operator to simulate.
    if (context.account !== zeroAddress)
      await refusing(() => simulateCall(toSender(context), call), { 'would-revert': say('cannotHold') })
    const sentence = say('holdCommitteeCall', { committee: configVersion })
    return { ...(await planBonded(context, { calls: [call], cost: null }, sentence, reason)), configVersion }
  },
})

export const hear = defineAction({
  name: 'dispute.hear',
  title: say('hear'),
  about: say('hearAbout'),
  who: say('anyone'),
  done: say('heard'),
  fields: { aepId },
  async plan(context, { aepId }) {
    const { chain } = context
    const quote = await refusing(() => quoteHearing(chain, aepId))
    const { feeAssets, bondAssets, asset, spender, call } = quote
    const address = chain.manifest.contracts?.['EvidenceHearings']
    if (!address) throw refusal('no-hearings', say('cannotHear'))
    const payment = { asset, spender, assets: feeAssets + bondAssets }
    // A dry run without a key has no balance to check.
    const approval = context.account === zeroAddress ? [] : await planApprovalOf(context, payment)
    const opening = { address, abi: evidenceHearingsAbi, functionName: call.function, args: call.args }
    const price = { fee: amountValue(feeAssets, asset), bond: amountValue(bondAssets, asset) }
    return {
      calls: inOrder([...approval, actionCall(say('hearCall', { pack: aepId }), opening)]),
      warnings: [say('hearPrice', price)],
      effects: { aepId, feeAssets, bondAssets },
      quote,
    }
  },
})

export const collect = defineAction({
  name: 'dispute.collect',
  title: say('collect'),
  about: say('collectAbout'),
  who: say('anyone'),
  done: say('collected'),
  fields: { aepId },
  async plan(context, { aepId }) {
    const settlement = await refusing(() => prepareDisputeSettlement(toSender(context), aepId))
    const { calls, cost, isReturned, rewardAssets } = settlement
    function toActionCall(call: PlannedCall): ActionCall {
      if (call.functionName !== 'rewardDisputer')
        return actionCall(say(isReturned ? 'returnCall' : 'forfeitCall'), call)
      return actionCall(say('rewardCall', { amount: amountValue(rewardAssets ?? 0n, cost.asset) }), call)
    }
    return {
      calls: calls.map(toActionCall),
      effects: { aepId, isReturned, rewardAssets: rewardAssets ?? 0n },
      settlement,
    }
  },
})
