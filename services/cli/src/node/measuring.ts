/** The two services that measure, with the code that cuts grids for them. */
import { observatory as observatoryRole } from '@nexus/evidence/observatory/role'
import { relayer as relayerRole } from '@nexus/evidence/relayer/role'

export const loadGrids = async () => ({ openGrids: (await import('@nexus/cover/grid/for-operators')).openGrids })

export const relayer: typeof relayerRole = {
  ...relayerRole,
  run: async (file, onServing) => relayerRole.run(file, onServing, await loadGrids()),
}

export const observatory: typeof observatoryRole = {
  ...observatoryRole,
  run: async (file, onServing) => observatoryRole.run(file, onServing, await loadGrids()),
}
