import { inputError } from '@nexus/kit/errors'
import { PATIENT, paced } from '@nexus/runtime/rpc/rate-limit'
import { systemClock } from '@nexus/runtime/service/clock'
import { type Client, createClient, type EIP1193RequestFn } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import { createDirectory } from '../directory/create.ts'
import { addLists } from '../directory/systems/add-lists.ts'
import type { NetworkDirectory } from '../directory/systems/types.ts'
import type { ChainErrorCode } from '../errors.ts'
import type { RailErrorCode } from '../governance-errors.ts'
import { requireParameters } from '../usage.ts'

export type {
  DutyQuery,
  ListQuery,
  NetworkDirectory,
  PackQuery,
  ProposalQuery,
  RoundListQuery,
} from '../directory/systems/types.ts'

export interface GetDirectoryParameters extends NetworkParameters {
  /** The GraphQL URL of the network's subgraph. Without it, or if it fails or lags by over a minute, the chain is scanned. */
  subgraph?: string | undefined
}

export type GetDirectoryReturnType = NetworkDirectory
export type GetDirectoryErrorCode =
  | ChainErrorCode
  | 'bad-address'
  | 'bad-pool-id'
  | 'usage'
  | RailErrorCode
  | 'no-such-round'
  | 'no-account'
  | 'no-such-pack'
  | 'ambiguous-pack'

/**
 * Opens [every list of a network](sdk.md#lists), each with search, order and pages.
 * Keep the result: later lists of the market read only what has changed. Read a row with `getCover` or `getPool` before you sign for it.
 * @throws NexusError with a `GetDirectoryErrorCode`, as each list does
 * @example
 * const directory = await getDirectory(client, { manifest })
 * const { rows, total, nextOffset } = await directory.offers({ search: 'drought kisumu', isOnSale: true, orderBy: 'price' })
 */
export async function getDirectory(
  client: Client,
  parameters: GetDirectoryParameters,
): Promise<GetDirectoryReturnType> {
  requireParameters(parameters, '{ manifest }')
  const { manifest, subgraph } = parameters
  if (subgraph !== undefined && !(/^https?:\/\//.test(subgraph) && URL.canParse(subgraph)))
    throw inputError('usage', 'invalid subgraph: expected an http:// or https:// URL')
  const network = await connect(client, manifest)
  // The transport of our commands slows down by itself.
  const isOurs = client.transport.type === 'endpoints'
  const endpoint = isOurs ? network.client : slowingDown(network.client)
  return addLists(createDirectory(endpoint, { manifest, subgraph, splitsRanges: true }), network, endpoint)
}

function slowingDown(client: Client): Client {
  const request = paced((call: never) => client.request(call), systemClock, PATIENT) as EIP1193RequestFn // the same answers
  return createClient({ transport: () => ({ config: client.transport, request }), cacheTime: 0 })
}
