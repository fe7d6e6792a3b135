import type { Comparison } from './step.ts'
import type { StepName } from './steps.ts'

/** A step of one settlement, ready to be made. */
export interface NamedStep {
  step: StepName | 'history'
  /** Of a cover: which part it is about. */
  part?: number
  compare(): Promise<Comparison>
}
