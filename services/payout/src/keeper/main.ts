import { startFollowing } from '@nexus/evidence/network/run'
import { nodeFolder } from '@nexus/runtime/node/environment'
import { runService } from '@nexus/runtime/service/clock-reset'
import { withReplica } from '@nexus/runtime/service/replica'
import { readKeeperConfig } from './config.ts'
import { keeperFollower } from './follower.ts'
import { type KeeperDeps, startKeeper } from './keeper.ts'

/** Runs a keeper until it is told to stop. `onServing` learns where it listens. @param replica `INDEX/COUNT` */
export const runKeeper = (
  configFile: string,
  onServing: (keeper: { url: string; address: string }) => void,
  deps: KeeperDeps = {},
  replica = process.env['NEXUS_REPLICA'],
): Promise<void> =>
  runService(
    () =>
      startFollowing(
        keeperFollower,
        () => withReplica(readKeeperConfig(configFile), replica),
        config => startKeeper(config, { checksEndpoints: nodeFolder() === undefined, ...deps }),
        deps,
      ),
    onServing,
  )
