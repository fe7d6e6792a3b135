import type { DutyContext } from '@nexus/actions/duty'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { readFinding } from '../../grievance/finding.ts'
import { type HearingView, viewHearing } from '../../grievance/hearing.ts'
import { type DisputeLog, eventsNamed, type SignedPack } from '../log.ts'
import { readStanding, type Standing } from '../standing.ts'

/** An outcome is reported this long after its dispute would have ended, or its hearing began. So a watcher that was down tells of it. */
export const REPORTED_SECONDS = 60 * DAY

export interface CaseContext extends DutyContext {
  log: DisputeLog
}

/** A pack that was disputed or heard. */
export interface Case extends Standing {
  pack: SignedPack
  /** Also null if it ended long ago. */
  hearing: HearingView | null
  page: string
}

export const isRunning = (hearing: HearingView | null): hearing is HearingView & { state: 'drawing' | 'sitting' } =>
  hearing?.state === 'drawing' || hearing?.state === 'sitting'

/** A whole view costs several requests. These reads are batched, and say whether it can matter. */
async function readRecentHearing({ chain, log, now }: CaseContext, { aepId, isOpen }: Standing) {
  const own = eventsNamed(log, 'HearingOpened', 'HearingClosed').filter(({ args }) => args.aepId === aepId)
  const last = own.at(-1)
  if (!last) return null
  if (last.eventName === 'HearingClosed' && !isOpen) {
    const hearings = { address: last.address, abi: evidenceHearingsAbi } as const
    const { openedAt } = await chain.client.readContract({ ...hearings, functionName: 'hearingOf', args: [aepId] })
    const isOld = now >= openedAt + REPORTED_SECONDS
    if (isOld && (await readFinding(chain, hearings, aepId))?.state !== 'waiting') return null
  }
  return viewHearing(chain, aepId)
}

export async function readCase(context: CaseContext, pack: SignedPack): Promise<Case> {
  const standing = await readStanding(context.chain, pack.aepId)
  return { ...standing, pack, hearing: await readRecentHearing(context, standing), page: pageOf(pack.aepId) }
}

export const pageOf = (aepId: Hex): string => `#/evidence/${aepId}`

/** When the step of a running hearing ends at the latest. Null while it only waits for somebody to advance it. */
export async function readHearingEnd({ chain }: CaseContext, hearing: HearingView): Promise<number | null> {
  const address = chain.manifest.contracts?.['EvidenceHearings']
  if (hearing.state !== 'drawing' || !address) return hearing.phase?.revealBy ?? null
  return (
    hearing.openedAt +
    (await chain.client.readContract({ address, abi: evidenceHearingsAbi, functionName: 'DRAW_SECONDS' }))
  )
}
