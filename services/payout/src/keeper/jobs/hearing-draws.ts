import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { eventsOf, HOUR, type Job, sourceOf, type View } from '../tasks/job.ts'
import type { AwaitDraw } from './draws.ts'
import { possible } from './possible.ts'

const KIND = 'hearing'
const DRAWING = 1
const SITTING = 2
/** As in AnchorFlags. */
const DISPUTED = 4

/**
 * Publishes the random numbers that hearings wait for. `../hearings.ts` then draws the panel of a dispute.
 * @param registry with it, this job advances the hearings on undisputed evidence
 */
export function createHearingDrawsJob(hearings: Hex, awaitDraw: AwaitDraw, registry?: Hex): Job {
  async function isUndisputed(view: View, aepId: string): Promise<boolean> {
    if (!registry) return false
    const call = { address: registry, abi: evidenceRegistryAbi, functionName: 'anchorOf', args: [aepId] }
    const [{ flags }] = await view.read<[{ flags: number }]>(call)
    return (flags & DISPUTED) === 0
  }

  const events = eventsOf(evidenceHearingsAbi, 'HearingOpened', 'HearingClosed')
  return {
    kind: KIND,
    sources: [sourceOf('hearings', hearings, events, ({ args }) => [{ kind: KIND, id: args.aepId }])],
    async plan(aepId, view) {
      const call = { address: hearings, abi: evidenceHearingsAbi, functionName: 'hearingOf', args: [aepId] }
      const { state, drawBlock } = await view.read<{ state: number; drawBlock: bigint }>(call)
      if (state !== DRAWING && state !== SITTING) return {}
      const draw = { drawBlock, name: `the hearing of ${aepId}`, command: `nexus dispute advance ${aepId}` }
      const waiting = state === DRAWING ? await awaitDraw(view, draw) : undefined
      if (waiting) return waiting
      if (!(await isUndisputed(view, aepId))) return {}
      const step = {
        key: `advance-hearing:${aepId}:${drawBlock}:${state}`,
        call: { ...call, functionName: 'advance' },
        what: `advance ${draw.name}`,
        command: draw.command,
      }
      return { steps: await possible(view, [step]), lookAt: view.head.timestamp + HOUR }
    },
  }
}
