import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { connect } from '@nexus/lib/connect'
import { getDuties } from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { readEvents } from '@nexus/runtime/events/read'
import { expect } from 'chai'
import { type BaseError, createPublicClient, custom, type PublicClient } from 'viem'
import { takeSnapshot } from '../../../../services/lib/src/duties/snapshot/snapshot.ts'
import { measure } from '../../../directory/cost.ts'
import { startGovernedMarket } from '../../../directory/governed-market.ts'

describe('the reading of duties (long)', () => {
  let world: Awaited<ReturnType<typeof startGovernedMarket>>
  before(async () => {
    world = await startGovernedMarket({ rails: 2, decisions: 4, offers: 10, blocks: 50_000 })
  })
  after(() => world?.stop())

  const measureDuties = (maxBlocks?: number) =>
    measure({ ...world, maxBlocks }, client => getDuties(client, { manifest: world.manifest, account: world.account }))

  it('takes no more requests with more rails and decisions', async () => {
    const few = await measureDuties()
    expect(few.result.unread).to.deep.equal([])
    const kinds = few.result.duties.map(({ kind }) => kind)
    expect([
      kinds.filter(kind => kind === 'nvm.vote').length,
      kinds.filter(kind => kind === 'rail.vote').length,
    ]).to.deep.equal([3, 2])
    await world.openRails(4)
    await world.openDecisions(4)
    const more = await measureDuties()
    expect(more.result.duties).to.have.length(kinds.length + 4)
    expect(more.requests, more.methods.join()).to.be.at.most(few.requests)
  })

  it('finds the same duties in one scan, where the endpoint limits ranges', async () => {
    const [free, limited] = [await measureDuties(), await measureDuties(10_000)]
    expect(limited.result).to.deep.equal(free.result)
    expect(limited.methods.filter(method => method === 'eth_getLogs')).to.have.length.below(12)
  })

  /** Calls that answer, revert or meet no contract, and events by several filters. */
  function askAll(client: PublicClient) {
    const { manifest } = world
    const token = { address: manifest.assets['nxUSD'] ?? '0x', abi: testStablecoinAbi } as const
    const people = [accounts.underwriter, ...accounts.holders].map(({ address }) => address)
    const events = (args: object, fromBlock = 0n) =>
      readEvents(client, { ...token, eventName: 'Transfer', args, fromBlock })
    const asked = [
      ...people.map(one => client.readContract({ ...token, functionName: 'balanceOf', args: [one] })),
      client.readContract({ ...token, address: world.account, functionName: 'symbol' }),
      client.readContract({ ...token, address: manifest.registry, functionName: 'symbol' }),
      ...people.flatMap(one => [events({ to: one }), events({ from: one }, 100n)]),
      events({ from: people[0], to: people[1] }),
    ]
    return Promise.all(asked.map(answer => answer.catch((error: BaseError) => [error.name, error.shortMessage])))
  }

  const limits: Record<string, (params: string) => boolean> = {
    'has no limit': () => false,
    'allows no multicall': params => params.includes('"data":"0x60'),
    'allows one value for each topic': params => /"topics":.*\["0x\w+","0x\w+".*\]\]/.test(params),
  }
  for (const [name, isRefused] of Object.entries(limits))
    it(`answers as a plain client does, from an endpoint that ${name}`, async () => {
      const { client: plain } = world.rpc
      const request = async (call: { method: string; params: unknown }) =>
        isRefused(JSON.stringify(call.params ?? []))
          ? Promise.reject({ code: -32602, message: 'not allowed' })
          : plain.request(call as never)
      const limited = createPublicClient({ transport: custom({ request }, { retryCount: 0 }) })
      const { client } = await takeSnapshot(await connect(limited, world.manifest))
      const expected = await askAll(plain)
      expect(expected.filter(one => Array.isArray(one) && typeof one[0] === 'object')).to.have.length.above(3)
      expect(await askAll(client)).to.deep.equal(expected)
    })
})
