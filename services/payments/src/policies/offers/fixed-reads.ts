import type { Readable } from '@nexus/actions/reading'
import { readEvents } from '@nexus/runtime/events/read'
import { stringify } from 'viem'

/** Their arguments are hashes of their answers, or the answers are part of a contract's code. */
const FIXED_VIEWS = new Set([
  'basketOf',
  'decimals',
  'feedPublishedIn',
  'formulaOf',
  'productOf',
  'products',
  'symbol',
  'version',
  'windowsOf',
])
/** Each happens once for its ID. */
const FIXED_EVENTS = new Set(['FeedPublished', 'PoolOpened'])

/**
 * A network that reads the terms of offers once. A failed read or a missing event clears all of them: a node that lags, or a
 * reorganisation, may have caused it by an earlier answer.
 */
export function cacheFixedReads({ client, manifest }: Readable): Readable {
  const answers = new Map<string, Promise<unknown>>()
  function once<T>(question: unknown[], read: () => Promise<T>): Promise<T> {
    const key = stringify(question)
    const known = answers.get(key)
    if (known) return known as Promise<T> // of the same question
    const answer = read()
    answers.set(key, answer)
    answer.then(
      value => Array.isArray(value) && value.length === 0 && answers.clear(),
      () => answers.clear(),
    )
    return answer
  }
  return {
    manifest,
    client: {
      ...client,
      readContract(call) {
        const read = () => client.readContract(call)
        return FIXED_VIEWS.has(call.functionName) ? once([call.address, call.functionName, call.args], read) : read()
      },
      getContractEvents: query => {
        const { address, eventName, args, fromBlock, toBlock } = query
        const read = () => readEvents(client, query)
        return args && FIXED_EVENTS.has(`${eventName}`)
          ? once([address, eventName, args, fromBlock, toBlock], read)
          : read()
      },
    },
  }
}
