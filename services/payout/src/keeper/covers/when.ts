import type { Hex } from '@nexus/kit/canonical'

/** A pack in the history of its window. */
export interface PackInHistory {
  aepId: Hex
  /** on the registry's running time */
  listedAt: number
  /** unix seconds: when its challenge window ends, or its dispute if nobody rules */
  finalAt: readonly number[]
}

/** The part of a cover's terms that decides when its answer can change. */
export interface Part {
  /** on the registry's running time */
  deadline: number
  /** Unix seconds: from then on nothing is awaited, however the registry was paused. */
  cutoffAt?: number | undefined
  /** All of its window, in order. */
  packs: readonly PackInHistory[]
}

/** The registry's clocks at a block. Running time is unix time without the registry's pauses. */
export interface RegistryTime {
  nowSeconds: number
  pausedSeconds: number
  /** unix seconds; in the past while there is no pause */
  pausedUntil: number
  challengeSeconds: number
}

/** Whether anything can be certain about a cover: without evidence it has no answer before a deadline. */
export const canBeCertain = (parts: readonly Part[], { nowSeconds, pausedSeconds }: RegistryTime): boolean =>
  parts.some(
    ({ deadline, cutoffAt = Infinity, packs }) =>
      packs.length > 0 || nowSeconds - pausedSeconds >= deadline || nowSeconds >= cutoffAt,
  )

/** The times at which a pack becomes final, no later one can count any more, or a deadline ends; in unix seconds. */
function changesOf(parts: readonly Part[], time: RegistryTime): number[] {
  const { nowSeconds, pausedSeconds, pausedUntil, challengeSeconds } = time
  const toUnix = (running: number) => running + pausedSeconds + Math.max(0, pausedUntil - nowSeconds)
  return parts.flatMap(({ deadline, cutoffAt = Infinity, packs }) => [
    Math.min(toUnix(deadline), cutoffAt),
    ...packs.flatMap(({ listedAt, finalAt }) => [toUnix(listedAt + challengeSeconds), ...finalAt]),
  ])
}

/**
 * When time alone can next change what is certain about a cover, in unix seconds. A pause that begins later moves these times, so one may
 * be named too early, never too late.
 */
export function nextChange(parts: readonly Part[], time: RegistryTime): number | undefined {
  const coming = changesOf(parts, time).filter(at => at > time.nowSeconds)
  return coming.length === 0 ? undefined : Math.min(...coming)
}
