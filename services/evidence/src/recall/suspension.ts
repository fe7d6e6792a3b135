/** Operators measure no cover that was sold only while its pack, model or reader was recalled. Events decide, so all of them agree. */
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { readChain } from '@nexus/runtime/chain/chain'
import { readEvents } from '@nexus/runtime/events/read'
import { type CoverContracts, poolContractsOf } from '@nexus/runtime/unpaid/config'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { type PublicClient, zeroHash } from 'viem'
import type { AddedPack } from '../marketplace/added.ts'
import { readPackReference } from '../marketplace/reference.ts'
import type { Objection } from '../scope/rules.ts'
import { listFeedCode, standingAbi } from './code.ts'

/** @throws NexusError retryable, if the chain does not answer */
export type SuspensionCheck = (
  feed: FeedSpec,
  cover: Pick<SoldWindow, 'coverId' | 'soldAssets'>,
) => Promise<Objection | undefined>

type Client = Pick<PublicClient, 'getContractEvents' | 'getBlock' | 'readContract'>

/** A component on which a feed rests. */
interface Subject {
  registry: Hex
  componentId: Hex
  /** It names the component in a message. */
  name: string
}

/** From the block after this one, sales are stopped until this time. */
interface Change {
  blockNumber: bigint
  stoppedUntil: number
}

/** A refusal is read again after this time, in case a reorg or an endpoint hid a purchase. */
const REFUSAL_CACHE_MS = 600_000

export function createSuspensionCheck(
  { client, clock }: { client: Client; clock: { nowMs(): number } },
  chain: CoverContracts & { fromBlock: number; components?: Hex | undefined },
  packs: readonly AddedPack[] = [],
): SuspensionCheck {
  const fromBlock = BigInt(chain.fromBlock)
  /** A cover that was once bought outside a recall stays in force. */
  const inForce = new Set<string>()
  const refused = new Map<string, { soldAssets: bigint; atMs: number; objection: Objection }>()

  async function listSubjects(feed: FeedSpec): Promise<Subject[]> {
    const { components: registry } = chain
    const pack = packs.find(({ componentId }) => componentId === readPackReference(feed)?.componentId)
    const subjects: Subject[] = pack ? [{ ...pack, name: `pack ${pack.name}@${pack.version}` }] : []
    if (!registry) return subjects
    const held = listFeedCode(feed).map(async ({ role, kind, codeHash }) => {
      const call = { address: registry, abi: standingAbi, functionName: 'holderOf', args: [kind, codeHash] } as const
      const componentId = await client.readContract(call)
      return componentId === zeroHash ? [] : [{ registry, componentId, name: `${role} ${componentId}` }]
    })
    return [...subjects, ...(await Promise.all(held)).flat()]
  }

  async function readPurchaseBlocks(coverId: string): Promise<bigint[]> {
    const bought = { abi: coverPoolsAbi, eventName: 'CoverBought', args: { coverId: BigInt(coverId) } } as const
    const purchases = await Promise.all(
      poolContractsOf(chain).map(address => readEvents(client, { ...bought, address, fromBlock, strict: true })),
    )
    if (purchases.flat().length === 0)
      throw tryAgainError('covers-unknown', `the endpoint has no purchase of the sold cover ${coverId}`, { coverId })
    return purchases.flat().map(({ blockNumber }) => blockNumber)
  }

  async function wasBoughtOutside(changes: readonly Change[], coverId: string): Promise<boolean> {
    if (changes.every(({ stoppedUntil }) => stoppedUntil === 0)) return true
    // A suspension only ends with time, so the last purchase after each change decides.
    const lastBlocks = new Map<Change | undefined, bigint>()
    for (const blockNumber of await readPurchaseBlocks(coverId))
      lastBlocks.set(
        changes.findLast(change => change.blockNumber < blockNumber),
        blockNumber,
      )
    for (const [change, blockNumber] of lastBlocks)
      if (!change || Number((await client.getBlock({ blockNumber })).timestamp) >= change.stoppedUntil) return true
    return false
  }

  async function findObjection(feed: FeedSpec, coverId: string): Promise<Objection | undefined> {
    for (const subject of await listSubjects(feed))
      if (!(await wasBoughtOutside(await readChanges(client, subject, fromBlock), coverId)))
        return {
          reason: `the cover was sold only while its ${subject.name} was suspended or delisted`,
          remedy: 'Its holders get their premium back at the reporting deadline',
        }
    return undefined
  }

  return async (feed, { coverId, soldAssets }) => {
    // The earlier books have no purchases: an approved underwriter bound their policies.
    if (!coverId.startsWith('0x')) return undefined
    const key = `${coverId} ${feed.modelCodeHash} ${feed.source.codeHash} ${readPackReference(feed)?.componentId}`
    if (inForce.has(key)) return undefined
    const last = refused.get(key)
    if (last?.soldAssets === soldAssets && clock.nowMs() - last.atMs < REFUSAL_CACHE_MS) return last.objection
    const objection = await readChain(() => findObjection(feed, coverId))
    if (objection) refused.set(key, { soldAssets, atMs: clock.nowMs(), objection })
    else inForce.add(key)
    return objection
  }
}

async function readChanges(client: Client, { registry, componentId }: Subject, fromBlock: bigint): Promise<Change[]> {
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
