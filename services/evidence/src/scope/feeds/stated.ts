/** What the operators and the owner of a network state about its repeating feeds. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { fetchStatements } from '../fetch-statements.ts'
import type { Period } from '../repeats.ts'

export interface FeedStatement {
  feedId: Hex
  period: Period
  dataset?: string | undefined
  tolerance?: string | undefined
  valueSecured?: string | undefined
}

export interface StatedFeed {
  feedId: Hex
  /** As the network file has it. Null if only operators of an earlier release list the feed. */
  name: string | null
  /** Each period that somebody states. */
  periods: Period[]
  /** Each tolerance that somebody states, in the feed's unit. Null stands for the default. */
  tolerances: (string | null)[]
  /** Each amount that is stated to rest on the feed, such as "250000 USDC". */
  valuesSecured: string[]
}

/**
 * Lists the feeds that the operators of the newest committee measure in each period. It reads their signed statements from the
 * manifest's public stores.
 * @param own what the owner's own files say. They serve while no store answers
 */
export async function listStatedFeeds(network: Readable, own: readonly FeedStatement[] = []): Promise<StatedFeed[]> {
  const { manifest } = network
  const stores = manifest.publicStores ?? []
  const statements = stores.length > 0 ? await fetchStatements(stores, await readOperators(network), manifest) : []
  const all: FeedStatement[] = [...own, ...statements.flatMap(({ scope }) => scope.repeats ?? [])]
  return [...Map.groupBy(all, ({ feedId }) => feedId)].map(([feedId, group]) => ({
    feedId,
    name:
      group.flatMap(({ dataset = '' }) => /^([a-z][a-z\d-]{0,30})-[0-9a-f]{8}$/.exec(dataset)?.[1] ?? [])[0] ?? null,
    periods: [...new Set(group.map(({ period }) => period))],
    tolerances: [...new Set(group.map(({ tolerance }) => tolerance ?? null))],
    valuesSecured: [...new Set(group.flatMap(({ valueSecured }) => valueSecured ?? []))],
  }))
}

function readOperators({ client, manifest }: Readable): Promise<Hex[]> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  return withChainErrors(async () => {
    const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    if (version === 0) return []
    const [operators] = await client.readContract({ ...registry, functionName: 'configuration', args: [version] })
    return operators.map(operator => operator.toLowerCase() as Hex) // still hex
  })
}
