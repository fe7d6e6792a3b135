/** Hardhat's chain in this process, under the rules of one fork. Anvil does not have Amsterdam's gas schedule. */
import { FACTORY_CODE } from '@nexus/deploy/network/rehearse'
import { SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import type { SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import { toHex } from 'viem'

export const hardforks = ['prague', 'osaka', 'amsterdam'] as const
export type Hardfork = (typeof hardforks)[number]

/** 21,000, and 120 bytes of state at 1,530 (EIP-8037). */
const NEW_ACCOUNT_TRANSFER_GAS = 204_600

export async function openHardfork(
  hardfork: Hardfork,
  initialDate = new Date(),
  chainId = 31_337,
): Promise<SimulatedChain> {
  const isAmsterdam = hardfork === 'amsterdam'
  const chain = {
    type: 'edr-simulated' as const,
    hardfork,
    chainId,
    initialDate,
    accounts: [],
    blockGasLimit: 60_000_000,
    allowBlocksWithSameTimestamp: true,
    throwOnTransactionFailures: false,
    // Hardhat's estimates stop at the cap of a transaction, although it no longer counts new state.
    ...(isAmsterdam && { transactionGasCap: false as const }),
  }
  const connection = await (await createHardhatRuntimeEnvironment({ networks: { chain } })).network.create('chain')
  async function request(method: string, ...params: unknown[]): Promise<unknown> {
    const answer = await connection.provider.request({ method, params })
    // Hardhat's estimate of a plain transfer leaves out the new account.
    const isTransfer = isAmsterdam && method === 'eth_estimateGas' && Number(answer) <= 21_001
    return isTransfer ? toHex(NEW_ACCOUNT_TRANSFER_GAS) : answer
  }
  await request('hardhat_setCode', SINGLETON_FACTORY, FACTORY_CODE)
  return { request, close: () => connection.close() }
}
