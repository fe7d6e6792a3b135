/**
 * Finds the final events that an endpoint has lost. It reports no error for them, and the contract has no count that would show a run whose
 * opening is missing. Money moves by these events, so one counts only if a second endpoint has it in its receipt.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Chain } from '@nexus/runtime/chain/chain'
import { readEvents } from '@nexus/runtime/events/read'
import { type Abi, createPublicClient, type Hex, isAddressEqual, type Log, type PublicClient } from 'viem'

/** An event that one endpoint has lost is so much late, if another has it. */
const COMPARE_MS = 600_000
/** Payments wait for a comparison. So no endpoint gets longer for an answer, and no further range begins after this time. */
const PATIENCE_MS = 30_000
const DISPUTED = 'events-disputed'

export type DecodedLog = Log<bigint, number, false> & { eventName: string; args: unknown }

interface Range {
  from: number
  to: number
}

interface Comparison {
  address: Hex
  abi: Abi
  /** The last block before the first that still has to be compared. */
  comparedTo: number
  isKnown(log: DecodedLog): boolean
  keep(logs: readonly DecodedLog[]): Promise<void>
  saveComparedTo(block: number): void
}

const isSameLog = (a: Log<bigint, number, false>, b: Log<bigint, number, false>): boolean =>
  isAddressEqual(a.address, b.address) &&
  a.blockNumber === b.blockNumber &&
  a.logIndex === b.logIndex &&
  `${a.topics} ${a.data}` === `${b.topics} ${b.data}`

/** @returns undefined if the endpoint fails or hangs */
async function inTime<T>(answer: Promise<T>): Promise<T | undefined> {
  const answered = new AbortController()
  return Promise.race([answer, delay(PATIENCE_MS, undefined, { signal: answered.signal })])
    .catch(() => undefined)
    .finally(() => answered.abort())
}

/** @returns a function that compares the blocks up to a final one. With `isUrgent`, it does not wait for its turn */
export function compareEndpoints({ client, config, endpoints }: Chain, comparison: Comparison) {
  const { address, abi, isKnown, keep, saveComparedTo } = comparison
  /** Oldest first. The newest blocks are compared first, so that old ones which an endpoint refuses hold up nothing. */
  const uncompared: Range[] = []
  let listedTo = comparison.comparedTo
  let last = { atMs: Number.NEGATIVE_INFINITY, isComplete: true }

  /** An endpoint that is behind lacks the block, or has one that a reorg has replaced. */
  async function listHaving(sources: readonly PublicClient[], block: number): Promise<PublicClient[]> {
    const ask = (one: PublicClient) => inTime(one.getBlock({ blockNumber: BigInt(block) }))
    const [final, ...theirs] = await Promise.all([client, ...sources].map(ask))
    return sources.filter((_, n) => final && theirs[n]?.hash === final.hash)
  }

  async function isWitnessed(log: DecodedLog, witnesses: readonly PublicClient[]): Promise<boolean> {
    for (const witness of witnesses) {
      const receipt = await inTime(witness.getTransactionReceipt({ hash: log.transactionHash }))
      if (receipt?.logs.some(its => isSameLog(its, log))) return true
    }
    return false
  }

  /** @returns the endpoints that have answered, and an event that only one of them knows */
  async function compareRange(sources: readonly PublicClient[], { from, to }: Range) {
    const filter = { address, abi, fromBlock: BigInt(from), toBlock: BigInt(to), strict: true }
    const answers = await Promise.all(sources.map(source => inTime(readEvents(source, filter))))
    let disputed: DecodedLog | undefined
    for (const [n, logs = []] of answers.entries())
      for (const log of logs) {
        if (log.blockNumber > to || !isAddressEqual(log.address, address) || isKnown(log)) continue
        if (await isWitnessed(log, sources.toSpliced(n, 1))) await keep([log])
        else {
          disputed = log
          break // an endpoint can invent any number of events
        }
      }
    return { answering: sources.filter((_, n) => answers[n]), disputed }
  }

  /** Compares the newest of the blocks that are left. @returns the endpoints with which to go on */
  async function compareNewest(sources: readonly PublicClient[], newest: Range): Promise<PublicClient[]> {
    const from = Math.max(newest.from, newest.to - config.logBlocks + 1)
    const { answering, disputed } = await compareRange(sources, { from, to: newest.to })
    if (disputed) {
      const { eventName, transactionHash } = disputed
      const message = `one endpoint reports ${eventName} in the transaction ${transactionHash}, and no other confirms it, so it does not count`
      raiseAlarm({ code: DISPUTED, subject: address, message })
      return []
    }
    if (answering.length < 2) return []
    newest.to = from - 1
    if (newest.to < newest.from) uncompared.pop()
    return answering
  }

  return async (finalBlock: number, { isUrgent = false } = {}): Promise<void> => {
    const isDue = Math.abs(Date.now() - last.atMs) >= COMPARE_MS || (isUrgent && last.isComplete)
    if (!isDue || config.rpcUrls.length < 2) return
    last = { atMs: Date.now(), isComplete: false }
    const adjoining = uncompared.at(-1)?.to === listedTo ? uncompared.pop() : undefined
    const from = adjoining?.from ?? listedTo + 1
    if (from <= finalBlock) uncompared.push({ from, to: finalBlock })
    listedTo = Math.max(listedTo, finalBlock)

    const endsAtMs = performance.now() + PATIENCE_MS
    const all = endpoints?.separately?.().map(transport => createPublicClient({ transport })) ?? []
    let sources = uncompared.length > 0 && all.length > 1 ? await listHaving(all, finalBlock) : []
    for (let range = uncompared.at(-1); range && sources.length > 1; range = uncompared.at(-1)) {
      sources = await compareNewest(sources, range)
      if (performance.now() > endsAtMs) break
    }
    last.isComplete = uncompared.length === 0
    if (last.isComplete) clearAlarm(DISPUTED, address)
    saveComparedTo((uncompared[0]?.from ?? listedTo + 1) - 1)
  }
}
