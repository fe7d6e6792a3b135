import { localRpc } from '@nexus/practice/local/rpc'
import { withGasMargin } from '@nexus/runtime/gas/margin'
import { expect } from 'chai'
import { createWalletClient, type Hex, http } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const TARGET: Hex = `0x${'c0'.repeat(20)}`
/** PUSH1 1, PUSH0, SSTORE */
const STORING = '0x60015f55'

describe('the gas of a wallet', () => {
  const privateKey = generatePrivateKey()
  const account = privateKeyToAccount(privateKey)
  let node: PlainNode
  before(async () => {
    node = await startPlainNode({ rich: [account.address], blockTime: 0.2 })
    await node.request('anvil_setCode', TARGET, STORING)
  })
  after(() => node.stop())

  it('is a quarter more than a call uses, also on a node that offers to fill in transactions', async () => {
    const filled = await node.request('eth_fillTransaction', { from: account.address, to: TARGET })
    expect(filled, 'the node has this method').to.have.property('tx')
    const wallet = createWalletClient({ account, chain: foundry, transport: withGasMargin(http(node.url)) })
    const hash = await wallet.sendTransaction({ to: TARGET })
    const { gasUsed } = await node.client.waitForTransactionReceipt({ hash })
    const { gas } = await node.client.getTransaction({ hash })
    expect(Number(gas) / Number(gasUsed)).to.be.within(1.24, 1.3)
  })

  it('has a fixed margin where a quarter would not pay for a new storage slot', async () => {
    const wallet = createWalletClient({ account, chain: foundry, transport: withGasMargin(http(node.url), 50_000n) })
    const estimate = await node.client.estimateGas({ account, to: TARGET })
    const hash = await wallet.sendTransaction({ to: TARGET })
    expect((await node.client.getTransaction({ hash })).gas).to.equal(estimate + 50_000n)
    await node.client.waitForTransactionReceipt({ hash })
  })

  it('has that margin in the wallets of the demo, whose people act within one second of each other', async () => {
    const estimate = await node.client.estimateGas({ account, to: TARGET })
    const wallet = localRpc(node.url).walletOf({ address: account.address, privateKey })
    const hash = await wallet.sendTransaction({ to: TARGET })
    expect((await node.client.getTransaction({ hash })).gas).to.equal(estimate + 50_000n)
  })
})
