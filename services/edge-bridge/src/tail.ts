import type { KeyObject } from 'node:crypto'
import { type Head, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { decodeBody, MAX_DECIMALS, type Reading } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/sqlite'
import type { Spool } from './spool.ts'

/** A reading that nobody else has seen yet. */
export interface Draft extends Omit<Reading, 'sequence'> {
  /** Our clock that gave the time, while nobody has confirmed it: a row of `clocks`. */
  clock: number | null
}

/**
 * INV-DEV-12: the end of a history for which this machine signs. A signed time never changes for others, so it can be put right only while nobody else
 * has seen it: late readings take their place, and the times of a wrong clock are corrected.
 */
export interface Tail {
  /** Signs anew what is later than `from`, as `change` returns it. */
  rewrite(device: Hex, from: number, change: (drafts: Draft[]) => Draft[]): void
  /** Whether so little is later than this time that it can be signed anew for one late reading. */
  canTakeLate(device: Hex, at: number): boolean
  /** Takes the errors of our clock out of what is later than `from`. */
  correct(device: Hex, errorOf: ErrorOf, options: { from: number; now: number }): void
  /** Puts the history on another last reading, which others have. Readings after it are signed anew. */
  rebase(device: Hex, head: Head): void
  /** The receiver has refused what it was shown: it can change again, except for what others may have `seen`. */
  takeBack(device: Hex, seen?: number): void
  /** Says by which of our clocks a reading was dated. */
  markClock(device: Hex, sequence: number, clock: number): void
  /** Devices with readings of clocks that nobody has confirmed, and the first time by each clock. */
  unconfirmed(): { device: Hex; clocks: { clock: number; at: number }[] }[]
  /** The times that are left are right. */
  confirm(): void
}

/** The seconds by which the clock of a reading was ahead, or undefined if nobody knows. */
type ErrorOf = (draft: Draft) => number | undefined

/** The remembered counters of a device. */
export interface Counters {
  /** The history of the device is now another one. */
  forget(device: Hex): void
  /** The history ends with this time. Of what was counted since, this amount is not in it: null if nobody knows how much. */
  goBack(device: Hex, at: number, amount: string | null): void
}

/** Some weeks of readings. */
const MAX_LATER = 10_000
/** So that a thin line can send a part. */
const READINGS_A_SIGNATURE = 50

interface DraftRow {
  sequence: number
  hash: Hex
  at: number
  body: Uint8Array
  clock: number | null
}

export function openTail(store: Store, spool: Spool, key: KeyObject, counters?: Counters): Tail {
  const ownKey = publicKeyOf(key)
  const rowsAfter = (device: Hex, sequence: number) =>
    store.all<DraftRow>(
      'SELECT sequence, hash, at, body, clock FROM readings WHERE device = ? AND sequence > ? ORDER BY sequence',
      ...[device, sequence],
    )
  const draftOf = ({ body, clock }: DraftRow): Draft => {
    const { sequence: _, ...reading } = decodeBody(body)
    return { ...reading, clock }
  }
  const markClock: Tail['markClock'] = (device, sequence, clock) =>
    void store.run('UPDATE readings SET clock = ? WHERE device = ? AND sequence = ?', clock, device, sequence)
  const cut = (device: Hex, { sequence, hash, at }: Head) => {
    store.run('DELETE FROM readings WHERE device = ? AND sequence > ?', device, sequence)
    store.run('UPDATE devices SET sequence = ?, hash = ?, at = ? WHERE id = ?', sequence, hash, at, device)
  }
  const append = (device: Hex, drafts: readonly Draft[]) => {
    const { receivedAt, aheadSeconds } = spool.arrivalOf(device) ?? { receivedAt: 0, aheadSeconds: null }
    for (let i = 0; i < drafts.length; i += READINGS_A_SIGNATURE) {
      const head = spool.headOf(device)
      const some = drafts.slice(i, i + READINGS_A_SIGNATURE)
      const readings = some.map(({ clock: _, ...draft }, n) => ({ ...draft, sequence: head.sequence + 1 + n }))
      const batch = signBatch({ device, head, readings }, key)
      const heads = verifyBatch(batch, { key: ownKey, head, now: Number.MAX_SAFE_INTEGER })
      spool.add(batch, heads, { at: receivedAt, aheadSeconds })
      some.forEach(({ clock }, n) => {
        if (clock !== null) markClock(device, head.sequence + 1 + n, clock)
      })
    }
  }
  const tail: Tail = {
    markClock,
    canTakeLate: (device, at) =>
      at >= spool.shownOf(device).at &&
      store.get('SELECT 1 FROM readings WHERE device = ? AND at > ? LIMIT 1 OFFSET ?', device, at, MAX_LATER) ===
        undefined,
    correct: (device, errorOf, { from, now }) =>
      store.atomically(() => {
        let lost: (string | null)[] = []
        tail.rewrite(device, from, drafts => {
          const corrected = withoutError(drafts, errorOf)
          lost = corrected.lost
          return corrected.found
        })
        const [last] = spool.readingsOf(device, 'rain', {
          ...{ from: 0, to: now + 1, top: 1, skip: 0, newestFirst: true },
        })
        counters?.goBack(device, last?.at ?? 0, sumOf(lost))
      }),
    rewrite: (device, from, change) =>
      store.atomically(() => {
        const shown = spool.shownOf(device)
        const kept = store.get<Head>(
          'SELECT sequence, hash, at FROM readings WHERE device = ? AND sequence > ? AND at <= ? ORDER BY sequence DESC LIMIT 1',
          ...[device, shown.sequence, from],
        )
        const base = kept ?? shown
        const drafts = change(rowsAfter(device, base.sequence).map(draftOf))
        cut(device, base)
        append(
          device,
          drafts.map(draft => ({ ...draft, at: Math.max(draft.at, base.at) })).toSorted((a, b) => a.at - b.at),
        )
      }),
    takeBack: (device, seen = 0) =>
      store.atomically(() => {
        store.run(
          `UPDATE devices SET shownSequence = sentSequence, shownHash = sentHash, shownAt = ifnull(
             (SELECT at FROM readings WHERE device = id AND sequence = sentSequence), 0) WHERE id = ?`,
          device,
        )
        spool.markShown(device, seen)
      }),
    rebase: (device, head) =>
      store.atomically(() => {
        // what is not later was sent before this machine forgot it
        const { sequence: sent } = spool.sentOf(device)
        const drafts = rowsAfter(device, sent)
          .filter(({ at }) => at > head.at)
          .map(draftOf)
        // its amount is since a reading that the history no longer has there
        const rain = drafts.findIndex(({ metric }) => metric === 'rain')
        if (rain < 0) counters?.forget(device)
        store.run('DELETE FROM readings WHERE device = ? AND sequence > ?', device, sent)
        store.run(
          `INSERT INTO devices (id, sequence, hash, at, sentHash, receivedAt) VALUES (?, 0, '', 0, '', 0) ON CONFLICT (id) DO NOTHING`,
          device,
        )
        store.run(
          `UPDATE devices SET sequence = ?1, hash = ?2, at = ?3, sentSequence = ?1, sentHash = ?2,
             shownSequence = ?1, shownHash = ?2, shownAt = ?3 WHERE id = ?4`,
          ...[head.sequence, head.hash, head.at, device],
        )
        append(
          device,
          drafts.map((draft, i) => (i === rain ? { ...draft, value: null } : draft)),
        )
      }),
    unconfirmed() {
      const rows = store.all<{ device: Hex; clock: number; at: number }>(
        `SELECT device, clock, min(r.at) AS at FROM readings AS r JOIN devices AS d ON d.id = r.device
         WHERE clock IS NOT NULL AND r.sequence > d.shownSequence GROUP BY device, clock`,
      )
      return [...Map.groupBy(rows, ({ device }) => device)].map(([device, clocks]) => ({ device, clocks }))
    },
    confirm: () => void store.run('UPDATE readings SET clock = NULL WHERE clock IS NOT NULL'),
  }
  return tail
}

/**
 * Takes the error of a clock out of readings. Where nobody knows it, the time is unknown: such readings are left out, and the next amount of
 * rain contains theirs, as that of a counter.
 * @returns also the amounts that no later one contains yet
 */
function withoutError(drafts: readonly Draft[], errorOf: ErrorOf): { found: Draft[]; lost: (string | null)[] } {
  const found: Draft[] = []
  let lost: (string | null)[] = []
  for (const draft of drafts) {
    const error = errorOf(draft)
    const isRain = draft.metric === 'rain'
    if (error === undefined) {
      if (isRain) lost.push(draft.value)
      continue
    }
    const value = isRain && lost.length > 0 ? sumOf([...lost, draft.value]) : draft.value
    if (isRain) lost = []
    found.push({ ...draft, at: draft.at - error, value })
  }
  return { found, lost }
}

function sumOf(amounts: readonly (string | null)[]): string | null {
  if (amounts.includes(null)) return null
  const units = amounts.reduce((sum, amount) => sum + scaleDecimal(amount ?? '0', MAX_DECIMALS), 0n)
  return unscaleDecimal(units, MAX_DECIMALS)
}
