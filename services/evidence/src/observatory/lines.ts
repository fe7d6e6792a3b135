import type { Clock } from '@nexus/runtime/service/clock'

/** Makes an offer when those before it are done. @param offer says whether the relayer takes more packs now */
export type InLine = (relayer: string, offer: () => Promise<boolean>) => Promise<unknown>

/**
 * Offers the packs of one pass to each relayer one after the other, since a relayer takes only two at a time. Once it is busy, does not
 * answer or has taken `maxMs` in all, the rest waits for the next pass.
 */
export function createLines(clock: Pick<Clock, 'nowMs'>, maxMs: number): InLine {
  const lines = new Map<string, { beganMs: number; last: Promise<boolean> }>()
  return (relayer, offer) => {
    const { beganMs, last } = lines.get(relayer) ?? { beganMs: clock.nowMs(), last: Promise.resolve(true) }
    const own = last.then(takesMore => takesMore && clock.nowMs() - beganMs < maxMs && offer())
    // an offer that throws is its own caller's matter
    lines.set(relayer, { beganMs, last: own.catch(() => true) })
    return own
  }
}
