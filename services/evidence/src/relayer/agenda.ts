/** Tells the clock of a practice world what an operator is doing about false evidence. */
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Findings } from './disputes/alarms.ts'
import type { Contradiction } from './disputes/ledger.ts'
import { planDisputes, type Rules } from './disputes/policy.ts'
import type { WatchedAnchor } from './disputes/standing.ts'

/** A longer wait for a lagging source is not sat out. The relayer then disputes when half of the challenge window is over. */
const MAX_CONFIRM_MS = 60_000

export interface DisputePass extends Pick<Findings, 'lies' | 'blocked'> {
  /** Those that this operator has not agreed with. */
  anchors: readonly (Pick<WatchedAnchor, 'aepId' | 'state' | 'finalAt'> & {
    wasTried: boolean
    contradiction: Pick<Contradiction, 'verdict' | 'sinceMs'> | undefined
  })[]
  rules: Rules
  startedAtMs: number
  confirmMs: number
}

export function describeDisputeAgenda({ anchors, lies, blocked, rules, startedAtMs, confirmMs }: DisputePass): Agenda {
  const open = anchors.filter(({ state }) => state === 'anchored')
  const unsure = open.filter(({ wasTried, contradiction }) => {
    if (!contradiction) return !wasTried
    const isConfirming = contradiction.verdict !== 'false' && startedAtMs < contradiction.sinceMs + confirmMs
    return isConfirming && confirmMs <= MAX_CONFIRM_MS
  })
  const { dispute, extend } = planDisputes(lies, rules)
  const due = [...dispute, ...extend].filter(({ aepId }) => !blocked.some(({ lie }) => lie.aepId === aepId))
  return {
    pending: [
      ...unsure.map(({ aepId }) => `the evidence ${aepId} is being checked`),
      ...due.map(({ aepId }) => `the evidence ${aepId} looks false, and its dispute is not on chain`),
    ],
    deadlines: open.flatMap(({ contradiction, finalAt }) =>
      contradiction ? finalAt - Math.floor(rules.challengeSeconds / 2) : [],
    ),
    notes: blocked.map(({ lie, obstacle }) => `an operator cannot dispute the evidence ${lie.aepId}: ${obstacle}`),
  }
}
