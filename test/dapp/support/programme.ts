import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import {
  currencyHex,
  type Order,
  orderIdOf,
  orderTypedData,
  railHex,
  recipientIdOf,
} from '@nexus/payments/formats/orders/order'
import { receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import type { BrowserContext } from 'playwright-core'
import { type Abi, erc20Abi, type Hex, keccak256, parseEther, stringToHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { changeConfig } from './config.ts'
import type { RecordedRun } from './recorded-run.ts'

const USD = 10n ** 6n
const DAY = 86_400
export const [officer, manager, provider] = accounts.seats as [Account, Account, Account]

/** A programme that pays people by phone on the chain of the tests. Its money comes from the cover that paid for the drought. */
export async function startProgramme({ rpcUrl, manifest }: RecordedRun) {
  const rpc = localRpc(rpcUrl)
  const asset = manifest.assets['nxUSD'] ?? '0x'
  const { abi, bytecode } = ownArtifact('FiatOrders')
  const hash = await rpc.walletOf(accounts.sponsor).deployContract({
    abi,
    bytecode,
    args: [manifest.registry, manifest.commons],
  })
  const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
  const contract = { address: contractAddress ?? '0x', abi: fiatOrdersAbi } as const
  const call = (from: Account, functionName: string, args: readonly unknown[]) =>
    rpc.send(from, { address: contract.address, abi: fiatOrdersAbi as Abi, functionName, args })
  const send = (from: Account, to: Hex, assets: bigint) =>
    rpc.send(from, { address: asset, abi: erc20Abi, functionName: 'transfer', args: [to, assets] })

  for (const { address } of [officer, manager, provider])
    await rpc.client.waitForTransactionReceipt({
      hash: await rpc.walletOf(accounts.sponsor).sendTransaction({ to: address, value: parseEther('1') }),
    })

  return {
    rpc,
    call,
    address: contract.address,

    /** Gives browsers a `nexus.json` with the programme in it. */
    async showIn(context: BrowserContext): Promise<void> {
      const names = { [manager.address]: 'Relief <b>Fund</b>', [provider.address]: 'Example Money' }
      await changeConfig(context, { names, manifest: { ...manifest, fiatOrders: contract.address } })
    },

    /** An order that the officer signed for somebody who is owed 500 tokens. */
    async sign(person: string, over: Partial<Order> = {}) {
      const recipient = {
        initiator: officer.address,
        approver: manager.address,
        id: keccak256(stringToHex(person)),
      }
      const recipientId = recipientIdOf(recipient)
      const to = await rpc.client.readContract({ ...contract, functionName: 'accountOf', args: [recipientId] })
      if (!over.replaces) await send(accounts.holders[0], to, 500n * USD)
      const now = Number((await rpc.client.getBlock()).timestamp)
      const order: Order = {
        recipientId,
        asset,
        assets: 500n * USD,
        amount: 6_450_050n,
        currency: currencyHex('KES'),
        rail: railHex('spreadsheet'),
        provider: provider.address,
        payee: keccak256(stringToHex(`${person} ${over.replaces}`)),
        sendBy: now + 7 * DAY,
        answerBy: now + 28 * DAY,
        replaces: zeroHash,
        ...over,
      }
      const signature = await privateKeyToAccount(officer.privateKey).signTypedData(
        orderTypedData(manifest.chainId, contract.address, order),
      )
      return { orderId: orderIdOf(manifest.chainId, contract.address, order), recipient, order, signature }
    },

    /** Approves an order. @returns the code of its receipt */
    async approve({ orderId, recipient, order, signature }: Awaited<ReturnType<typeof this.sign>>): Promise<string> {
      const { blockNumber } = await rpc.client.getTransactionReceipt({
        hash: await call(manager, 'open', [recipient, order, signature]),
      })
      return receiptCodeOf(blockNumber, orderId)
    },

    /** The provider takes an order. */
    async take({ order }: { order: Order }): Promise<void> {
      await send(accounts.holders[0], provider.address, order.assets)
      const approval = {
        address: asset,
        abi: erc20Abi,
        functionName: 'approve',
        args: [contract.address, order.assets],
      }
      await rpc.send(provider, approval)
      await call(provider, 'deposit', [asset, provider.address, order.assets])
      await call(provider, 'markSent', [order])
    },
  }
}
export type Programme = Awaited<ReturnType<typeof startProgramme>>
