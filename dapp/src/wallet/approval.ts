import { approvalSteps } from '@nexus/actions/approval'
import { approveCall } from '@nexus/chain/token'
import { type Address, erc20Abi } from 'viem'
import type { Suite } from '../chain/open.ts'
import { isAccepted } from './send.ts'
import { asDecoded, type DecodedCall } from './worded-call.ts'

export interface Payment {
  token: Address
  /** The contract that takes the money. */
  spender: Address
  assets: bigint
}

/** Lets a contract take exactly this amount: no call where it may already, two where the token wants 0 first. */
export async function approvalCalls(
  suite: Suite,
  account: Address,
  { token, spender, assets }: Payment,
): Promise<DecodedCall[]> {
  const approve = { label: '', ...approveCall(token, spender, assets) }
  return asDecoded(
    await approvalSteps(suite, account, approve, async call => !(await isAccepted(suite, account, call))),
  )
}

export const balanceOf = ({ client }: Suite, token: Address, account: Address): Promise<bigint> =>
  client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] })
