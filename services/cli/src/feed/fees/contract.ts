import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import { type Network, reading } from '../../shared/network.ts'

export interface Budget {
  id: bigint
  feedId: Hex
  sponsor: Address
  asset: Asset
  feeAssets: bigint
  periodSeconds: number
  /** Not spent yet. */
  assets: bigint
  /** Unix seconds; null until its sponsor has given notice. */
  endsAt: number | null
}

const FOR_EVER = 2 ** 40 - 1

/** The contract that pays fees. @throws NexusError `no-fees` */
export function feesOf({ manifest }: Pick<Network, 'manifest'>) {
  const address = manifest.feedFees
  if (!address)
    throw inputError('no-fees', 'this chain has no fees for operators: the manifest lists no contract for them')
  return { address, abi: feedFeesAbi } as const
}

/** @throws NexusError `bad-budget`, `unknown-budget` */
export async function budgetAt(network: Network, text: string): Promise<Budget> {
  if (!/^[1-9]\d{0,17}$/.test(text))
    throw inputError('bad-budget', `invalid budget "${text}": expected its number, as \`nexus feed fees\` lists it`)
  const id = BigInt(text)
  const found = await reading(() =>
    network.client.readContract({ ...feesOf(network), functionName: 'budgetOf', args: [id] }),
  )
  if (found.startsAt === 0)
    throw inputError('unknown-budget', `there is no budget ${text}: see \`nexus feed fees\``, { budget: text })
  const { endsAt, asset, ...budget } = found
  return { ...budget, id, asset: await assetAt(network, asset), endsAt: endsAt === FOR_EVER ? null : endsAt }
}

/** Budgets of one feed, or of all, as they were opened. */
export async function budgetsOf(network: Network, feedId?: Hex): Promise<Budget[]> {
  const events = await reading(() =>
    readEvents(network.client, {
      ...{ ...feesOf(network), eventName: 'BudgetOpened', strict: true, args: feedId ? { feedId } : {} },
      fromBlock: BigInt(network.manifest.deployedAtBlock),
    }),
  )
  return Promise.all(events.map(({ args }) => budgetAt(network, `${args.budgetId}`)))
}
