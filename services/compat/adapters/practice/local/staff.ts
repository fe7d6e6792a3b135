import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import {
  currencyHex,
  exchange,
  type Order,
  orderIdOf,
  orderTypedData,
  type Recipient,
  railHex,
  recipientIdOf,
} from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { openVault } from '@nexus/payments/people/vault/vault'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { encodeFunctionData, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { railOf } from '../../../../payments/src/transfers/rail/files.ts'
import { accounts } from '../../../../practice/src/local/accounts.ts'
import type { RunLayout } from '../../../../practice/src/local/layout.ts'
import type { Listed } from '../../../../practice/src/local/payments/lists.ts'
import { type Provider, vaultOf } from '../../../../practice/src/local/payments/services.ts'
import type { LocalRpc } from '../../../../practice/src/local/rpc.ts'
import { DAY } from '../../../../practice/src/local/scenario.ts'

const ASSET_DECIMALS = 6

/** Somebody whom a provider pays, as the chain knows them. */
export interface Payee {
  recipient: Recipient
  /** Salted hash of name and account. */
  payee: Hex
}

/** A payment that waits for its approval. */
export interface Signed {
  orderId: Hex
  order: Order
  /** The call that opens it. */
  data: Hex
}

export function contractsOf({ fiatOrders, distributions, assets }: Manifest) {
  const [asset] = Object.values(assets)
  if (!fiatOrders || !distributions || !asset) throw new Error('the manifest has no payments to banks and phones')
  return { fiatOrders, distributions, asset }
}

/** The steps of the officer and the manager of a relief programme. */
export function staffOf(deps: { rpc: LocalRpc; manifest: Manifest; layout: RunLayout; clock: ChainClock }) {
  const { rpc, manifest, layout, clock } = deps
  const { officer, manager } = accounts
  const { chainId } = manifest
  const { fiatOrders, asset } = contractsOf(manifest)

  /** Keeps names and accounts in the vault of a provider. */
  async function register(provider: Provider, people: readonly Listed[]): Promise<Payee[]> {
    const { folder, keyFile } = vaultOf(layout, provider)
    const vault = openVault(folder, keyFile)
    const about = {
      bank: '',
      town: '',
      country: '',
      consent: 'signed forms',
      by: 'officer',
      at: new Date().toISOString(),
    }
    const payees: Payee[] = []
    for (const { id: person, name, to } of people)
      payees.push({
        payee: await vault.add({ ...about, person, name, to }),
        recipient: { initiator: officer.address, approver: manager.address, id: vault.recipientKey(person) },
      })
    return payees
  }

  /** The officer signs an order for each. */
  async function sign(
    provider: Provider,
    payees: readonly Payee[],
    owed: bigint,
    replaces: Hex = zeroHash,
  ): Promise<Signed[]> {
    const template = readTemplate(provider.template)
    const rate = scaleDecimal(provider.rate, 18)
    const now = await clock.nowSeconds()
    const signer = privateKeyToAccount(officer.privateKey)
    return Promise.all(
      payees.map(async ({ recipient, payee }) => {
        const order: Order = {
          recipientId: recipientIdOf(recipient),
          asset,
          ...exchange(owed, rate, ASSET_DECIMALS, currencyDecimals(template.currency)),
          currency: currencyHex(template.currency),
          rail: railHex(railOf(template)),
          provider: provider.account.address,
          payee,
          sendBy: now + 7 * DAY,
          answerBy: now + 37 * DAY,
          replaces,
        }
        const signature = await signer.signTypedData(orderTypedData(chainId, fiatOrders, order))
        const data = encodeFunctionData({
          abi: fiatOrdersAbi,
          functionName: 'open',
          args: [recipient, order, signature],
        })
        return { orderId: orderIdOf(chainId, fiatOrders, order), order, data }
      }),
    )
  }
  const approve = (signed: readonly Signed[]) =>
    rpc.send(manager, {
      address: fiatOrders,
      abi: fiatOrdersAbi,
      functionName: 'multicall',
      args: [signed.map(({ data }) => data)],
    })

  return { register, sign, approve }
}
