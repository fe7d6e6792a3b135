import { checkAgain } from '@nexus/actions/check-again'
import { callsId, type Operation, operationId, runOperation } from '@nexus/actions/operation'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, type SentCall, sendPlan } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import type { Account, Address, Client } from 'viem'
import { parseAccount } from 'viem/utils'
import { connect, type NetworkParameters } from './connect.ts'
import { sdkText, throwForSdk } from './remedies.ts'
import { senderAbis } from './sending/abis.ts'
import { requireClientAndManifest } from './usage.ts'

/** Every action that sends transactions takes this. */
export interface WriteParameters extends NetworkParameters {
  /** The account that sends. By default, the client's. */
  account?: Account | Address
  /** How long to wait for each transaction before the action throws `unknown`. Default: 180,000. */
  receiptTimeoutMs?: number | undefined
}

/** The result of a `prepare…` action: the calls in their order. Each action adds its facts. */
export interface Prepared {
  calls: readonly PlannedCall[]
}

/** @throws NexusError `usage`, `no-account`, `wrong-chain` */
export async function connectSender(client: Client, parameters: WriteParameters): Promise<Sender> {
  requireClientAndManifest(client, parameters?.manifest)
  const account = parameters.account ?? client.account
  if (!account) throw inputError('no-account', 'no account given: pass `account`, or a client that has one')
  const network = await connect(client, parameters.manifest, parameters)
  return { network, account: parseAccount(account), ...senderAbis, describeRevert }
}

/** The table of errors loads at the first revert. */
async function describeRevert(errorName: string, args: readonly string[]): Promise<string> {
  const { explainRevert } = await import('./reverts/describe.ts')
  return sdkText(explainRevert(errorName, args, { isIntroduced: true }))
}

/**
 * Sends the calls that a `prepare…` action returned, and waits until each is mined. After `unknown`, the same calls resume.
 * Calls that this process prepared from a declared action or a duty are checked again first.
 * @throws NexusError with a `SendErrorCode`, `plan-changed`, or the code of the action's refusal
 * @example
 * const { calls } = await prepareDeposit(client, { manifest, poolId, assets: 1_000_000_000n })
 * console.log(calls.map(call => call.label))
 * const transactions = await sendPrepared(client, { manifest, calls })
 */
export async function sendPrepared(client: Client, parameters: WriteParameters & Prepared): Promise<SentCall[]> {
  const sender = await connectSender(client, parameters)
  const { calls } = parameters
  const id = callsId(parameters.manifest, sender.account.address, calls)
  return runOperation(id, readOptions(parameters), async sending => {
    await sending.resume(sender)
    if (sending.done.length === 0) await checkAgain(calls)
    return sendPlan({ ...sender, sending }, calls)
  })
}

/** Prepares an action and sends its calls. If the same action was interrupted, it finishes that one, and returns its facts. */
export async function sendAction<P extends Prepared>(
  client: Client,
  parameters: WriteParameters,
  name: string,
  prepare: () => Promise<P>,
): Promise<Omit<P, 'calls'> & { transactions: SentCall[] }> {
  const { manifest, account = client?.account, receiptTimeoutMs: _, ...intent } = parameters ?? {}
  const address = account && parseAccount(account).address
  // Without these, `prepare` says what is wrong with the call.
  const id = manifest && typeof address === 'string' ? operationId(manifest, address, [name, intent]) : name
  return runOperation(id, readOptions(parameters), async (sending: Operation<P>) => {
    const isInterrupted = sending.journal.entries.length > 0
    const stored = isInterrupted ? await sending.resume(await connectSender(client, parameters)) : undefined
    const prepared = stored ?? (await prepare().catch(throwForSdk))
    const sender = await connectSender(client, parameters)
    await sending.storePlan(sender, prepared)
    const { calls, ...facts } = prepared
    return { ...facts, transactions: await sendPlan({ ...sender, sending }, calls) }
  })
}

function readOptions(parameters: WriteParameters | undefined) {
  const timeoutMs = parameters?.receiptTimeoutMs
  if (timeoutMs === undefined || (typeof timeoutMs === 'number' && timeoutMs > 0)) return { timeoutMs }
  throw inputError('usage', `invalid receiptTimeoutMs ${timeoutMs}: expected milliseconds, such as 600_000`)
}
