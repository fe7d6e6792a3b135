import { createBook } from '@nexus/payments/bridge/single-orders/follow'
import { countsOf, ordersIn } from '@nexus/payments/store/orders'
import { bookMigration } from '@nexus/payments/store/tables/bridge'
import type { Chain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { followMigration } from '@nexus/runtime/events/follow'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { orderOf, word } from './world.ts'

describe('the book of orders', () => {
  it('tells once of an order in a new block, and keeps it when the block is final', async () => {
    const store = openStore(':memory:', [bookMigration, followMigration])
    const other: Hex = `0x${'0b'.repeat(20)}`
    const opened = [
      { block: 90n, order: orderOf(1, word(1)) },
      { block: 98n, order: orderOf(2, word(1)) },
      { block: 99n, order: orderOf(3, word(1), { provider: other }) },
      { block: 101n, order: orderOf(4, word(1)) },
    ]
    let finalized = 95n
    const client = {
      getBlock: async ({ blockNumber = finalized }) => ({ number: blockNumber, timestamp: 1_800_000_000n }),
      getContractEvents: async ({ fromBlock, toBlock }: { fromBlock: bigint; toBlock: bigint }) =>
        opened
          .filter(({ block }) => block >= fromBlock && block <= toBlock)
          .map(({ block, order }) => ({
            ...{ eventName: 'OrderOpened', args: { orderId: order.recipientId, order } },
            ...{ blockNumber: block, transactionHash: word(Number(block)), logIndex: 0 },
          })),
    }
    const config = { chainId: 1, confirmations: 3, logBlocks: 2_000 }
    const chain = { client, config } as unknown as Chain // as much of it as is used
    const { provider } = orderOf(1, word(1))
    const book = createBook(chain, store, { address: other, fromBlock: 0, providers: [provider] })
    const look = async (number: bigint) => {
      const head = { number, hash: word(Number(number)), timestamp: 1_800_000_000, baseFeePerGas: 0n }
      await book.sync(head)
      return (await book.fresh(head)).map(({ orderId }) => Number(orderId))
    }
    const kept = () => ordersIn(store, 'open').map(({ orderId }) => Number(orderId))
    expect([await look(100n), kept()]).to.deep.equal([[2], [1]])
    expect(await look(100n)).to.deep.equal([])
    expect([await look(101n), kept()]).to.deep.equal([[4], [1]])
    finalized = 98n
    expect([await look(102n), kept()]).to.deep.equal([[], [1, 2]])
    store.close()
  })

  /** A book of one order on a chain whose blocks are final at once. Its endpoint gives the events in `given`. */
  function openBook() {
    const store = openStore(':memory:', [bookMigration, followMigration])
    const order = orderOf(1, word(1))
    const node = { head: 0n, given: {} as Record<string, bigint>, hasTimes: true }
    const client = {
      async getBlock({ blockNumber }: { blockNumber?: bigint }) {
        if (blockNumber !== undefined && !node.hasTimes) throw new Error('connection reset')
        return { number: blockNumber ?? node.head, timestamp: 1_800_000_000n }
      },
      getContractEvents: async ({ fromBlock, toBlock }: { fromBlock: bigint; toBlock: bigint }) =>
        Object.entries(node.given)
          .filter(([, block]) => block >= fromBlock && block <= toBlock)
          .map(([eventName, blockNumber]) => ({
            eventName,
            args: { orderId: word(1), order },
            blockNumber,
            transactionHash: word(1),
            logIndex: 0,
          })),
    }
    const chain = { client, config: { chainId: 146, confirmations: 3, logBlocks: 2_000 } } as unknown as Chain // as much of it as is used
    const book = createBook(chain, store, { address: order.asset, fromBlock: 0, providers: [order.provider] })
    async function stateAt(number: bigint, given: typeof node.given) {
      Object.assign(node, { head: number, given })
      await book.sync({ number, hash: word(Number(number)), timestamp: 1_800_000_000, baseFeePerGas: 0n })
      return countsOf(store)[0]?.state
    }
    return { node, stateAt }
  }

  it('finds events that an endpoint gives late, and keeps those that it loses again', async () => {
    const { stateAt } = openBook()
    const [opened, sent] = [{ OrderOpened: 100n }, { OrderOpened: 100n, OrderSent: 101n }]
    expect(await stateAt(120n, {})).to.equal(undefined)
    expect(await stateAt(130n, opened)).to.equal('open')
    expect(await stateAt(135n, sent)).to.equal('sent')
    expect(await stateAt(140n, { ...sent, OrderReturned: 110n })).to.equal('returned')
    expect(await stateAt(145n, sent)).to.equal('returned')
  })

  it('goes on after one failed request for the time of a block', async () => {
    const { node, stateAt } = openBook()
    node.hasTimes = false
    expect(await stateAt(120n, { OrderOpened: 100n }).catch(({ code }) => code)).to.equal('chain-unavailable')
    node.hasTimes = true
    expect(await stateAt(121n, { OrderOpened: 100n })).to.equal('open')
  })
})
