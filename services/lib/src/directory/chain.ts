/** The directory's access to the chain. */

import { withChainErrors } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import { askForLogs } from '@nexus/runtime/events/ask-for-logs'
import type { Blocks } from '@nexus/runtime/events/logs'
import { isAbsentBlock, isTimeOut, isTooFast } from '@nexus/runtime/rpc/failures'
import { type Address, type Client, createClient, type Hash, type Hex, type PublicClient, stringify } from 'viem'
import { getBlock, getBlockNumber, getCode, getContractEvents, getTransaction, readContract } from 'viem/actions'

export interface Head {
  number: bigint
  hash: Hash
  timestamp: bigint
}

export interface RawEvent {
  address: Address
  topics: [Hex, ...Hex[]]
  data: Hex
  blockNumber: Hex
  blockTimestamp?: Hex
  transactionHash: Hash
}

export interface Reader extends GovernedNetwork {
  client: GovernedNetwork['client'] & Pick<PublicClient, 'getTransaction'>
}

export interface DirectoryChain extends Reader {
  /**
   * A reader for one list. It makes each call once, and sends the calls of one moment in one multicall.
   * @param maxCalls of one argument each. A multicall without a contract can return 24 kB.
   */
  batched(maxCalls: number): Reader
  /** The contract that has products and documents. */
  productsAddress(): Promise<Address>
  /** All events of the contracts that the directory lists. It is one filter, so one scan serves every list. */
  events(blocks: Blocks): Promise<RawEvent[]>
  hasBlock(block: Pick<Head, 'number' | 'hash'>): Promise<boolean>
}

const CALL_BYTES = 36

/** Keeps the result for each key, unless it is a failure. */
export function memoized<T>(): (key: string, read: () => Promise<T>) => Promise<T> {
  const results = new Map<string, Promise<T>>()
  return (key, read) => {
    const known = results.get(key)
    if (known) return known
    const result = read()
    results.set(key, result)
    result.catch(() => results.delete(key))
    return result
  }
}

/** @param splitsRanges whether the client's transport has the event reader */
export function openChain(base: Client, manifest: Manifest, splitsRanges: boolean): DirectoryChain {
  const client = bindActions(base)
  const addresses = memoized<Address>()
  const productsAddress = async () =>
    manifest.contracts?.['CoverProducts'] ??
    addresses('products', () =>
      withChainErrors(() => client.readContract({ ...coverPoolsOf(manifest), functionName: 'products' })),
    )

  return {
    client,
    manifest,
    productsAddress,
    batched: maxCalls => ({ manifest, client: { ...client, readContract: batchCalls(base, maxCalls) } }),
    async events(blocks) {
      const pools = manifest.contracts?.['CoverPools']
      const ofMarket = pools ? [pools, await productsAddress()] : []
      const address = [...ofMarket, manifest.termsStore, manifest.governance?.nvm, manifest.funding?.factory]
      const reader = splitsRanges ? base : (await import('../event-transport.ts')).eventTransport(base, manifest)({})
      const send = (method: string, params: unknown) => (reader as Client).request({ method, params } as never) // any method passes
      return askForLogs<RawEvent>(send, { address: address.filter(Boolean) }, blocks)
    },
    hasBlock: ({ number, hash }) =>
      client.getBlock({ blockNumber: number }).then(
        block => block.hash === hash,
        error => (isAbsentBlock(error) ? false : Promise.reject(error)),
      ),
  }
}

/** A client with all of viem's actions would triple the size of a page. */
function bindActions(base: Client): Reader['client'] {
  type Action = (client: Client, parameters: unknown) => unknown
  const bind = (action: unknown) => ((parameters: unknown) => (action as Action)(base, parameters)) as never // each keeps its type
  const actions = {
    transport: base.transport, // `readEvents` keeps the range that it accepts
    getBlock: bind(getBlock),
    getBlockNumber: bind(getBlockNumber),
    getCode: bind(getCode),
    getContractEvents: bind(getContractEvents),
    getTransaction: bind(getTransaction),
    readContract: bind(readContract),
  }
  return actions
}

function batchCalls(base: Client, maxCalls: number): Reader['client']['readContract'] {
  const together = createClient({
    transport: () => ({ config: base.transport, request: base.request }),
    batch: { multicall: { deployless: true, batchSize: maxCalls * CALL_BYTES } },
  })
  const once = memoized<unknown>()
  const read = (call: Parameters<typeof readContract>[1]) =>
    once(stringify([call.address, call.functionName, call.args, call.account, call.blockNumber]), () =>
      readContract(together, call).catch(error => {
        if (isTooFast(error) || isTimeOut(error)) throw error
        // Another call may have used up the gas or the room, or the endpoint allows no multicall.
        return readContract(base, call)
      }),
    )
  return read as Reader['client']['readContract'] // the same answers
}
