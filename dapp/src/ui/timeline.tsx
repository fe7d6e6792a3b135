// Pages that were copied from the receipt page of an earlier release import this path. New ones use `Steps`.
import { type Step, Steps } from './steps.tsx'

export type TimelineStep = Step

export const Timeline = ({ steps }: { steps: readonly (Step | false | null | undefined)[] }) => (
  <Steps isVertical steps={steps} />
)
