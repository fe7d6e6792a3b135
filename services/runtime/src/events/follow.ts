import { ExitCode, NexusError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import { type Chain, type Head, readChain } from '../chain/chain.ts'
import { reportedFinalBlock } from '../chain/finality.ts'
import type { Store } from '../database/sqlite.ts'
import { nodeFolder } from '../node/environment.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { type Log, silentLog } from '../service/log.ts'

/** Events of one kind, kept in tables of their own. */
export interface Followed<L> {
  /** Of the cursor; unique in the database. */
  name: string
  /** Nothing of it is older. */
  fromBlock: number
  /** Both ends included. */
  read(from: bigint, to: bigint): Promise<readonly L[]>
  /** Removes what is known from this block on. */
  forget(fromBlock: number): void
  /** Safe to repeat for an event that is known. */
  apply(log: L): void
  /**
   * Differences between the contracts' state at a head and the known events, in words; nothing where they agree.
   * @throws NexusError retryable, when the contracts cannot be read: nothing is known then
   */
  missing?(head: Head): Promise<readonly string[]>
  /** The time between two calls of `missing` while nothing is. Left out, it is called at every head. */
  checkEveryMs?(): number
  /**
   * For events that no contract state can confirm: whether the endpoint has lost other events. Then nothing that it gives is taken for
   * complete, and those blocks are read again afterwards.
   */
  isDoubted?(): boolean
  /** For a check that compares a part at a time: the last block at which what is missing now was known to agree. */
  agreedAt?(): number
}

/** For the service's own database. */
export const followMigration = `
  CREATE TABLE followed (name TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT;
`

/** The last block that is never read again. */
export const cursorOf = (store: Store, { name, fromBlock }: Pick<Followed<unknown>, 'name' | 'fromBlock'>): number =>
  store.get<{ block_number: number }>('SELECT block_number FROM followed WHERE name = ?', name)?.block_number ??
  fromBlock - 1

/**
 * Reads events up to a head, and handles reorgs. Blocks deeper than `confirmations` are read once. Unconfirmed blocks are re-read at
 * every new head, so a reorg removes their events. Events and cursor are durable together.
 */
export async function follow<L>({ config }: Chain, store: Store, head: Head, followed: Followed<L>): Promise<void> {
  const last = Number(head.number)
  const from = cursorOf(store, followed) + 1
  await replace(config, store, followed, { from, last, permanentTo: last - config.confirmations + 1 })
}

/** The blocks that a follower reads between two commits. Far behind, a node's own scan skips most of them without a request. */
export const stepOf = (logBlocks: number, blocksBehind: number): number =>
  nodeFolder() && blocksBehind > 500 * logBlocks ? 50 * logBlocks : logBlocks

interface Range {
  from: number
  last: number
  /** Blocks up to here are never read again. */
  permanentTo: number
  /** Up to here the chain is the one that was read before: what is known stays, even where an endpoint has lost it. */
  unchangedTo?: number
}

async function replace<L>(
  { logBlocks }: Pick<Chain['config'], 'logBlocks'>,
  store: Store,
  followed: Followed<L>,
  { from: first, last, permanentTo, unchangedTo = -1 }: Range,
): Promise<void> {
  const { name, fromBlock, read, forget, apply } = followed
  // A chain shorter than what was permanent is a node far behind: wait for it rather than forget.
  const step = stepOf(logBlocks, last - first)
  for (let from = first; from <= last; from += step) {
    const to = Math.min(last, from + step - 1)
    const logs = await read(BigInt(from), BigInt(to))
    store.atomically(() => {
      if (to > unchangedTo) forget(Math.max(from, unchangedTo + 1))
      for (const log of logs) apply(log)
      store.run(
        'INSERT INTO followed (name, block_number) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET block_number = excluded.block_number',
        name,
        Math.max(fromBlock - 1, Math.min(to, permanentTo)),
      )
    })
  }
}

export interface Follower {
  /** Brings in events up to a head; true when there may be something new. @throws NexusError `chain-unavailable`, retryable */
  sync(head: Head): Promise<boolean>
  /** Differences between the contracts' state and the known events, at the last sync; and that it could not be compared, where that is so. */
  missing(): readonly string[]
}

/** The alarm of a service that cannot compare its events with the contracts. */
const UNCHECKED = 'events-not-checked'
/** An endpoint may fail for a moment. */
const MAX_UNCHECKED_MS = 60_000

/** Endpoints give the events of a block up to so many blocks late; until then it is read again. */
export const LATE_BLOCKS = 64
const FIRST_WAIT_MS = 60_000
const LONGEST_WAIT_MS = 86_400_000

/**
 * Follows events through endpoints that lose some: those whose logs lag behind their head, or that have none of old blocks and answer as if
 * nothing had happened. New blocks are read at each head, and again until they are permanent and `LATE_BLOCKS` deep. What was read is
 * compared with contract state; where that knows more, older blocks are read again too, ever further back.
 */
export function createFollower<L>(
  chain: Chain,
  store: Store,
  followed: Followed<L>,
  { log = silentLog, clock = systemClock }: { log?: Log | undefined; clock?: Clock | undefined } = {},
): Follower {
  const { config } = chain
  const { name, fromBlock } = followed
  let seen: Head | undefined
  /** The head at which the last blocks were read again. */
  let rereadAt = fromBlock - 1
  let missing: readonly string[] = []
  /** Up to here, contract state has agreed with the events in this process. */
  let agreedAt = fromBlock
  let isDoubted = false
  let lookedAtMs = 0
  let checkedAtMs = 0
  /** Whether events were read since they were last compared with contract state. */
  let isCheckOwed = false
  let searchAtMs = 0
  let waitMs = FIRST_WAIT_MS

  /** Reads all that may still change or come late, and moves on what is permanent. */
  async function readAgain(head: Head, unchangedTo: number): Promise<void> {
    const last = Number(head.number)
    const cursor = cursorOf(store, followed)
    const permanentTo = isDoubted ? cursor : Math.min(Number(await reportedFinalBlock(chain, head)), last - LATE_BLOCKS)
    // After a start, what was permanent is looked at once more: it may have been read through an endpoint that was late.
    if (!seen) await add(Math.max(fromBlock, cursor + 1 - 2 * LATE_BLOCKS), Math.min(cursor, last))
    const lateFrom = unchangedTo < 0 ? 0 : Math.min(rereadAt, agreedAt) - LATE_BLOCKS
    const from = Math.max(cursor + 1, lateFrom)
    await replace(config, store, followed, { from, last, permanentTo: Math.max(cursor, permanentTo), unchangedTo })
    rereadAt = last
  }

  /** The head seen last, unless a reorg has replaced it. */
  async function unchanged(head: Head): Promise<number> {
    const last = seen
    if (!last || last.number > head.number) return -1
    if (last.hash === head.hash) return Number(last.number)
    const { hash } = await readChain(() => chain.client.getBlock({ blockNumber: last.number }))
    return hash === last.hash ? Number(last.number) : -1
  }

  /** Adds events that were missed, and takes none away: an endpoint that has lost them must not make us forget. */
  async function add(first: number, last: number): Promise<void> {
    const changes = () => store.get<{ n: number }>('SELECT total_changes() AS n')?.n ?? 0
    for (let from = first; from <= last; from += config.logBlocks) {
      const to = Math.min(last, from + config.logBlocks - 1)
      const logs = await followed.read(BigInt(from), BigInt(to))
      const before = changes()
      store.atomically(() => logs.forEach(followed.apply))
      if (changes() > before)
        log.warn({ events: name, fromBlock: from, toBlock: to }, 'found events that had been missed')
    }
  }

  /** Since when the contracts could not be read, and why. */
  let unchecked: { sinceMs: number; reason: string } | undefined

  /** Without an answer, nothing is known to be missing, nor to be there: what was missing stays so, and an alarm tells it. */
  async function look(head: Head): Promise<readonly string[]> {
    try {
      const found = (await followed.missing?.(head)) ?? []
      if (unchecked && clearAlarm(UNCHECKED, name)) log.info({ events: name }, 'events can be checked again')
      unchecked = undefined
      return found
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode !== ExitCode.tryAgain) throw error
      unchecked = { sinceMs: unchecked?.sinceMs ?? clock.nowMs(), reason: error.message }
      if (clock.nowMs() - unchecked.sinceMs < MAX_UNCHECKED_MS) return missing
      const message = `nobody knows whether events of "${name}" were missed, since the contracts cannot be read: ${error.message}`
      raiseAlarm({ code: UNCHECKED, subject: name, message, isBlocking: true })
      return missing
    }
  }

  /** Reads older and older blocks again until the events explain what the contracts say. */
  async function search(head: Head): Promise<void> {
    log.warn(
      { events: name, missing },
      'contracts know more than the events that were read: reading older blocks again',
    )
    const floor = Math.max(fromBlock, Math.min(agreedAt, followed.agreedAt?.() ?? agreedAt) - 2 * LATE_BLOCKS)
    let last = cursorOf(store, followed)
    for (let blocks = 1_000; last >= floor && missing.length > 0; blocks *= 8) {
      const first = Math.max(floor, last - blocks + 1)
      await add(first, last)
      last = first - 1
      missing = await look(head)
    }
    if (missing.length === 0) return
    log.warn({ events: name, missing, retryMs: waitMs }, 'the endpoint does not give these events: trying again later')
    if (chain.endpoints?.distrust(`it lacks events: ${missing[0]}`)) return
    searchAtMs = clock.nowMs() + waitMs
    waitMs = Math.min(LONGEST_WAIT_MS, waitMs * 2)
  }

  return {
    missing: () => (unchecked ? [...missing, `a check of its events: ${unchecked.reason}`] : missing),
    async sync(head) {
      const isDoubtOver = isDoubted && !followed.isDoubted?.()
      if (isDoubtOver) await add(cursorOf(store, followed) + 1, Number(head.number))
      isDoubted = !isDoubtOver && (followed.isDoubted?.() ?? false)
      const isWaiting = (missing.length === 0 && !unchecked) || clock.nowMs() < lookedAtMs + 5 * config.pollMs
      const mayCheck =
        !seen || missing.length > 0 || Math.abs(clock.nowMs() - checkedAtMs) >= (followed.checkEveryMs?.() ?? 0)
      if (seen?.hash === head.hash && isWaiting && !(isCheckOwed && mayCheck)) return isDoubtOver
      lookedAtMs = clock.nowMs()
      const last = Number(head.number)
      const unchangedTo = await unchanged(head)
      const isDue = !seen || missing.length > 0 || last - rereadAt >= LATE_BLOCKS / 2
      if (isDue) await readAgain(head, unchangedTo)
      else {
        const cursor = cursorOf(store, followed)
        const from = Math.max(cursor, unchangedTo) + 1
        await replace(config, store, followed, { from, last, permanentTo: cursor })
      }
      isCheckOwed = !mayCheck
      if (!mayCheck) {
        seen = head
        return true
      }
      checkedAtMs = clock.nowMs()
      const wasMissing = missing.length > 0
      missing = await look(head)
      if (missing.length > 0 && !isDue) {
        await readAgain(head, unchangedTo)
        missing = await look(head)
      }
      if (missing.length > 0 && clock.nowMs() >= searchAtMs) await search(head)
      if (missing.length === 0 && !unchecked) {
        if (wasMissing) log.info({ events: name }, 'the events explain what the contracts say again')
        agreedAt = last
        searchAtMs = 0
        waitMs = FIRST_WAIT_MS
      }
      seen = head
      return true
    },
  }
}
