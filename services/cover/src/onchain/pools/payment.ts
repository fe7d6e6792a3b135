import { paymentOf } from '@nexus/actions/approval'
import { type Asset, amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall, splitApproval } from '@nexus/actions/send-calls'
import { inputError, NexusError } from '@nexus/kit/errors'
import { parseAbi } from 'viem'

/** The pools pass these on from the contract that has the brake, so their own ABI lacks them. */
const brakeErrors = parseAbi(['error Brake_Paused(uint256 until)', 'error Brake_Ended()'])

/** The contracts keep amounts in 96 bits. */
const MAX_ASSETS = 2n ** 96n - 1n

/** @param name of the amount, for the error @throws NexusError `bad-amount` */
export function requireAmount(assets: bigint, name: string): void {
  if (typeof assets === 'bigint' && assets > 0n && assets <= MAX_ASSETS) return
  const expected = typeof assets === 'bigint' ? `1 to ${MAX_ASSETS} base units` : 'base units as a bigint'
  throw inputError('bad-amount', `invalid ${name} ${assets}: expected ${expected}`, { assets })
}

/**
 * Plans a call that takes money from the sender, after the approvals that the token needs.
 * @throws NexusError `would-revert`, `insufficient-balance`
 */
export async function planPayment(
  sender: Sender,
  call: PlannedCall,
  asset: Asset,
  assets: bigint,
): Promise<PlannedCall[]> {
  const payer = sender.account.address
  const { balance, approval } = await paymentOf(sender.network, payer, { asset, spender: call.address, assets })
  const willTransferFail = approval !== null || balance < assets
  // The pool takes the money last. So it checks all its rules even without an approval, and nobody approves in vain.
  await simulateCall({ ...sender, abi: [...sender.abi, ...brakeErrors] }, call).catch(error => {
    const isRevert = error instanceof NexusError && error.code === 'would-revert'
    const isTokenRevert = isRevert && !/^(Pools|Products|Facilities|Brake)_/.test(`${error.details['reason']}`)
    if (!(willTransferFail && isTokenRevert)) throw error
  })
  if (balance < assets)
    throw inputError(
      'insufficient-balance',
      `${payer} cannot pay ${amountText(assets, asset)}: it holds only ${amountText(balance, asset)}`,
      { account: payer, balanceAssets: balance, neededAssets: assets },
    )
  if (!approval) return [call]
  const [first = approval, ...others] = await splitApproval(sender, approval)
  await simulateCall(sender, first)
  return [first, ...[...others, call].map(later => ({ ...later, afterOthers: true as const }))]
}
