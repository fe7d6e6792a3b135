/** Adds the lists of all systems to a directory. A page loads the code of a list when it asks for it. */
import { withChainErrors } from '@nexus/actions/reading'
import { describeMetadata } from '@nexus/funding/chain/dossier'
import { textIn } from '@nexus/kit/published-text'
import type { Client } from 'viem'
import type { Network } from '../../connect.ts'
import { checkQuery, type Page } from '../page.ts'
import type { Directory, DirectoryPage, DirectoryQuery } from '../types.ts'
import { openPageNetwork } from './page-network.ts'
import type { NetworkDirectory } from './types.ts'

type List<Query, Row, Id extends string> = (network: Network, query: Query) => Promise<Page<Row, Id>>

const withUntrusted = <Row, Texts>(page: DirectoryPage<Row>, decode: (row: Row) => Texts) => ({
  ...page,
  rows: page.rows.map(row => ({ ...row, untrusted: decode(row) })),
})

/** @param endpoint takes the requests of the network's client */
export function addLists(directory: Directory, network: Network, endpoint: Client): NetworkDirectory {
  /** @param contract a network without it has an empty list */
  function list<Query extends DirectoryQuery<string>, Row, Id extends string>(
    contract: unknown,
    query: Query,
    load: () => Promise<List<Query, Row, Id>>,
    order = 'newest',
  ): Promise<DirectoryPage<Row, Id>> {
    return withChainErrors(async () => {
      checkQuery(query, [order])
      const page = contract
        ? await (await load())(openPageNetwork(network, endpoint), query)
        : { rows: [], unreadable: [], total: 0, nextOffset: null }
      return { ...page, source: 'chain', subgraphProblem: null }
    })
  }

  const { governance, rails, funding, registry, operatorBonds, registries } = network.manifest
  const hasPacks = registries?.component
  return {
    ...directory,
    decisions: async query =>
      withUntrusted(await directory.decisions(query), ({ proposal }) => ({
        rationale: textIn(proposal.rationaleURI, proposal.rationaleHash),
      })),
    rounds: async query => withUntrusted(await directory.rounds(query), row => describeMetadata(row.terms.metadataURI)),
    seats: (query = {}) => list(governance, query, async () => (await import('./governance.ts')).listSeats),
    rails: (query = {}) => list(rails, query, async () => (await import('./governance.ts')).listRails),
    proposals: (query = {}) => list(rails, query, async () => (await import('./governance.ts')).listProposals),
    applications: query => list(funding, { ...query }, async () => (await import('./funding.ts')).listApplications),
    projects: query => list(funding, { ...query }, async () => (await import('./funding.ts')).listProjects),
    disputes: (query = {}) => list(registry, query, async () => (await import('./oracle.ts')).listDisputes),
    committees: (query = {}) => list(registry, query, async () => (await import('./oracle.ts')).listCommittees),
    bonds: (query = {}) => list(operatorBonds, query, async () => (await import('./oracle.ts')).listBonds),
    slashings: (query = {}) => list(operatorBonds, query, async () => (await import('./oracle.ts')).listSlashings),
    facilities: (query = {}) => list(true, query, async () => (await import('./covers.ts')).listFacilities),
    packs: (query = {}) => list(hasPacks, query, async () => (await import('./covers.ts')).listPacks),
    templates: (query = {}) => list(hasPacks, query, async () => (await import('./covers.ts')).listTemplates),
    duties: query => list(true, { ...query }, async () => (await import('./duties.ts')).listDuties, 'deadline'),
  }
}
