import { max } from '@nexus/kit/bigint'
import {
  type Account,
  type Address,
  type Chain,
  type Hex,
  type LocalAccount,
  parseTransaction,
  type TransactionSerializable,
  type Transport,
  type WalletClient,
} from 'viem'
import { estimateFeesPerGas, prepareTransactionRequest } from 'viem/actions'

export type Wallet = WalletClient<Transport, Chain | undefined, Account>

export type TransactionRequest = { to?: Address; data?: Hex; value?: bigint; gas?: bigint } & (
  | { gasPrice?: bigint }
  | { maxFeePerGas: bigint; maxPriorityFeePerGas: bigint }
)

/** Fills in gas, fees and nonce, and signs. @param minNonce lower ones are known to be used, whatever the node says */
export async function signRequest(
  wallet: Wallet,
  account: LocalAccount,
  request: TransactionRequest & { nonce?: number },
  minNonce = 0,
): Promise<{ raw: Hex; nonce: number }> {
  const { chain = null } = wallet
  const prepared = await prepareTransactionRequest(wallet, {
    ...request,
    account,
    chain,
    nonceManager: account.nonceManager,
  })
  const nonce = Math.max(prepared.nonce, minNonce)
  const transaction = { ...prepared, nonce } as TransactionSerializable // it has all fields now
  return { nonce, raw: await account.signTransaction(transaction, { serializer: chain?.serializers?.transaction }) }
}

/** The same transaction at today's fees. Undefined unless they have risen enough for nodes to take a replacement. */
export async function reprice(wallet: Wallet, account: LocalAccount, raw: Hex): Promise<Hex | undefined> {
  const { r: _r, s: _s, v: _v, yParity: _yParity, ...old } = parseTransaction(raw)
  const bump = (wei = 0n) => wei + wei / 8n + 1n
  const { chain } = wallet
  if (old.type === 'legacy') {
    const { gasPrice } = await estimateFeesPerGas(wallet, { chain, type: 'legacy' })
    return gasPrice < bump(old.gasPrice) ? undefined : account.signTransaction({ ...old, gasPrice })
  }
  if (old.type !== 'eip1559') return undefined
  const { maxFeePerGas, maxPriorityFeePerGas: tip } = await estimateFeesPerGas(wallet, { chain })
  if (maxFeePerGas < bump(old.maxFeePerGas)) return undefined
  return account.signTransaction({
    ...old,
    maxFeePerGas,
    maxPriorityFeePerGas: max(tip, bump(old.maxPriorityFeePerGas)),
  })
}
