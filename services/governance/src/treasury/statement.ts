/** What a treasury holds, what came in and what left, and the same as CSV for a bookkeeper. The Safe and rails share it. */
import { type Asset, assetAt, readBalance, type Unit } from '@nexus/actions/asset'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, getAddress, type Hex, isAddressEqual } from 'viem'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import { nativeUnit } from '../money.ts'
import { readExecutedDecisions } from './safe.ts'

export interface TokenMovement {
  /** Unix seconds. */
  at: number
  blockNumber: bigint
  tx: Hex
  logIndex: number
  /** Who paid, or was paid. */
  account: Address
  asset: Asset
  /** Negative if they left the treasury. */
  assets: bigint
}

export interface SafeMovement extends TokenMovement {
  /** The decision that made the payment. Null for income, and for a payment without a decision. */
  decisionId: Hex | null
}

export interface Balance {
  /** Without an address, it is the chain's own currency. */
  asset: Unit & { address?: Address }
  assets: bigint
}

export interface MovementQuery {
  tokens: readonly Address[]
  /** Only so many of the newest. */
  limit: number
  /** By default, the block in which the network was deployed. */
  fromBlock?: bigint | undefined
}

/** The network's tokens and these, each once. */
export const listTokens = (
  { manifest }: Pick<GovernedNetwork, 'manifest'>,
  more: readonly Address[] = [],
): Address[] => [...new Set([...Object.values(manifest.assets), ...more].map(token => getAddress(token)))]

/** The chain's own currency comes last, if the client can read it. */
export async function readBalances(
  network: GovernedNetwork,
  account: Address,
  tokens: readonly Address[],
): Promise<Balance[]> {
  const ofTokens = tokens.map(async token => {
    const [asset, assets] = await Promise.all([assetAt(network, token), readBalance(network, token, account)])
    return { asset, assets }
  })
  const [balances, wei] = await Promise.all([Promise.all(ofTokens), network.client.getBalance?.({ address: account })])
  return wei === undefined ? balances : [...balances, { asset: nativeUnit(network), assets: wei }]
}

/** The transfers of an account, newest first. Those of nothing are left out: anybody can make one to plant an address. */
export async function readTransfers(network: GovernedNetwork, account: Address, query: MovementQuery) {
  const { client, manifest } = network
  const { tokens, limit, fromBlock = BigInt(manifest.deployedAtBlock) } = query
  const toBlock = await client.getBlockNumber()
  const filter = {
    address: [...tokens],
    abi: erc20Abi,
    eventName: 'Transfer',
    fromBlock,
    toBlock,
    strict: true,
  } as const
  const sides = tokens.length === 0 ? [] : [{ to: account }, { from: account }]
  const all = (await Promise.all(sides.map(args => readEvents(client, { ...filter, address: [...tokens], args }))))
    .flat()
    .filter(({ args }) => args.value > 0n && args.from !== args.to)
    .sort((a, b) => Number(b.blockNumber - a.blockNumber) || b.logIndex - a.logIndex)
  const timeOf = blockTimes(network)
  const assets = new Map<Address, Promise<Asset>>()
  const movements = all.slice(0, limit).map(async (log): Promise<TokenMovement> => {
    const { address, args, blockNumber, transactionHash: tx, logIndex } = log
    const isPaid = isAddressEqual(args.from, account)
    const asked = assets.get(address) ?? assetAt(network, address)
    assets.set(address, asked)
    const [at, asset] = await Promise.all([timeOf(blockNumber), asked])
    const change = isPaid ? { account: args.to, assets: -args.value } : { account: args.from, assets: args.value }
    return { at, blockNumber, tx, logIndex, asset, ...change }
  })
  return { movements: await Promise.all(movements), total: all.length, fromBlock, toBlock }
}

/** The balances and movements of the NVM's Safe. @throws NexusError `no-governance` */
export async function readSafeStatement(network: GovernedNetwork, query: MovementQuery) {
  const { safe } = governanceOf(network.manifest)
  const [balances, transfers] = await Promise.all([
    readBalances(network, safe, query.tokens),
    readTransfers(network, safe, query),
  ])
  // Read afterwards, so that no payment is newer than the decisions. The module emits its event before it makes the calls.
  const executed = await readExecutedDecisions(network)
  const movements = transfers.movements.map((one): SafeMovement => {
    const execution = executed.findLast(log => log.transactionHash === one.tx && log.logIndex < one.logIndex)
    return { ...one, decisionId: one.assets < 0n ? (execution?.args.id ?? null) : null }
  })
  return { safe, balances, ...transfers, movements }
}

/** One row for each movement, oldest first. A payment has a negative amount. */
export function movementsCsv<Movement extends TokenMovement>(
  movements: readonly Movement[],
  vote: { column: string; of(movement: Movement): string },
): string {
  const header = [
    'time',
    'amount',
    'token',
    'counterparty',
    vote.column,
    'token_address',
    'block',
    'transaction',
    'log',
  ]
  const rows = movements
    .toReversed()
    .map(one => [
      formatUtcSeconds(one.at),
      unscaleDecimal(one.assets, one.asset.decimals),
      one.asset.symbol,
      one.account,
      vote.of(one),
      getAddress(one.asset.address),
      `${one.blockNumber}`,
      one.tx,
      `${one.logIndex}`,
    ])
  return csvText([header, ...rows])
}

export const safeMovementsCsv = (movements: readonly SafeMovement[]): string =>
  movementsCsv(movements, { column: 'decision', of: ({ decisionId }) => decisionId ?? '' })
