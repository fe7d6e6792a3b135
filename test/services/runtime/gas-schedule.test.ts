import { withGasMargin } from '@nexus/runtime/gas/margin'
import { createGasScale, PRAGUE, readGasFactor, readGasSchedule } from '@nexus/runtime/gas/schedule'
import type { SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { expect } from 'chai'
import { concat, createPublicClient, createWalletClient, custom, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { type Hardfork, openHardfork } from '../../support/hardfork-chain.ts'

const transportTo = (request: SimulatedChain['request']) =>
  custom({ request: ({ method, params = [] }) => request(method, ...params) }, { retryCount: 0 })
const clientOver = (request: SimulatedChain['request']) => createPublicClient({ transport: transportTo(request) })

describe("a chain's gas schedule", () => {
  const chains: SimulatedChain[] = []
  async function open(hardfork: Hardfork) {
    const chain = await openHardfork(hardfork)
    chains.push(chain)
    return chain.request
  }
  after(() => Promise.all(chains.map(chain => chain.close())))

  for (const hardfork of ['prague', 'osaka'] as const)
    it(`changes no limit under ${hardfork}`, async () => {
      const client = clientOver(await open(hardfork))
      expect([await readGasSchedule(client), await readGasFactor(client)]).to.deep.equal([PRAGUE, 1])
    })

  it('has the prices of EIP-8037 under amsterdam', async () => {
    const client = clientOver(await open('amsterdam'))
    const { codeByte, newSlot, newContract } = await readGasSchedule(client)
    expect(codeByte).to.equal(1_530)
    expect(newSlot - 64 * 1_530).to.be.within(5_000, 13_000)
    expect(newContract - 120 * 1_530).to.be.within(9_000, 13_000)
    expect(await readGasFactor(client)).to.equal(1_530 / 200)
  })

  it('is never guessed for a plan, while a service keeps its last measurement', async () => {
    let request = await open('amsterdam')
    const client = clientOver((...call) => request(...call))
    const scale = createGasScale(client)
    expect([scale.apply(100), await scale.measure(), scale.apply(100)]).to.deep.equal([100, true, 765])
    request = () => Promise.reject(Object.assign(new Error('"to" is required'), { code: -32_602 }))
    expect([await scale.measure(), scale.apply(100)]).to.deep.equal([false, 765])
    expect(await readGasFactor(client).catch(error => error.message)).to.include('Use an endpoint that takes')
  })

  it('lets a lying endpoint neither lower a limit nor lift it', async () => {
    const claim = (gas: bigint) => clientOver(async () => concat(Array(4).fill(toHex(gas, { size: 32 }))))
    expect([await readGasFactor(claim(0n)), await readGasFactor(claim(2n ** 255n))]).to.deep.equal([1, 16])
  })

  it('leaves a wallet room for two slots that its estimate did not see', async () => {
    const request = await open('amsterdam')
    const [account, to] = [privateKeyToAccount(toHex(1, { size: 32 })), toHex(0xc0ffee, { size: 20 })]
    await request('hardhat_setBalance', account.address, toHex(10n ** 20n))
    await request('hardhat_setCode', to, '0x5f54') // reads one slot
    const transport = transportTo(async (method, ...params) => {
      if (method === 'eth_sendRawTransaction') await request('hardhat_setCode', to, '0x60015f556001600155') // fills two
      return request(method, ...params)
    })
    const wallet = createWalletClient({ account, transport: withGasMargin(transport, 50_000n) })
    const hash = await wallet.sendTransaction({ to, chain: null })
    expect(await request('eth_getTransactionReceipt', hash)).to.include({ status: '0x1' })
  })
})
