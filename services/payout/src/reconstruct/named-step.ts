import type { ChainFacts } from './chain-facts.ts'
import type { Comparison } from './step.ts'
import type { StepName } from './steps.ts'

/** A step of one settlement, ready to be made. */
export interface NamedStep {
  step: StepName | 'history'
  /** Of a cover: which part it is about. */
  part?: number
  compare(): Promise<Comparison>
}

/** The steps about one pack, by name and in order. They are the same for every contract that pays. */
export type SharedSteps<F extends ChainFacts> = readonly (readonly [
  NamedStep['step'],
  (facts: F) => Promise<Comparison>,
])[]
