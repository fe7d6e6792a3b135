import { unlessRefused } from '@nexus/actions/unless-refused'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { caseTerms } from './case.ts'
import { casesOf } from './case-list.ts'
import { grievanceContracts } from './contracts.ts'
import { hearingsOf, openHearings } from './hearing.ts'

/** A block whose hash draws a panel. */
export interface AwaitedBlock {
  block: bigint
  /** When a chain with regular blocks has it, in unix seconds; 0 for as soon as possible. */
  dueAt: number
}

/** The blocks that open cases and hearings draw their panels by. Empty where panels are drawn by time. */
export async function awaitedBlocks(chain: SmallChainReader): Promise<AwaitedBlock[]> {
  const { client, manifest } = chain
  if (!manifest.grievance) return []
  const { rail, panels } = grievanceContracts(chain)
  // the panels of the first release have no such function, and draw by blocks
  const isTimed = await unlessRefused(() => client.readContract({ ...panels, functionName: 'isTimed' }))
  if ('value' in isTimed && isTimed.value) return []
  const blocks: AwaitedBlock[] = []
  for (const { standing } of await casesOf(chain)) {
    const { caseId, state, drawBlock } = standing
    if (state === 'drawing') blocks.push({ block: drawBlock, dueAt: 0 })
    if (state !== 'answering' && state !== 'mediating') continue
    const { filedAt } = await client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] })
    const { answerSeconds, mediationSeconds } = await caseTerms(chain, caseId)
    blocks.push({ block: drawBlock, dueAt: filedAt + answerSeconds + mediationSeconds })
  }
  const hearings = await hearingsOf(chain)
  for (const { aepId, state } of await openHearings(chain)) {
    if (!hearings || state !== 'drawing') continue
    const { drawBlock } = await client.readContract({ ...hearings, functionName: 'hearingOf', args: [aepId] })
    blocks.push({ block: drawBlock, dueAt: 0 })
  }
  return blocks
}
