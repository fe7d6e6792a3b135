/** Operators measure no cover that was sold only while its pack was suspended. Events decide, so all of them agree. */
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { readChain } from '@nexus/runtime/chain/chain'
import { readEvents } from '@nexus/runtime/events/read'
import { type CoverContracts, poolContractsOf } from '@nexus/runtime/unpaid/config'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { PublicClient } from 'viem'
import type { Objection } from '../scope/rules.ts'
import type { AddedPack } from './added.ts'
import { readPackReference } from './reference.ts'

/** @throws NexusError retryable, if the chain does not answer */
export type SuspensionCheck = (
  feed: FeedSpec,
  cover: Pick<SoldWindow, 'coverId' | 'soldAssets'>,
) => Promise<Objection | undefined>

type Client = Pick<PublicClient, 'getContractEvents' | 'getBlock'>

/** From the block after this one, sales are stopped until this time. */
interface Change {
  blockNumber: bigint
  stoppedUntil: number
}

/** A refusal is read again after this time, in case a reorg or an endpoint hid a purchase. */
const REFUSAL_CACHE_MS = 600_000

export function createSuspensionCheck(
  { client, clock }: { client: Client; clock: { nowMs(): number } },
  chain: CoverContracts & { fromBlock: number },
  packs: readonly AddedPack[] = [],
): SuspensionCheck {
  const fromBlock = BigInt(chain.fromBlock)
  const inForce = new Set<string>()
  const refused = new Map<string, { soldAssets: bigint; atMs: number }>()

  async function isInForce(pack: AddedPack, coverId: string): Promise<boolean> {
    const changes = await readChanges(client, pack, fromBlock)
    if (changes.every(({ stoppedUntil }) => stoppedUntil === 0)) return true
    const bought = { abi: coverPoolsAbi, eventName: 'CoverBought', args: { coverId: BigInt(coverId) } } as const
    const purchases = await Promise.all(
      poolContractsOf(chain).map(address => readEvents(client, { ...bought, address, fromBlock, strict: true })),
    )
    if (purchases.flat().length === 0)
      throw tryAgainError('covers-unknown', `the endpoint has no purchase of the sold cover ${coverId}`, { coverId })
    // A suspension only ends with time, so the last purchase after each change decides.
    const lastBlocks = new Map<Change | undefined, bigint>()
    for (const { blockNumber } of purchases.flat())
      lastBlocks.set(
        changes.findLast(change => change.blockNumber < blockNumber),
        blockNumber,
      )
    for (const [change, blockNumber] of lastBlocks)
      if (!change || Number((await client.getBlock({ blockNumber })).timestamp) >= change.stoppedUntil) return true
    return false
  }

  return async (feed, { coverId, soldAssets }) => {
    const reference = readPackReference(feed)
    const pack = packs.find(({ componentId }) => componentId === reference?.componentId)
    if (!pack) return undefined
    const key = `${pack.componentId} ${coverId}`
    if (inForce.has(key)) return undefined
    const last = refused.get(key)
    if (last?.soldAssets !== soldAssets || clock.nowMs() - last.atMs >= REFUSAL_CACHE_MS) {
      if (await readChain(() => isInForce(pack, coverId))) return void inForce.add(key)
      refused.set(key, { soldAssets, atMs: clock.nowMs() })
    }
    return {
      reason: `the cover was sold only while its pack ${pack.name}@${pack.version} was suspended or delisted`,
      remedy: 'Its holders get their premium back at the reporting deadline',
    }
  }
}

async function readChanges(client: Client, { registry, componentId }: AddedPack, fromBlock: bigint): Promise<Change[]> {
  const filter = {
    address: registry,
    abi: componentRegistryAbi,
    args: { componentId },
    fromBlock,
    strict: true,
  } as const
  const suspended = await readEvents(client, { ...filter, eventName: 'ComponentSuspended' })
  if (suspended.length === 0) return []
  const others = await Promise.all([
    readEvents(client, { ...filter, eventName: 'CaseClosed' }),
    readEvents(client, { ...filter, eventName: 'ComponentDelisted' }),
    readEvents(client, { ...filter, eventName: 'ComponentCertified' }),
  ])
  const events = [...suspended, ...others.flat()].sort(
    (a, b) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex,
  )
  let stoppedUntil = 0
  return events.map(event => {
    if (event.eventName === 'ComponentSuspended') stoppedUntil = event.args.suspendedUntil
    else if (event.eventName === 'ComponentDelisted') stoppedUntil = Infinity
    // Delisting closes the case too, and only a certificate ends it.
    else if (event.eventName === 'ComponentCertified' || stoppedUntil !== Infinity) stoppedUntil = 0
    // A purchase in the block of a change gets the benefit of the doubt.
    return { blockNumber: event.blockNumber - (stoppedUntil === 0 ? 1n : 0n), stoppedUntil }
  })
}
