import { addressIn } from '@nexus/runtime/keys/keystore'
import { coverContractsOf } from '@nexus/runtime/unpaid/config'
import { listOutboxes } from '../mirror/outbox.ts'
import type { Follower } from '../network/follower.ts'
import { trustCards } from '../network/operators.ts'
import type { RelayerConfig } from './config.ts'

/** A relayer finds the contracts of disputes on the chain itself. */
export const relayerFollower: Follower<RelayerConfig> = {
  contracts: manifest => ({
    ...coverContractsOf(manifest),
    components: manifest.registries?.component,
    outboxes: listOutboxes(manifest),
  }),
  replaceable: ['coverPools', 'components'],
  essential: ['coverPools', 'components'],
  uses: 'peers',
  keepsManifest: true,
  listConfigured: async ({ operator, peers }) => [await addressIn(operator), ...peers.map(peer => peer.operator)],
  withCards(config, all) {
    const cards = all.filter(({ operator }) => !config.peers.some(peer => peer.operator === operator))
    // The committee's entry on chain has the hash of each post-quantum key.
    const peers = [...config.peers, ...cards.map(({ operator, url }) => ({ operator, url }))]
    return { ...config, peers, tls: trustCards(config.tls, cards) }
  },
}
