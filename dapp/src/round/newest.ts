import { directoryOf } from '../chain/directory.ts'
import type { Suite } from '../chain/open.ts'

/** The five newest rounds. A release exported this; the pages list all rounds by the directory. */
export const newestRounds = async (suite: Suite) => (await directoryOf(suite).rounds({ limit: 5 })).rows
