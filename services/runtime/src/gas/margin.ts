import { type EIP1193RequestFn, MethodNotSupportedRpcError, type Transport } from 'viem'
import { createGasScale } from './schedule.ts'

/** Ethereum takes no transaction with more gas since EIP-7825. From EIP-8037 on, the gas for new state comes on top. */
export const GAS_CAP = 1n << 24n

/** Two new storage slots. A checkpoint is overwritten in the second of the estimate, and needs a new slot a second later. */
export const MIN_MARGIN_GAS = 50_000n

/** A quarter more than estimated, as far as a transaction may have it. */
export function withMargin(gas: bigint, blockGasLimit: bigint): bigint {
  const wanted = gas + gas / 4n
  const limit = gas <= GAS_CAP && GAS_CAP < blockGasLimit ? GAS_CAP : blockGasLimit
  return gas <= limit && wanted > limit ? limit : wanted
}

/**
 * Estimates with room: what a call costs may change until it is mined.
 * @param minMargin gas that is added at least, for small calls. It grows with the chain's gas schedule
 */
export function withGasMargin(endpoint: Transport, minMargin = 0n): Transport {
  return parameters => {
    const connection = endpoint(parameters)
    const scale = createGasScale(connection)
    const request = async (args: { method: string; params?: unknown }) => {
      // Geth and Anvil would fill in the bare estimate. Without this method, viem asks for the estimate itself.
      if (args.method === 'eth_fillTransaction')
        throw new MethodNotSupportedRpcError(new Error('the wallet fills in its own transactions'), args)
      const answer = await connection.request(args)
      if (args.method !== 'eth_estimateGas') return answer
      const latest = await connection.request({ method: 'eth_getBlockByNumber', params: ['latest', false] })
      const { gasLimit } = latest as { gasLimit: string }
      const gas = BigInt(answer as string)
      if (minMargin > 0n) await scale.measure()
      const margin = BigInt(scale.apply(Number(minMargin)))
      const allowed = gas / 4n < margin ? gas + margin : withMargin(gas, BigInt(gasLimit))
      return `0x${allowed.toString(16)}`
    }
    return { ...connection, request: request as EIP1193RequestFn }
  }
}
