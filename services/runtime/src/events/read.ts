import type {
  Abi,
  BlockNumber,
  BlockTag,
  ContractEventName,
  GetContractEventsParameters,
  GetContractEventsReturnType,
  PublicClient,
} from 'viem'
import { askInParts } from '../rpc/filter-parts.ts'
import { systemClock } from '../service/clock.ts'
import type { Pace } from './logs.ts'

/** Any public client of viem, or an object with this one action of it. */
export type EventClient = Pick<PublicClient, 'getContractEvents'>

/**
 * Reads the events of contracts from any number of blocks, in the chain's order. Parameters and result are those of viem's
 * `getContractEvents`. All of Nexus reads events through this function, in Node and in browsers.
 *
 * A range that the endpoint refuses is read in smaller pieces. The clients of commands and pages answer from the event cache.
 * @throws NexusError `logs-refused` when the endpoint refuses even a single block
 * @example
 * const sales = await readEvents(client, { address, abi: coverPoolsAbi, eventName: 'CoverBought', fromBlock, strict: true })
 */
export function readEvents<
  const abi extends Abi | readonly unknown[],
  eventName extends ContractEventName<abi> | undefined = undefined,
  strict extends boolean | undefined = undefined,
  fromBlock extends BlockNumber | BlockTag | undefined = undefined,
  toBlock extends BlockNumber | BlockTag | undefined = undefined,
>(
  client: EventClient,
  parameters: GetContractEventsParameters<abi, eventName, strict, fromBlock, toBlock>,
): Promise<GetContractEventsReturnType<abi, eventName, strict, fromBlock, toBlock>> {
  const ask = (changes: object) =>
    client.getContractEvents<abi, eventName, strict, fromBlock, toBlock>({ ...parameters, ...changes } as never)
  const { address, args } = parameters as { address?: unknown; args?: object } // whatever the event has
  const names = Object.keys(args ?? {})
  const lists = [address, ...Object.values(args ?? {})]
  return inPieces(client, parameters, range =>
    hasOwnTransport(client)
      ? ask(range)
      : askInParts(lists, part => {
          if (part === lists) return ask(range)
          const [address, ...values] = part
          const named = Array.isArray(args) ? values : Object.fromEntries(names.map((name, n) => [name, values[n]]))
          return ask({ ...range, address, args: args && named })
        }),
  )
}

/** Our own transports split ranges and long lists for each of their endpoints, below their cache. */
const hasOwnTransport = ({ transport }: Partial<Pick<PublicClient, 'transport'>> & object): boolean =>
  ['endpoints', 'events'].includes(transport?.type ?? '')

interface Range {
  fromBlock?: BlockNumber | BlockTag | undefined
  toBlock?: BlockNumber | BlockTag | undefined
}

/** The range that each transport accepts. The first request asks for everything. */
const paces = new WeakMap<object, Pace>()

async function inPieces<L>(
  client: Partial<Pick<PublicClient, 'getBlockNumber' | 'transport'>> & object,
  { fromBlock, toBlock = 'latest' }: Range,
  read: (range: Range) => Promise<L[]>,
): Promise<L[]> {
  const { transport, getBlockNumber } = client
  if (!transport || !getBlockNumber || hasOwnTransport(client)) return read({})
  if (typeof fromBlock !== 'bigint') return read({})
  const head = () => getBlockNumber({ cacheTime: 0 })
  const to = toBlock === 'latest' ? await head() : toBlock
  if (typeof to !== 'bigint') return read({})
  const { newPace, readLogs } = await import('./logs.ts') // the pages never need it here
  const pace = paces.get(transport) ?? newPace(Number.MAX_SAFE_INTEGER)
  paces.set(transport, pace)
  return readLogs(
    { from: fromBlock, to },
    {
      host: 'the endpoint',
      clock: systemClock,
      pace,
      ask: ({ from, to }) => read({ fromBlock: from, toBlock: to }),
      isThere: () =>
        head().then(
          () => true,
          () => false,
        ),
    },
  )
}
