import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Tail } from './tail.ts'
import { correctTotals } from './totals.ts'

/** The difference between the wall clock and the monotonic one, from a start of the machine or a jump on. */
export const clocksMigration = `CREATE TABLE clocks (
  id INTEGER PRIMARY KEY, boot TEXT NOT NULL, aheadMs INTEGER NOT NULL
) STRICT`

/** Runs evenly from the start of the machine, whatever happens to its wall clock. */
export interface Monotonic {
  /** Another one after each start. */
  boot: string
  nowMs(): number
  /** The machine has a clock that can run on without power. */
  hasBattery?: boolean
}

export const systemMonotonic = (): Monotonic => ({
  boot: bootId(),
  nowMs: () => Number(process.hrtime.bigint() / 1_000_000n),
  hasBattery: process.platform !== 'linux' || existsSync('/sys/class/rtc/rtc0'),
})

function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  } catch {
    return randomUUID() // other systems: each start of the gateway counts as one of the machine
  }
}

export interface OwnClock {
  /** The time in unix seconds, and the row of `clocks` to correct it by, while nobody has confirmed it. A provisional time waits for a receiver. */
  read(): { at: number; clock: number | null; isProvisional?: boolean }
  /** Another machine has told the time. @returns whether ours is known now */
  compare(theirNowMs: number): boolean
  isKnown(): boolean
}

interface Contact {
  monotonicMs: number
  theirMs: number
}

/** Less is no error, but the way of a message and the drift of a crystal. */
const TOLERANCE_MS = 60_000
const MAX_DRIFT = 0.0005
const JUMP_MS = 2_000
/** A gateway that reaches its receiver sooner after its start may have the time from the network. */
const OFFLINE_MS = 2 * 3_600_000

interface Deps {
  store: Store
  tail: Tail
  clock: Clock
  monotonic: Monotonic
  /** Without one, the newest time of our own clock is the right one. */
  hasReceiver: boolean
}

/**
 * Dates what this machine measures. Many gateways have no clock that runs on without power, so until a receiver has told the time,
 * readings are dated by a clock that may be wrong. Two contacts tell its error, which is then taken out of the readings before they are sent.
 */
export function openOwnClock({ store, tail, clock, monotonic, hasReceiver }: Deps): OwnClock & { confirmed: Clock } {
  const { boot, hasBattery = false } = monotonic
  const startedMs = monotonic.nowMs()
  let last: Contact | undefined
  let known: Contact | undefined
  const aheadMs = () => clock.nowMs() - monotonic.nowMs()
  const newest = () =>
    store.get<{ id: number; aheadMs: number }>(
      'SELECT id, aheadMs FROM clocks WHERE boot = ? ORDER BY id DESC LIMIT 1',
      boot,
    )
  const current = (): number => {
    const before = newest()
    const now = aheadMs()
    if (before && Math.abs(before.aheadMs - now) <= JUMP_MS) return before.id
    store.run('INSERT INTO clocks (boot, aheadMs) VALUES (?, ?)', boot, Math.round(now))
    if (before && !hasReceiver && Math.abs(before.aheadMs - now) > TOLERANCE_MS) settle(now)
    return newest()?.id ?? 0
  }

  /** @param rightMs what a right wall clock is ahead of the monotonic one */
  const settle = (rightMs: number) =>
    store.atomically(() => {
      const clocks = store.all<{ id: number; boot: string; aheadMs: number }>('SELECT * FROM clocks ORDER BY id')
      const atStart = clocks.find(one => one.boot === boot)
      // A clock with a battery that was right after a start without a network was right before. Without one, somebody has set it.
      const wasOffline = monotonic.nowMs() - startedMs >= OFFLINE_MS
      const survives = hasBattery && atStart && wasOffline && Math.abs(atStart.aheadMs - rightMs) <= TOLERANCE_MS
      const errorOf = (id: number): number | undefined => {
        const one = clocks.find(row => row.id === id)
        // without a receiver, nobody will ever know better
        if (one?.boot !== boot) return survives || !hasReceiver ? 0 : undefined
        const error = one.aheadMs - rightMs
        return Math.abs(error) <= TOLERANCE_MS ? 0 : Math.round(error / 1_000)
      }
      const now = Math.floor((monotonic.nowMs() + rightMs) / 1_000)
      correctTotals(store, errorOf, hasReceiver)
      for (const { device, clocks: used } of tail.unconfirmed()) {
        const wrong = used.filter(({ clock: id }) => errorOf(id) !== 0)
        if (wrong.length === 0) continue
        const from = Math.min(...wrong.map(({ clock: id, at }) => at - Math.max(0, errorOf(id) ?? 0))) - 1
        tail.correct(device, ({ clock: id }) => (id === null ? 0 : errorOf(id)), { from, now, mayChange: !hasReceiver })
      }
      if (hasReceiver) {
        tail.confirm()
        store.run('DELETE FROM clocks')
      } else store.run('UPDATE clocks SET aheadMs = ? WHERE boot = ?', Math.round(rightMs), boot)
    })

  const nowMs = (): number => {
    const wall = clock.nowMs()
    if (!known) return wall
    const passed = monotonic.nowMs() - known.monotonicMs
    const right = known.theirMs + passed
    return Math.abs(wall - right) <= TOLERANCE_MS + passed * MAX_DRIFT ? wall : right
  }

  return {
    /** For all that this machine does: the wall clock, until a receiver has shown it to be wrong. */
    confirmed: { nowMs, sleep: (ms, signal) => clock.sleep(ms, signal) },
    isKnown: () => !hasReceiver || known !== undefined,
    read() {
      const at = Math.floor(nowMs() / 1_000)
      return known ? { at, clock: null } : { at, clock: current(), ...(hasReceiver && { isProvisional: true }) }
    },
    compare(theirMs) {
      const contact = { monotonicMs: monotonic.nowMs(), theirMs }
      const passed = contact.monotonicMs - (last?.monotonicMs ?? 0)
      const agrees = last && Math.abs(theirMs - last.theirMs - passed) <= JUMP_MS + passed * MAX_DRIFT
      // one answer is enough to confirm our clock, but not to correct it: the other clock may be the wrong one
      if (agrees || Math.abs(clock.nowMs() - theirMs) <= TOLERANCE_MS) {
        if (!known) {
          current()
          settle(contact.theirMs - contact.monotonicMs)
        }
        known = contact
      }
      last = contact
      return known !== undefined
    },
  }
}
