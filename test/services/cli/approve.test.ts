import { type Deps, type PlannedCall, send, simulate } from '@nexus/cli/shared/write'
import type { NexusError } from '@nexus/kit/errors'
import { commandEndpoint } from '@nexus/runtime/rpc/command-endpoint'
import { expect } from 'chai'
import { type Abi, createPublicClient, defineChain, encodeFunctionData, erc20Abi, type Hex } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { type FaultyEndpoint, faultyEndpoint } from '../runtime/faulty-endpoint.ts'
import { type SimulatedChain, simulatedChain } from '../runtime/support.ts'

const TOKEN: Hex = `0x${'c2'.repeat(20)}`
const SPENDER: Hex = `0x${'c3'.repeat(20)}`
/**
 * Approves as USDT does, for one owner and spender: returns nothing, and reverts when an allowance that is not 0 is to become another
 * that is not 0. Any other call returns the allowance.
 */
const LIKE_USDT: Hex = '0x5f3560e01c63095ea7b3146016575f545f5260205ff35b602435805f54026024575f55005b5f5ffd'

describe('approving a token as commands do', () => {
  let network: SimulatedChain
  let endpoint: FaultyEndpoint
  let deps: Deps
  const account = privateKeyToAccount(generatePrivateKey())

  before(async () => {
    network = await simulatedChain()
    await network.rpc('evm_setAutomine', true)
    endpoint = await faultyEndpoint(network)
    const chain = defineChain({
      ...{ id: 31337, name: 'test', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 } },
      rpcUrls: { default: { http: [endpoint.url] } },
    })
    const client = createPublicClient({
      chain,
      transport: commandEndpoint(endpoint.url),
      pollingInterval: 10,
      cacheTime: 0,
    })
    // only the client is used
    deps = { network: { client } as unknown as Deps['network'], account, abi: erc20Abi as Abi }
  })
  after(async () => {
    await endpoint.close()
    await network.close()
  })
  beforeEach(async () => {
    await network.rpc('hardhat_setBalance', account.address, '0x8ac7230489e80000')
    await network.rpc('hardhat_setCode', TOKEN, LIKE_USDT)
  })

  const approve = (assets: bigint): PlannedCall => ({
    ...{ label: `approve ${assets}`, address: TOKEN, abi: erc20Abi as Abi, functionName: 'approve' },
    args: [SPENDER, assets],
  })
  const allowed = async () => BigInt((await network.rpc('eth_call', { to: TOKEN, data: '0x' }, 'latest')) as Hex)
  const approving = async (assets: bigint) => {
    await simulate(deps, approve(assets))
    return (await send(deps, [approve(assets)])).map(({ label }) => label)
  }

  it('does without a return value, sets 0 before a new amount, and sends nothing where enough is allowed', async () => {
    expect(await approving(100n)).to.deep.equal(['approve 100'])
    expect(await approving(70n), 'enough').to.deep.equal([])
    expect(await approving(250n)).to.deep.equal([
      'approve 250: reset to 0 first, as this token requires',
      'approve 250',
    ])
    expect(await allowed()).to.equal(250n)
    expect(await approving(0n), 'taken back').to.deep.equal(['approve 0'])
    expect(await allowed()).to.equal(0n)
  })

  describe('and a transfer', () => {
    // with viem's ABI, as a user of the SDK may write it
    const transfer: PlannedCall = { ...approve(5n), label: 'pay', functionName: 'transfer' }
    async function tryWith(code: Hex, call = transfer) {
      await network.rpc('hardhat_setCode', TOKEN, code)
      const nonce = async () => Number(await network.rpc('eth_getTransactionCount', account.address, 'latest'))
      const before = await nonce()
      const outcome = await send(deps, [call]).then(
        () => 'sent',
        (error: NexusError) => `${error.code}: ${error.message}`,
      )
      return { outcome, transactions: (await nonce()) - before }
    }

    it('does without a return value, but not without a contract', async () => {
      expect(await tryWith('0x00')).to.deep.equal({ outcome: 'sent', transactions: 1 })
      const { outcome, transactions } = await tryWith('0x')
      expect(outcome).to.match(/^no-contract/)
      expect(transactions).to.equal(0)
    })

    it('sends nothing to a token that returns false, or reverts without a reason', async () => {
      const [RETURNS_FALSE, REVERTS] = ['0x60205ff3', '0x5f5ffd'] as const
      for (const [code, call, message] of [
        [RETURNS_FALSE, transfer, 'returned false for transfer()'],
        [RETURNS_FALSE, approve(5n), 'returned false for approve()'],
        [REVERTS, transfer, 'the contract rejected this call'],
      ] as const) {
        const { outcome, transactions } = await tryWith(code, call)
        expect(outcome)
          .to.match(/^would-revert/)
          .and.to.include(message)
        expect(transactions).to.equal(0)
      }
    })

    it('fails if the token returns false only once it is mined', async () => {
      const TRUE_WITHOUT_GAS_PRICE = '0x3a155f5260205ff3'
      const { outcome, transactions } = await tryWith(TRUE_WITHOUT_GAS_PRICE)
      expect(outcome).to.match(/^reverted: .*the token moved nothing/)
      expect(transactions).to.equal(1)
    })
  })

  it('leaves room for gas that costs more once it is mined', async () => {
    const data = encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [SPENDER, 1n] })
    const estimated = await network.rpc('eth_estimateGas', { from: account.address, to: TOKEN, data })
    const [sent] = await send(deps, [approve(1n)])
    const { gas } = (await network.rpc('eth_getTransactionByHash', sent?.tx)) as { gas: Hex }
    expect(Number(gas)).to.equal(Number(estimated) + 50_000)
  })

  it('names the account that has no ether, and does not blame the chain', async () => {
    await network.rpc('hardhat_setBalance', account.address, '0x0')
    const error: NexusError = await send(deps, [approve(5n)]).then(
      () => expect.fail('it was sent'),
      thrown => thrown,
    )
    expect(error).to.include({ code: 'no-ether', exitCode: 2 })
    expect(error.message).to.contain(`${account.address} has 0 ether`).and.not.to.contain('did not answer')
  })
})
