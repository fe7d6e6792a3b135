import { type Asset, assetAt } from '@nexus/actions/asset'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, type Hex, isAddressEqual } from 'viem'
import { type Blocks, type Chain, type MoneyFact, type Place, readGenerations } from './facts.ts'

/** Money that somebody received. */
export interface Payment extends Place {
  what: 'to a holder' | 'to a group' | 'to a list of households' | 'to a household'
  asset: Asset
  assets: bigint
  account: Address
}

const ever = ({ manifest }: Chain, { last }: Blocks) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true }) as const
const inPeriod = ({ first, last }: Blocks) => ({ fromBlock: first, toBlock: last.number, strict: true }) as const

/** Lists share a scan of the chain. Nodes limit the values in a filter: Geth to 1,000. */
const LISTS_PER_QUERY = 200

/** Payments to holders of covers. A list of households can hold one: then the payments to its households follow. */
export async function paymentsIn(chain: Chain, blocks: Blocks, money: readonly MoneyFact[]): Promise<Payment[]> {
  const lists = await listsOf(chain, blocks)
  const isList = (account: Address) => lists.some(({ holder }) => isAddressEqual(holder, account))
  const toHolders = money.flatMap(({ kind, paidTo, isToGroup, asset, assets, block, tx }): Payment[] =>
    kind === 'payment' && paidTo
      ? [
          {
            what: isList(paidTo) ? 'to a list of households' : isToGroup ? 'to a group' : 'to a holder',
            account: paidTo,
            asset,
            assets,
            block,
            tx,
          },
        ]
      : [],
  )
  const paidLists = lists.filter(({ holder }) => toHolders.some(({ account }) => isAddressEqual(account, holder)))
  const toHouseholds: Payment[][] = []
  for (let first = 0; first < paidLists.length; first += LISTS_PER_QUERY)
    toHouseholds.push(await householdsOf(chain, blocks, paidLists.slice(first, first + LISTS_PER_QUERY)))
  return [...toHolders, ...toHouseholds.flat()]
}

export interface List {
  address: Address
  holder: Address
  asset: Address
}

/** Generations can share their factory. */
export async function listsOf(chain: Chain, blocks: Blocks): Promise<List[]> {
  const lists = await readGenerations(chain, one => listsOfFactory(one, blocks))
  return [...new Map(lists.flat().map(list => [list.address, list])).values()]
}

async function listsOfFactory(chain: Chain, blocks: Blocks): Promise<List[]> {
  const { client, manifest } = chain
  if (!manifest.distributions) return []
  const factory = { address: manifest.distributions, abi: distributionFactoryAbi } as const
  const opened = await readEvents(client, {
    ...{ ...factory, eventName: 'DistributionOpened' },
    ...ever(chain, blocks),
  } as const)
  return Promise.all(
    opened.map(async ({ args: { distribution, ...terms } }) => ({
      address: distribution,
      asset: terms.asset,
      holder: await client.readContract({ ...factory, functionName: 'holderOf', args: [terms] }),
    })),
  )
}

/** Money that nobody claims goes to the commons, which is nobody's household. */
export async function householdsOf(chain: Chain, blocks: Blocks, lists: readonly List[]): Promise<Payment[]> {
  const addresses = lists.map(({ address }) => address)
  const [transfers, rest] = await Promise.all([
    readEvents(chain.client, {
      address: [...new Set(lists.map(({ asset }) => asset))],
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { from: addresses },
      ...inPeriod(blocks),
    }),
    readEvents(chain.client, { address: addresses, abi: distributionAbi, eventName: 'RestSent', ...inPeriod(blocks) }),
  ])
  const payments = lists.map(async list => {
    const asset = await assetAt(chain, list.asset)
    const unclaimed = new Set(
      rest.filter(({ address }) => isAddressEqual(address, list.address)).map(({ transactionHash }) => transactionHash),
    )
    return transfers
      .filter(({ address, args }) => isAddressEqual(address, list.asset) && isAddressEqual(args.from, list.address))
      .filter(({ transactionHash }) => !unclaimed.has(transactionHash))
      .map(
        ({ args, blockNumber, transactionHash }): Payment => ({
          what: 'to a household',
          asset,
          assets: args.value,
          account: args.to,
          block: blockNumber,
          tx: transactionHash,
        }),
      )
  })
  return (await Promise.all(payments)).flat()
}

/** A payment to a bank account or phone. */
export interface Order extends Place {
  order: Hex
  recipientId: Hex
  openedAt: bigint
  /** The account of who was paid. */
  account: Address
  token: Address
  assets: bigint
}

/** Orders whose money came back by the end of the period, also after they were confirmed. */
export async function returnedOrders(chain: Chain, blocks: Blocks): Promise<ReadonlySet<Hex>> {
  const { client, manifest } = chain
  if (!manifest.fiatOrders) return new Set()
  const contract = { address: manifest.fiatOrders, abi: fiatOrdersAbi } as const
  const returned = await readEvents(client, { ...contract, ...inPeriod(blocks), eventName: 'OrderReturned' })
  return new Set(returned.map(({ args }) => args.orderId))
}

/** Those that were paid in the period. */
export async function ordersIn(chain: Chain, blocks: Blocks): Promise<Order[]> {
  const { client, manifest } = chain
  if (!manifest.fiatOrders) return []
  const contract = { address: manifest.fiatOrders, abi: fiatOrdersAbi } as const
  const [opened, paid] = await Promise.all([
    readEvents(client, { ...contract, ...ever(chain, blocks), eventName: 'OrderOpened' }),
    readEvents(client, { ...contract, ...inPeriod(blocks), eventName: 'OrderPaid' }),
  ])
  const orders = new Map(opened.map(log => [log.args.orderId, log]))
  return Promise.all(
    paid.map(async ({ args: { orderId }, blockNumber, transactionHash }) => {
      const order = orders.get(orderId)
      if (!order) throw new Error(`no OrderOpened event of ${orderId}`)
      const args = [order.args.recipientId] as const
      return {
        ...{ order: orderId, openedAt: order.blockNumber, block: blockNumber, tx: transactionHash },
        account: await client.readContract({ ...contract, functionName: 'accountOf', args }),
        recipientId: order.args.recipientId,
        token: order.args.order.asset,
        assets: order.args.order.assets,
      }
    }),
  )
}
