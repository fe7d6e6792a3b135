import { decodeFunctionResult, encodeFunctionData, type Hex, parseAbi, serializeTransaction, size } from 'viem'
import { chainProfile, GAS_PRICE_ORACLE } from '../chain/profiles.ts'
import { explainFailure, revertDataOf } from '../rpc/failures.ts'

const abi = parseAbi([
  'function getL1Fee(bytes unsignedTransaction) view returns (uint256)',
  'function getL1FeeUpperBound(uint256 unsignedTransactionBytes) view returns (uint256)',
  'function getOperatorFee(uint256 gas) view returns (uint256)',
  'function gasEstimateL1Component(address to, bool isCreation, bytes data) payable returns (uint64, uint256, uint256)',
])

interface Caller {
  request(call: { method: 'eth_call'; params: [{ to: Hex; data: Hex }, 'latest'] }): Promise<unknown>
}

/** Only the size of the other fields matters, and these are as long as real ones. */
const unsigned = (chainId: number, gas: bigint, data: Hex) =>
  serializeTransaction({
    chainId,
    nonce: 100_000,
    to: '0x914d7fec6aac8cd542e72bca78b30650d45643d7',
    gas,
    maxFeePerGas: 5_123_456_789n,
    maxPriorityFeePerGas: 1_987_654_321n,
    data,
  })

/**
 * What a chain of the OP Stack charges on top of gas, in wei: the L1 data fee and the operator fee. It is 0 on other chains, without a
 * request.
 * @param transaction its `data` is the calldata, or only the number of its bytes
 * @throws NexusError retryable
 */
export async function readL1Fee(
  client: Caller,
  chainId: number,
  { data, gas }: { data: Hex | number; gas: bigint },
): Promise<bigint> {
  if (chainProfile(chainId)?.l1Fee !== 'oracle') return 0n
  const ask = async (call: Hex) => {
    const answer = await client.request({
      method: 'eth_call',
      params: [{ to: GAS_PRICE_ORACLE, data: call }, 'latest'],
    })
    // A private chain can have the ID of a public one, without its oracle and its fee.
    return answer === '0x' ? 0n : decodeFunctionResult({ abi, functionName: 'getL1Fee', data: answer as Hex })
  }
  const dataFee =
    typeof data === 'number'
      ? encodeFunctionData({
          abi,
          functionName: 'getL1FeeUpperBound',
          args: [BigInt(size(unsigned(chainId, gas, '0x')) + data)],
        })
      : encodeFunctionData({ abi, functionName: 'getL1Fee', args: [unsigned(chainId, gas, data)] })
  try {
    const [forData, forOperator] = await Promise.all([
      ask(dataFee),
      ask(encodeFunctionData({ abi, functionName: 'getOperatorFee', args: [gas] })).catch(error => {
        if (revertDataOf(error) === undefined) throw error
        return 0n // an oracle from before the operator fee
      }),
    ])
    return forData + forOperator
  } catch (error) {
    throw explainFailure(error)
  }
}

/** Arbitrum's nodes answer calls to this address. It has no code. */
const NODE_INTERFACE = '0x00000000000000000000000000000000000000C8'

/** The part of a gas estimate that pays for Ethereum on Arbitrum. It is 0 on other chains, without a request. @throws NexusError retryable */
export async function readL1Gas(
  client: Caller,
  chainId: number,
  { to, data }: { to: Hex; data: Hex },
): Promise<bigint> {
  if (chainProfile(chainId)?.l1Fee !== 'in-gas') return 0n
  const component = { abi, functionName: 'gasEstimateL1Component' } as const
  try {
    const call = { to: NODE_INTERFACE, data: encodeFunctionData({ ...component, args: [to, false, data] }) } as const
    const answer = await client.request({ method: 'eth_call', params: [call, 'latest'] })
    return answer === '0x' ? 0n : decodeFunctionResult({ ...component, data: answer as Hex })[0]
  } catch (error) {
    throw explainFailure(error)
  }
}
