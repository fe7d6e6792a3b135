import { type ListedPack, readWindow, type Window } from './counted.ts'

export interface AnchoredPack extends ListedPack {
  /** Unix seconds: when it is final, or its dispute ends by itself. */
  finalAt: number
}

export interface RegistryClock {
  /** Unix seconds. */
  now: number
  /** As the registry's `runningTime` says. */
  runningTime: number
  /** As the registry's `pausedUntil` says. */
  pausedUntil: number
}

/**
 * When it is certain what the evidence of a window says, in unix seconds, if no pack, dispute, ruling or pause comes before.
 * `now` if it is certain already.
 */
export function certainFrom(window: Window, packs: readonly AnchoredPack[], clock: RegistryClock): number {
  const { now, runningTime, pausedUntil } = clock
  // running time stands still until the end of a pause
  const pausedSeconds = Math.max(now, pausedUntil) - runningTime
  const isCertainAt = (time: number) => {
    const then = packs.map(pack => (pack.finalAt <= time ? endedPack(pack) : pack))
    const { verdict } = readWindow(window, then, Math.max(runningTime, time - pausedSeconds))
    return verdict === 'counts' || verdict === 'none'
  }
  const ends = [window.deadline, ...packs.map(({ listedAt }) => listedAt + window.challengeSeconds)]
  const times = [...ends.map(end => end + pausedSeconds), ...packs.map(({ finalAt }) => finalAt)]
  const changes = times.filter(time => time > now).toSorted((a, b) => a - b)
  return [now, ...changes].find(isCertainAt) ?? changes.at(-1) ?? now
}

/** The state that an open pack reaches by itself. */
function endedPack(pack: AnchoredPack): AnchoredPack {
  if (pack.state === 'anchored') return { ...pack, state: 'final' }
  return pack.state === 'disputed' ? { ...pack, state: 'upheld' } : pack
}
