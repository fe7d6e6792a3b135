import { respondentBondsAbi } from '@nexus/chain/abi/RespondentBonds'
import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { type Readable, reading } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { type Address, erc20Abi } from 'viem'
import { grievanceAssets, viewBond } from './accounts.ts'

/**
 * Plans the calls that raise a seller's bond. Upheld complaints are paid from it first, never from a pool. The sender pays what is missing.
 * @param wanted the pool's `complaintBond`
 * @throws NexusError `no-complaint-bond` if the seller has no bond and the pool names none
 */
export async function planSellerBond(
  network: Readable & SmallChainReader,
  manager: Address,
  wanted: string | undefined,
): Promise<PlannedCall[]> {
  const { grievance } = network.manifest
  if (!grievance) return []
  const [{ asset, spender }, { bondAssets }] = await reading(() =>
    Promise.all([grievanceAssets(network), viewBond(network, manager)]),
  )
  if (wanted === undefined && bondAssets === 0n)
    throw inputError(
      'no-complaint-bond',
      `${manager} has no bond, so it would pay nothing for a complaint that it loses: add "complaintBond": "500 nxUSD" to the pool. With "0", buyers are told that there is none`,
      { manager },
    )
  const token = await assetAt(network, asset)
  const missing = wanted === undefined ? 0n : parseAmount(wanted, token) - bondAssets
  if (missing <= 0n) return []
  return [
    {
      label: `approve ${amountText(missing, token)} for the bond`,
      address: asset,
      abi: erc20Abi,
      functionName: 'approve',
      args: [spender, missing],
    },
    {
      label: `bond ${amountText(missing, token)} for complaints about these covers`,
      address: grievance.respondents,
      abi: respondentBondsAbi,
      functionName: 'bondFor',
      args: [manager, missing],
      afterOthers: true,
    },
  ]
}
