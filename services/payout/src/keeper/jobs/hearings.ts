import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { findingStateOf, hearingStateOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds, HOUR } from '@nexus/kit/time'
import { EVERY_PASS, eventsOf, type Job, type Plan, sourceOf, type View } from '../tasks/job.ts'
import type { AwaitDraw } from './draws.ts'
import { possible } from './possible.ts'

const KIND = 'hearing'

/**
 * Draws the panels of hearings, has their votes counted, and executes findings that nobody overruled. It raises an alarm meanwhile,
 * because operators' bonds are at stake. Each hearing costs its opener a fee, so this work has no budget.
 * @param awaitDraw without it, others must publish the random numbers of draws by time
 */
export function createHearingsJob(address: Hex, awaitDraw?: AwaitDraw): Job {
  const callOf = (functionName: string, aepId: string) => ({
    address,
    abi: evidenceHearingsAbi,
    functionName,
    args: [aepId],
  })
  const commandOf = (aepId: string) => `nexus dispute advance ${aepId}`

  async function planOpen(aepId: string, view: View, isDrawing: boolean, drawBlock: bigint): Promise<Plan> {
    const [name, command] = [`the hearing of ${aepId}`, commandOf(aepId)]
    const key = `advance-hearing:${aepId}:${drawBlock}:${isDrawing ? 'draw' : 'count'}`
    // First: a hearing whose random number never comes must still be closed, or it keeps the bonds.
    const steps = await possible(view, [{ key, call: callOf('advance', aepId), what: `advance ${name}`, command }])
    const waiting = steps.length === 0 && isDrawing ? await awaitDraw?.(view, { drawBlock, name, command }) : undefined
    // A task's alarms all count from its first one, which the opening raised. A draw by time is due at `drawBlock`.
    const isLate = view.head.timestamp >= Number(drawBlock) + HOUR
    const late = isLate ? (waiting?.overdue ?? []).map(one => ({ ...one, afterSeconds: 0 })) : []
    const message = `a panel hears evidence ${aepId}. If it finds the pack false, its signers can lose their bonds: nexus dispute show ${aepId}`
    return {
      steps,
      lookAt: EVERY_PASS,
      ...waiting,
      overdue: [...late, { code: 'evidence-heard', message, afterSeconds: 0 }],
    }
  }

  async function planFinding(aepId: string, view: View): Promise<Plan> {
    const [answer] = await view.simulate<{ state: number; configVersion: number; executableAt: number }>([
      callOf('findingOf', aepId),
    ])
    // Contracts of earlier releases lack the function: their findings have acted already.
    if (!answer?.ok || findingStateOf(answer.result.state) !== 'waiting') return {}
    const { configVersion, executableAt } = answer.result
    const now = view.head.timestamp
    const message = `a panel found evidence ${aepId} false. From ${formatUtcSeconds(executableAt)}, its signers lose their bonds and committee ${configVersion} is closed, unless the finding is overruled: nexus dispute show ${aepId}`
    const overdue = [{ code: 'finding-waits', message, afterSeconds: 0 }]
    // The event of an overruling of all findings names no pack.
    if (now < executableAt) return { overdue, lookAt: Math.min(executableAt, now + HOUR) }
    const step = {
      key: `execute-finding:${aepId}:${executableAt}`,
      call: callOf('execute', aepId),
      what: `execute the finding on ${aepId}`,
      command: commandOf(aepId),
    }
    return { overdue, steps: await possible(view, [step]), lookAt: now + HOUR }
  }

  const events = eventsOf(evidenceHearingsAbi, 'HearingOpened', 'HearingClosed', 'FindingOverruled', 'FindingExecuted')
  return {
    kind: KIND,
    // Under the name `hearings`, earlier keepers left those on disputed packs without a time to look again.
    sources: [sourceOf('hearing-steps', address, events, ({ args }) => [{ kind: KIND, id: args.aepId }])],
    async plan(aepId, view) {
      const hearing = await view.read<{ state: number; drawBlock: bigint }>(callOf('hearingOf', aepId))
      const state = hearingStateOf(hearing.state)
      if (state === 'drawing' || state === 'sitting')
        return planOpen(aepId, view, state === 'drawing', hearing.drawBlock)
      return state === 'found-false' ? planFinding(aepId, view) : {}
    },
  }
}
