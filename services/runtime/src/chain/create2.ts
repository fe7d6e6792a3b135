import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import {
  type Abi,
  type Account,
  type Address,
  BaseError,
  type Chain,
  concat,
  ExecutionRevertedError,
  encodeDeployData,
  getAddress,
  getContractAddress,
  type Hex,
  keccak256,
  type PublicClient,
  type Transport,
  type WalletClient,
  zeroHash,
} from 'viem'
import { bumpFees, readFeeData, withMargin } from '../gas/fees.ts'
import { broadcast } from '../transactions/broadcast.ts'
import { estimateTransaction } from '../transactions/estimate.ts'
import { awaitBlock } from '../transactions/follow.ts'
import { awaitReceipt } from '../transactions/receipt.ts'
import { type SendDeps, sendTransaction } from '../transactions/send.ts'
import { headOf } from './chain.ts'

export interface Wiring extends Pick<SendDeps, 'journal' | 'timeoutMs'> {
  client: PublicClient
  /** Pays for what is deployed; gets no right by it. */
  wallet: WalletClient<Transport, Chain | undefined, Account>
  /** Told what a slow chain is waited for. */
  say?: ((line: string) => void) | undefined
  /** Pays no more than this for the transaction that funds Safe's factory; left out, what the node suggests. */
  maxGweiPerGas?: number
}

interface Artifact {
  abi: Abi
  bytecode: Hex
}

export { SINGLETON_FACTORY }

const { resolve } = createRequire(import.meta.url)
const readArtifact = (file: string) => JSON.parse(readFileSync(file, 'utf8')) as Artifact

/** The Safe as its authors ship it: nothing of it is compiled here. @param name folder and contract, `SafeL2.sol/SafeL2` */
export const safeArtifact = (name: string): Artifact =>
  readArtifact(resolve(`@safe-global/safe-smart-account/build/artifacts/contracts/${name}.json`))

export const ownArtifact = (name: string): Artifact =>
  readArtifact(fileURLToPath(new URL(`../../../chain/generated/artifacts/${name}.json`, import.meta.url)))

/** The call of the factory, and the address of the new contract. */
export function placed({ abi, bytecode }: Artifact, args: readonly unknown[] = [], salt: Hex = zeroHash) {
  const initCode = encodeDeployData({ abi, bytecode, args })
  const address = getContractAddress({ opcode: 'CREATE2', from: SINGLETON_FACTORY, salt, bytecode: initCode })
  return { address: getAddress(address), data: concat([salt, initCode]) }
}

export const isDeployed = async ({ client }: Pick<Wiring, 'client'>, address: Address): Promise<boolean> =>
  (await client.getCode({ address })) !== undefined

/**
 * Sends one transaction and waits until it is mined.
 * @throws NexusError `would-revert` with its reason, before anything is sent; `reverted`; `unknown`; `chain-unavailable`
 */
export async function mined(
  wiring: Wiring,
  what: string,
  tx: { to: Address; data: Hex; value?: bigint },
  role?: 'step',
) {
  const { client, wallet } = wiring
  const estimated = await estimateTransaction(client, { account: wallet.account.address, ...tx }).catch(
    (cause: unknown) => {
      const revert = cause instanceof BaseError ? cause.walk(one => one instanceof ExecutionRevertedError) : null
      if (revert instanceof ExecutionRevertedError)
        throw inputError('would-revert', `${what}: ${revert.shortMessage}`, { to: tx.to }, cause)
      throw tryAgainError('chain-unavailable', `${what}: ${(cause as Error).message}`, {}, cause)
    },
  )
  const { gasLimit } = await client.getBlock()
  const gas = withMargin(estimated, gasLimit)
  const receipt = await sendTransaction(wiring, what, { ...tx, gas }, role)
  const hash = receipt.transactionHash
  if (receipt.status !== 'success')
    throw inputError('reverted', `${what}: ${hash} was mined and reverted`, { tx: hash })
  return receipt
}

/** Puts a contract where its code and arguments say, unless it is there. */
export async function ensureDeployed(
  wiring: Wiring,
  what: string,
  artifact: Artifact,
  args: readonly unknown[] = [],
): Promise<Address> {
  const { address, data } = placed(artifact, args)
  if (!(await isDeployed(wiring, address))) await mined(wiring, `deploy ${what}`, { to: SINGLETON_FACTORY, data })
  return address
}

/** @throws NexusError `fees-too-high`, retryable */
async function feesWithin({ client, maxGweiPerGas }: Wiring) {
  if (maxGweiPerGas === undefined) return {}
  const feeData = await readFeeData({ client }, await headOf({ client }), 0n)
  const offer = bumpFees(feeData, [], { mostGweiPerGas: maxGweiPerGas })
  if (!offer) throw tryAgainError('fees-too-high', `gas costs more than ${maxGweiPerGas} gwei: try again later`)
  const { feePerGas, tipPerGas } = offer
  return feeData.isLegacy ? { gasPrice: feePerGas } : { maxFeePerGas: feePerGas, maxPriorityFeePerGas: tipPerGas }
}

/**
 * On the public chains it is there. On a fresh local one its authors' presigned transaction makes it.
 * @throws NexusError `no-singleton-factory`
 */
export async function ensureSingletonFactory(wiring: Wiring): Promise<void> {
  if (await isDeployed(wiring, SINGLETON_FACTORY)) return
  const { client } = wiring
  const chainId = await client.getChainId()
  const { getSingletonFactoryInfo } = await import('@safe-global/safe-singleton-factory')
  const info = getSingletonFactoryInfo(chainId)
  if (!info || getAddress(info.address) !== SINGLETON_FACTORY)
    throw inputError('no-singleton-factory', `chain ${chainId} has no Safe Singleton Factory at ${SINGLETON_FACTORY}`, {
      chainId,
      address: SINGLETON_FACTORY,
    })
  const signer = info.signerAddress as Address
  const missing = BigInt(info.gasPrice) * BigInt(info.gasLimit) - (await client.getBalance({ address: signer }))
  if (missing > 0n) {
    const fees = await feesWithin(wiring)
    await sendTransaction(wiring, 'pay for the Safe Singleton Factory', { to: signer, value: missing, ...fees })
  }
  const raw = info.transaction as Hex
  const delivery = await broadcast(client, raw)
  if (delivery.kind === 'refused') throw delivery.error
  // Its signer sends nothing else, so the chain itself says whether it has arrived.
  if (delivery.kind === 'accepted') {
    const { blockNumber } = await awaitReceipt(wiring, 'create the Safe Singleton Factory', keccak256(raw))
    await awaitBlock(wiring, blockNumber)
  }
  if (!(await isDeployed(wiring, SINGLETON_FACTORY)))
    throw tryAgainError('no-singleton-factory', `the Safe Singleton Factory did not appear at ${SINGLETON_FACTORY}`)
}
