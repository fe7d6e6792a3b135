import { SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { readGasSchedule } from '@nexus/runtime/gas/schedule'
import { expect } from 'chai'
import { toHex } from 'viem'
import { rehearse, reprice } from '../../../deploy/network/rehearse.ts'
import { openHardfork } from '../../support/hardfork-chain.ts'
import { account, chainId, clientOver, plan } from './world.ts'

describe('a rehearsal, converted to the gas schedule of a chain', () => {
  it("is within a tenth of what the contracts take under Amsterdam's rules, and not below it", async () => {
    const { request, close } = await openHardfork('amsterdam')
    const [client, from] = [clientOver(request), account.address]
    const rehearsal = await rehearse(plan, { deployer: from, chainId })
    const { gas } = reprice(rehearsal, plan, await readGasSchedule(client))
    await request('hardhat_setBalance', from, toHex(10n ** 21n))
    await request('hardhat_impersonateAccount', from)
    let [planned, used] = [0, 0]
    for (const { name, address, data } of plan.contracts) {
      const hash = await request('eth_sendTransaction', { from, to: SINGLETON_FACTORY, data, gas: toHex(60_000_000) })
      const { status, gasUsed } = await client.getTransactionReceipt({ hash: hash as `0x${string}` })
      expect(status, name).to.equal('success')
      planned += Number(gas.get(address))
      used += Number(gasUsed)
    }
    await close()
    expect(planned / used).to.be.within(1, 1.1)
  })
})
