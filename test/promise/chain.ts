/** A chain in this process whose clock moves only when it is told to, so that a seed always gives the same run. */
import { MULTICALL3_ACCOUNT } from '@nexus/runtime/localchain/multicall3-code'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import { decodeFunctionResult, encodeFunctionData, type Hex, multicall3Abi, toFunctionSelector } from 'viem'
import type { Call } from './abis.ts'

export interface Transaction extends Call {
  from: Hex
  value?: Hex
}

export type Chain = Awaited<ReturnType<typeof openChain>>

/** The most gas that a transaction can have (EIP-7825). */
export const GAS = '0x1000000'
const [MULTICALL] = MULTICALL3_ACCOUNT

/**
 * The code that an account has while it makes many calls at once. It delegates `aggregate3` to Multicall3. Any other call gets its own
 * selector back, which is how a contract accepts a token.
 */
const BATCHING_CODE = [
  `0x5f3560e01c8063${toFunctionSelector('aggregate3((address,bool,bytes)[])').slice(2)}14601857`, // if the selector is aggregate3, jump to 0x18
  '60e01b5f5260205ff3', // return the selector
  `5b365f5f375f5f365f73${MULTICALL.slice(2)}5af4`, // 0x18: delegatecall with all of the calldata
  '3d5f5f3e3d5ff3', // return its answer
].join('')

const aggregate = (calls: Call[]) =>
  encodeFunctionData({
    abi: multicall3Abi,
    functionName: 'aggregate3',
    args: [calls.map(({ to, data }) => ({ target: to, allowFailure: true, callData: data }))],
  })

export async function openChain(initialDate: string, privateKeys: Hex[]) {
  const settings = {
    type: 'edr-simulated',
    initialDate,
    accounts: privateKeys.map(privateKey => ({ privateKey, balance: 10n ** 24n })),
    allowBlocksWithSameTimestamp: true,
    throwOnTransactionFailures: false,
  }
  const hre = await createHardhatRuntimeEnvironment({ networks: { default: settings } })
  const connection = await hre.network.create()
  const ask = (method: string, ...params: unknown[]) => connection.provider.request({ method, params })
  let clock = Date.parse(initialDate) / 1000
  let logs = []

  /** Mines a transaction, at `time` unless that has passed. */
  async function mine({ from, to, data, value }: Transaction, time: number) {
    clock = Math.max(clock, time)
    await ask('evm_setNextBlockTimestamp', clock)
    const hash = await ask('eth_sendTransaction', { from, to, data, value, gas: GAS })
    const receipt = await ask('eth_getTransactionReceipt', hash)
    logs.push(...receipt.logs)
    return receipt
  }

  return {
    ask,
    mine,
    now: () => clock,
    /** Returns all events so far. */
    logs: () => logs,
    close: () => connection.close(),

    /** Returns the events of a transaction, or undefined if it reverts. */
    async send(transaction: Transaction, time = clock) {
      const receipt = await mine(transaction, time)
      return receipt.status === '0x1' ? receipt.logs : undefined
    },

    async moveTo(time: number) {
      if (time <= clock) return
      clock = time
      await ask('evm_mine', time)
    },

    /** Tries calls of one account in one request, each after those before it. Calls that use up all gas leave no answers. */
    async probe(from: Hex, calls: Call[]): Promise<readonly { success: boolean; returnData: Hex }[]> {
      const request = { from: MULTICALL, to: from, data: aggregate(calls), gas: GAS }
      const data = await ask('eth_call', request, 'latest', { [from]: { code: BATCHING_CODE } })
      return data === '0x' ? [] : decodeFunctionResult({ abi: multicall3Abi, functionName: 'aggregate3', data })
    },

    /** Sends calls of one account in one transaction. */
    async sendAll(from: Hex, calls: Call[]) {
      await ask('hardhat_impersonateAccount', MULTICALL)
      await ask('hardhat_setBalance', MULTICALL, '0xffffffffffffffffff')
      await ask('hardhat_setCode', from, BATCHING_CODE)
      await mine({ from: MULTICALL, to: from, data: aggregate(calls) }, clock)
      await ask('hardhat_setCode', from, '0x')
    },

    /** Returns a function that goes back to the present state, as often as needed. Going back drops all later marks. */
    async mark(): Promise<() => Promise<void>> {
      const kept = { clock, logs: [...logs], id: await ask('evm_snapshot') }
      return async () => {
        if (!(await ask('evm_revert', kept.id))) throw new Error('the chain has gone back beyond this mark')
        kept.id = await ask('evm_snapshot')
        clock = kept.clock
        logs = [...kept.logs]
      }
    },
  }
}
