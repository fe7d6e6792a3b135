import type { Hex } from '@nexus/kit/canonical'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createFollower } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import type { Log } from '@nexus/runtime/service/log'
import { toEventSelector } from 'viem'
import type { EventLog, Source } from './job.ts'
import type { Tasks } from './tables.ts'

/** Follows many contracts with one request for logs, so that more jobs cost no more requests at rest. */
export interface SharedFollower {
  /** Before the first sync. */
  add(source: Source): void
  /** @throws NexusError `chain-unavailable`, retryable */
  sync(head: Head): Promise<void>
  missing(): readonly string[]
}

export interface SharedFollowerOptions {
  fromBlock: number
  tasks: Pick<Tasks, 'note' | 'forget'>
  /** Whether the endpoint has lost other events. */
  isDoubted?: (() => boolean) | undefined
  log?: Log | undefined
}

/** Released keepers followed only the covers of pools, and stored this name. */
const CURSOR = 'pool-covers'

export function createSharedFollower(chain: Chain, store: Store, options: SharedFollowerOptions): SharedFollower {
  const { fromBlock, tasks, isDoubted = () => false, log } = options
  const sources: { source: Source; topics: Set<string> }[] = []
  let isCaughtUp = false

  const cursorOf = (name: string) =>
    store.get<{ n: number }>('SELECT block_number AS n FROM followed WHERE name = ?', name)?.n ?? fromBlock - 1
  const markRead = (block: number) => {
    for (const { source } of sources)
      store.run(
        `INSERT INTO followed VALUES (?1, ?2) ON CONFLICT DO UPDATE SET block_number = ?2 WHERE block_number < ?2`,
        `source ${source.name}`,
        block,
      )
  }

  async function read(fromBlock: bigint, toBlock: bigint): Promise<{ source: Source; log: EventLog }[]> {
    const found: { source: Source; log: EventLog }[] = []
    let wanted = sources.map(one => ({ ...one, addresses: new Set<string>(one.source.addresses()) }))
    const known = new Set(wanted.flatMap(({ addresses }) => [...addresses]))
    // A contract can have events in the same blocks in which it is announced.
    while (wanted.some(({ addresses }) => addresses.size > 0)) {
      const asked = wanted.filter(({ addresses }) => addresses.size > 0)
      const address = [...new Set(asked.flatMap(({ addresses }) => [...addresses]))] as Hex[]
      const abi = [...new Set(asked.flatMap(({ source }) => source.events))]
      const logs = await readChain(() => readEvents(chain.client, { address, abi, fromBlock, toBlock, strict: true }))
      wanted = sources.map(one => ({ ...one, addresses: new Set<string>() }))
      for (const log of logs as EventLog[])
        for (const { source, topics, addresses } of asked) {
          if (!addresses.has(log.address.toLowerCase()) || !topics.has(log.topics[0] ?? '')) continue
          found.push({ source, log })
          for (const announced of [source.announces?.(log), ...(source.starts ?? [])])
            if (announced && !known.has(announced.address))
              wanted.find(one => one.source.name === announced.source)?.addresses.add(announced.address)
        }
    }
    return found
  }

  function apply({ source, log }: { source: Source; log: EventLog }): void {
    for (const note of source.apply(log)) tasks.note(note, Number(log.blockNumber), log.logIndex)
  }

  const followed = {
    name: CURSOR,
    fromBlock,
    isDoubted,
    read,
    apply,
    forget(from: number) {
      tasks.forget(from)
      for (const { source } of sources) source.forget?.(from)
    },
  }
  const follower = createFollower(chain, store, followed, { log })

  /** Reads the past of sources that are new in this release or this configuration. It removes nothing. */
  async function catchUp(): Promise<void> {
    const last = cursorOf(CURSOR)
    const first = Math.min(...sources.map(({ source }) => cursorOf(`source ${source.name}`))) + 1
    for (let from = first; from <= last; from += chain.config.logBlocks) {
      const to = Math.min(last, from + chain.config.logBlocks - 1)
      const logs = await read(BigInt(from), BigInt(to))
      store.atomically(() => {
        logs.forEach(apply)
        markRead(to)
      })
    }
    isCaughtUp = true
  }

  return {
    add: source => void sources.push({ source, topics: new Set(source.events.map(event => toEventSelector(event))) }),
    missing: follower.missing,
    async sync(head) {
      if (sources.length === 0) return
      if (!isCaughtUp) await catchUp()
      try {
        await follower.sync(head)
      } finally {
        store.atomically(() => markRead(cursorOf(CURSOR)))
      }
    },
  }
}
