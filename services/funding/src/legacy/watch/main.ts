import { runUntilStopped } from '@nexus/runtime/service/lifecycle'
import { readWatchConfig } from './config.ts'
import { startWatcher, type WatcherDeps } from './watcher.ts'

/** Runs a watcher until it is told to stop. `onServing` learns where it listens. */
export const runWatcher = (
  configFile: string,
  onServing: (watcher: { url: string; address: string }) => void,
  deps: WatcherDeps = {},
): Promise<void> => runUntilStopped(() => startWatcher(readWatchConfig(configFile), deps), onServing)
