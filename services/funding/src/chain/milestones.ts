/** The parts in which a project's match is paid. */
import type { ProjectOnChain } from './round.ts'

const ONE_BPS = 10_000
export const MAX_MILESTONES = 6

export interface Milestone {
  /** From 1. */
  number: number
  assets: bigint
  state: 'waiting' | 'released' | 'paid' | 'forfeited'
}

/** The last part takes what the division leaves. */
export function equalMilestones(count: number): number[] {
  const part = Math.floor(ONE_BPS / count)
  return [...Array<number>(count - 1).fill(part), ONE_BPS - part * (count - 1)]
}

/** As `QuadraticRound._dueOf`: the running sum is rounded down, so the parts add up to the match. */
export function listMilestones(
  milestoneBps: readonly number[],
  { released, paid, forfeited }: Pick<ProjectOnChain, 'released' | 'paid' | 'forfeited'>,
  matchedAssets: bigint,
): Milestone[] {
  const dueAfter = (count: number) =>
    (matchedAssets * BigInt(milestoneBps.slice(0, count).reduce((sum, bps) => sum + bps, 0))) / BigInt(ONE_BPS)
  return milestoneBps.map((_, n) => ({
    number: n + 1,
    assets: dueAfter(n + 1) - dueAfter(n),
    state: n < paid ? 'paid' : n < released ? 'released' : forfeited ? 'forfeited' : 'waiting',
  }))
}
