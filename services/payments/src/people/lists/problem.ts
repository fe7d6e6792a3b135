import type { Remedy } from '@nexus/kit/remedies'
import type { Column } from './columns.ts'

/** Why somebody is not paid. It names the row and nothing of the person. */
export interface Problem {
  row: number
  kind:
    | 'wrong number'
    | 'duplicate'
    | 'wrong amount'
    | 'missing field'
    | 'changed after approval'
    | 'lost letters'
    | 'not approved'
    | 'left out'
  problem: string
  /** The cell to correct, if one can be. */
  column?: Column
  remedies?: readonly Remedy[]
  /** Set if the row says that its person has died or left. */
  departure?: 'deceased' | 'withdrawn'
}
