import type { ListStore } from '@nexus/cover/runs/list'
import type { Admission } from '../admission.ts'
import type { Parts } from '../parts.ts'
import type { FollowedRuns } from './events.ts'

export interface RunDeps extends Parts {
  runs: FollowedRuns
  lists: ListStore
  admission: Admission
  /** Of the last block that the bridge has seen. */
  nowSeconds(): number
  /** Whether a call is under way or made. Its event comes later, when it is final. */
  isCalled(key: string): boolean
  /** Says that something has happened, so that the bridge does not rest yet. */
  stir(): void
}
