/** Reads of FiatOrders, and calls to it, for the people who order payments. */

import { hasFunction } from '@nexus/actions/has-function'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Manifest } from '@nexus/chain/manifest'
import { approveCall } from '@nexus/chain/token'
import { inputError } from '@nexus/kit/errors'
import {
  type Abi,
  type Address,
  type ContractFunctionReturnType,
  decodeFunctionResult,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  parseAbi,
} from 'viem'

/** @throws NexusError `no-fiat-orders` */
export function ordersAt({ fiatOrders }: Manifest) {
  if (fiatOrders) return { address: fiatOrders, abi: fiatOrdersAbi } as const
  throw inputError(
    'no-fiat-orders',
    'this deployment has no contract for payouts to bank accounts: the manifest names none',
  )
}

/** The account on chain at which a person's money arrives. */
export const readInbox = ({ client, manifest }: Readable, recipientId: Hex): Promise<Address> =>
  withChainErrors(() => client.readContract({ ...ordersAt(manifest), functionName: 'accountOf', args: [recipientId] }))

/** About 2 million gas. */
const READS_AT_ONCE = 250
const viewMulticall = parseAbi(['function multicall(bytes[]) view returns (bytes[])'])

/** Reads one view for many orders or recipients, through the contract's own multicall. */
export const readEach = async <Name extends ViewName>(
  { client, manifest }: Readable,
  name: Name,
  ids: readonly Hex[],
) => readEachAt(client, ordersAt(manifest).address, name, ids)

type ViewName = 'accountOf' | 'progressOf' | 'unpaidOf'

export async function readEachAt<Name extends ViewName>(
  client: Pick<Readable['client'], 'readContract'>,
  address: Address,
  name: Name,
  ids: readonly Hex[],
) {
  const abi: Abi = fiatOrdersAbi.filter(item => 'name' in item && item.name === name)
  const functionName: string = name
  const results: unknown[] = []
  for (let first = 0; first < ids.length; first += READS_AT_ONCE) {
    const calls = ids
      .slice(first, first + READS_AT_ONCE)
      .map(id => encodeFunctionData({ abi, functionName, args: [id] }))
    const result = await withChainErrors(() =>
      client.readContract({ address, abi: viewMulticall, functionName: 'multicall', args: [calls] }),
    )
    results.push(...result.map(data => decodeFunctionResult({ abi, functionName, data })))
  }
  return results as ContractFunctionReturnType<typeof fiatOrdersAbi, 'view', Name>[] // decoded by that ABI
}

export const readInboxes = (network: Readable, recipientIds: readonly Hex[]): Promise<Address[]> =>
  readEach(network, 'accountOf', recipientIds)

/** The base units that a person is owed: what the contract keeps, and what waits in the inbox. */
export async function readOwed(network: Readable, recipientId: Hex, asset: Address): Promise<bigint> {
  const { client, manifest } = network
  const inbox = await readInbox(network, recipientId)
  const [kept, waiting] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...ordersAt(manifest), functionName: 'owedOf', args: [recipientId, asset] }),
      client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [inbox] }),
    ]),
  )
  return kept + waiting
}

/** FiatOrders and PayoutRuns each keep their own deposits, with the same functions. @param escrow by default, FiatOrders */
export const depositAt = (manifest: Manifest, escrow?: Address) =>
  escrow ? ({ address: escrow, abi: fiatOrdersAbi } as const) : ordersAt(manifest)

/** The base units from which a provider's bonds are taken. */
export const readProviderDeposit = (
  { client, manifest }: Readable,
  asset: Address,
  provider: Address,
  escrow?: Address,
): Promise<bigint> =>
  withChainErrors(() =>
    client.readContract({ ...depositAt(manifest, escrow), functionName: 'balanceOf', args: [asset, provider] }),
  )

/** How long the bond of a paid order stays. Undefined for a contract of an earlier release, which knows no debts either. */
export async function readBondSeconds(chain: Pick<Readable, 'client'>, address: Address): Promise<number | undefined> {
  if (!(await hasFunction(chain, address, 'RETURN_SECONDS()'))) return undefined
  return withChainErrors(() =>
    chain.client.readContract({ address, abi: fiatOrdersAbi, functionName: 'RETURN_SECONDS' }),
  )
}

/** About 5 million gas. */
const MAX_BATCH = 50

/** Packs encoded calls into multicalls. @param label describes a multicall of so many calls */
export function toMulticalls(
  manifest: Manifest,
  data: readonly Hex[],
  label: (count: number) => string,
): PlannedCall[] {
  return Array.from({ length: Math.ceil(data.length / MAX_BATCH) }, (_, n) => {
    const batch = data.slice(n * MAX_BATCH, (n + 1) * MAX_BATCH)
    return { ...ordersAt(manifest), label: label(batch.length), functionName: 'multicall', args: [batch] }
  })
}

/** Adds to the balance from which a provider's bonds are taken. */
export function depositCalls(
  manifest: Manifest,
  provider: Address,
  asset: Address,
  assets: bigint,
  escrow?: Address,
): PlannedCall[] {
  const at = depositAt(manifest, escrow)
  return [
    {
      label: 'let the contract take the money',
      ...approveCall(asset, at.address, assets),
    },
    { ...at, label: 'deposit', functionName: 'deposit', args: [asset, provider, assets], afterOthers: true },
  ]
}

/** Takes out a provider's money that no order needs as a bond. */
export const withdrawCall = (manifest: Manifest, asset: Address, assets: bigint, escrow?: Address): PlannedCall => ({
  ...depositAt(manifest, escrow),
  label: 'withdraw',
  functionName: 'withdraw',
  args: [asset, assets],
})
