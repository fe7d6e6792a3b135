import { type LocalSuiteOptions, startSuite } from '../deployed-chain.ts'
import { deployReleased } from './deployment.ts'

/** Starts a chain that has the frozen contracts and three of their pools beside today's, and writes its manifest. */
export const startFrozenSuite = (options: LocalSuiteOptions) => startSuite('frozen suite', deployReleased, options)
