import { withGasMargin } from '@nexus/runtime/gas/margin'
import type { BrowserContext } from 'playwright-core'
import { createWalletClient, type Hex, http, keccak256, numberToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { WITHIN_MS } from '../../support/process.ts'

export interface TestWallet {
  /** Whose key it has; change it as people choose another account. */
  privateKey: Hex
  /** Says no to everything. */
  refuses: boolean
  /** Shows this chain until it is asked for another one. */
  chainId: number
  /** Whether it can show the chain of the tests. */
  knowsChain: boolean
  /** Whether it adds a chain when a page asks. */
  addsChains: boolean
  /** Its owner pays a higher fee for each transaction: what is mined has another hash than the page was told. */
  speedsUp: boolean
  /** Its transactions stay where no block takes them. `held`: the last one. */
  holds: boolean
  held: { hash: Hex; nonce: number } | null
  /** Gives no account. */
  isLocked: boolean
  /** Sends nothing, and answers with this error. */
  failsWith: { code: number; message: string } | null
  /** Sends, and then answers with a time-out, as wallets on another device do. */
  losesAnswer: boolean
  /** Shows chain 1 after each transaction, because another page asked for that. */
  leavesChain: boolean
  /** Happens after it has estimated the gas of a transaction, and before it sends that. */
  meanwhile?: () => Promise<void>
  /** Methods that were asked for, in order. */
  asked: string[]
  /** Answers in the wallet's place, unless it gives undefined. */
  intercept?(method: string, params: readonly unknown[]): Promise<unknown>
  /** Sends an event of EIP-1193 to all pages. */
  emit(event: string, value: unknown): Promise<void>
}

/** A wallet that announces itself by EIP-6963, is `window.ethereum`, and signs and sends without asking. */
export async function installWallet(
  context: BrowserContext,
  rpcUrl: string,
  privateKey: Hex,
  { announces = true } = {},
): Promise<TestWallet> {
  const wallet: TestWallet = {
    privateKey,
    refuses: false,
    chainId: 31_337,
    knowsChain: true,
    addsChains: false,
    speedsUp: false,
    holds: false,
    held: null,
    isLocked: false,
    failsWith: null,
    losesAnswer: false,
    leavesChain: false,
    asked: [],
    async emit(event, value) {
      for (const page of context.pages()) await page.evaluate(`emitWalletEvent(...${JSON.stringify([event, value])})`)
    },
  }

  async function answer(method: string, params: readonly unknown[]): Promise<unknown> {
    const intercepted = await wallet.intercept?.(method, params)
    if (intercepted !== undefined) return intercepted
    const account = privateKeyToAccount(wallet.privateKey)
    switch (method) {
      case 'eth_accounts':
      case 'eth_requestAccounts':
        return wallet.isLocked ? [] : [account.address]
      case 'eth_chainId':
        return numberToHex(wallet.chainId)
      case 'wallet_switchEthereumChain': {
        if (!wallet.knowsChain) throw Object.assign(new Error('Unrecognized chain ID'), { code: 4902 })
        wallet.chainId = Number((params[0] as { chainId: Hex }).chainId)
        await wallet.emit('chainChanged', numberToHex(wallet.chainId))
        return null
      }
      case 'wallet_addEthereumChain':
        wallet.knowsChain = wallet.addsChains
        if (!wallet.addsChains) throw new Error('this wallet adds no chains')
        return null
      case 'eth_signTypedData_v4': {
        const { EIP712Domain: _, ...types } = JSON.parse(`${params[1]}`).types
        return account.signTypedData({ ...JSON.parse(`${params[1]}`), types })
      }
      case 'personal_sign':
        return account.signMessage({ message: { raw: params[0] as Hex } })
      case 'eth_sendTransaction': {
        if (wallet.chainId !== 31_337) return keccak256('0x') // it went to the other chain
        if (wallet.leavesChain) wallet.chainId = 1
        const { to, data, gas } = params[0] as { to: Hex; data: Hex; gas?: Hex }
        const client = createWalletClient({ account, transport: withGasMargin(http(rpcUrl, { timeout: WITHIN_MS })) })
        const asked = { to, data, chain: null, type: 'eip1559', ...(gas && { gas: BigInt(gas) }) } as const
        const first = await client.prepareTransactionRequest(asked)
        await wallet.meanwhile?.()
        if (!wallet.speedsUp && !wallet.holds)
          return client.sendRawTransaction({ serializedTransaction: await client.signTransaction(first) })
        const faster = { ...first, maxFeePerGas: first.maxFeePerGas * 2n }
        if (wallet.speedsUp)
          await client.sendRawTransaction({ serializedTransaction: await client.signTransaction(faster) })
        wallet.held = { hash: keccak256(await client.signTransaction(first)), nonce: first.nonce }
        return wallet.held.hash
      }
      default:
        throw new Error(`this wallet has no ${method}`)
    }
  }
  await context.exposeFunction('askWallet', async (method: string, params: readonly unknown[] = []) => {
    wallet.asked.push(method)
    if (wallet.refuses) return { error: { code: 4001, message: 'User rejected the request.' } }
    const isSending = method === 'eth_sendTransaction'
    if (isSending && wallet.failsWith) return { error: wallet.failsWith }
    return answer(method, params).then(
      result =>
        isSending && wallet.losesAnswer ? { error: { code: -32603, message: 'Request timed out' } } : { result },
      error => ({ error: { code: error.code ?? -32000, message: `${error}` } }),
    )
  })
  // Runs in the page, where this file's types do not hold: hence as text.
  await context.addInitScript(`
    const walletListeners = {}
    window.emitWalletEvent = (event, value) => [...(walletListeners[event] ?? [])].forEach(listener => listener(value))
    const provider = {
      on: (event, listener) => (walletListeners[event] ??= new Set()).add(listener),
      removeListener: (event, listener) => walletListeners[event]?.delete(listener),
      async request({ method, params }) {
        const { result, error } = await window.askWallet(method, params)
        if (error) throw Object.assign(new Error(error.message), error)
        return result
      },
    }
    const detail = Object.freeze({ info: { uuid: '1', name: 'Test Wallet', icon: 'data:,', rdns: 'test' }, provider })
    window.ethereum = provider
    const announce = () => ${announces} && window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }))
    window.addEventListener('eip6963:requestProvider', announce)
    announce()`)
  return wallet
}
