import { listGenerations } from '@nexus/chain/generations'
import { type Chain, headOf } from '@nexus/runtime/chain/chain'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { type Adopted, withContracts } from './adopted.ts'
import { createAuthority, readAccessManager } from './authority.ts'
import { adoptContracts } from './contracts.ts'
import type { Follower, FollowingConfig, Obstacle, ServiceConfig } from './follower.ts'
import { adoptOperators, readMembers } from './operators.ts'
import type { Published } from './published.ts'

/** Compares the published files with the chain. It writes nothing. @throws NexusError, retryable, if the chain cannot be read */
export async function planUpdate<Config extends ServiceConfig>(
  chain: Chain,
  follower: Follower<Config>,
  config: FollowingConfig<Config>,
  { manifest: newest, cards }: Published,
  before: Adopted,
): Promise<{ adopted: Adopted; obstacles: Obstacle[]; hasCommittee: boolean }> {
  const { chainId, registry } = config.chain
  const { accessManager, source } = config.network
  const reader = createBatchReader(chain, await headOf(chain))
  const [manager, members, configured] = await Promise.all([
    readAccessManager(reader, registry),
    readMembers(reader, registry),
    follower.listConfigured(config),
  ])
  const hasCommittee = members.length > 0
  const others = members.filter(one => !configured.includes(one))
  const { operators, obstacles } = await adoptOperators(follower, config, others, cards, before.operators)
  const withoutContracts = (...more: Obstacle[]) => ({
    adopted: { ...before, operators },
    obstacles: [...more, ...obstacles],
    hasCommittee,
  })
  if (manager !== accessManager)
    return withoutContracts({
      subject: 'accessManager',
      found: `the registry's access manager is ${manager}, not the pinned ${accessManager}`,
      remedy: 'If the network has decided that, change network.accessManager.',
    })
  if (!newest) return withoutContracts()
  // A service stays with its generation.
  const manifest = listGenerations(newest).find(
    one => `${one.chainId} ${one.registry} ${one.accessManager}`.toLowerCase() === before.pins,
  )
  if (!manifest)
    return withoutContracts({
      subject: 'manifest',
      found: `the manifest at ${source} is not of the pinned network, with the registry ${registry} on chain ${chainId}`,
      remedy: "Check network.source, and tell the network's admin.",
    })
  const authority = createAuthority(reader, registry, accessManager)
  const found = await adoptContracts(authority, follower, config, manifest, before.contracts)
  const isKept = follower.keepsManifest && found.obstacles.length === 0
  return {
    adopted: { ...before, operators, contracts: found.contracts, ...(isKept && { manifest: newest }) },
    obstacles: [...found.obstacles, ...obstacles],
    hasCommittee,
  }
}

/** The configuration that the service runs with. */
export function applyAdopted<Config extends ServiceConfig>(
  follower: Follower<Config>,
  config: Config,
  { contracts, operators }: Adopted,
): Config {
  const used = operators.filter(({ isMember }) => isMember || follower.uses === 'stores')
  const cards = used.sort((a, b) => Number(b.isMember) - Number(a.isMember)).map(({ card }) => card)
  return follower.withCards({ ...config, chain: withContracts(config.chain, contracts) }, cards)
}
