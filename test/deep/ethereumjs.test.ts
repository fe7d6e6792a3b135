/** The example's oracle on a real execution client, which has none of a development chain's conveniences. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { DAY } from '@nexus/kit/time'
import { estimateTransaction } from '@nexus/runtime/transactions/estimate'
import { expect } from 'chai'
import {
  type Address,
  createPublicClient,
  createWalletClient,
  encodeFunctionData,
  getAddress,
  http,
  parseAbi,
  zeroHash,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from '../support/nexus.ts'
import { getJson, type Service, serviceProcess } from '../support/process.ts'
import { startEthereumJs } from './support/ethereumjs.ts'
import { startOwnApi, waitFor } from './support/own-api.ts'

/** The public test key of the example's admin. */
const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80'
const abi = parseAbi(['constructor(address feed)', 'function price() view returns (int256)'])

describe('the oracle of examples/oracle on EthereumJS', function () {
  this.bail(true)
  const account = privateKeyToAccount(KEY)
  // The chain stays in the past, so the machine's clock is never behind it.
  const startsAt = (Math.floor(Date.now() / 1_000 / DAY) - 10) * DAY + 3_600
  let root: string
  let chain: Awaited<ReturnType<typeof startEthereumJs>>
  let api: Awaited<ReturnType<typeof startOwnApi>>
  let node: Service | undefined
  let feed: Address
  const at = (name: string) => path.join(root, name)
  const openClient = () => createPublicClient({ transport: http(chain.url), pollingInterval: 300 })

  async function run(...args: string[]) {
    const env = { ...process.env, KEY, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: chain.url, NEXUS_MANIFEST: 'manifest.json' }
    const { status, stdout, stderr } = await nexus([...args, '--json'], { cwd: root, env })
    expect(status, stderr).to.equal(0)
    return JSON.parse(stdout)
  }
  const show = () => run('feed', 'show', '--address', feed)

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-ethereumjs-'))
    api = await startOwnApi()
    chain = await startEthereumJs(root, { rich: account.address, startsAt })
  })
  after(async () => {
    await node?.stop()
    await chain?.stop()
    api?.stop()
    rmSync(root, { recursive: true, force: true })
  })

  it('is applied, with its ports changed and a feed added', async () => {
    api.publish(startsAt, '1501.4')
    const example = JSON.parse(readFileSync('examples/oracle/network.json', 'utf8'))
    const feeds = { diesel: { ...api.entry, tolerance: '0.05' } }
    const file = { ...example, ...api.network, chain: { ...example.chain, publicRpc: [chain.url] }, feeds }
    writeFileSync(at('network.json'), JSON.stringify(file))
    expect((await run('deploy', 'apply', '--yes')).left.changes).to.deep.equal([])
    feed = getAddress(JSON.parse(readFileSync(at('network.lock.json'), 'utf8')).feeds.diesel.contract)
  })

  it('sends nothing that would revert, although this client estimates it', async () => {
    const data = encodeFunctionData({ abi: feedAggregatorAbi, functionName: 'record', args: [zeroHash] })
    const [client, tx] = [openClient(), { account: account.address, to: feed, data }]
    expect(await client.estimateGas(tx)).to.be.above(21_000n)
    expect(await estimateTransaction(client, tx).catch(String)).to.match(/revert/i)
  })

  it('has its node sign a value, which a consumer contract reads', async () => {
    const args = ['node', 'run', '--dir', at('node')]
    node = serviceProcess({ name: 'node', url: api.nodeUrl, logFile: at('node.log'), args, crashing: [] })
    await node.start()
    await waitFor('the first anchor', async () => (await show()).waiting ?? undefined)

    // The registry's latest anchor is then not final, so the answer depends on the keeper.
    api.publish(startsAt + DAY, '1507.9')
    chain.skip(DAY)
    await waitFor('the second anchor', async () => (await show()).waiting?.value === '1507.90000000' || undefined)
    chain.skip(DAY + 3_600)
    await waitFor('the record', async () => (await show()).recordedRounds === 1 || undefined)

    const client = openClient()
    const { bytecode } = JSON.parse(readFileSync('test/generated/artifacts/PriceReader.json', 'utf8'))
    const wallet = createWalletClient({ account, transport: http(chain.url) })
    const hash = await wallet.deployContract({ abi, bytecode, args: [feed], chain: null, gas: 1_000_000n })
    const address = getAddress((await client.waitForTransactionReceipt({ hash })).contractAddress ?? '')
    expect(await client.readContract({ address, abi, functionName: 'price' })).to.equal(150_140_000_000n)
    expect(await show()).to.include({ tolerance: '0.05' })
    const { alarms = [] } =
      (await getJson<{ alarms?: { code: string }[] }>(`${api.nodeUrl}/ready`)) ?? expect.fail('not ready')
    expect(alarms.filter(({ code }) => code.startsWith('feed-'))).to.deep.equal([])
  })
})
