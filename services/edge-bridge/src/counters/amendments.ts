/** Corrects a counter's earlier amounts, once a later total shows what has happened. INV-DEV-12: only what nobody else has seen changes. */
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Spool } from '../spool.ts'
import { type Draft, notBefore, type Tail, withoutValue } from '../tail.ts'
import { findTakenBack } from './falls.ts'

export interface Amendment {
  device: string
  metric: Metric
  /** Unix seconds. */
  at: number
}

export interface Amendments {
  /**
   * Signs an amount for an earlier time.
   * @param clock as in `Draft`
   * @returns false if it is too late for that
   */
  add(amendment: Amendment, value: string | null, clock: number | null): boolean
  /** The counter has fallen by so much. Makes the days missing whose amounts it takes back. */
  takeBack(
    amendment: Amendment & { clock?: number | null | undefined; isProvisional?: boolean | undefined },
    depth: number,
  ): void
}

/** A day of one amount a minute. */
const MAX_RECENT = 1_440

/** Midnight belongs to the day before. */
export const endOfDay = (at: number): number => Math.ceil(at / DAY) * DAY

export function openAmendments(spool: Spool, tail: Tail, devices: readonly { id: Hex; name: string }[]): Amendments {
  const ids = new Map(devices.map(({ id, name }) => [name, id]))
  const add: Amendments['add'] = ({ device, metric, at }, value, clock) => {
    const id = ids.get(device)
    if (!id) return false
    const wanted = { at, metric, value, unit: METRICS[metric].unit, clock }
    const draft = clock === null ? wanted : notBefore(wanted, spool.shownOf(id).at)
    if (!tail.canTakeLate(id, draft.at)) return false
    tail.rewrite(id, draft.at, later => [draft, ...later])
    return true
  }
  const voidUnseen = (id: Hex, metric: Metric, found: readonly Pick<Draft, 'at' | 'value' | 'raw'>[]) => {
    const isFound = (draft: Draft) =>
      draft.metric === metric && found.some(({ at, raw }) => at === draft.at && raw?.at === draft.raw?.at)
    const from = Math.min(...found.map(({ at }) => at)) - 1
    if (found.length > 0) tail.rewrite(id, from, drafts => drafts.map(one => (isFound(one) ? withoutValue(one) : one)))
  }
  return {
    add,
    takeBack({ device, metric, at, clock, isProvisional }, depth) {
      const id = ids.get(device)
      if (!id) return
      if (isProvisional) {
        const unseen = tail.listUnseen(id, MAX_RECENT).filter(one => one.metric === metric)
        // The times of other clocks cannot be compared with this one's, so only their last amount is looked at.
        const own = unseen.filter(one => one.clock === clock && (one.raw ?? one).at >= at - DAY)
        const earlier = unseen.filter(one => one.clock !== clock).slice(0, 1)
        const found = findTakenBack(
          [...own, ...earlier].map(one => ({ ...one, value: (one.raw ?? one).value })),
          depth,
        )
        if (found.length > 0) return voidUnseen(id, metric, found)
      }
      const part = { from: at - DAY, to: at, top: MAX_RECENT, skip: 0, newestFirst: true }
      const found = findTakenBack(spool.readingsOf(id, metric, part), depth)
      const shown = spool.shownOf(id)
      voidUnseen(
        id,
        metric,
        found.filter(({ sequence }) => sequence > shown.sequence),
      )
      // An amount that was sent stays. While its day has not been sent to its end, a reading without a value still voids the day.
      if (found.some(one => one.sequence <= shown.sequence && endOfDay(one.at) > shown.at) && shown.at + 1 < at)
        add({ device, metric, at: shown.at + 1 }, null, null)
    },
  }
}
