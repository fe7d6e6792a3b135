/** Estimates a transaction's gas, and throws if it would revert. Some clients, such as EthereumJS, estimate a revert like a success. */
import type { Address, Hex, PublicClient } from 'viem'
import { explainFailure } from '../rpc/failures.ts'

type Client = Pick<PublicClient, 'estimateGas' | 'call'>

/** Init code that reverts at once: `REVERT(0, 0)`. */
const REVERTING = '0x60006000fd'

/** By client: whether its estimates hide reverts. */
const hidesReverts = new WeakMap<object, boolean>()

async function learnIfHiding(client: Client, account: Address): Promise<boolean> {
  const known = hidesReverts.get(client)
  if (known !== undefined) return known
  try {
    await client.estimateGas({ account, data: REVERTING })
    hidesReverts.set(client, true)
  } catch (error) {
    // An endpoint that failed has said nothing, so it is asked again with the next transaction.
    if ((explainFailure(error) as { code?: string }).code !== 'chain-unavailable') hidesReverts.set(client, false)
  }
  return hidesReverts.get(client) ?? false
}

/**
 * @param tx its account is an address, so that the request names no fees. Not every client takes `maxFeePerGas` without a `type`
 * @throws as viem's `estimateGas` and `call` do
 */
export async function estimateTransaction(
  client: Client,
  tx: { account: Address; to: Address; data: Hex; value?: bigint },
): Promise<bigint> {
  const gas = await client.estimateGas(tx)
  if (await learnIfHiding(client, tx.account)) await client.call(tx)
  return gas
}
