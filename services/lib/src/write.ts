import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { type Sender, type SentCall, sendCalls } from '@nexus/cover/onchain/send-calls'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import type { Account, Address, Client } from 'viem'
import { parseAccount } from 'viem/utils'
import { connect, type NetworkParameters } from './connect.ts'

/** Every action that sends transactions takes this. */
export interface WriteParameters extends NetworkParameters {
  /** The account that sends. By default, the client's. */
  account?: Account | Address
}

/** The result of a `prepare…` action: the calls in their order. Each action adds its facts. */
export interface Prepared {
  calls: readonly PlannedCall[]
}

/** @throws NexusError `no-account`, `wrong-chain` */
export async function connectSender(client: Client, parameters: WriteParameters): Promise<Sender> {
  const account = parameters.account ?? client.account
  if (!account) throw inputError('no-account', 'no account given: pass `account`, or a client that has one')
  return {
    network: await connect(client, parameters.manifest),
    account: parseAccount(account),
    abi: eventsAndErrorsAbi,
  }
}

/** Sends prepared calls, and waits until each is mined. */
export async function sendPrepared(client: Client, parameters: WriteParameters & Prepared): Promise<SentCall[]> {
  return sendCalls(await connectSender(client, parameters), parameters.calls)
}
