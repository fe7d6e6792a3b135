import { runUntilStopped } from '@nexus/runtime/lifecycle'
import { readKeeperConfig } from './config.ts'
import { type KeeperDeps, startKeeper } from './keeper.ts'

/** Runs a keeper until it is told to stop. `onServing` learns where it listens. */
export const runKeeper = (
  configFile: string,
  onServing: (keeper: { url: string; address: string }) => void,
  deps: KeeperDeps = {},
): Promise<void> => runUntilStopped(() => startKeeper(readKeeperConfig(configFile), deps), onServing)
