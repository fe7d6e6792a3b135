import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { encodeDeployData, erc20Abi, type Hex, keccak256, parseEther, parseGwei, parseTransaction, toHex } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { type FaultyEndpoint, faultyEndpoint, refusing } from '../runtime/faulty-endpoint.ts'
import { type SimulatedChain, simulatedChain } from '../runtime/support.ts'

const TIP = parseGwei('0.001')

describe('a command that sends through faulty endpoints', () => {
  const key = generatePrivateKey()
  const account = privateKeyToAddress(key)
  let network: SimulatedChain
  let first: FaultyEndpoint
  let second: FaultyEndpoint
  let folder: string
  let token: Hex
  let genesis: Hex

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-endpoints-'))
    network = await simulatedChain()
    first = await faultyEndpoint(network)
    second = await faultyEndpoint(network)
    await network.rpc('evm_setAutomine', true)
    const { client } = network.chain
    const [from] = (await network.rpc('eth_accounts')) as Hex[]
    const data = encodeDeployData({ ...ownArtifact('TestStablecoin'), args: ['Test dollar', 'nxUSD', 6] })
    const hash = await network.rpc('eth_sendTransaction', { from, data })
    token = (await client.getTransactionReceipt({ hash: hash as Hex })).contractAddress as Hex
    genesis = (await client.getBlock({ blockNumber: 0n })).hash
    await network.rpc('hardhat_setBalance', account, toHex(parseEther('1')))
  })
  after(async () => {
    await Promise.all([first, second, network].map(one => one.close()))
    rmSync(folder, { recursive: true })
  })
  beforeEach(() => {
    for (const { answers } of [first, second]) {
      answers.clear()
      answers.set('eth_maxPriorityFeePerGas', () => toHex(TIP))
    }
  })

  function mint(endpoints: FaultyEndpoint[], { chainId = 31_337, env = {} } = {}) {
    const contracts = { accessManager: token, registry: token, termsStore: token, policyBook: token }
    const manifest = { chainId, genesis, deployedAtBlock: 0, ...contracts, pools: {}, assets: { nxUSD: token } }
    writeFileSync(path.join(folder, 'manifest.json'), JSON.stringify(manifest))
    const rpc = endpoints.map(({ url }) => url).join(',')
    const where = ['--rpc', rpc, '--manifest', 'manifest.json', '--key-env', 'KEY', '--yes']
    return nexus(['deploy', 'mint', account, '--amount', '1 nxUSD', ...where], {
      cwd: folder,
      env: { ...process.env, KEY: key, ...env },
    })
  }
  const balance = () =>
    network.chain.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] })

  it('reaches the chain although the first drops the transaction and quotes a false tip (long)', async () => {
    const tips: unknown[] = []
    first.answers.set('eth_maxPriorityFeePerGas', () => toHex(parseGwei('400')))
    first.answers.set('eth_sendRawTransaction', ([raw]) => {
      tips.push(parseTransaction(raw as Hex).maxPriorityFeePerGas)
      return keccak256(raw as Hex)
    })
    const before = await balance()
    const { status, stderr } = await mint([first, second])
    expect(status, stderr).to.equal(0)
    expect([(await balance()) - before, tips]).to.deep.equal([1_000_000n, [TIP]])
  })

  it('waits for its receipt while the node is indexing (long)', async () => {
    let refusals = 11 // more than the transport retries, twice
    for (const method of ['eth_getTransactionReceipt', 'eth_getTransactionByHash'])
      first.answers.set(method, () => (refusals-- > 0 ? refusing('transaction indexing is in progress') : undefined))
    const before = await balance()
    const { status, stderr } = await mint([first])
    expect(status, stderr).to.equal(0)
    expect((await balance()) - before).to.equal(1_000_000n)
  })

  it("keeps to the chain's highest fee unless told otherwise, and names the chain's currency", async () => {
    first.answers.set('eth_chainId', () => toHex(137))
    first.answers.set('eth_maxPriorityFeePerGas', () => toHex(parseGwei('6000')))
    first.answers.set('eth_sendRawTransaction', () => refusing('insufficient funds for gas * price + value'))
    const capped = await mint([first], { chainId: 137 })
    expect(capped.status, capped.stderr).to.equal(75)
    expect(capped.stderr, capped.stderr).to.contain('more than 5000 gwei')
    const { stderr } = await mint([first], { chainId: 137, env: { NEXUS_MAX_FEE: '7000' } })
    expect(stderr)
      .to.contain('send it some POL')
      .and.not.to.match(/ ether/)
  })
})
