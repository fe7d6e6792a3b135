import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Call, CallRecord } from '@nexus/runtime/sender/calls'
import type { Sender } from '@nexus/runtime/sender/sender'
import { SET_ASIDE } from '@nexus/runtime/sender/types'
import { encodeFunctionData, keccak256 } from 'viem'

/** Calls in one transaction: about 2 million gas if all of them are answers, an eighth of what a transaction may use. */
export const MAX_CALLS = 50

export interface Batches {
  /** Has the contract called once for `key`. `dataOf` is only asked if the call is not under way. */
  add(key: string, dataOf: () => Hex): void
  /** Whether the call is under way or made. */
  has(key: string): boolean
  isUnmined(key: string): boolean
  /** Queues what was added since. */
  send(): void
}

interface BatchesDeps {
  store: Store
  sender: Pick<Sender, 'submit' | 'get'>
  /** For a call that goes alone. It is made once, and tried again, ever more rarely, if the contract refuses it. */
  submitAlone(call: Call): void
  /** The contract of the orders. */
  to: Hex
}

const isMade = ({ state, success }: CallRecord) => state === 'confirmed' && success === true
const isRefused = ({ state, success }: CallRecord) => state === 'dropped' || (state === 'confirmed' && success !== true)

/**
 * Puts calls for many orders into one transaction. The contract refuses it as a whole if it refuses one call. Then they go on in halves, so that
 * the one that it refuses is alone in the end and holds up no other.
 */
export function createBatches({ store, sender, submitAlone, to }: BatchesDeps): Batches {
  const added = new Map<string, { data: Hex; max: number }>()
  /** A record has all the calldata of its batch, and each of its calls asks for it. It is kept until the pass ends. */
  const standing = new Map<string, CallRecord>()
  function getBatch(key: string): CallRecord | undefined {
    const record = standing.get(key) ?? sender.get(key)
    if (record && !isRefused(record)) standing.set(key, record)
    return record
  }

  /** With how many others a call may go, itself included; 0 while it is under way, and once it is made. */
  function maxSizeOf(key: string): number {
    const alone = sender.get(key)
    if (alone) return isMade(alone) ? 0 : 1
    const last = store.get<{ batch: string; size: number }>('SELECT batch, size FROM batched_calls WHERE key = ?', key)
    const record = last && getBatch(last.batch)
    if (!last || !record) return MAX_CALLS
    if (!isRefused(record)) return 0
    clearAlarm(SET_ASIDE, last.batch)
    return Math.ceil(last.size / 2)
  }

  function sendTogether(calls: readonly (readonly [string, Hex])[]): void {
    const data = encodeFunctionData({
      abi: fiatOrdersAbi,
      functionName: 'multicall',
      args: [calls.map(([, one]) => one)],
    })
    const batch = `batch:${keccak256(data)}`
    store.atomically(() => {
      for (const [key] of calls)
        store.run(
          `INSERT INTO batched_calls (key, batch, size) VALUES (?, ?, ?)
           ON CONFLICT (key) DO UPDATE SET batch = excluded.batch, size = excluded.size`,
          ...[key, batch, calls.length],
        )
      sender.submit({ key: batch, to, data })
    })
  }

  function findRecord(key: string): CallRecord | undefined {
    const last = store.get<{ batch: string }>('SELECT batch FROM batched_calls WHERE key = ?', key)
    return sender.get(key) ?? (last && getBatch(last.batch))
  }

  return {
    isUnmined: key => ['queued', 'sent'].includes(findRecord(key)?.state ?? ''),
    has(key) {
      const record = findRecord(key)
      return record !== undefined && !isRefused(record)
    },
    add(key, dataOf) {
      const max = maxSizeOf(key)
      if (max > 0) added.set(key, { data: dataOf(), max })
    },
    send() {
      for (const [max, group] of Map.groupBy(added, ([, call]) => call.max))
        for (let at = 0; at < group.length; at += max) {
          const calls = group.slice(at, at + max).map(([key, { data }]) => [key, data] as const)
          const [first] = calls
          if (first && calls.length === 1) submitAlone({ key: first[0], to, data: first[1] })
          else sendTogether(calls)
        }
      added.clear()
      standing.clear()
    },
  }
}
