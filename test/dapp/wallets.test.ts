import { expect } from 'chai'
import { type Address, type Hex, parseAbi } from 'viem'
import type { Suite } from '../../dapp/src/chain/open.ts'
import { readConfig } from '../../dapp/src/config.ts'
import { failureOf, WalletChainError } from '../../dapp/src/wallet/failure.ts'
import { isAccepted, switchTo, type Wallet } from '../../dapp/src/wallet/send.ts'

const account: Address = '0x00000000000000000000000000000000000000aa'
const config = readConfig({
  rpcUrls: ['https://rpc.example'],
  manifest: { chainId: 8453, policyBook: account, genesis: '0x00' },
  chain: { name: 'Example Chain' },
})

describe('a failure in a wallet', () => {
  const cases = {
    refused: [
      { code: 4001, message: 'User rejected the request.' },
      { code: 5000, message: 'User rejected.' },
      { code: -32603, message: 'MetaMask Tx Signature: User denied transaction signature.' },
      { code: -32603, message: 'Internal JSON-RPC error.', data: { originalError: { code: 4001, message: 'No' } } },
      new Error('cancelled'),
      new Error('Transaction declined'),
      'Ledger: condition of use not satisfied (denied by the user)',
    ],
    'no-ether': [
      new Error('insufficient funds for gas * price + value'),
      { code: -32603, message: 'Internal error', data: { message: 'insufficient funds for transfer' } },
    ],
    // these can come after it was sent
    other: [
      new Error('Request timed out'),
      new Error('The request was aborted'),
      new Error('already known'),
      undefined,
    ],
  } as const
  for (const [failure, errors] of Object.entries(cases))
    it(`is understood in the words of different wallets: ${failure}`, () => {
      for (const error of errors) expect(failureOf(error), JSON.stringify(error)).to.equal(failure)
    })
})

describe('a wallet on another chain', () => {
  /** Knows only chain 1, until it adds another one. */
  function walletThat(adds: boolean | { code: number }) {
    const known = [1]
    let shown = 1
    const asked: unknown[] = []
    const request = async ({ method, params: [one] = [] }: { method: string; params?: { chainId: Hex }[] }) => {
      if (method === 'eth_chainId') return shown
      asked.push(method)
      const chainId = Number(one?.chainId)
      if (method === 'wallet_addEthereumChain') {
        if (adds !== true) throw adds || new Error('this wallet has no such method')
        asked.push(one)
        known.push(chainId)
      } else if (!known.includes(chainId)) throw { code: -32603, data: { originalError: { code: 4902 } } }
      else shown = chainId
      return null
    }
    return { asked, wallet: { provider: { request } } as unknown as Wallet }
  }
  const suite = { config, manifest: config.manifest } as Suite
  const failureWith = ({ wallet }: ReturnType<typeof walletThat>) =>
    switchTo(suite, wallet).then(
      () => null,
      error => error,
    )

  it('is asked to add the chain if it does not know it', async () => {
    const one = walletThat(true)
    expect(await failureWith(one)).to.equal(null)
    const chain = {
      chainId: '0x2105',
      chainName: 'Example Chain',
      nativeCurrency: { name: 'ETH', symbol: 'ETH', decimals: 18 },
      rpcUrls: ['https://rpc.example'],
    }
    const change = 'wallet_switchEthereumChain'
    expect(one.asked).to.deep.equal([change, 'wallet_addEthereumChain', chain, change])
  })

  it('stays there if its owner says no, or if it cannot add chains', async () => {
    expect(failureOf(await failureWith(walletThat({ code: 4001 })))).to.equal('refused')
    expect(await failureWith(walletThat(false))).to.be.instanceOf(WalletChainError)
  })
})

describe('a call that builds on a transaction', () => {
  const call = { address: account, abi: parseAbi(['function deposit()']), functionName: 'deposit', args: [] }
  const refusal = Object.assign(new Error('execution reverted'), { code: 3 })
  /** An endpoint whose newest block is one before the transaction, until it was asked for that block. */
  const behind = (atBlock: Error | null) => {
    let asked = 0
    const answer = async ({ blockNumber }: { blockNumber?: bigint }) => {
      if (blockNumber === undefined) throw refusal
      if (asked++ === 0) throw new Error('header not found')
      if (atBlock) throw atBlock
    }
    return { client: { call: answer } } as unknown as Suite
  }

  it('waits for an endpoint that does not have its block yet', async () => {
    expect(await isAccepted(behind(null), account, call, 7)).to.equal(true)
  })
  it('is refused if the chain refuses it with that block, or if it builds on nothing', async () => {
    expect(await isAccepted(behind(refusal), account, call, 7)).to.equal(false)
    expect(await isAccepted(behind(null), account, call)).to.equal(false)
  })
})
