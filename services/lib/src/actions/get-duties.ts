import { inputError } from '@nexus/kit/errors'
import { type Account, type Address, type Client, isAddress } from 'viem'
import { parseAccount } from 'viem/utils'
import { connect, type NetworkParameters } from '../connect.ts'
import { type DutyListDescription, describeDuties } from '../duties/describe.ts'
import { listDuties } from '../duties/list.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type { DutyDescription } from '../duties/describe.ts'

export interface GetDutiesParameters extends NetworkParameters {
  /** Whose duties. By default, the client's account. */
  account?: Account | Address | undefined
}

export type GetDutiesReturnType = DutyListDescription
export type GetDutiesErrorCode = ChainErrorCode | 'no-account' | 'bad-address'

/**
 * Lists what waits for an account in any role, until when, and what happens if it stays silent. Nothing waits only if `unread` is empty too.
 * @throws NexusError with a `GetDutiesErrorCode`
 * @example
 * const { duties, unread } = await getDuties(client, { manifest, account: account.address })
 * for (const { task, deadline, ifSilent } of duties) console.log(task, deadline, ifSilent)
 * if (unread.length > 0) console.warn('the list is not complete', unread)
 */
export async function getDuties(client: Client, parameters: GetDutiesParameters): Promise<GetDutiesReturnType> {
  requireNetwork(client, parameters, '{ manifest, account }')
  const account = parameters.account ?? client.account
  if (!account) throw inputError('no-account', 'no account given: pass `account`, or a client that has one')
  const { address } = parseAccount(account)
  if (!isAddress(address))
    throw inputError('bad-address', `invalid account "${address}": expected 0x and 40 hex digits, with their checksum`)
  return describeDuties(await listDuties(await connect(client, parameters.manifest), address))
}
