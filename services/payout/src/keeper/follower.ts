import type { Follower } from '@nexus/evidence/network/follower'
import { publicStoresOf } from '@nexus/evidence/relayer/operator/registration'
import type { KeeperConfig } from './config.ts'
import { configurationOf } from './create.ts'

export const keeperFollower: Follower<KeeperConfig> = {
  contracts: manifest => configurationOf({ manifest, rpcUrls: [], port: 0, relayers: [] }).chain,
  replaceable: ['disputeBond'],
  essential: ['coverPools', 'bonds', 'hearings', 'disputeBond'],
  uses: 'stores',
  listConfigured: async () => [],
  withCards(given, cards) {
    const config = given.mirrors ? { ...given, cardStores: publicStoresOf(cards) } : given
    const bonds = config.accuse?.bonds ?? config.chain.bonds
    const packs = [...new Set([...(config.accuse?.packs ?? []), ...publicStoresOf(cards)])]
    const adoptedStores = packs.filter(url => !config.accuse?.packs.includes(url))
    return bonds && packs.length > 0 ? { ...config, accuse: { bonds, packs }, adoptedStores } : config
  },
}
