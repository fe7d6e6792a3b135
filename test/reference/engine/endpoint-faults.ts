/** The first of two endpoints fails for days. The programme must go on meanwhile. */

import { type Answer, passOnTo } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { FINALITY_BLOCKS } from '../../support/miner.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { allowAlarms } from './alarms.ts'
import { DAY_MS } from './calendar.ts'
import { waitUntil } from './time.ts'
import type { ENDPOINT_FAULTS, Trouble } from './troubles.ts'
import { GENESIS_DAY, type World } from './world.ts'

const MIN_DAYS = 3
const MAX_DAYS = 400

const detours: Record<(typeof ENDPOINT_FAULTS)[number], (world: World, trouble: Trouble) => Promise<Answer>> = {
  /** A real node with the chain as it is now. It takes transactions, and passes none on. */
  async 'endpoint-lags'({ network, servers }) {
    const chainId = await network.chain.client.getChainId()
    const startsAt = Date.parse(GENESIS_DAY) / 1_000
    const stuck = await startPlainNode({
      rich: [],
      blockTime: 86_400,
      finalityBlocks: FINALITY_BLOCKS,
      startsAt,
      chainId,
      state: await network.chain.request('anvil_dumpState'),
    })
    servers.push({ close: stuck.stop })
    return async (method, params) => (await passOnTo(stuck.url)(method, params)) ?? null
  },
  /** It finds no transaction by its hash, or no event before this block. It reports no error. */
  async 'index-lost'({ chain, network }, { target }) {
    const head = await network.chain.client.getBlockNumber()
    return async (method, params) => {
      if (target % 2 === 0 && /^eth_getTransaction(Receipt|ByHash)$/.test(method)) return null
      const result = await chain.answer(method, params)
      const isLost = target % 2 === 1 && method === 'eth_getLogs' && Array.isArray(result)
      return isLost ? result.filter(log => BigInt(log.blockNumber) > head) : result
    }
  },
  'quota-spent': async () => () => Promise.reject({ code: 429, message: 'Monthly capacity limit exceeded.' }),
}

export async function breakFirstEndpoint(world: World, kind: keyof typeof detours, trouble: Trouble): Promise<void> {
  const { chain, calendar, post } = world
  const beganMs = calendar.nowMs()
  // The watcher stays with an endpoint that answers, and says so if its events contradict each other.
  const endAlarms = allowAlarms(world, ['endpoint-failing', ...(kind === 'index-lost' ? ['unreadable'] : [])], MAX_DAYS)
  chain.detour = await detours[kind](world, trouble)
  world.afterStep.add(async () => {
    if (calendar.nowMs() < beganMs + MIN_DAYS * DAY_MS) return false
    const isTold = () => post.letters.some(one => one.kind === 'endpoint-failing' && one.atMs > beganMs)
    // The node may have been down until now.
    if (kind !== 'index-lost')
      await waitUntil(world, `anybody to be told of ${kind}`, () => expect(isTold()).to.equal(true), 0.1)
    chain.detour = undefined
    endAlarms()
    world.note(`over: ${kind}`)
    return true
  })
}
