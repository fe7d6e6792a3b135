/** A client for one look at the chain. It asks each question once, and joins those of all its readers into few requests. */

import { withChainErrors } from '@nexus/actions/reading'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { EventFilter } from '@nexus/runtime/events/late-events'
import type { Call } from '@nexus/runtime/rpc/multicall-batches'
import {
  createClient,
  createPublicClient,
  type EIP1193RequestFn,
  encodeFunctionData,
  type PublicClient,
  stringify,
} from 'viem'
import { memoized } from '../../directory/chain.ts'
import { eventTransport } from '../../event-transport.ts'
import { answerCalls } from './calls.ts'
import { joinEventQueries } from './events.ts'
import { createWaves } from './waves.ts'

interface Request {
  method: string
  params?: readonly unknown[]
}

export interface Snapshot extends ChainReader {
  /** The time of its block. */
  now: number
}

/** Events end at the newest block of this moment. Calls read the latest state, which every node has. */
export async function takeSnapshot({ client: base, manifest }: ChainReader): Promise<Snapshot> {
  const head = await withChainErrors(async () => {
    const block = await base.request({ method: 'eth_getBlockByNumber', params: ['latest', false] })
    if (!block?.number) throw new Error('the endpoint has no newest block')
    return { ...block, number: block.number }
  })
  const lane = createWaves()
  const readEvents = joinEventQueries(
    createClient({ transport: eventTransport(base, manifest) }),
    manifest,
    BigInt(head.number),
    lane,
  )
  const readTogether = lane<Call, unknown>(questions => answerCalls(base, questions))
  const send = lane<Request, unknown>(questions =>
    Promise.all(questions.map(({ asked, resolve, reject }) => base.request(asked as never).then(resolve, reject))),
  )
  const once = memoized<unknown>()
  const isHead = (block: unknown) => block === undefined || block === 'latest' || block === head.number

  async function request({ method, params = [] }: Request): Promise<unknown> {
    if (method === 'eth_blockNumber') return head.number
    if (method === 'eth_getBlockByNumber' && isHead(params[0]) && !params[1]) return head
    if (method === 'eth_getLogs') {
      const { address, topics, fromBlock = '', toBlock } = params[0] as EventFilter & Record<string, string | undefined>
      const to = isHead(toBlock) ? head.number : `${toBlock}`
      if (fromBlock.startsWith('0x') && to.startsWith('0x'))
        return readEvents({ filter: { address, topics }, blocks: { from: BigInt(fromBlock), to: BigInt(to) } })
    }
    return once(stringify([method, params]), () => send({ method, params }))
  }

  const client = createPublicClient({
    chain: base.chain,
    // With this type, `readEvents` leaves it to us to split a range.
    transport: () => ({
      config: { ...base.transport, type: 'endpoints' },
      request: request as EIP1193RequestFn,
      value: {},
    }),
    cacheTime: 0,
  }) as PublicClient // it has the same actions

  async function readContract(call: Parameters<PublicClient['readContract']>[0]): Promise<unknown> {
    const { address, abi, functionName, args, account, blockNumber, blockTag, stateOverride } = call
    const isPlain =
      !account && !blockTag && !stateOverride && (blockNumber ?? BigInt(head.number)) === BigInt(head.number)
    if (!isPlain || !address) return client.readContract(call)
    // Releases of a contract can give one function different results.
    const outputs = abi.flatMap(item => ((item as { name?: string }).name === functionName ? item : []))
    const key = stringify([address.toLowerCase(), encodeFunctionData(call as never), outputs])
    return once(key, () => readTogether({ address, abi, functionName, args } as Call))
  }

  return {
    manifest,
    now: Number(head.timestamp),
    client: { ...client, readContract: readContract as PublicClient['readContract'] }, // the same answers
  }
}
