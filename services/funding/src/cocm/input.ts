/** Turns a round on chain into the input of COCM. */
import type { Address } from 'viem'
import type { RoundOnChain } from '../chain/round.ts'
import { BPS } from '../share.ts'
import type { CocmInput } from './match.ts'

/** The gifts that count: those to accepted projects, by donors who are not left out. */
export function createCocmInput(round: RoundOnChain, leftOut: readonly Address[], cocmBps: bigint): CocmInput {
  const { projects, given, poolAssets, terms } = round
  const excluded = new Set(leftOut)
  const numbers = new Map<Address, number>()
  const byProject = projects.map(() => new Map<number, bigint>())
  for (const { projectId, contributor, units } of given) {
    if (projects[projectId]?.status !== 'accepted' || excluded.has(contributor)) continue
    const donor = numbers.get(contributor) ?? numbers.size
    numbers.set(contributor, donor)
    byProject[projectId]?.set(donor, units)
  }
  return { byProject, poolAssets, capBps: terms.capBps, cocmBps }
}

/** The input of what a COCM round pays. The factory takes any parameter, so one above 10,000 counts as 10,000. */
export function inputOfRound(round: RoundOnChain): CocmInput {
  const { cocm, terms } = round
  if (!cocm) throw new Error(`round ${round.address} does not pay COCM`)
  return createCocmInput(round, cocm.leftOut, BigInt(Math.min(Number(terms.postedParameter), Number(BPS))))
}
