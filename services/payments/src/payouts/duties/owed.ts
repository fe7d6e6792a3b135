/** What the buyers of a provider are owed and have no order for, from public events alone. */
import type { Asset } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { assetOfPool, coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { accountsAt } from '@nexus/cover/runs/groups'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { dustAssets } from '../../store/onchain/chain.ts'
import { ordersAt } from '../../store/onchain/contract.ts'
import type { KnownOrder } from '../../store/onchain/known-orders.ts'

export interface Payout {
  /** Of the cover. */
  id: bigint
  to: Address
  assets: bigint
}

export interface Unordered {
  asset: Asset
  assets: bigint
  people: number
  /** The last cover that has paid one of them. */
  newestCoverId: Hex
}

/** Whether an account is the provider's, or was before its key was replaced. */
export const isProvider = (manifest: Readable['manifest'], provider: Address, account: Address): boolean =>
  listAccounts(manifest, provider).some(one => isAddressEqual(one, account))

/** The provider's account, and its earlier ones. */
export const listAccounts = ({ officers, formerProviders = [] }: Readable['manifest'], provider: Address): Address[] =>
  officers && isAddressEqual(officers.provider, provider) ? [provider, ...formerProviders] : [provider]

/** What the pools have paid to the holders for whom a provider bought. */
export async function readPayouts({ client, manifest }: Readable, provider: Address): Promise<Payout[]> {
  const range = { ...coverPoolsOf(manifest), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const readBought = (payer: Address) => readEvents(client, { ...range, eventName: 'CoverBought', args: { payer } })
  const bought = (await Promise.all(listAccounts(manifest, provider).map(readBought))).flat()
  if (bought.length === 0) return []
  const sold = new Set(bought.map(({ args }) => `${args.coverId} ${args.holder}`))
  const collected = await readEvents(client, { ...range, eventName: 'Collected' })
  return collected
    .map(({ args }) => args)
    .filter(({ id, to }) => sold.has(`${id} ${to}`) && !isProvider(manifest, provider, to))
}

/** One entry for each token in which somebody is owed more than rounding leaves. */
export async function readUnordered(
  network: Readable,
  payouts: readonly Payout[],
  orders: readonly KnownOrder[],
): Promise<Unordered[]> {
  const poolOf = (coverId: bigint) => poolIdOf(tokenIdText(coverId))
  const pools = [...new Set(payouts.map(({ id }) => poolOf(id)))]
  const assets = new Map(await Promise.all(pools.map(async id => [id, await assetOfPool(network, id)] as const)))
  const inboxOf = accountsAt(ordersAt(network.manifest).address)
  const tokens = new Map([...assets.values()].map(asset => [asset.address, asset]))

  return [...tokens.values()].flatMap(asset => {
    const owed = new Map<Address, bigint>()
    const add = (inbox: Address, amount: bigint) => owed.set(inbox, (owed.get(inbox) ?? 0n) + amount)
    const own = payouts.filter(({ id }) => assets.get(poolOf(id))?.address === asset.address)
    for (const payout of own) add(payout.to, payout.assets)
    // A returned order is owed again, but for the part that its provider has not repaid.
    for (const { order, state, unpaidAssets } of orders)
      if (order.asset === asset.address)
        add(inboxOf(order.recipientId), state === 'returned' ? -unpaidAssets : -order.assets)
    const waiting = new Map([...owed].filter(([, amount]) => amount > dustAssets(asset)))
    const newest = own.findLast(({ to }) => waiting.has(to))
    if (!newest) return []
    const total = [...waiting.values()].reduce((sum, amount) => sum + amount, 0n)
    return { asset, assets: total, people: waiting.size, newestCoverId: tokenIdText(newest.id) }
  })
}
