import { createServer, type Server } from 'node:http'
import { json } from 'node:stream/consumers'
import { readEvents } from '@nexus/runtime/events/read'
import { expect } from 'chai'
import { erc20Abi, zeroHash } from 'viem'
import { openSuite, WrongChainError } from '../../dapp/src/chain/open.ts'
import { readConfig } from '../../dapp/src/config.ts'
import { account, type ModelChain, modelChain } from '../services/runtime/support/model-chain.ts'

const TOKEN = account(1)

describe('the events that a page reads', () => {
  let server: Server
  let chain: ModelChain
  const mine = (blocks: number) =>
    chain.mine(blocks, block => (block % 1_000 === 1 ? [{ address: TOKEN, to: account(2), value: block }] : []))

  beforeEach(async () => {
    chain = modelChain()
    mine(20_000)
    server = createServer(async (request, response) => {
      const body = await json(request)
      const calls = [body as { id: number; method: string; params?: [] }].flat()
      const answers = await Promise.all(
        calls.map(({ id, method, params = [] }) =>
          chain.answer(method, params).then(
            result => ({ jsonrpc: '2.0', id, result }),
            ({ code, message }) => ({ jsonrpc: '2.0', id, error: { code, message } }),
          ),
        ),
      )
      response.end(JSON.stringify(Array.isArray(body) ? answers : answers[0]))
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  })
  afterEach(() => void server.close())

  /** Opens a page, and gives its way to read. That checks the events, and returns the ranges that were asked for. */
  async function open(identity: object = {}) {
    const { port } = server.address() as { port: number }
    const manifest = { chainId: 7, genesis: zeroHash, policyBook: TOKEN, deployedAtBlock: 0, ...identity }
    const { client } = await openSuite(readConfig({ rpcUrls: [`http://127.0.0.1:${port}`], manifest }))
    return async (fromBlock: number) => {
      const events = await readEvents(client, {
        address: TOKEN,
        abi: erc20Abi,
        eventName: 'Transfer',
        fromBlock: BigInt(fromBlock),
        strict: true,
      })
      expect(events.map(({ args }) => Number(args.value))).to.deep.equal(chain.values({ address: TOKEN, fromBlock }))
      return chain.scans.splice(0).map(({ from, to }) => `${from}-${to}`)
    }
  }

  it('are asked for once where they are final, and come complete', async () => {
    const read = await open()
    chain.finalized = 19_000
    // The first request tries how wide a range the endpoint allows.
    expect(await read(1_500)).to.deep.equal(['1500-20000', '1500-19000', '19001-20000'])
    mine(2_000)
    chain.finalized = 22_000
    // The events of the last 64 blocks may come late.
    expect(await read(4_500)).to.deep.equal(['19001-21936', '21937-22000'])
    expect(await read(0)).to.deep.equal(['1-1499', '21937-22000'])
  })

  it('are asked for again while the chain does not say what is final', async () => {
    const read = await open()
    chain.finalized = 'refused'
    expect([await read(0), await read(0)]).to.deep.equal([['1-20000', '1-20000'], ['1-20000']])
  })

  it('come from a node without block 0, unless it has another chain', async () => {
    chain.firstBlock = 1
    const { hash } = (await chain.answer('eth_getBlockByNumber', ['0x5'])) as { hash: string }
    const read = await open({ checkpoint: { number: 5, hash } })
    await read(0)
    const refusal = await open({ checkpoint: { number: 6, hash } }).catch(error => error)
    expect(refusal).to.be.instanceOf(WrongChainError)
  })
})
