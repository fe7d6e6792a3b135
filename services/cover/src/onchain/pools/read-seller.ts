/** Anyone can name any account as the manager of a pool. It is the pool's seller only once it has consented. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type PoolsVersion, readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, type Hash, type Hex, isAddressEqual, type PublicClient, zeroAddress } from 'viem'
import { coverPoolsOf, findOpening } from './read.ts'

interface SellerReader {
  manifest: Readable['manifest']
  client: Omit<Readable['client'], 'getCode'> & Partial<Pick<PublicClient, 'getTransaction'>>
}

interface OpenedPool {
  poolId: Hex
  manager: Address
  opening: { blockNumber: bigint; transactionHash: Hash }
}

/** The manager if it has consented, otherwise null. The first version never asks it, so there it must have opened the pool. */
export async function findSeller(
  network: SellerReader,
  pool: OpenedPool,
  version: PoolsVersion,
): Promise<Address | null> {
  const { poolId, manager } = pool
  if (manager === zeroAddress) return null
  const pools = coverPoolsOf(network.manifest)
  if (version === 2) {
    const { awaitsConsent } = await withChainErrors(() =>
      network.client.readContract({ ...pools, functionName: 'poolLedgerOf', args: [BigInt(poolId)] }),
    )
    return awaitsConsent ? null : manager
  }
  const { from, to } = await withChainErrors(() => readTransaction(network.client, pool.opening))
  // Any contract that the manager calls could open a pool in its name. An EIP-7702 account sends its batches to itself.
  const isDirect = to !== null && (isAddressEqual(to, pools.address) || isAddressEqual(to, manager))
  return isDirect && isAddressEqual(from, manager) ? manager : null
}

/** Nodes forget the hashes of old transactions, but not their blocks. */
async function readTransaction(
  client: SellerReader['client'],
  { blockNumber, transactionHash: hash }: OpenedPool['opening'],
): Promise<{ from: Address; to: Address | null }> {
  const indexed = await client.getTransaction?.({ hash }).catch(() => undefined)
  if (indexed) return indexed
  const { transactions } = await client.getBlock({ blockNumber, includeTransactions: true })
  const found = transactions.find(transaction => transaction.hash === hash)
  if (!found) throw new Error(`block ${blockNumber} lacks the transaction ${hash}`)
  return found
}

/** As `findSeller`, from the pool's ID alone. Null also if there is no such pool. */
export async function readSeller(network: SellerReader, poolId: Hex): Promise<Address | null> {
  const [found, version] = await Promise.all([findOpening(network, poolId), readPoolsVersion(network)])
  return found && findSeller(network, { poolId, manager: found.terms.manager, opening: found.opening }, version)
}
