/** The steps of a component that have a deadline: its case, its certificate, and the level of its feeds. */
import { actionCall, defineAction } from '@nexus/actions/action'
import { choiceField, flagField, hashField, textField, timeField } from '@nexus/actions/fields'
import { hashReason, planReason } from '@nexus/actions/reasons'
import { refusal } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { componentRegistry } from '../nips/read.ts'
import { planDecisionAction } from '../nvm/actions.ts'
import { say } from '../nvm/messages.ts'
import { defineProposal, requireEndWithin } from '../nvm/propose.ts'

const MAX_CERTIFICATE_SECONDS = 730 * DAY

const component = hashField(say('component'))

const readComponent = (network: GovernedNetwork, componentId: Hex) =>
  network.client.readContract({ ...componentRegistry(network), functionName: 'componentOf', args: [componentId] })

const answerCall = (network: GovernedNetwork, componentId: Hex, answerHash: Hex) =>
  actionCall(say('answerCall', { component: componentId }), {
    ...componentRegistry(network),
    functionName: 'answer',
    args: [componentId, answerHash],
  })

export const answerCase = defineAction({
  name: 'nvm.answerCase',
  title: say('answer'),
  about: say('answerAbout'),
  who: say('answerWho'),
  done: say('done'),
  fields: { component, answer: textField(say('answerText')), publishReason: flagField(say('publishAnswer')) },
  async plan({ chain, account }, { component: componentId, answer, publishReason }) {
    const { publisher, maintainer } = await readComponent(chain, componentId)
    if (account !== publisher && account !== maintainer)
      throw refusal('would-revert', say('answerWho'), {
        reason: 'Registry_NotAnswerable',
        args: [componentId, account],
      })
    const { calls, warnings } = await planReason(chain, publishReason ? answer : undefined)
    return { calls: [answerCall(chain, componentId, hashReason(answer)), ...calls], warnings }
  },
})

export const caseStepNames = {
  dismiss: say('step.dismiss'),
  suspend: say('step.suspend'),
  confirm: say('step.confirm'),
  delist: say('step.delist'),
}

export const decideCase = defineProposal({
  name: 'nvm.decideCase',
  title: say('decideCase'),
  about: say('decideCaseAbout'),
  fields: {
    component,
    step: choiceField(say('step'), caseStepNames),
  },
  calls: (chain, { component: componentId, step }, reason) =>
    planDecisionAction(chain, { kind: 'supervise', componentId, step }, reason),
})

export const renewCertificate = defineProposal({
  name: 'nvm.renewCertificate',
  title: say('recertify'),
  about: say('recertifyAbout'),
  fields: { component, until: timeField(say('until')) },
  async calls(chain, { component: componentId, until: expiresAt }, reason) {
    await requireEndWithin(chain, expiresAt, MAX_CERTIFICATE_SECONDS)
    const { conformanceLevel, eql } = await readComponent(chain, componentId)
    return planDecisionAction(chain, { kind: 'certify', componentId, conformanceLevel, eql, expiresAt }, reason)
  },
})

export const enforceStanding = defineAction({
  name: 'nvm.enforceStanding',
  title: say('enforce'),
  about: say('enforceAbout'),
  who: say('byAnyone'),
  done: say('done'),
  fields: { component },
  async plan({ chain }, input) {
    const call = { ...componentRegistry(chain), functionName: 'enforceComponent', args: [input.component] }
    return { calls: [actionCall(say('enforceCall', input), call)] }
  },
})
