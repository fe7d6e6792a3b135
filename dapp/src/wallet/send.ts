import { isFalseAnswer } from '@nexus/chain/token'
import type { Message } from '@nexus/kit/message'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Abi, Address, EIP1193Provider, Hex, TransactionReceipt } from 'viem'
import { encodeFunctionData, numberToHex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { failureOf, isUnknownChain, WalletChainError } from './failure.ts'
import type { SentOrder } from './sent.ts'

/** A connector of wagmi, or a passkey account. */
export interface Wallet {
  info: { uuid: string; name: string }
  provider: Pick<EIP1193Provider, 'request'>
  /** Left out, the provider is asked for its accounts. */
  connect?(): Promise<Address | null>
  disconnect?(): Promise<void>
  /** It takes several calls as one proposal, and cannot change its chain. */
  isSafeApp?: boolean
  /** Only a passkey account: it signs all calls as one order, and somebody else sends that. */
  order?(calls: readonly Call[]): Promise<SentOrder>
}

/** The account that the person chooses in the wallet. */
export async function connect(wallet: Wallet): Promise<Address | null> {
  if (wallet.connect) return wallet.connect()
  const [account] = await wallet.provider.request({ method: 'eth_requestAccounts' })
  return account ?? null
}

/**
 * Wallets sign and send only for the chain that they show. One that does not know the chain is asked to add it.
 * wagmi's `switchChain` waits for ever if a wallet agrees and stays, and fails if it adds a chain without switching to it.
 * @throws WalletChainError where the wallet stays on another one
 */
export async function switchTo({ config, manifest }: Suite, { provider, isSafeApp }: Wallet): Promise<void> {
  const chainId = numberToHex(manifest.chainId)
  const isThere = async () => Number(await provider.request({ method: 'eth_chainId' })) === manifest.chainId
  const change = () => provider.request({ method: 'wallet_switchEthereumChain', params: [{ chainId }] })
  if (await isThere()) return
  if (isSafeApp) throw new WalletChainError(`${manifest.chainId}`)
  try {
    await change()
  } catch (unknown) {
    if (!isUnknownChain(unknown)) throw unknown
    const { name, currency } = config.chain
    const nativeCurrency = { name: currency, symbol: currency, decimals: 18 }
    const added = { chainId, chainName: name, nativeCurrency, rpcUrls: config.rpcUrls }
    await provider.request({ method: 'wallet_addEthereumChain', params: [added] }).catch(cause => {
      throw failureOf(cause) === 'refused' ? cause : new WalletChainError(`${manifest.chainId}`, { cause })
    })
    if (!(await isThere())) await change()
  }
  if (!(await isThere())) throw new WalletChainError(`${manifest.chainId}`)
}

const pause = () => new Promise(resolve => setTimeout(resolve, 2_000))
/** A block and more: half a minute. */
const MAX_TRIES = 15

export interface Call {
  address: Address
  abi: Abi
  functionName: string
  args: readonly unknown[]
  /** Instead of a function: for contracts that have none. */
  data?: Hex
  /** For a call that others can make much dearer before it is mined. Left out, the wallet estimates it. */
  gas?: bigint
  /** What the confirmation says, for a call of a declared action. */
  sentence?: Message
  /** The action counts without it. Such calls come last. */
  isOptional?: true
}

export const dataOf = ({ data, ...call }: Call): Hex => data ?? encodeFunctionData(call)

/**
 * Runs a call on the newest block, or on the given one, without sending it.
 * @returns the contract's revert data, which is `0x` if it gave no reason; null if the call succeeds
 * @throws what keeps the chain from answering
 */
export function tryCall({ client }: Suite, account: Address, to: Address, data: Hex, block?: number) {
  return client.call({ account, to, data, ...(block !== undefined && { blockNumber: BigInt(block) }) }).then(
    (answer): Hex | null => (isFalseAnswer(data, answer?.data) ? '0x' : null),
    error => revertDataOf(error) ?? Promise.reject(error),
  )
}

/**
 * Why the chain would refuse a call now: nothing is sent that it refuses.
 * @param after a block that the call builds on; an endpoint that does not have it yet is asked again
 * @returns as `tryCall`
 */
export async function findRefusal(suite: Suite, account: Address, call: Call, after = 0): Promise<Hex | null> {
  const refusal = await tryCall(suite, account, call.address, dataOf(call))
  if (refusal === null || after === 0) return refusal
  for (let tries = 1; ; tries++) {
    try {
      return await tryCall(suite, account, call.address, dataOf(call), after)
    } catch (error) {
      if (tries === MAX_TRIES) throw error
      await pause()
    }
  }
}

/** Whether the chain would take a call now. `findRefusal` also says why not. */
export async function isAccepted(suite: Suite, account: Address, call: Call, after = 0): Promise<boolean> {
  return (await findRefusal(suite, account, call, after)) === null
}

/** Asks the wallet to send a transaction, once. @returns its hash; it need not be in a block yet */
export async function send({ provider }: Wallet, from: Address, call: Call): Promise<Hex> {
  const gas = call.gas === undefined ? {} : { gas: numberToHex(call.gas) }
  const transaction = { from, to: call.address, data: dataOf(call), ...gas }
  return provider.request({ method: 'eth_sendTransaction', params: [transaction] })
}

/** Asks the wallet to execute all of the calls or none (EIP-5792). @returns its ID of the batch, which is no transaction's hash */
export async function sendBatch(
  { manifest }: Suite,
  { provider }: Wallet,
  from: Address,
  planned: readonly Call[],
): Promise<Hex> {
  const calls = planned.map(call => ({ to: call.address, data: dataOf(call) }))
  const batch = { version: '2.0.0', chainId: numberToHex(manifest.chainId), from, calls, atomicRequired: true }
  const { id } = await provider.request({ method: 'wallet_sendCalls', params: [batch] })
  return id as Hex // it is kept in place of a hash, and a Safe's is one
}

const DOMAIN = [
  { name: 'name', type: 'string' },
  { name: 'version', type: 'string' },
  { name: 'chainId', type: 'uint256' },
  { name: 'verifyingContract', type: 'address' },
]

export interface TypedData {
  domain: object
  types: object
  primaryType: string
  message: object
}

/** Asks the wallet to sign. Nothing is sent. */
export function signTyped({ provider }: Wallet, account: Address, typedData: TypedData): Promise<Hex> {
  const { domain, types, primaryType, message } = typedData
  const data = JSON.stringify(
    { domain, types: { EIP712Domain: DOMAIN, ...types }, primaryType, message },
    (_, value) => (typeof value === 'bigint' ? `${value}` : value),
  )
  return provider.request({ method: 'eth_signTypedData_v4', params: [account, data] })
}

/** Waits until a transaction is in a block. */
export async function receiptOf({ client }: Suite, hash: Hex): Promise<TransactionReceipt> {
  for (;;) {
    const receipt = await client.getTransactionReceipt({ hash }).catch(() => null)
    if (receipt) return receipt
    await pause()
  }
}

/** Waits until a transaction is in a block. @returns whether it succeeded */
export const mined = async (suite: Suite, hash: Hex): Promise<boolean> =>
  (await receiptOf(suite, hash)).status === 'success'
