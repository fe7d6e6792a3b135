import { ReportFlag } from '@nexus/kit/report'
import type { Hex } from 'viem'
import { encodeAbiParameters, keccak256 } from 'viem/utils'
import type { Terms } from '../terms.ts'

/** A pack in the history of its window, with its anchor. */
export interface ListedPack {
  aepId: Hex
  /** When it was anchored, on the registry's running time: block time less all its pauses. */
  listedAt: number
  value: bigint
  eql: number
  flags: number
  state: 'anchored' | 'disputed' | 'final' | 'upheld' | 'void'
}

/** The result of a window's evidence. `pack` counts, or would if nothing changed. */
export type CountedResult =
  /** No evidence, and still time for it. */
  | { verdict: 'waiting' }
  /** Evidence, and something can still change which of it counts. */
  | { verdict: 'open'; pack: ListedPack }
  | { verdict: 'counts'; pack: ListedPack }
  /** No evidence, and no time left for it. */
  | { verdict: 'none' }

/** Times are the registry's running time. */
export interface Window {
  accepts: Pick<Terms, 'minEql' | 'evidence'>
  /** The terms' reporting deadline, less the pauses that there had been when the cover was published. Exclusive. */
  deadline: number
  challengeSeconds: number
}

/**
 * Which pack of a window counts: of those that the terms accept, listed before the deadline and less than one challenge window
 * after the first that is not void, the last that is not void.
 * @param packs all of the window, in order
 * @param now running time too
 */
export function readWindow(
  { accepts, deadline, challengeSeconds }: Window,
  packs: readonly ListedPack[],
  now: number,
): CountedResult {
  const usable = packs.filter(pack => pack.state !== 'void' && pack.listedAt < deadline && isAccepted(accepts, pack))
  const [first] = usable
  const sure = usable.find(isSettled)
  // however open packs end, the first that is left is `first`, `sure` or one between them
  const end = sure ? Math.min(deadline, sure.listedAt + challengeSeconds) : deadline
  const isOver = now >= end
  const last = usable.findLast(({ listedAt }) => listedAt < end)
  if (!first || !last) return { verdict: isOver ? 'none' : 'waiting' }
  const isCertain = isOver && isSettled(last) && last.listedAt < first.listedAt + challengeSeconds
  return { verdict: isCertain ? 'counts' : 'open', pack: last }
}

const isSettled = ({ state }: ListedPack) => state === 'final' || state === 'upheld'

const isAccepted = ({ minEql, evidence }: Window['accepts'], { eql, flags }: ListedPack) =>
  eql >= minEql && (evidence === 'provisional' || (flags & ReportFlag.provisional) === 0)

const entry = [{ type: 'bytes32' }, { type: 'bytes32' }, { type: 'uint40' }] as const

/** The registry's `historyOf` if these are all packs of a window, in order. */
export const historyHash = (packs: readonly Pick<ListedPack, 'aepId' | 'listedAt'>[]): Hex =>
  packs.reduce<Hex>(
    (hash, { aepId, listedAt }) => keccak256(encodeAbiParameters(entry, [hash, aepId, listedAt])),
    `0x${'00'.repeat(32)}`,
  )
