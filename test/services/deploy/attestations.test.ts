import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { easAbi, schemaRegistryAbi } from '@nexus/chain/eas'
import { easArtifact } from '@nexus/deploy/eas'
import {
  bundledAttestations,
  chooseAttestations,
  ensureAttestations,
  originOfAttestations,
} from '@nexus/deploy/network/attestations'
import { FACTORY_CODE } from '@nexus/deploy/network/rehearse'
import { readAttestationService, residentSchemaId } from '@nexus/funding/chain/eas'
import { ensureDeployed, ownArtifact, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { BUNDLED_EAS, officialEas } from '@nexus/runtime/chain/known-eas'
import { openSimulated, type SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { expect } from 'chai'
import { Interface, type InterfaceAbi, id } from 'ethers'
import { type Address, createWalletClient } from 'viem'
import { account, clientOver, transportTo } from './world.ts'

const DEPLOYMENTS = 'node_modules/@ethereum-attestation-service/eas-contracts/deployments'
const BASE = 8_453
const BASE_EAS: Address = '0x4200000000000000000000000000000000000021'

describe('the attestation service of a network', () => {
  it('is known on every chain that the package of EAS lists, but the closed Goerli ones', () => {
    const listed = readdirSync(DEPLOYMENTS)
      .filter(name => !name.includes('goerli') && existsSync(`${DEPLOYMENTS}/${name}/EAS.json`))
      .map(name => [
        Number(readFileSync(`${DEPLOYMENTS}/${name}/.chainId`, 'utf8')),
        JSON.parse(readFileSync(`${DEPLOYMENTS}/${name}/EAS.json`, 'utf8')).address,
      ])
    expect([...officialEas]).to.have.deep.members(listed)
    expect(bundledAttestations().address).to.equal(BUNDLED_EAS)
  })

  it('is called with the signatures of the real contracts', () => {
    const signatures = (abi: unknown) => new Interface(abi as InterfaceAbi).format(true)
    expect(signatures(easArtifact('EAS').abi)).to.include.members(signatures(easAbi))
    expect(signatures(easArtifact('SchemaRegistry').abi)).to.include.members(signatures(schemaRegistryAbi))
  })

  describe('on a chain with the ID of Base', () => {
    let chain: SimulatedChain
    beforeEach(async () => {
      chain = await openSimulated({ chainId: BASE })
      await chain.request('hardhat_setCode', SINGLETON_FACTORY, FACTORY_CODE)
      await chain.request('hardhat_setBalance', account.address, '0xde0b6b3a7640000000')
    })
    afterEach(() => chain.close())
    const wiringOf = () => ({
      client: clientOver(chain.request),
      wallet: createWalletClient({ account, transport: transportTo(chain.request) }),
    })

    it("is the chain's own where that has code, and otherwise the bundled one", async () => {
      const wiring = wiringOf()
      const { client } = wiring
      const bundled = await chooseAttestations(client)
      expect(bundled.contracts.map(({ name }) => name)).to.deep.equal(['SchemaRegistry', 'EAS'])
      expect(await originOfAttestations(client, bundled.address)).to.equal(undefined)
      await ensureAttestations(wiring, bundled)
      await ensureAttestations(wiring, bundled)
      expect(await client.getTransactionCount(account)).to.equal(3)
      expect(await originOfAttestations(client, bundled.address)).to.equal('EAS as its authors ship it')

      await chain.request('hardhat_setCode', BASE_EAS, await client.getCode({ address: bundled.address }))
      const own = await chooseAttestations(client)
      expect(own).to.deep.equal({ address: BASE_EAS, schemaRegistry: bundled.schemaRegistry, contracts: [] })
      expect(await originOfAttestations(client, BASE_EAS)).to.equal("the chain's own EAS")
    })

    it('has the schema under the ID that its registry gives', async () => {
      const wiring = wiringOf()
      const bundled = bundledAttestations()
      await ensureAttestations(wiring, bundled)
      const { logs } = await wiring.client.getTransactionReceipt({
        hash: (await wiring.client.getBlock()).transactions[0] ?? '0x',
      })
      expect(logs[0]?.topics[1]).to.equal(residentSchemaId)
      expect(residentSchemaId).to.match(/^0x7ac313fe/)
    })

    it('keeps the old ID at the services of earlier releases and of Human Passport, which cannot be named as EAS', async () => {
      const wiring = wiringOf()
      const services = [
        await ensureDeployed(wiring, 'test service', ownArtifact('TestAttestations')),
        await ensureDeployed(wiring, 'Passport', ownArtifact('PassportAttestations'), [SINGLETON_FACTORY]),
      ]
      for (const address of services) {
        const schema = id('bytes32 identity,uint256 score')
        expect(await readAttestationService(wiring.client, address)).to.deep.equal({ kind: 'no-registry', schema })
        const refusal = await chooseAttestations(wiring.client, address).catch(error => error)
        expect(refusal.code).to.equal('bad-attestations')
      }
    })

    it('is not guessed when a request fails', async () => {
      await chain.request('hardhat_setCode', BASE_EAS, FACTORY_CODE)
      const client = clientOver((method, ...params) =>
        method === 'eth_call' ? Promise.reject(new Error('connection lost')) : chain.request(method, ...params),
      )
      const refusal = await chooseAttestations(client).catch(error => error)
      expect(refusal.code).to.equal('chain-unavailable')
    })
  })
})
