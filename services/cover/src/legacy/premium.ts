import { paymentOf } from '@nexus/actions/approval'
import { type Asset, amountText, assetAt } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, reading } from '@nexus/actions/reading'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'

export interface Premium {
  asset: Asset
  payer: Address
  /** The approval before binding, if the pool may not take the premium yet. */
  approval: PlannedCall | null
}

/** Who pays, on which chain. */
interface Payer {
  network: Readable
  account: { address: Address }
}

/** How the account pays a premium to a pool. @throws NexusError `premium-not-held` */
export async function premiumOf(deps: Payer, { pool, premium }: { pool: Address; premium: bigint }): Promise<Premium> {
  const { client } = deps.network
  const payer = deps.account.address
  const address = await reading(() => client.readContract({ address: pool, abi: riskPoolAbi, functionName: 'asset' }))
  const asset = await assetAt(deps.network, address)
  const { balance, approval } = await paymentOf(deps.network, payer, { asset, spender: pool, assets: premium })
  if (balance < premium)
    throw inputError(
      'premium-not-held',
      `${payer} cannot pay the premium of ${amountText(premium, asset)}: it holds only ${amountText(balance, asset)}`,
      { payer, balance, premium },
    )
  return { asset, payer, approval }
}
