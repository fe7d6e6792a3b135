/** Budgets, from which sponsors pay the operators who sign a feed. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'

export interface Budget {
  id: bigint
  feedId: Hex
  sponsor: Address
  asset: Asset
  feeAssets: bigint
  periodSeconds: number
  /** The amount that is not spent yet. */
  assets: bigint
  /** Unix seconds; null until its sponsor has given notice. */
  endsAt: number | null
}

const NO_END = 2 ** 40 - 1

/** The contract that pays fees. @throws NexusError `no-fees` */
export function requireFees({ manifest }: Pick<Readable, 'manifest'>) {
  const address = manifest.feedFees
  if (!address)
    throw inputError('no-fees', 'this chain has no fees for operators: the manifest lists no contract for them')
  return { address, abi: feedFeesAbi } as const
}

/** @throws NexusError `no-fees`, `unknown-budget` */
export async function readBudget(network: Readable, id: bigint): Promise<Budget> {
  const found = await withChainErrors(() =>
    network.client.readContract({ ...requireFees(network), functionName: 'budgetOf', args: [id] }),
  )
  if (found.startsAt === 0)
    throw inputError('unknown-budget', `there is no budget ${id}: see \`nexus feed fees\``, { budget: `${id}` })
  const { endsAt, asset, ...budget } = found
  return { ...budget, id, asset: await assetAt(network, asset), endsAt: endsAt === NO_END ? null : endsAt }
}

/** The budgets of one feed, or of all feeds, oldest first. */
export async function listBudgets(network: Readable, feedId?: Hex): Promise<Budget[]> {
  const events = await withChainErrors(() =>
    readEvents(network.client, {
      ...requireFees(network),
      eventName: 'BudgetOpened',
      args: feedId ? { feedId } : {},
      fromBlock: BigInt(network.manifest.deployedAtBlock),
      strict: true,
    }),
  )
  return Promise.all(events.map(({ args }) => readBudget(network, args.budgetId)))
}

/** A sponsor gives notice first, and takes the rest back from `freeAt` (unix seconds) on. */
export type BudgetEndStep = { kind: 'give-notice'; freeAt: number } | { kind: 'take-back' }

/** @throws NexusError `nothing-left`, `not-free` (exit 75) */
export async function readBudgetEndStep(network: Readable, budget: Budget): Promise<BudgetEndStep> {
  const { client } = network
  const { id, endsAt, assets, periodSeconds } = budget
  const [settleSeconds, { timestamp }] = await withChainErrors(() =>
    Promise.all([client.readContract({ ...requireFees(network), functionName: 'settleSeconds' }), client.getBlock()]),
  )
  const now = Number(timestamp)
  if (endsAt === null) return { kind: 'give-notice', freeAt: now + periodSeconds + settleSeconds }
  if (assets === 0n) throw inputError('nothing-left', `budget ${id} is empty`, { budget: `${id}` })
  if (now >= endsAt + settleSeconds) return { kind: 'take-back' }
  const freeAt = formatUtcSeconds(endsAt + settleSeconds)
  throw tryAgainError('not-free', `budget ${id} has notice: run this again from ${freeAt} on`, {
    budget: `${id}`,
    freeAt,
  })
}
