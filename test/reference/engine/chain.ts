/** The chain, and the endpoints of its providers. A transaction is mined at once, and is final when the calendar next moves. */
import { type Answer, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { toHex } from 'viem'
import type { Network } from '../../more/support/installed-network.ts'
import { FINALITY_BLOCKS } from '../../support/miner.ts'

const MAX_LOG_BLOCKS = 10_000
/** Most services ask the same, and get the same answer until the next block. */
const READS = /^eth_(getBlockByNumber|blockNumber|call|getLogs|getCode|chainId)$/
/** Blocks of a public chain have events of strangers. Without any, readers search back for the last one. */
export const STRANGER = {
  from: toHex(0xaaaa, { size: 20 }),
  to: toHex(0xbbbb, { size: 20 }),
  gas: toHex(30_000),
  maxFeePerGas: toHex(10n ** 13n),
  maxPriorityFeePerGas: '0x1',
}
/** PUSH0 three times, and LOG1. */
const EMITS_EVENT = '0x5f5f5fa1'

export async function openChain({ chain: node, miner }: Network) {
  await miner.stop()
  const passOn = passOnTo(node.url)
  await node.request('anvil_setCode', STRANGER.to, EMITS_EVENT)
  await node.request('anvil_setBalance', STRANGER.from, toHex(10n ** 24n))
  const known = new Map<string, Promise<unknown>>()
  const state = {
    /** No block is made. */
    isHalted: false,
    baseFeeWei: 0n,
    transactions: 0,
    hasUnfinal: false,
    requests: 0,
    openRequests: 0,
    /** What answers for the first provider in place of the chain. */
    detour: undefined as Answer | undefined,
  }

  async function mine(blocks: number): Promise<void> {
    if (state.isHalted) return
    if (state.baseFeeWei > 0n) await node.request('anvil_setNextBlockBaseFeePerGas', toHex(state.baseFeeWei))
    await node.request('anvil_mine', blocks, 0)
    known.clear()
    if (blocks >= FINALITY_BLOCKS) state.hasUnfinal = false
  }

  const answer: Answer = async (method, params) => {
    const key = JSON.stringify([method, params])
    const asked = known.get(key) ?? passOn(method, params)
    if (READS.test(method)) known.set(key, asked)
    const result = await asked
    if (method === 'eth_sendRawTransaction') {
      state.transactions++
      await mine(1)
      state.hasUnfinal = true
    }
    return result ?? null
  }

  const startEndpoint = (choose: () => Answer) =>
    startFaultyEndpoint(
      (method, params) => {
        state.requests++
        state.openRequests++
        return choose()(method, params).finally(() => state.openRequests--)
      },
      { kind: 'few-blocks', most: MAX_LOG_BLOCKS },
    )
  const endpoints = [await startEndpoint(() => state.detour ?? answer), await startEndpoint(() => answer)] as const

  return Object.assign(state, {
    endpoints,
    answer,
    mine,
    /** Makes final blocks at that time, or just after the last one. @returns their time */
    async mineAt(ms: number): Promise<number> {
      if (state.isHalted) return ms
      const seconds = Math.max(Math.ceil(ms / 1_000), Number((await node.client.getBlock()).timestamp) + 5)
      await node.request('evm_setNextBlockTimestamp', seconds)
      await mine(FINALITY_BLOCKS)
      await node.request('eth_sendUnsignedTransaction', STRANGER)
      await mine(1)
      return 1_000 * seconds
    },
    close: () => Promise.all(endpoints.map(one => one.close())),
  })
}
export type Chain = Awaited<ReturnType<typeof openChain>>
