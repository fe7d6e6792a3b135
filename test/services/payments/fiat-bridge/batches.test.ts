import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Hex } from '@nexus/kit/canonical'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { createBatches, MAX_CALLS } from '@nexus/payments/bridge/single-orders/batches'
import { openStore } from '@nexus/runtime/database/sqlite'
import { openCalls } from '@nexus/runtime/sender/calls'
import { expect } from 'chai'
import { decodeFunctionData } from 'viem'
import { word } from './world.ts'

const CONTRACT: Hex = `0x${'c0'.repeat(20)}`
const mined = { txHash: word(1), blockNumber: 1, blockHash: word(1), nonce: 0 }

/** A contract that refuses a transaction as a whole if it refuses one of its calls. */
function openWorld(refuses: (call: Hex) => boolean) {
  const store = openStore(':memory:', bridgeMigrations)
  const calls = openCalls(store)
  const made: Hex[] = []
  const transactions: number[] = []
  return {
    made,
    transactions,
    close: () => store.close(),
    /** As after a start: nothing but the store is kept. @param fate of transactions that the contract refuses */
    pass(wanted: readonly Hex[], fate: 'dropped' | 'reverted' = 'dropped') {
      const batches = createBatches({
        store,
        sender: { submit: call => void calls.submit(call), get: calls.get },
        submitAlone: call => void (calls.get(call.key) === undefined && calls.submit(call)),
        to: CONTRACT,
      })
      for (const data of wanted) batches.add(`pay:${data}`, () => data)
      batches.send()
      for (const { key, to, data } of calls.inState('queued')) {
        expect(to).to.equal(CONTRACT)
        const together = key.startsWith('batch:')
          ? (decodeFunctionData({ abi: fiatOrdersAbi, data }).args?.[0] as readonly Hex[]) // of `multicall`
          : [data]
        const isRefused = together.some(refuses)
        if (isRefused && fate === 'dropped') calls.drop(key, 'refused')
        else {
          calls.markMined(key, { ...mined, success: !isRefused })
          calls.markConfirmed(key)
        }
        if (isRefused) continue
        made.push(...together)
        transactions.push(together.length)
      }
    },
  }
}

const wanted = Array.from({ length: 2 * MAX_CALLS + 20 }, (_, n) => word(n))

describe('calls for many orders', () => {
  it('go together, up to a limit, and are made once', () => {
    const world = openWorld(() => false)
    for (let pass = 0; pass < 3; pass++) world.pass(wanted)
    expect(world.made).to.deep.equal(wanted)
    expect(world.transactions).to.deep.equal([MAX_CALLS, MAX_CALLS, 20])
    world.close()
  })

  for (const fate of ['dropped', 'reverted'] as const)
    it(`are not held up by one that the contract refuses, when their transaction was ${fate}`, () => {
      const bad = [word(7), word(8), word(70)]
      const world = openWorld(call => bad.includes(call))
      for (let pass = 0; pass < 8; pass++) world.pass(wanted, fate)
      const good = wanted.filter(call => !bad.includes(call))
      expect(world.made.toSorted()).to.deep.equal(good.toSorted())
      expect(world.transactions.length).to.be.lessThan(20)
      world.close()
    })

  it('wait while their transaction is under way', () => {
    const store = openStore(':memory:', bridgeMigrations)
    const calls = openCalls(store)
    const sender = { submit: (call: Parameters<typeof calls.submit>[0]) => void calls.submit(call), get: calls.get }
    const batches = createBatches({ store, sender, submitAlone: sender.submit, to: CONTRACT })
    for (const more of [0, 1, 2]) {
      for (const data of wanted.slice(0, 3 + more)) batches.add(`pay:${data}`, () => data)
      batches.send()
    }
    // the first three together, and each later one alone
    expect(calls.inState('queued').map(({ key }) => key.split(':')[0])).to.deep.equal(['batch', 'pay', 'pay'])
    store.close()
  })
})
