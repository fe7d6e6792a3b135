import type { Hex, PublicClient } from 'viem'

/** Takes a transaction from its block, if the endpoint no longer finds it by its hash. */
export async function readTransaction(
  client: Pick<PublicClient, 'getTransaction'> & Partial<Pick<PublicClient, 'getBlock'>>,
  hash: Hex,
  blockNumber: bigint | number | undefined,
): Promise<{ input: Hex; to: Hex | null }> {
  return client.getTransaction({ hash }).catch(async error => {
    if (error.name !== 'TransactionNotFoundError' || blockNumber === undefined) throw error
    const block = await client.getBlock?.({ blockNumber: BigInt(blockNumber), includeTransactions: true })
    const found = block?.transactions.find(one => one.hash === hash)
    if (!found) throw error
    return found
  })
}
