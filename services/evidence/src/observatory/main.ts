import { runUntilStopped } from '@nexus/runtime/lifecycle'
import { readObservatoryConfig } from './config.ts'
import { type JobReport, type ObservatoryDeps, observeOnce, startObservatory } from './observatory.ts'

/** Runs an observatory until it is told to stop. `onServing` learns where it listens. */
export const runObservatory = (
  configFile: string,
  onServing: (observatory: { url: string }) => void,
  deps: ObservatoryDeps = {},
): Promise<void> => runUntilStopped(() => startObservatory(readObservatoryConfig(configFile), deps), onServing)

export const runObservatoryOnce = (configFile: string): Promise<JobReport[]> =>
  observeOnce(readObservatoryConfig(configFile))
