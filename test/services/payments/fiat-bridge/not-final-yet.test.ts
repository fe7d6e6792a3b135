// A node that was just restarted does not know its `finalized` block for a moment.
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createBook } from '@nexus/payments/bridge/single-orders/follow'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { clearAlarm } from '@nexus/runtime/alarms/alarms'
import { connectChain, headOf } from '@nexus/runtime/chain/chain'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { toHex } from 'viem'
import { iban } from '../iso20022/bank-world.ts'
import { bankFolder, openWorld, orderOf, word } from './world.ts'

const refuse = (code: number, message: string) => () => Promise.reject(Object.assign(new Error(message), { code }))
/** `at` is the look, of three, at which `finalized` is answered like this. */
const answers = {
  'always answers': { at: 0, answer: refuse(0, '') },
  'refuses once, as Reth after a restart': { at: 2, answer: refuse(-39001, 'unknown block') },
  'refuses once, as Geth after a restart': { at: 2, answer: refuse(-32000, 'finalized block not found') },
  'answers null once': { at: 3, answer: async () => null },
}

for (const [name, { at, answer }] of Object.entries(answers))
  it(`pays no order that is not final, with an endpoint that ${name}`, async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-final-'))
    createVaultKey(path.join(folder, 'key'))
    const world = openWorld(folder)
    const about = {
      person: 'P1',
      name: 'Household One',
      bank: '',
      town: '',
      country: '',
      consent: 'form',
      by: 'officer',
    }
    const order = orderOf(1, await world.vault.add({ ...about, to: iban(100), at: '2026-03-02' }))
    const [FINAL, ORDERED] = [4_000, 10_000] // twenty minutes of blocks of 200 ms lie between them
    let [look, latest] = [0, ORDERED - 10]
    const block = (n: number) => ({
      number: toHex(n),
      hash: word(n),
      timestamp: toHex(1_800_000_000),
      transactions: [],
    })
    const endpoint = await startFaultyEndpoint(async (method, [tag]) => {
      if (method === 'eth_chainId') return toHex(8453)
      if (tag === 'finalized') return look === at ? answer() : block(FINAL)
      return block(tag === 'latest' ? latest : Number(tag))
    })
    const chain = connectChain(chainSchema.parse({ chainId: 8453, rpcUrls: [endpoint.url] })) // the defaults
    const opened = { eventName: 'OrderOpened', args: { orderId: word(1), order }, blockNumber: BigInt(ORDERED) }
    Object.assign(chain.client, {
      getContractEvents: async ({ fromBlock, toBlock }: { fromBlock: bigint; toBlock: bigint }) =>
        fromBlock <= ORDERED && ORDERED <= toBlock ? [{ ...opened, transactionHash: word(7), logIndex: 0 }] : [],
    })
    const book = createBook(chain, world.store, { address: order.asset, fromBlock: 0, providers: [order.provider] })
    for (look = 1; look <= 3; look++) {
      if (look === 3) latest = ORDERED + 2
      await book.sync(await headOf(chain)).catch(error => expect(error.exitCode).to.equal(75))
    }
    await world.work()
    await world.work()
    const isAtBank = existsSync(path.join(bankFolder(folder), 'in'))
    clearAlarm('finality-unknown', 'chain 8453')
    world.close()
    await endpoint.close()
    rmSync(folder, { recursive: true })
    expect(isAtBank, `a payment file for block ${ORDERED}, while block ${FINAL} is final`).to.equal(false)
  })
