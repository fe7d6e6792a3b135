/** Decides the highest evidence level that operators seal, sign and send for a window of a feed (INV-REL-14). */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { componentStatuses } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { type Chain, headOf, readChain } from '@nexus/runtime/chain/chain'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import type { UnpaidWatch } from '@nexus/runtime/unpaid/watch'
import { zeroHash } from 'viem'
import { publishedFeeds } from '../observatory/published-feeds.ts'
import type { FeedWindow } from '../scope/windows.ts'
import { isRecalled, standingAbi } from './code.ts'
import { listMemberFeeds } from './members.ts'

/** The cap of a feed that the seats have stopped. Every pack is above it. */
const STOPPED = 0

/** Says why a pack of some level is above a cap. */
export const describeCap = (cap: number, eql: number): string =>
  cap === STOPPED
    ? 'the seats have stopped the evidence of the feed'
    : `the feed is capped at level ${cap}, the pack has level ${eql}`

/** Returns the cap of a window: 4 is none. @throws NexusError retryable, if the chain does not answer */
export type ReadCap = (window: FeedWindow) => Promise<number>

interface CapDeps {
  chain: Chain
  registry: Pick<Registry, 'head' | 'capOf' | 'modelOf'>
  /** Undefined for a service that follows no covers. */
  unpaid: Pick<UnpaidWatch, 'sold'> | undefined
}

interface CapContracts {
  components?: Hex | undefined
  capsRegistry?: Hex | undefined
  coverPools?: Hex | undefined
}

export function createCapReader(deps: CapDeps, { components, capsRegistry, coverPools }: CapContracts): ReadCap {
  const { chain, registry, unpaid } = deps
  const { client } = chain
  const readFeed = coverPools && publishedFeeds(chain, coverPools)
  const readHead = async () => registry.head() ?? headOf(chain)
  let canStop: boolean | undefined

  /** A registry of an earlier release has no such function. It must answer another one, so that a failed read is not taken for that. */
  async function hasStops(address: Hex): Promise<boolean> {
    const reader = createBatchReader(chain, await readHead())
    const contract = { address, abi: standingAbi, args: [zeroHash] }
    const [stops] = await Promise.all([
      reader.ask({ ...contract, functionName: 'isStopped' }),
      reader.read({ ...contract, functionName: 'standingOf' }),
    ])
    return stops.ok
  }

  async function isStopped(feedId: Hex): Promise<boolean> {
    if (!components) return false
    canStop ||= await hasStops(components)
    if (!canStop) return false
    return readChain(() =>
      client.readContract({ address: components, abi: standingAbi, functionName: 'isStopped', args: [feedId] }),
    )
  }

  async function isModelRecalled(feedId: Hex): Promise<boolean> {
    const model = await registry.modelOf(feedId)
    if (!model || !components) return false
    const [, status] = await readChain(() =>
      client.readContract({ address: components, abi: standingAbi, functionName: 'standingOf', args: [model] }),
    )
    return isRecalled(componentStatuses[status])
  }

  /** Says whether an open cover needs this window, also through an index. One that was sold only during a recall is refused elsewhere. */
  async function isOwed({ feedId, from, to }: FeedWindow): Promise<boolean> {
    if (!unpaid) return false
    const sold = (await unpaid.sold(await readHead(), to)).filter(cover => cover.from < to && from < cover.to)
    const feedIds = new Set(sold.map(cover => cover.feedId))
    if (feedIds.has(feedId)) return true
    const feeds = readFeed ? await Promise.allSettled([...feedIds].map(readFeed)) : []
    const members = feeds.flatMap(one => (one.status === 'fulfilled' && one.value ? listMemberFeeds(one.value) : []))
    if (members.some(member => member.feedId === feedId)) return true
    if (feeds.every(({ status }) => status === 'fulfilled')) return false
    throw tryAgainError('covers-unknown', `the feeds of sold covers could not be read, and one may need feed ${feedId}`)
  }

  /**
   * After an upgrade, the component registry still writes its caps to the first generation's registry, where they bind nobody. Anyone
   * can cause one by a certificate that has ended. So operators obey only that of a recall, and never against a sold cover.
   */
  async function readInheritedCap(address: Hex, window: FeedWindow): Promise<number> {
    const cap = await readChain(() =>
      client.readContract({ address, abi: evidenceRegistryAbi, functionName: 'capOf', args: [window.feedId] }),
    )
    return cap < 4 && (await isModelRecalled(window.feedId)) && !(await isOwed(window)) ? cap : 4
  }

  return async window => {
    const [own, stopped] = await Promise.all([registry.capOf(window.feedId), isStopped(window.feedId)])
    if (stopped) return STOPPED
    return capsRegistry ? Math.min(own, await readInheritedCap(capsRegistry, window)) : own
  }
}
