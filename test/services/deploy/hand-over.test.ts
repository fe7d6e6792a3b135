import { isFrozen } from '@nexus/chain/contracts'
import { suiteAddresses } from '@nexus/deploy/manifest'
import { listIssuers } from '@nexus/governance/credentials'
import { foundedSafe, foundNvm } from '@nexus/governance/found'
import { type HandedOver, handOverTo } from '@nexus/governance/hand-over'
import { safeAbi } from '@nexus/governance/safe'
import { accounts } from '@nexus/practice/local/accounts'
import type { SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { expect } from 'chai'
import { type Address, createWalletClient, defineChain, keccak256, toHex } from 'viem'
import { account, chainId, clientOver, deploySuite, killedEachTime, openWorld, plan, transportTo } from './world.ts'

const at = (name: string): Address =>
  plan.contracts.find(one => one.name === name || (name === 'GrievancePanels' && one.name === 'TimedPanels'))
    ?.address ?? expect.fail(`there is no ${name}`)
const nativeCurrency = { name: 'Ether', symbol: 'ETH', decimals: 18 }
const chainOf = defineChain({ id: chainId, name: 'test', nativeCurrency, rpcUrls: { default: { http: [] } } })

describe('handing over a deployment', () => {
  let chain: SimulatedChain
  before(async () => {
    chain = await openWorld()
    await deploySuite(clientOver(chain.request))
  })
  after(() => chain.close())

  it('is complete, although it is killed before and after every transaction', async () => {
    const genesis = await clientOver(chain.request).getBlock({ blockNumber: 0n })
    const manifest = {
      ...{
        chainId,
        genesis: genesis.hash,
        deployedAtBlock: 0,
        ...suiteAddresses(name => (isFrozen(name) && name !== 'OperatorBonds' ? undefined : at(name))),
      },
      ...{ pools: {}, assets: { nxUSD: at('TestStablecoin') } },
    }
    const founding = { founder: account, saltNonce: 1n }
    const seats = accounts.seats.map(({ address }) => ({ owner: address }))
    const termEndsAt = Number(genesis.timestamp) + 2 * 365 * 86_400
    let handed: HandedOver | undefined
    const sent = await killedEachTime(chain, async request => {
      const client = clientOver(request)
      const wallet = createWalletClient({ account, chain: chainOf, transport: transportTo(request) })
      const wiring = { client, wallet }
      handed = await handOverTo({
        ...{ wiring, manifest, bond: { asset: at('TestStablecoin'), assets: 1n } },
        formerHolders: [{ name: 'the deployer', address: account.address, abi: [] }],
        establish: calls => foundNvm({ ...wiring, ...founding, seats, termEndsAt, calls }),
      })
    })
    const { established } = handed ?? expect.fail('nothing was handed over')
    expect(established.safe).to.equal(foundedSafe(founding))
    // Safe's four contracts, three for seats, the Safe, classes, constitution, bond and its operators’ bonds, two transactions of the Safe, and the powers
    expect(sent).to.equal(15)
    const safe = { address: established.safe, abi: safeAbi } as const
    const client = clientOver(chain.request)
    expect(await client.readContract({ ...safe, functionName: 'getOwners' })).to.have.members(
      accounts.seats.map(({ address }) => address),
    )
    expect(await listIssuers({ client, manifest })).to.deep.equal([
      { issuer: established.safe, field: keccak256(toHex('arbitration')) },
    ])
    expect(await client.readContract({ ...safe, functionName: 'nonce' })).to.equal(2n)
  })
})
