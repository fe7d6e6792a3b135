import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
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

/** Whether a schedule leaves a cover on one whole window without evidence. */
export const isExcluded = (schedule: Schedule, cover: FeedWindow & { paysAnyReading: boolean }): boolean =>
  !cover.paysAnyReading && contains(schedule, cover) && !isScheduled(schedule, cover)

/**
 * The windows that count for a cover that pays on any reading: those that the operator has listed, or the UTC days if it is an
 * early-action plan. Undefined if nobody has said which.
 */
export function scheduleFor(
  { schedules }: Pick<Scope, 'schedules'>,
  feed: Pick<FeedSpec, 'model'>,
  cover: FeedWindow,
): Schedule | undefined {
  const listed = schedules.find(schedule => contains(schedule, cover))
  if (listed || feed.model !== PLAN) return listed
  const from = Math.ceil(cover.from / DAY) * DAY
  return { feedId: cover.feedId, from, to: cover.to, windowSeconds: DAY, stepSeconds: DAY }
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
