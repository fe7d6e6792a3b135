/** The four steps of a decision or a proposal: it is proposed, voted on, delayed and carried out. */
import { shownState } from '@nexus/governance/nvm/describe'
import { expiryOf } from '@nexus/governance/rail/activity'
import { useRailWords } from '../rail/words.ts'
import { type ProgressStep, Steps } from '../ui/steps.tsx'
import * as formats from '../words/formats.ts'
import { delayText, ownDelay } from './delay.ts'
import type { Proposal } from './proposal-read.ts'
import type { Decision } from './read.ts'

const ORDER = ['proposed', 'vote', 'wait', 'execute', 'over'] as const
type Stage = (typeof ORDER)[number]

/** @param hasFailed it ended at the stage `reached` */
function stateOf(stage: Stage, reached: Stage, hasFailed: boolean): ProgressStep['state'] {
  if (stage === reached) return hasFailed ? 'failed' : 'current'
  return ORDER.indexOf(stage) < ORDER.indexOf(reached) ? 'done' : 'upcoming'
}

function useTimes(now: number) {
  const { say, locale } = useRailWords()
  return {
    day: (at: number | null | undefined) => (at ? formats.day(locale, at) : undefined),
    left: (until: number) =>
      until > now ? say('time.left', { time: formats.duration(locale, until - now) }) : undefined,
  }
}

export function DecisionSteps({ decision, executedAt }: { decision: Decision; executedAt: number | undefined }) {
  const { say, locale } = useRailWords()
  const { next, openedAt, quorumAt, readyAt, now } = decision
  const { day, left } = useTimes(now)
  const state = shownState(decision)
  const delay = ownDelay(decision)
  const hasDelay = delay > 0
  const endedAt = quorumAt === null ? 'vote' : state === 'killed' && hasDelay ? 'wait' : 'execute'
  const reached = next?.kind ?? (state === 'executed' ? 'over' : endedAt)
  function step(stage: Stage, title: string, doneAt: number | null | undefined, planned?: string): ProgressStep {
    const standing = stateOf(stage, reached, next === null)
    const time = {
      done: day(doneAt),
      current: next ? left(next.endsAt) : undefined,
      failed: say(state === 'killed' ? 'state.killed' : 'state.expired'),
      upcoming: next ? planned : undefined,
    }[standing]
    return { title, time, state: standing }
  }
  return (
    <Steps
      steps={[
        step('proposed', say('step.proposed'), openedAt),
        step('vote', say('step.seats'), quorumAt),
        hasDelay && step('wait', say('step.delay'), readyAt, delayText(locale, delay)),
        step('execute', say('step.execute'), executedAt),
      ]}
    />
  )
}

interface ProposalStepsProps {
  proposal: Proposal
  /** Undefined if the history cannot be read. */
  proposedAt: number | undefined
  executedAt: number | undefined
}

function stageOf({ state, readyAt, describedAt }: Proposal): Stage {
  if (state === 'executed') return 'over'
  if (readyAt !== null) return readyAt > describedAt || state === 'canceled' ? 'wait' : 'execute'
  return state === 'succeeded' || state === 'expired' ? 'wait' : 'vote'
}

export function ProposalSteps({ proposal, proposedAt, executedAt }: ProposalStepsProps) {
  const { say, locale } = useRailWords()
  const { state, votingStartsAt, votingEndsAt, readyAt, describedAt } = proposal
  const { day, left } = useTimes(describedAt)
  const failure = state === 'defeated' || state === 'canceled' || state === 'expired' ? say(`state.${state}`) : null
  function step(stage: Stage, title: string, doneAt: number | null | undefined, current?: string): ProgressStep {
    const standing = stateOf(stage, stageOf(proposal), failure !== null)
    const time = { done: day(doneAt), current, failed: failure ?? undefined, upcoming: undefined }[standing]
    return { title, time, state: standing }
  }
  const voting =
    state === 'pending' ? say('step.from', { time: formats.moment(locale, votingStartsAt) }) : left(votingEndsAt)
  return (
    <Steps
      steps={[
        step('proposed', say('step.proposed'), proposedAt),
        // A super quorum ends the vote before its deadline.
        step('vote', say('step.members'), votingEndsAt <= (executedAt ?? describedAt) ? votingEndsAt : null, voting),
        step('wait', say('step.delay'), readyAt, readyAt === null ? undefined : left(readyAt)),
        step('execute', say('step.execute'), executedAt, left(expiryOf(proposal))),
      ]}
    />
  )
}
