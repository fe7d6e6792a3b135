import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '../chain/chain.ts'
import { createRotation } from '../chain/rotation.ts'
import type { Store } from '../database/sqlite.ts'
import { type Answer, readMulticall, tryMulticall } from '../rpc/multicall.ts'

export interface RegistryCheck {
  (head: Head): Promise<string[]>
  /** The time between two checks. With many feeds, it is not made at every block. */
  everyMs(): number
  /** The last block at which the feeds that now lack an anchor lacked none; Infinity if that is not known. */
  agreedAt(): number
  /** The committee's version, if the last check was of this head. */
  versionAt?(head: Head): number | undefined
}

/** One request has room for these. */
const FEW_FEEDS = 50
/** Besides new feeds, and those that lack an anchor. */
const FEEDS_A_CHECK = 100
const MS_A_FEED = 100
const MAX_EVERY_MS = 30_000

/** Compares the anchors and configurations that are known with the registry's own state: the version, and the latest anchor of each feed in turn. */
export function createRegistryCheck(chain: Chain, store: Store, address: Hex): RegistryCheck {
  const registry = { address, abi: evidenceRegistryAbi } as const
  const feeds: Hex[] = []
  const rotation = createRotation<Hex>(FEEDS_A_CHECK)
  const agreedAtBlock = new Map<Hex, number>()
  let agreedAt = Number.POSITIVE_INFINITY
  let checked: { head: Head; version: number } | undefined

  /** The value of an answer that the registry must give. @throws NexusError `registry-unreadable`, retryable */
  function known<T>(result: T | undefined): T {
    if (result !== undefined) return result
    throw tryAgainError('registry-unreadable', `the registry ${address} cannot be read now`, { address })
  }

  const feedAt = (index: number) => ({ ...registry, functionName: 'feedAt', args: [index] })

  /** Feeds are numbered from 1 and never go. */
  async function learnFeeds(head: Head): Promise<void> {
    for (let most = 4; ; most *= 4) {
      const asked = Array.from({ length: most }, (_, n) => feeds.length + 1 + n)
      const found = await readMulticall<Hex>(chain, head, asked.map(feedAt))
      const opened = found.map(known).filter(feedId => BigInt(feedId) !== 0n)
      feeds.push(...opened)
      if (opened.length < asked.length) return
    }
  }

  const isKnown = (feedId: Hex, { from, to, sequence }: { from: number; to: number; sequence: number }) =>
    store.get(
      'SELECT 1 FROM anchors WHERE feed_id = ? AND from_s = ? AND to_s = ? AND sequence = ?',
      ...[feedId, from, to, sequence],
    ) !== undefined

  const ask = (head: Head, asked: readonly Hex[]) =>
    tryMulticall<unknown>(chain, head, [
      { ...registry, functionName: 'currentConfigVersion' },
      feedAt(feeds.length + 1),
      ...asked.map(feedId => ({ ...registry, functionName: 'latestOf', args: [feedId] })),
    ])

  async function check(head: Head): Promise<string[]> {
    if (!checked && feeds.length === 0) await learnFeeds(head)
    let asked = [...rotation.due(feeds)]
    let [current, next, ...latest] = await ask(head, asked)
    if (BigInt(known(next?.ok ? (next.result as Hex) : undefined)) !== 0n) {
      await learnFeeds(head)
      asked = [...rotation.due(feeds)]
      ;[current, next, ...latest] = await ask(head, asked)
    }
    const version = known(current?.ok ? current.result : undefined)
    checked = { head, version: Number(version) }
    const versions = new Set(
      store.all<{ version: number }>('SELECT version FROM configurations').map(row => row.version),
    )
    const missing: string[] = []
    for (let number = 1; number <= Number(version); number++)
      if (!versions.has(number)) missing.push(`configuration ${number} of the committee`)
    agreedAt = Number.POSITIVE_INFINITY
    asked.forEach((feedId, n) => {
      const answer = latest[n] as Answer<[{ from: number; to: number; sequence: number }]>
      const [anchor] = known(answer.ok ? answer.result : undefined)
      if (isKnown(feedId, anchor)) {
        rotation.done([feedId])
        agreedAtBlock.set(feedId, Number(head.number))
      } else {
        missing.push(`anchor ${anchor.sequence} of feed ${feedId}`)
        rotation.forget(feedId)
        agreedAt = Math.min(agreedAt, agreedAtBlock.get(feedId) ?? agreedAt)
      }
    })
    return missing
  }
  const everyMs = () => (feeds.length <= FEW_FEEDS ? 0 : Math.min(MAX_EVERY_MS, feeds.length * MS_A_FEED))
  const versionAt = (head: Head) => (checked?.head === head ? checked.version : undefined)
  return Object.assign(check, { everyMs, versionAt, agreedAt: () => agreedAt })
}
