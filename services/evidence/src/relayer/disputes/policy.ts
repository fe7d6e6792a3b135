import type { WatchedAnchor } from './standing.ts'

/** An anchor that this operator's data contradict, and that nobody has ruled on. */
export type Lie = WatchedAnchor & { reason: string }

export interface Rules {
  /** By the chain's clock. */
  now: number
  challengeSeconds: number
}

/** The first half of a challenge window is for sources to catch up and for people to help. The second is for getting a transaction in. */
export const isUrgent = ({ finalAt }: Pick<Lie, 'finalAt'>, { now, challengeSeconds }: Rules): boolean =>
  finalAt - now <= challengeSeconds / 2

/** Each copy of a lie can pay, so each needs a dispute. A stranger's brief one is not enough: the stranger may be a friend of the liars. */
export function planDisputes(lies: readonly Lie[]): { dispute: Lie[]; extend: Lie[] } {
  return { dispute: lies.filter(({ state }) => state === 'anchored'), extend: lies.filter(({ isBrief }) => isBrief) }
}
