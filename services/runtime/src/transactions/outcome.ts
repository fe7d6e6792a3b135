/** Finds what became of a transaction, under whatever hash. A missing receipt proves nothing: a replica may lag. */
import { type Address, type Hex, isAddressEqual, keccak256, type PublicClient, type TransactionReceipt } from 'viem'
import { recoverAuthorizationAddress } from 'viem/utils'

export type OutcomeReader = Pick<
  PublicClient,
  'getBlock' | 'getBlockNumber' | 'getTransactionCount' | 'getTransactionReceipt'
>

/** Identifies a call without its hash. A wallet can lose the hash, or send the call again at a higher fee. */
export interface Trace {
  from: Address
  /** Null for a deployment. */
  to: Address | null
  dataHash: Hex
  /** No block up to this one has it. */
  notUntil: number
  /** Unknown for a wallet's transaction until a node has shown it. */
  nonce?: number
  /** The account's count of transactions when the wallet was asked. While it stays, no old state is needed. */
  countBefore?: number
}

export type Outcome =
  | { kind: 'mined'; receipt: TransactionReceipt }
  /** It can never be mined: something else has used its nonce. */
  | { kind: 'replaced'; by: Hex | null }
  /** `isInBlock`: only its receipt is missing. */
  | { kind: 'waiting'; notUntil: number; isInBlock?: true }

/** So many transactions of an account are read at one look. */
const MAX_READ = 20

/** A rollup can give a receipt before it has sealed the block, with a hash of zero. That is only a promise. */
const isSealed = ({ blockHash }: TransactionReceipt) => blockHash !== null && !/^0x0{64}$/.test(blockHash)

/** @returns null if the node has none. @throws if it does not answer */
export const readReceipt = (
  client: Pick<OutcomeReader, 'getTransactionReceipt'>,
  hash: Hex,
): Promise<TransactionReceipt | null> =>
  client.getTransactionReceipt({ hash }).then(
    receipt => (receipt && isSealed(receipt) ? receipt : null),
    (error: Error) => {
      if (error.name === 'TransactionReceiptNotFoundError') return null
      throw error
    },
  )

const readCount = (client: OutcomeReader, address: Address, block: number) =>
  client.getTransactionCount({ address, blockNumber: BigInt(block) })

/**
 * Finds the block that used a nonce. It searches backwards, because full nodes forget old states.
 * @param usedAt a block in which the nonce is used up
 * @returns no transaction if an authorization (EIP-7702) used it. `isProven` is false if the block shows neither:
 *   while a node builds a block, it can give the new count for the block before
 */
export async function findByNonce(client: OutcomeReader, from: Address, nonce: number, usedAt: number) {
  const isUsed = async (block: number) => (await readCount(client, from, block)) > nonce
  let [before, block] = [usedAt - 1, usedAt]
  for (let step = 2; before >= 0 && (await isUsed(before)); step *= 2)
    [before, block] = [Math.max(-1, before - step), before]
  while (block - before > 1) {
    const middle = Math.floor((before + block) / 2)
    if (await isUsed(middle)) block = middle
    else before = middle
  }
  const { transactions } = await client.getBlock({ blockNumber: BigInt(block), includeTransactions: true })
  const transaction = transactions.find(one => isAddressEqual(one.from, from) && one.nonce === nonce)
  if (transaction) return { block, transaction, isProven: true }
  const authorities = await Promise.all(
    transactions
      .flatMap(one => one.authorizationList ?? [])
      .filter(authorization => authorization.nonce === nonce)
      .map(authorization => recoverAuthorizationAddress({ authorization }).catch(() => null)), // blocks can hold invalid ones
  )
  return { block, transaction, isProven: authorities.some(one => one !== null && isAddressEqual(one, from)) }
}

/** Searches the account's mined transactions for a call. @throws if the node does not answer, or has forgotten the states */
export async function findOutcome(client: OutcomeReader, trace: Trace): Promise<Outcome> {
  const { from, to, dataHash, notUntil } = trace
  const head = Number(await client.getBlockNumber({ cacheTime: 0 }))
  if (head < notUntil) return { kind: 'waiting', notUntil }
  const used = await readCount(client, from, head)
  if (used === trace.countBefore) return { kind: 'waiting', notUntil: head }
  const first = trace.nonce ?? (await readCount(client, from, notUntil))
  for (let nonce = first; nonce < used; nonce++) {
    const { block, transaction, isProven } = await findByNonce(client, from, nonce, head)
    const isSame =
      transaction && transaction.to?.toLowerCase() === to?.toLowerCase() && keccak256(transaction.input) === dataHash
    if (isSame && block > notUntil) {
      const receipt = await readReceipt(client, transaction.hash)
      return receipt ? { kind: 'mined', receipt } : { kind: 'waiting', notUntil, isInBlock: true }
    }
    if (nonce === trace.nonce && !isProven) return { kind: 'waiting', notUntil }
    if (nonce === trace.nonce) return { kind: 'replaced', by: transaction?.hash ?? null }
    if (nonce - first >= MAX_READ && block - 1 > notUntil) return { kind: 'waiting', notUntil: block - 1 }
  }
  // With a nonce there is nothing to save, and a reorg may yet put the call into an earlier block.
  return { kind: 'waiting', notUntil: trace.nonce === undefined ? head : notUntil }
}
