import { runsOf } from '@nexus/cover/runs/reader'
import { readLists } from '@nexus/cover/runs/stores'
import type { RunsView } from '@nexus/cover/runs/view'
import { keepOnce } from '../ui/read.ts'
import type { Suite } from './open.ts'

/** The reader is kept, with the lists that it has verified. */
export async function readRuns(suite: Suite): Promise<RunsView> {
  const reader = await keepOnce('payout runs', async () =>
    runsOf(suite, readLists({ publicStores: suite.config.relayers })),
  )
  return reader.read()
}
