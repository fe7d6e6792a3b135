import { addressIn } from '@nexus/runtime/keys/keystore'
import { coverContractsOf } from '@nexus/runtime/unpaid/config'
import type { Follower } from '../network/follower.ts'
import { trustCards } from '../network/operators.ts'
import type { ObservatoryConfig } from './config.ts'

export const observatoryFollower: Follower<ObservatoryConfig> = {
  contracts: coverContractsOf,
  replaceable: ['coverPools'],
  essential: ['coverPools'],
  uses: 'peers',
  async listConfigured({ ownRelayer }) {
    if (!ownRelayer) return []
    // In a pod, it lacks the keystore. It then reaches its own relayer by the card too.
    const own = await addressIn(ownRelayer.operator).catch(() => [])
    return [own, ownRelayer.peers.map(peer => peer.operator)].flat()
  },
  withCards: (config, cards) => ({
    ...config,
    relayers: [...new Set([...config.relayers, ...cards.map(({ url }) => url)])],
    ownRelayer: config.ownRelayer && {
      ...config.ownRelayer,
      peers: [...config.ownRelayer.peers, ...cards.map(({ operator, url }) => ({ operator, url }))],
    },
    tls: trustCards(config.tls, cards),
    clientTls: trustCards(config.clientTls, cards),
  }),
}
