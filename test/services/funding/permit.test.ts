import { testStablecoinAbi as abi } from '@nexus/chain/abi/TestStablecoin'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { openSimulated } from '@nexus/runtime/localchain/simulated'
import { expect } from 'chai'
import { createWalletClient, custom, encodeAbiParameters, publicActions, toFunctionSelector, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { hardhat } from 'viem/chains'
import { planPayment } from '../../../services/funding/src/chain/payment.ts'

describe('a gift in a token that has version() and no eip712Domain(), as USDC does', () => {
  it('is paid by a permit if the token takes it, and otherwise by an approval', async () => {
    const chain = await openSimulated({ chainId: hardhat.id })
    const [account, spender] = [privateKeyToAccount(toHex(1, { size: 32 })), toHex(0x123456, { size: 20 })]
    let version = '1'
    async function request({ method, params = [] }: { method: string; params?: { data?: string }[] }) {
      const data = params[0]?.data
      if (data === toFunctionSelector('eip712Domain()'))
        throw Object.assign(new Error('execution reverted'), { code: 3 })
      if (data === toFunctionSelector('version()')) return encodeAbiParameters([{ type: 'string' }], [version])
      return chain.request(method, ...params)
    }
    const transport = custom({ request }, { retryCount: 0 })
    const client = createWalletClient({ account, chain: hardhat, transport }).extend(publicActions)
    await chain.request('hardhat_setBalance', account.address, toHex(10n ** 20n))
    const hash = await client.deployContract({ ...ownArtifact('TestStablecoin'), args: ['Dollar', 'USD', 6] })
    const address = (await client.getTransactionReceipt({ hash })).contractAddress ?? '0x'
    const round = { address: spender, tokens: [{ address }] }
    const plan = () =>
      planPayment(
        { client, manifest: { chainId: hardhat.id } } as never,
        round as never,
        account,
        [{ token: 0, due: 5n }] as never,
        2 ** 32,
      )

    const { permits, approvals } = await plan()
    expect(approvals).to.deep.equal([])
    version = 'another'
    const refused = await plan()
    expect([refused.permits.length, refused.approvals.length]).to.deep.equal([0, 1])
    for (const { v, r, s } of permits)
      await client.writeContract({
        address,
        abi,
        functionName: 'permit',
        args: [account.address, spender, 5n, 2n ** 32n, v, r, s],
      })
    expect(
      await client.readContract({ address, abi, functionName: 'allowance', args: [account.address, spender] }),
    ).to.equal(5n)
    await chain.close()
  })
})
