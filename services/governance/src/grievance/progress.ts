import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { CaseStanding } from './case.ts'
import { grievanceContracts } from './contracts.ts'
import { awaitedRound, type HearingView } from './hearing.ts'
import { progressOf } from './next.ts'

export interface CaseProgress {
  /** Anyone can take the next step now, if need be with a round of drand. */
  isDue: boolean
  /** What the panel does now. Null unless it sits and has work left. */
  phase: HearingView['phase']
  /** The round of drand that the draw still needs. */
  round: bigint | null
}

/** @param now Unix seconds */
export async function readCaseProgress(
  chain: SmallChainReader,
  one: Pick<CaseStanding, 'caseId' | 'state' | 'instance' | 'deadline' | 'drawBlock'>,
  now: number,
): Promise<CaseProgress> {
  const idle = { isDue: false, phase: null, round: null }
  if (one.state === 'closed') return idle
  if (now >= one.deadline) return { ...idle, isDue: true }
  if (one.state !== 'drawing' && one.state !== 'hearing') return idle
  if ((await progressOf(chain, one)).isReady) return { ...idle, isDue: true }
  if (one.state === 'drawing') {
    const awaited = await awaitedRound(chain, one.drawBlock)
    // a draw by time has a time in place of its block
    return awaited && now >= one.drawBlock ? { ...idle, isDue: true, round: awaited.round } : idle
  }
  const call = { ...grievanceContracts(chain).panels, args: [one.caseId, one.instance] } as const
  const [{ commitBy, revealBy }, areOver] = await Promise.all([
    chain.client.readContract({ ...call, functionName: 'panelOf' }),
    chain.client.readContract({ ...call, functionName: 'areCommitsOver' }),
  ])
  return { ...idle, phase: { kind: areOver ? 'reveal' : 'commit', commitBy, revealBy } }
}
