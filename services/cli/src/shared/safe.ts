/** `--safe`: turns the plan of any command into one owner's step. */
import { isDeepStrictEqual } from 'node:util'
import { createWiring, simulateCall, splitApproval } from '@nexus/actions/send-calls'
import { type Call, encodeCall } from '@nexus/governance/call'
import { planMark } from '@nexus/governance/signing/safe-mark'
import { ensureMultiSend, planSafeStep, requireSafe, type SafeStep } from '@nexus/governance/signing/safe-step'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Address, isAddressEqual } from 'viem'
import { withChainErrors } from './network.ts'
import { rows } from './output.ts'
import { namesKey, type SignerOptions } from './signer.ts'
import { type ExportOptions, toKeyless } from './unsigned.ts'
import type { ConsentOptions, Deps, Plan } from './write.ts'

/** @param planAs plans the command for another account than the key's */
export async function planAsOwner(
  owner: Deps,
  address: Address,
  options: ExportOptions & SignerOptions & ConsentOptions,
  planAs: (deps: Deps) => Promise<Plan>,
): Promise<Plan> {
  const { network, abi } = owner
  const { governance } = network.manifest
  if (governance && isAddressEqual(governance.safe, address))
    throw inputError(
      'usage',
      `the seats decide for the Safe ${address}: add --unsigned FILE, and have a seat run \`nexus nvm open --calls FILE\``,
    )
  const safe = await withChainErrors(() => requireSafe(network, address))
  const asSafe = { network, abi, account: toKeyless(address) }
  const plan = await planAs(asSafe)
  const [first] = plan.calls
  if (!first) return plan
  await simulateCall(asSafe, first)
  const calls = await encodeBatch(asSafe, plan)
  const sender = options.dryRun && !namesKey(options) ? undefined : owner.account.address
  const step = await withChainErrors(() => planSafeStep(network, safe, { calls, sender, expected: options.safeTx }))
  const { call, signCall, isFirst, ...facts } = step
  const mayRepeat = !isFirst || options.again === true
  const marking = await withChainErrors(() =>
    planMark(network, safe, { calls: plan.mainCalls ?? plan.calls, sender, mayRepeat }),
  )
  if (isFirst && safe.threshold > 1) await requireSameCalls(plan, () => planAs(asSafe))
  if (call) await simulateCall(owner, call)
  // The simulation comes first, because the endpoint must see no signature before the owner has agreed.
  const sign = signCall && owner.account.signTypedData
  const sent = sign ? await signCall(sign) : call
  const about = rows(`As the Safe ${address}`, [
    ['transaction', `${step.nonce}, with the hash ${step.hash}`],
    ['approvals', `${step.approvals.length} of ${step.threshold}${call ? ' after this step' : ''}`],
  ])
  const own: Plan = {
    // The mark comes first, so that no interruption leaves a payment unmarked.
    calls: sent ? [...marking, sent] : [],
    mainCalls: plan.mainCalls ?? plan.calls,
    effects: plan.effects,
    text: `${plan.text}\n${about}`,
    json: { ...plan.json, safe: facts },
    async before() {
      await plan.before?.()
      if (calls.length > 1) await withChainErrors(() => ensureMultiSend(createWiring(owner)))
    },
  }
  if (step.executes) return { ...plan, ...own }
  const next = describeNextOwner(step)
  return { ...own, nextStep: next, ...(!call && { unsentText: `${own.text}\n${next}` }) }
}

/** Says what happens next, while the transaction lacks approvals. */
const describeNextOwner = ({ nonce, hash, approvals, threshold }: SafeStep): string =>
  `The Safe has not made the calls yet: its transaction ${nonce} has ${approvals.length} of ${threshold} approvals. The next owner runs the same command, with --safe-tx ${hash}`

/** Safe's codes for an approval and a signature that belong to another transaction. */
const STALE_SIGNATURE = /\bGS02[56]\b/

/** Explains why a Safe refuses a transaction that was planned earlier, as by an interrupted run. */
export function explainStale(error: unknown): unknown {
  if (!(error instanceof NexusError) || !STALE_SIGNATURE.test(error.message)) return error
  return inputError(
    'other-safe-transaction',
    'the Safe has sent another transaction since this one was planned, so this one is void: look at its history. If the calls are still to be made, start anew with --again',
  )
}

/** The next owner must come to the same calls. A salt that hides a vote or a claim cannot be derived from what both know. */
async function requireSameCalls({ calls }: Plan, planAgain: () => Promise<Plan>): Promise<void> {
  const second = await planAgain().catch(error => {
    // The first plan has written an output, such as the table of `fiat approve --people`.
    if (!(error instanceof NexusError) || error.code !== 'file-exists') throw error
  })
  if (second && !isDeepStrictEqual(second.calls.map(encodeCall), calls.map(encodeCall)))
    throw inputError(
      'usage',
      "the calls of this command differ in each run, as with a random salt, so no other owner could approve them: add --unsigned FILE, and sign that file in Safe's app",
    )
}

/** Every approval stays, since an earlier call of the batch may use up an allowance. Some tokens need a reset before it. */
async function encodeBatch(safe: Deps, { calls }: Plan): Promise<Call[]> {
  const parts = await Promise.all(
    calls.map(async call => {
      const steps = await splitApproval(safe, call)
      return steps.length > 0 ? steps : [call]
    }),
  )
  return parts.flat().map(encodeCall)
}
