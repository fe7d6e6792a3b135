/** The windows of a product, as standards/covers.md defines them. It needs no chain. */

/** The windows that count for an any-reading product. The first begins with the period, and none ends after it. */
export interface Windows {
  /** 0 for cumulative readings: all windows begin with the period, each is a step longer, and the closing one is the period. */
  lengthSeconds: number
  /** From the start of one window to the start of the next. */
  stepSeconds: number
}

/** Unix seconds, half-open. */
export interface Period {
  from: number
  to: number
}

/** A period and its windows. Without `windows`, the period is its only window. */
export type WindowedPeriod = Period & { windows: Windows | null }
type AnyPeriod = Period & { windows?: Windows | null | undefined }

export const isCumulative = (windows: Windows | null | undefined): boolean => windows?.lengthSeconds === 0

export function countWindows({ from, to, windows }: AnyPeriod): number {
  if (!windows) return from < to ? 1 : 0
  if (isCumulative(windows)) return Math.max(0, Math.ceil((to - from) / windows.stepSeconds))
  return Math.max(0, Math.floor((to - from - windows.lengthSeconds) / windows.stepSeconds) + 1)
}

/** The windows whose evidence counts, from the earliest. */
export function listWindows(period: AnyPeriod): Period[] {
  const { from, to, windows } = period
  const { lengthSeconds = to - from, stepSeconds = 0 } = windows ?? {}
  return Array.from({ length: countWindows(period) }, (_, index) => {
    const start = from + index * stepSeconds
    if (isCumulative(windows)) return { from, to: Math.min(to, start + stepSeconds) }
    return { from: start, to: start + lengthSeconds }
  })
}

/** Whether `listWindows` has this window. */
export function hasWindow({ from, to, windows }: AnyPeriod, window: Period): boolean {
  if (!windows) return window.from === from && window.to === to
  const isInside = from <= window.from && window.to <= to
  if (isCumulative(windows))
    return isInside && window.from === from && (window.to === to || (window.to - from) % windows.stepSeconds === 0)
  const isAligned = (window.from - from) % windows.stepSeconds === 0
  return isInside && isAligned && window.to - window.from === windows.lengthSeconds
}
