/** The two services that measure, with the code that cuts grids and names covers for them. */
import { observatory as observatoryRole } from '@nexus/evidence/observatory/role'
import type { ReadCoverName } from '@nexus/evidence/relayer/measuring'
import { relayer as relayerRole } from '@nexus/evidence/relayer/role'

export const loadGrids = async () => ({ openGrids: (await import('@nexus/cover/grid/for-operators')).openGrids })

export const readCoverName: ReadCoverName = async (...args) =>
  (await import('@nexus/cover/onchain/pools/cover-name')).readCoverName(...args)

export const relayer: typeof relayerRole = {
  ...relayerRole,
  run: async (file, onServing) => relayerRole.run(file, onServing, { ...(await loadGrids()), readCoverName }),
}

export const observatory: typeof observatoryRole = {
  ...observatoryRole,
  run: async (file, onServing) => observatoryRole.run(file, onServing, await loadGrids()),
}
