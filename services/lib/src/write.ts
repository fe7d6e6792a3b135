import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { type Sender, type SentCall, sendCalls } from '@nexus/cover/onchain/send-calls'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import type { Account, Address, Client } from 'viem'
import { parseAccount } from 'viem/utils'
import { connect, type NetworkParameters } from './connect.ts'
import { requireClientAndManifest } from './usage.ts'

/** Every action that sends transactions takes this. */
export interface WriteParameters extends NetworkParameters {
  /** The account that sends. By default, the client's. */
  account?: Account | Address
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
  const network = await connect(client, parameters.manifest)
  return { network, account: parseAccount(account), abi: eventsAndErrorsAbi, describeRevert }
}

/** Leaves out the sentences that name a command or a flag. The table loads at the first revert. */
async function describeRevert(errorName: string, args: readonly string[]): Promise<string> {
  const { refusalText } = await import('./revert-messages.ts')
  return refusalText(errorName, args)
    .replace(/^The contract rejected this call: (.)/, (_, first: string) => first.toUpperCase())
    .split(/(?<=\.) /)
    .filter(sentence => !/`nexus | --[a-z]/.test(sentence))
    .join(' ')
}

/**
 * Sends the calls that a `prepare…` action returned, and waits until each is mined.
 * @throws NexusError with a `SendErrorCode`
 * @example
 * const { calls } = await prepareDeposit(client, { manifest, poolId, assets: 1_000_000_000n })
 * console.log(calls.map(call => call.label))
 * const transactions = await sendPrepared(client, { manifest, calls })
 */
export async function sendPrepared(client: Client, parameters: WriteParameters & Prepared): Promise<SentCall[]> {
  return sendCalls(await connectSender(client, parameters), parameters.calls)
}
