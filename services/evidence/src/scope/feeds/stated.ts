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

/** What the owner's own files say. */
export interface OwnFeeds {
  feeds: readonly FeedStatement[]
  /** The accounts whose services the owner runs, in lower case. The files speak only for the operators among them. */
  accounts: readonly string[]
}

export interface StatedFeed {
  feedId: Hex
  /** As the network file has it. Null if only operators of an earlier release list the feed. */
  name: string | null
  /** Each period that enough operators state to block a quorum for other windows. Without one, the feed does not count as repeating. */
  periods: Period[]
  /** Each tolerance that somebody states, in the feed's unit. Null stands for the default. */
  tolerances: (string | null)[]
  /** Each amount that is stated to rest on the feed, such as "250000 USDC". */
  valuesSecured: string[]
}

/**
 * Lists the feeds that the operators of the newest committee measure in each period. It reads their signed statements from the
 * manifest's public stores.
 * @param own serves while no store answers
 */
export async function listStatedFeeds(network: Readable, own?: OwnFeeds): Promise<StatedFeed[]> {
  const { manifest } = network
  const stores = manifest.publicStores ?? []
  if (stores.length === 0 && !own?.feeds.length) return []
  const { operators, quorum } = await readCommittee(network)
  const statements = await fetchStatements(stores, operators, manifest)
  const ownOperators = operators.filter(one => own?.accounts.includes(one))
  const all: (FeedStatement & { by: readonly Hex[] })[] = [
    ...(own?.feeds ?? []).map(feed => ({ ...feed, by: ownOperators })),
    ...statements.flatMap(({ operator, scope }) => (scope.repeats ?? []).map(feed => ({ ...feed, by: [operator] }))),
  ]
  // Before the first committee nobody can sign, and only the owner's files say what will be measured.
  const blocksQuorum = (stated: typeof all) =>
    operators.length === 0 || operators.length - new Set(stated.flatMap(({ by }) => by)).size < quorum
  return [...Map.groupBy(all, ({ feedId }) => feedId)].map(([feedId, group]) => ({
    feedId,
    name:
      group.flatMap(({ dataset = '' }) => /^([a-z][a-z\d-]{0,30})-[0-9a-f]{8}$/.exec(dataset)?.[1] ?? [])[0] ?? null,
    periods: [...Map.groupBy(group, ({ period }) => period)].flatMap(([period, stated]) =>
      blocksQuorum(stated) ? [period] : [],
    ),
    tolerances: [...new Set(group.map(({ tolerance }) => tolerance ?? null))],
    valuesSecured: [...new Set(group.flatMap(({ valueSecured }) => valueSecured ?? []))],
  }))
}

function readCommittee({ client, manifest }: Readable): Promise<{ operators: Hex[]; quorum: number }> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  return withChainErrors(async () => {
    const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    if (version === 0) return { operators: [], quorum: 0 }
    const [operators, quorum] = await client.readContract({
      ...registry,
      functionName: 'configuration',
      args: [version],
    })
    return { operators: operators.map(operator => operator.toLowerCase() as Hex), quorum } // still hex
  })
}
