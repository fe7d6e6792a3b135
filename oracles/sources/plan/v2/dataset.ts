import type { Dataset } from '../../../types.ts'
import type { PlanReading } from '../dataset.ts'

export interface SourceReading extends PlanReading {
  /** Why a list of warnings may have more than was read. Then it can say yes, but never no. */
  doubt?: string | null
}

/** Observations of several sources: each names its own in the attribute `source`. */
export interface PlanDataset extends Dataset {
  readings: { readonly [source: string]: SourceReading }
}
