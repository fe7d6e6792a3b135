import { runService } from '@nexus/runtime/service/clock-reset'
import { withReplica } from '@nexus/runtime/service/replica'
import { followOnce, startFollowing } from '../network/run.ts'
import { readObservatoryConfig } from './config.ts'
import { observatoryFollower } from './follower.ts'
import { type JobReport, type ObservatoryDeps, observeOnce, startObservatory } from './observatory.ts'

const configOf = (file: string, replica = process.env['NEXUS_REPLICA']) =>
  withReplica(readObservatoryConfig(file), replica)

/** Runs an observatory until it is told to stop. `onServing` learns where it listens. @param replica `INDEX/COUNT` */
export const runObservatory = (
  configFile: string,
  onServing: (observatory: { url: string }) => void,
  deps: ObservatoryDeps = {},
  replica?: string,
): Promise<void> =>
  runService(
    () =>
      startFollowing(
        observatoryFollower,
        () => configOf(configFile, replica),
        config => startObservatory(config, deps),
        deps,
      ),
    onServing,
  )

export const runObservatoryOnce = (
  configFile: string,
  replica?: string,
  deps: ObservatoryDeps = {},
): Promise<JobReport[]> =>
  followOnce(observatoryFollower, configOf(configFile, replica)).then(config => observeOnce(config, deps))
