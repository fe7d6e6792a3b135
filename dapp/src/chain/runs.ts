import { perOwner } from '@nexus/cover/runs/cache'
import { runsOf } from '@nexus/cover/runs/reader'
import { readLists } from '@nexus/cover/runs/stores'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Suite } from './open.ts'

/** The reader is kept, with the lists that it has verified. */
const readerOf = perOwner((suite: Suite) => runsOf(suite, readLists({ publicStores: suite.config.relayers })))

export const readRuns = async (suite: Suite): Promise<RunsView> => readerOf(suite).read()
