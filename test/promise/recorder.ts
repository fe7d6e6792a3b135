/** A provider for the SDK that reports each transaction, and keeps the computer's clock out of the chain. */
import type { Chain, Transaction } from './chain.ts'

export function createRecorder(chain: Chain, record?: (transaction: Transaction & { time: number }) => void) {
  let nextTime = 0
  async function request({ method, params = [] }) {
    switch (method) {
      case 'evm_setNextBlockTimestamp':
        nextTime = Number(params[0])
        return null
      case 'evm_mine':
        await chain.moveTo(Math.max(nextTime, Number(params[0] ?? 0), chain.now() + 1))
        return '0'
      case 'eth_sendTransaction': {
        const { from, to, data = '0x', value } = params[0]
        const { transactionHash } = await chain.mine({ from, to, data, value }, chain.now() + 1)
        record?.({ from: from.toLowerCase(), to: to?.toLowerCase(), data, value, time: chain.now() })
        return transactionHash
      }
      case 'eth_estimateGas':
        // Each transaction gets all gas, so only a refusal matters. An estimate would run the call a dozen times.
        await chain.ask('evm_setNextBlockTimestamp', chain.now() + 1)
        await chain.ask('eth_call', params[0], 'pending')
        return '0x100000'
      case 'hardhat_stopImpersonatingAccount':
        // A replay sends as that account again.
        return true
      default:
        return chain.ask(method, ...params)
    }
  }
  return { request }
}
