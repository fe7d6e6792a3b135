import { httpTransport, type Transport } from '@nexus/runtime/http/transport'
import { preferLocalPeers } from '../relayer/local-peers.ts'
import type { ObservatoryConfig } from './config.ts'

/** An observatory reaches the relayers in the same way as its own relayer does. */
export const connectRelayers = (config: ObservatoryConfig): Transport =>
  preferLocalPeers(
    httpTransport(config.tls ?? config.clientTls, { acceptsMoved: true }),
    config,
    config.ownRelayer?.peers,
  )
