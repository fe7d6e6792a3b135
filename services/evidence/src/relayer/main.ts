import { runService } from '@nexus/runtime/service/clock-reset'
import { startFollowing } from '../network/run.ts'
import { readRelayerConfig } from './config.ts'
import { relayerFollower } from './follower.ts'
import { type RelayerDeps, startRelayer } from './relayer.ts'

/** Runs a relayer until it is told to stop. `onServing` learns where it listens. */
export const runRelayer = (
  configFile: string,
  onServing: (relayer: { url: string; operator: string }) => void,
  deps: RelayerDeps = {},
): Promise<void> =>
  runService(
    () =>
      startFollowing(
        relayerFollower,
        () => readRelayerConfig(configFile),
        config => startRelayer(config, deps),
        deps,
      ),
    onServing,
  )
