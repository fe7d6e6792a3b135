/** Sequences this far above the latest are refused: one pack with the highest of all would end its feed. */
export const MAX_SEQUENCES_AHEAD = 64

// An operator with a restored database signs the next 64 sequences only after its peers, since it may have signed them before. If too few peers
// are left to ask, a feed would stop. So the number of the current ten minutes is a sequence too, for a day: one that began after the restoration was
// certainly never signed.

const SLOT_SECONDS = 600
/** Ten minutes since 1970. */
export const slotOf = (unixSeconds: number): number => Math.floor(unixSeconds / SLOT_SECONDS)
const SLOTS_OPEN = 86_400 / SLOT_SECONDS
/** December 2026: no operator has signed such a number before. */
export const FIRST_SLOT = 2_993_472

/** Whether operators sign a sequence of a feed, by the latest that is anchored and the time of the chain. */
export function isInReach(sequence: number, latest: number, nowSeconds: number): boolean {
  if (sequence <= latest) return false
  const now = slotOf(nowSeconds)
  const isSlot = sequence >= FIRST_SLOT && sequence <= now && sequence > now - SLOTS_OPEN
  return isSlot || sequence <= latest + MAX_SEQUENCES_AHEAD
}

interface Anchored {
  sequence: number
  to: number
}

/** The sequence that the registry compares with. An anchor of an earlier window does not raise it. @param anchors of one feed, by sequence */
export function latestAmong(anchors: readonly Anchored[]): number {
  const end = anchors.reduce((max, { to }) => Math.max(max, to), 0)
  return anchors.findLast(({ to }) => to === end)?.sequence ?? 0
}

/**
 * Packs of earlier windows use up sequences and leave the latest where it is. After a committee's packs are voided, there can be more of
 * them than are in reach. So the reach counts from the last one that was itself in reach. @param anchors of one feed, by sequence
 */
export const lastInReach = (anchors: readonly Anchored[], latest: number): number =>
  anchors.reduce(
    (last, { sequence }) => (sequence > last && sequence <= last + MAX_SEQUENCES_AHEAD ? sequence : last),
    latest,
  )
