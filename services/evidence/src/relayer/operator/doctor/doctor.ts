import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { type Finding, unknown } from '@nexus/runtime/finding'
import { addressIn } from '@nexus/runtime/keystore'
import type { RelayerConfig } from '../../config.ts'
import { withDatabaseCopy } from '../snapshot.ts'
import { checkBalance, checkChain, checkLogRange, checkMembership, checkRegistry } from './chain.ts'
import { probe } from './endpoint.ts'
import { checkClock, checkDisk, checkFiles } from './machine.ts'
import { checkPeers } from './peers.ts'
import { checkSources } from './sources.ts'

/** Looks for the usual mistakes of an operator. It changes nothing, and the relayer may be running. */
export async function examine(config: RelayerConfig): Promise<Finding[]> {
  const files = await checkFiles(config)
  const own = await addressIn(config.operator).catch(() => undefined)
  const probes = config.chain.rpcUrls.map(url => probe(url, config.chain.timeoutMs))
  const { findings: chain, working } = await checkChain(probes, config.chain)
  const onChain = own ? await checkOnChain(config, own, working) : { findings: [], members: [] }
  return [
    ...files,
    checkDisk(config),
    checkClock(probes),
    ...chain,
    ...onChain.findings,
    ...(own ? await checkPeers(config, own, onChain.members) : []),
    ...(await checkStore(config)),
  ]
}

async function checkOnChain(
  { chain }: RelayerConfig,
  own: Hex,
  working: readonly ReturnType<typeof probe>[],
): Promise<{ findings: Finding[]; members: Hex[] }> {
  const [endpoint] = working
  if (!endpoint) return { findings: [], members: [] }
  const { finding: registry, version } = await checkRegistry(endpoint, chain.registry)
  const balance = await checkBalance(endpoint, own)
  if (version === undefined) return { findings: [registry, balance], members: [] }
  const { finding: committee, members } = await checkMembership(endpoint, chain.registry, version, own)
  const ranges = await Promise.all(working.map(one => checkLogRange(one, chain.registry, chain.logBlocks)))
  return { findings: [registry, committee, balance, ...ranges], members }
}

async function checkStore(config: RelayerConfig): Promise<Finding[]> {
  try {
    return await withDatabaseCopy(config.databaseFile, store => checkSources(config, store))
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return [unknown('sources', error.message)]
  }
}
