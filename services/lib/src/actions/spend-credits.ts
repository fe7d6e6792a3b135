import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { type CreditChoice, planBallot, planLetterUse } from '@nexus/funding/residents/ballot'
import { readRoundRegister } from '@nexus/funding/residents/credits'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetResidentRegisterErrorCode } from './get-resident-register.ts'

export interface SpendCreditsParameters extends WriteParameters {
  round: Address
  /** The whole ballot. An empty one withdraws the last. */
  choices: readonly CreditChoice[]
  /** The code in the resident's letter, the first time. It is never sent. */
  code?: string | undefined
}
export type PrepareSpendCreditsReturnType = Prepared
export interface SpendCreditsReturnType {
  transactions: SentCall[]
}
export type SpendCreditsErrorCode =
  | SendErrorCode
  | GetResidentRegisterErrorCode
  | 'wrong-code'
  | 'letter-used'
  | 'not-resident'
  | 'other-resident'
  | 'voting-closed'
  | 'credits-not-funded'
  | 'bad-ballot'

/**
 * Checks `spendCredits` and returns its calls. It sends nothing.
 * @throws NexusError with a `SpendCreditsErrorCode`
 * @example
 * const { calls } = await prepareSpendCredits(client, { manifest, round, code, choices: [{ projectId: 0, credits: 7 }] })
 */
export async function prepareSpendCredits(
  client: Client,
  parameters: SpendCreditsParameters,
): Promise<PrepareSpendCreditsReturnType> {
  const sender = await connectSender(client, parameters)
  const { network, account } = sender
  const { round, choices, code } = parameters
  if (!Array.isArray(choices)) throw inputError('usage', '`choices` must be a list of { projectId, credits }')
  const { register, credits } = await readRoundRegister(network, round)
  const vote = planBallot(credits, choices)
  const [letter] = code === undefined ? [] : await planLetterUse(network, register, account.address, code)
  await simulateCall(sender, letter ?? vote)
  return { calls: letter ? [letter, { ...vote, afterOthers: true }] : [vote] }
}

/**
 * Spreads a resident's credits over the projects of a round. It replaces her earlier ballot.
 * @throws NexusError with a `SpendCreditsErrorCode`
 * @example
 * await spendCredits(client, { manifest, round, choices: [{ projectId: 0, credits: 7 }] })
 */
export async function spendCredits(
  client: Client,
  parameters: SpendCreditsParameters,
): Promise<SpendCreditsReturnType> {
  return sendAction(client, parameters, 'spendCredits', () => prepareSpendCredits(client, parameters))
}
