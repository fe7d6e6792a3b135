import { withChainErrors } from '@nexus/actions/reading'
import { listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import type { Client } from 'viem'
import { type Head, openChain } from './chain.ts'
import { joinDirectories } from './generations.ts'
import { createMemory, type ListContext } from './market.ts'
import { listHoldings, listOffers, listPayouts, listPools } from './market-lists.ts'
import { checkQuery, type Page } from './page.ts'
import { createScan } from './scan.ts'
import { SubgraphError } from './source.ts'
import { type Directory, type DirectoryPage, type DirectoryQuery, directoryOrders } from './types.ts'

export interface DirectoryOptions {
  manifest: Manifest
  subgraph?: string | null | undefined
  /** Whether the client's transport reads events of any number of blocks by itself. */
  splitsRanges: boolean
}

/** For callers that have checked the client's chain. Others use `getDirectory`. */
export function createDirectory(client: Client, options: DirectoryOptions): Directory {
  const newest = openGeneration(client, options)
  const manifest = listGenerations(options.manifest).at(-2)
  if (!manifest) return newest
  const hasOwnRounds = manifest.funding?.factory !== options.manifest.funding?.factory
  return joinDirectories(newest, createDirectory(client, { ...options, manifest }), hasOwnRounds)
}

function openGeneration(client: Client, { manifest, subgraph, splitsRanges }: DirectoryOptions): Directory {
  const chain = openChain(client, manifest, splitsRanges)
  const memory = createMemory()
  const scan = createScan(chain)
  let index: typeof scan | undefined

  async function openIndex(url: string, head: Head) {
    const { createSubgraphSource } = await import('./subgraph.ts')
    index ??= createSubgraphSource(chain, url)
    return index(head)
  }

  /** @param contract a network without it has an empty list */
  function list<Query extends DirectoryQuery<string>, Row>(
    name: keyof Directory,
    contract: unknown,
    query: Query,
    read: (context: ListContext, query: Query) => Promise<Page<Row>>,
  ): Promise<DirectoryPage<Row>> {
    return withChainErrors(async () => {
      checkQuery(query, directoryOrders[name])
      let subgraphProblem: string | null = null
      if (!contract) return { rows: [], unreadable: [], total: 0, nextOffset: null, source: 'chain', subgraphProblem }
      const head = await chain.client.getBlock()
      if (subgraph) {
        try {
          const page = await read({ chain, head, memory, source: await openIndex(subgraph, head) }, query)
          return { ...page, source: 'subgraph', subgraphProblem }
        } catch (error) {
          if (!(error instanceof SubgraphError)) throw error
          subgraphProblem = error.message
        }
      }
      const page = await read({ chain, head, memory, source: await scan(head) }, query)
      return { ...page, source: 'chain', subgraphProblem }
    })
  }

  const pools = manifest.contracts?.['CoverPools']
  return {
    offers: (query = {}) => list('offers', pools, query, listOffers),
    pools: (query = {}) => list('pools', pools, query, listPools),
    holdings: query => list('holdings', pools, { ...query }, listHoldings),
    payouts: (query = {}) => list('payouts', pools, query, listPayouts),
    // A page of the market does not load their code.
    decisions: async (query = {}) =>
      list('decisions', manifest.governance, query, (await import('./decisions.ts')).listDecisions),
    rounds: async (query = {}) => list('rounds', manifest.funding, query, (await import('./rounds.ts')).listRounds),
  }
}
