import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import type { Hex } from '@nexus/kit/canonical'
import { eventsOf, type Job, sourceOf } from '../tasks/job.ts'
import type { AwaitDraw } from './draws.ts'

const KIND = 'hearing'
const DRAWING = 1

/** Publishes the random numbers that hearings wait for. `../hearings.ts` then draws the panel. */
export function createHearingDrawsJob(hearings: Hex, awaitDraw: AwaitDraw): Job {
  const events = eventsOf(evidenceHearingsAbi, 'HearingOpened', 'HearingClosed')
  return {
    kind: KIND,
    sources: [sourceOf('hearings', hearings, events, ({ args }) => [{ kind: KIND, id: args.aepId }])],
    async plan(aepId, view) {
      const call = { address: hearings, abi: evidenceHearingsAbi, functionName: 'hearingOf', args: [aepId] }
      const { state, drawBlock } = await view.read<{ state: number; drawBlock: bigint }>(call)
      if (state !== DRAWING) return {}
      const draw = { drawBlock, name: `the hearing of ${aepId}`, command: `nexus dispute advance ${aepId}` }
      return (await awaitDraw(view, draw)) ?? {}
    },
  }
}
