import { approveCall, nextApproval, tokenAbi } from '@nexus/chain/token'
import { type Address, erc20Abi } from 'viem'
import { type Asset, amountText } from './asset.ts'
import type { PlannedCall } from './planned-call.ts'
import { type Readable, withChainErrors } from './reading.ts'

/** Money that an account pays into a pool. */
export interface Payment {
  asset: Asset
  /** The pool, or the contract of a layer. */
  spender: Address
  assets: bigint
}

/** The account's balance of the token, and the approval before a payment; null if the contract may take the money already. */
export async function paymentOf(
  { client }: Pick<Readable, 'client'>,
  payer: Address,
  { asset, spender, assets }: Payment,
): Promise<{ balance: bigint; approval: PlannedCall | null }> {
  const token = { address: asset.address, abi: erc20Abi } as const
  const [balance, allowance] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...token, functionName: 'balanceOf', args: [payer] }),
      client.readContract({ ...token, functionName: 'allowance', args: [payer, spender] }),
    ]),
  )
  const approval: PlannedCall = {
    label: `approve ${amountText(assets, asset)} for the pool`,
    ...approveCall(asset.address, spender, assets),
  }
  return { balance, approval: allowance < assets ? approval : null }
}

/** Whether a call lets somebody take tokens: the `approve` of a contract that knows allowances. */
export const isApproval = ({ functionName, abi }: PlannedCall): boolean =>
  functionName === 'approve' && abi.some(item => item.type === 'function' && item.name === 'allowance')

/**
 * The calls that approve a payment: none if enough is allowed, and 0 first where it refuses to change an allowance.
 * @param isRefused whether the chain refuses a call now
 */
export async function approvalSteps(
  { client }: Readable,
  owner: Address,
  call: PlannedCall,
  isRefused: (call: PlannedCall) => Promise<boolean>,
): Promise<PlannedCall[]> {
  const [spender, assets] = call.args as [Address, bigint] // as `approve` has them
  const allowed = await withChainErrors(() =>
    client.readContract({ address: call.address, abi: tokenAbi, functionName: 'allowance', args: [owner, spender] }),
  )
  if (assets > 0n && allowed >= assets) return []
  const approve = { ...call, abi: tokenAbi }
  const first = nextApproval(allowed, assets)
  // Most tokens need no reset, which would cost a transaction.
  if (first === assets || !(await isRefused(approve))) return [approve]
  return [
    { ...approve, label: `${call.label}: reset to 0 first, as this token requires`, args: [spender, first] },
    approve,
  ]
}
