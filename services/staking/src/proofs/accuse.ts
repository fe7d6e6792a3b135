import { type ActionContext, type ActionPlan, actionCall, defineAction } from '@nexus/actions/action'
import type { DutyKind } from '@nexus/actions/duty'
import { hashField, optionalField, textField } from '@nexus/actions/fields'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { amountValue, type Message } from '@nexus/kit/message'
import { Refusal, refusal } from '@nexus/kit/refusal'
import { type Hex, isHash, isHex } from 'viem'
import { bondErrorsAbi } from '../operator-bonds/errors.ts'
import { say } from '../operator-bonds/messages.ts'
import { readAccusationReward, readBondTerms, requireBonds } from '../operator-bonds/terms.ts'
import { parseContradictions } from './conflicts.ts'
import { type Accusation, chooseAccusation, listConflicts, type Proof } from './proofs.ts'

const MAX_PROOF_LENGTH = 256_000

const REFUSALS: Readonly<Record<string, Message>> = {
  Bonds_NotMisstated: say('notMisstated'),
  Bonds_TooFewSigners: say('tooFewSigners'),
  Bonds_NothingToSlash: say('nothingToSlash'),
  Bonds_TooLate: say('accuseTooLate'),
}

/** The call of an accusation that the contract accepts now. @throws Refusal `would-revert` */
export async function planAccusation(
  { chain, account }: ActionContext,
  aepId: Hex,
  { call: proof, signers }: Accusation,
): Promise<ActionPlan> {
  const call: Omit<PlannedCall, 'label'> = { ...requireBonds(chain), functionName: proof.function, args: proof.args }
  const [answer, { asset }, reward] = await Promise.all([
    unlessRefused(() => chain.client.simulateContract({ ...call, abi: [...call.abi, ...bondErrorsAbi], account })),
    readBondTerms(chain),
    readAccusationReward(chain),
  ])
  if ('refusal' in answer) {
    const { refusal: reason, args } = answer
    throw refusal('would-revert', REFUSALS[`${reason}`] ?? say('proofRefused'), {
      reason,
      args,
    })
  }
  const sentence = say('accuseCall', { count: signers, reading: aepId, reward: amountValue(reward, asset) })
  return { calls: [actionCall(sentence, call)], effects: { aepId, signers, rewardAssets: `${reward}` } }
}

/** A relayer's `contradictions`, or the result of `proveIndexOfZip`. */
function parseProof(text: string): Proof & { aepId?: Hex } {
  try {
    const json = JSON.parse(text)
    const others = parseContradictions(json)
    if (others) return { others }
    const { content, salt, index, size, proof } = json.claim
    if (isHex(content) && [json.aepId, salt, ...proof].every(isHash))
      return { aepId: json.aepId, claim: { content, salt, proof, index: BigInt(index), size: BigInt(size) } }
  } catch {
    // refused below
  }
  throw refusal('bad-proof', say('badProof'))
}

export const accuse = defineAction({
  name: 'staking.accuse',
  title: say('accuseTitle'),
  about: say('accuseAbout'),
  who: say('anyone'),
  done: say('accuseDone'),
  fields: {
    reading: optionalField(hashField(say('readingField'))),
    proof: optionalField(textField(say('proofField'), MAX_PROOF_LENGTH)),
  },
  async plan(context, input) {
    const { chain } = context
    const { aepId = input.reading, claim, others = [] } = input.proof === undefined ? {} : parseProof(input.proof)
    const direct = aepId && (await chooseAccusation(chain, aepId, { claim, others }))
    if (direct) return planAccusation(context, aepId, direct)
    // A relayer's file can hold several offences, of which some are punished.
    let refused = refusal('no-proof', say('noProof'), { aepId })
    for (const conflict of await listConflicts(chain, others)) {
      if (aepId && ![conflict, ...conflict.others].some(one => one.aepId === aepId)) continue
      try {
        const accusation = await chooseAccusation(chain, conflict.aepId, conflict)
        if (accusation) return await planAccusation(context, conflict.aepId, accusation)
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
        refused = error
      }
    }
    throw refused
  },
})

export const accuseDutyKind: DutyKind = { name: 'staking.accuse', role: 'seat', action: accuse }
