import type { Hex } from '@nexus/kit/canonical'
import { openKey, readPqSeed } from '@nexus/runtime/keys/keystore'
import { systemClock } from '@nexus/runtime/service/clock'
import { startService } from '@nexus/runtime/service/frame'
import { createLog } from '@nexus/runtime/service/log'
import { mlDsaSigner } from '../aep/receipt.ts'
import type { RelayerConfig } from './config.ts'
import { startLoops } from './loops.ts'
import { openParts, type RelayerDeps } from './parts.ts'
import { serve } from './serve.ts'

export type { RelayerDeps }

export interface RunningRelayer {
  url: string
  operator: Hex
  stop(): Promise<void>
}

/** Starts one operator's relayer. @throws NexusError for a configuration, key or store that cannot be used */
export async function startRelayer(config: RelayerConfig, deps: RelayerDeps = {}): Promise<RunningRelayer> {
  const { clock = systemClock, random = Math.random } = deps
  const { account, publicKey } = await openKey(config.operator)
  const signer = { account, ecPublicKey: publicKey, ...mlDsaSigner(readPqSeed(config.operator.pqKeyFile)) }
  const operator = account.address.toLowerCase() as Hex // lower-casing keeps it hex
  const log = deps.log ?? createLog(`relayer ${operator.slice(0, 10)}`, config.logLevel)
  return startService({ log, clock, random }, async ({ life, tell }) => {
    const parts = openParts(config, deps, {
      clock,
      random,
      log,
      life,
      account,
      privateKey: account,
      signer,
      operator,
    })
    const url = await serve(parts)
    startLoops(parts)
    const about = `Relayer ${operator.slice(0, 10)}`
    await tell(config.alerts, { store: parts.database, about, sender: `relayer-${operator}` })
    log.info({ url, operator, peers: parts.peers.size, chainId: config.chain.chainId }, 'relayer serves')
    return { url, operator }
  })
}
