import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import {
  type Address,
  type Hex,
  isAddressEqual,
  type PublicClient,
  TransactionReceiptNotFoundError,
  zeroAddress,
} from 'viem'

export interface Holder {
  account: Address
  /** Shares, also those that it has asked back. */
  weight: bigint
}

/** The shareholders of a pool just before a transaction, from its events alone. @throws NexusError `no-such-transaction`, `no-holders` */
export async function readHoldersBefore(
  { client, manifest }: Readable & { client: Pick<PublicClient, 'getTransactionReceipt'> },
  pool: Address,
  hash: Hex,
): Promise<Holder[]> {
  const receipt = await withChainErrors(() =>
    client.getTransactionReceipt({ hash }).catch(error => {
      if (error instanceof TransactionReceiptNotFoundError) return null
      throw error
    }),
  )
  if (!receipt)
    throw inputError('no-such-transaction', `this chain has no transaction ${hash}: check the hash`, { hash })
  const logs = await withChainErrors(() =>
    readEvents(client, {
      address: pool,
      abi: riskPoolAbi,
      strict: true,
      fromBlock: BigInt(manifest.deployedAtBlock),
      toBlock: receipt.blockNumber,
    }),
  )
  const shares = new Map<Address, bigint>()
  const add = (account: Address, change: bigint) => {
    // shares that are asked back move to the pool; they stay their owner's until they are paid
    if (!isAddressEqual(account, pool) && !isAddressEqual(account, zeroAddress))
      shares.set(account, (shares.get(account) ?? 0n) + change)
  }
  for (const { eventName, args, blockNumber, transactionIndex } of logs) {
    if (blockNumber === receipt.blockNumber && transactionIndex >= receipt.transactionIndex) break
    if (eventName === 'Transfer') {
      add(args.from, -args.value)
      add(args.to, args.value)
    } else if (eventName === 'RedeemRequest') add(args.controller, args.shares)
    else if (eventName === 'Withdraw') add(args.owner, -args.shares)
  }
  const found = [...shares].flatMap(([account, weight]) => (weight > 0n ? [{ account, weight }] : []))
  if (found.length === 0)
    throw inputError('no-holders', `nobody had shares of ${pool} before transaction ${hash}: check the pool`, { pool })
  return found.sort((a, b) => (a.account.toLowerCase() < b.account.toLowerCase() ? -1 : 1))
}
