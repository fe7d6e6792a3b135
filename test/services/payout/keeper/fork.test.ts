import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createGasScale } from '@nexus/runtime/gas/schedule'
import type { Shard } from '@nexus/runtime/service/shard'
import { expect } from 'chai'
import { createPublicClient, custom, parseAbi, toHex } from 'viem'
import { openBudgets } from '../../../../services/payout/src/keeper/tasks/budgets.ts'
import { openQueue } from '../../../../services/payout/src/keeper/tasks/queue.ts'
import { openTasks, tasksMigration } from '../../../../services/payout/src/keeper/tasks/tables.ts'
import { openHardfork } from '../../../support/hardfork-chain.ts'

const DAY = 86_400
/** Code that fills so many new storage slots. */
const fill = (slots: number) =>
  `0x${Array.from({ length: slots }, (_, n) => `600160${toHex(n, { size: 1 }).slice(2)}55`).join('')}`

describe("a keeper's queue, when a fork raises the price of state", () => {
  it('sends what its cap and its budget allowed before, without a restart, and still refuses a gas burner', async () => {
    const [osaka, amsterdam] = [await openHardfork('osaka'), await openHardfork('amsterdam')]
    let node = osaka
    const transport = custom({ request: ({ method, params = [] }) => node.request(method, ...params) })
    const client = createPublicClient({ transport })
    const store = openStore(':memory:', [tasksMigration])
    const scale = createGasScale(client)
    const queue = openQueue({
      chain: { client, config: { chainId: 31_337 } } as Chain,
      store,
      account: toHex(0xabc000, { size: 20 }),
      calls: { get: () => undefined, inState: () => [] },
      submit: () => true,
      tasks: openTasks(store),
      budgets: openBudgets(store, () => scale.apply(400_000)),
      scale,
      shard: { take: () => true } as unknown as Shard,
      errors: [],
    })
    let timestamp = 0
    async function offer(slots: number) {
      timestamp += DAY
      const [key, address] = [`${timestamp}`, toHex(timestamp, { size: 20 })]
      await node.request('hardhat_setCode', address, fill(slots))
      const call = { address, abi: parseAbi(['function pay()']), functionName: 'pay', args: [] }
      queue.put('pay', key, [{ key, call, what: 'pay', command: '', budget: 'covers', maxGas: 300_000 }], timestamp)
      await queue.flush({ timestamp } as Head)
      return queue.statesOf('pay', key).join()
    }
    expect([await offer(12), await offer(13)]).to.deep.equal(['submitted', 'too-costly'])
    node = amsterdam
    expect([await offer(12), await offer(23)]).to.deep.equal(['submitted', 'too-costly'])
    store.close()
    await Promise.all([osaka.close(), amsterdam.close()])
  })
})
