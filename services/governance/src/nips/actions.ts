/** The steps of an improvement proposal. */
import { actionCall, defineAction, inOrder } from '@nexus/actions/action'
import { type ActionField, idField, reasonField, textField, withHint } from '@nexus/actions/fields'
import { refusal } from '@nexus/actions/message'
import { stringToBytes } from 'viem'
import { encodeCalls } from '../calls-file.ts'
import { contractsOf, type GovernedNetwork } from '../contracts.ts'
import { say } from '../nvm/messages.ts'
import { defineProposal } from '../nvm/propose.ts'
import { hashRationale } from '../nvm/rationale.ts'
import { planComment } from './comments.ts'
import { MAX_TEXT_BYTES, planRatification, planSubmission } from './plan.ts'
import { componentRegistry, findNip, type Nip } from './read.ts'

const MAX_NAME_LENGTH = 60

const nip = idField(say('nip'))

export const submitNip = defineAction({
  name: 'nvm.submitNip',
  title: say('submitNip'),
  about: say('submitNipAbout'),
  who: say('byAnyone'),
  done: say('submitNipDone'),
  fields: {
    spec: withHint(textField(say('spec'), MAX_NAME_LENGTH), say('specHint')),
    version: textField(say('version'), MAX_NAME_LENGTH),
    text: {
      ...textField(say('specText'), MAX_TEXT_BYTES),
      type: 'reason',
      maxLength: MAX_TEXT_BYTES,
    } as ActionField<string>,
  },
  async plan({ chain, account }, { spec, version, text }) {
    const { calls } = await planSubmission(chain, account, {
      specName: spec,
      version,
      text: stringToBytes(text),
      uri: '',
    })
    if (calls.length === 0) throw refusal('bad-nip', say('isPublic'))
    const submitting = say('submitNipCall', { spec, version })
    return {
      calls: inOrder(
        calls.map(call => actionCall(call.functionName === 'propose' ? submitting : say('publishText'), call)),
      ),
    }
  },
})

export const commentOnNip = defineAction({
  name: 'nvm.commentOnNip',
  title: say('comment'),
  about: say('commentAbout'),
  who: say('byAnyone'),
  done: say('done'),
  fields: { nip, text: reasonField(say('commentText')) },
  async plan({ chain, account: address, signer }, input) {
    const [{ componentId }, code] = await Promise.all([findNip(chain, input.nip), chain.client.getCode({ address })])
    // An account that only delegates its code (EIP-7702) still has its key.
    if (!signer || (code && !code.startsWith('0xef0100'))) throw refusal('bad-comment', say('needsKey'))
    const calls = await planComment(chain, { address, signMessage: signer.signMessage }, componentId, input.text)
    if (calls.length === 0) throw refusal('bad-comment', say('isPublic'))
    return { calls: calls.map(call => actionCall(say('publishText'), call)) }
  },
})

export const withdrawalCall = (network: GovernedNetwork, { nipId, componentId }: Nip) => ({
  ...componentRegistry(network),
  label: 'withdraw',
  functionName: 'withdraw',
  args: [componentId],
  sentence: say('withdrawNipCall', { nip: `${nipId}` }),
})

export const withdrawNip = defineAction({
  name: 'nvm.withdrawNip',
  title: say('withdrawNip'),
  about: say('withdrawNipAbout'),
  who: say('withdrawNipWho'),
  done: say('done'),
  fields: { nip },
  async plan({ chain, account }, input) {
    const found = await findNip(chain, input.nip)
    if (found.author !== account) throw refusal('bad-nip', say('withdrawNipWho'))
    return { calls: [withdrawalCall(chain, found)] }
  },
})

const nips: ActionField<bigint[]> = {
  type: 'code',
  label: say('nips'),
  parse: (text, chain, texts) => Promise.all((text.match(/[^\s,;]+/g) ?? []).map(one => nip.parse(one, chain, texts))),
}

export const ratifyNips = defineProposal({
  name: 'nvm.ratifyNips',
  title: say('ratify'),
  about: say('ratifyAbout'),
  fields: { nips },
  async calls(chain, input, reason) {
    const { args: each } = await planRatification(chain, input.nips, hashRationale(reason))
    const calls = each.map(args => ({ contract: 'ComponentRegistry', function: 'certify', args }))
    return encodeCalls(calls, contractsOf(chain.manifest))
  },
})
