import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { hasWindow, listWindows, type Windows } from '@nexus/runtime/pools/windows'
import { PLAN } from '../packs/feed-sources.ts'
import type { Schedule, Scope } from './scope.ts'

/** A period of a feed. */
export interface FeedWindow extends Window {
  feedId: Hex
}

export const contains = (outer: FeedWindow, inner: FeedWindow): boolean =>
  outer.feedId === inner.feedId && outer.from <= inner.from && inner.to <= outer.to

export const isScheduled = (schedule: Schedule, window: FeedWindow): boolean =>
  contains(schedule, window) &&
  window.to - window.from === schedule.windowSeconds &&
  (window.from - schedule.from) % schedule.stepSeconds === 0

/** A cover's period. Only the first version has any-reading covers without `windows`. */
type Insured = FeedWindow & { paysAnyReading: boolean; windows?: Windows | undefined }

/** The windows that a cover's terms name. None if every window inside its period pays. */
export const statedWindows = (cover: Insured): FeedWindow[] =>
  cover.paysAnyReading && !cover.windows ? [] : listWindows(cover).map(window => ({ feedId: cover.feedId, ...window }))

/** Whether a schedule leaves a window that a cover names without evidence. */
export const isExcluded = (schedule: Schedule, cover: Insured): boolean =>
  statedWindows(cover).some(window => contains(schedule, window) && !isScheduled(schedule, window))

/**
 * The windows that count for a cover that pays on any reading: those that its product states. A product of the first version states
 * none: then those that the operator has listed, or the UTC days if it is an early-action plan. Undefined if nobody has said which.
 */
export function scheduleFor(
  { schedules }: Pick<Scope, 'schedules'>,
  feed: Pick<FeedSpec, 'model'>,
  cover: FeedWindow & { windows?: Windows | undefined },
): Schedule | undefined {
  const { feedId, from, to, windows } = cover
  if (windows) return { feedId, from, to, windowSeconds: windows.lengthSeconds, stepSeconds: windows.stepSeconds }
  const listed = schedules.find(schedule => contains(schedule, cover))
  if (listed || feed.model !== PLAN) return listed
  return { feedId, from: Math.ceil(from / DAY) * DAY, to, windowSeconds: DAY, stepSeconds: DAY }
}

/** The windows of a schedule inside a cover that have ended by `now`, and then the next one. */
export function windowsUntil(schedule: Schedule, cover: Window, now: number): Window[] {
  const { windowSeconds, stepSeconds } = schedule
  const skipped = Math.max(0, Math.ceil((cover.from - schedule.from) / stepSeconds))
  const end = Math.min(cover.to, schedule.to)
  const windows: Window[] = []
  for (let from = schedule.from + skipped * stepSeconds; from + windowSeconds <= end; from += stepSeconds) {
    windows.push({ from, to: from + windowSeconds })
    if (from + windowSeconds > now) break
  }
  return windows
}

/** Whether a window is that of a cumulative reading before the closing one. */
export function isInterimWindow(
  { from, to, interimSeconds }: Window & { interimSeconds?: number | undefined },
  window: Window,
): boolean {
  if (interimSeconds === undefined || window.to <= from || window.to >= to) return false
  return hasWindow({ from, to, windows: { lengthSeconds: 0, stepSeconds: interimSeconds } }, window)
}

/** Returns the last window before the closing one that has ended by this time. Before the first step, it is no window of the cover. */
export const findLatestInterim = (
  { from, to, interimSeconds }: Window & { interimSeconds: number },
  time: number,
): Window => ({ from, to: from + Math.floor((Math.min(time, to - 1) - from) / interimSeconds) * interimSeconds })
