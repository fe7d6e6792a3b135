import { runUntilStopped } from '@nexus/runtime/service/lifecycle'
import { type BridgeDeps, type RunningBridge, startBridge } from './bridge.ts'
import { readBridgeConfig } from './config.ts'

/** Runs a bridge until it is told to stop. `onServing` learns where it listens. */
export const runBridge = (
  configFile: string,
  onServing: (bridge: Omit<RunningBridge, 'stop'>) => void,
  deps: BridgeDeps = {},
): Promise<void> => runUntilStopped(() => startBridge(readBridgeConfig(configFile), deps), onServing)
