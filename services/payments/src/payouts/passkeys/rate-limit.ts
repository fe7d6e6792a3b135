/**
 * Limits the orders that cost requests to the endpoint and are then refused. Those that are taken do not count: the gas budgets limit them.
 * Passkeys are free, so members and quiet addresses each have an allowance that a stranger's flood does not touch.
 */
import { tryAgainError } from '@nexus/kit/errors'
import type { Clock } from '@nexus/runtime/service/clock'

/** Token buckets: `burst` at once, and then one in each `everyMs`. */
const RATES = {
  /** All orders without a valid signature. They cost no request. */
  unsigned: { burst: 5, everyMs: 1_000 },
  /** One passkey's orders with one nonce. A replay of its earlier orders does not hold up its next one. */
  nonce: { burst: 12, everyMs: 10_000 },
  /** An address is quiet while it stays within this. */
  address: { burst: 3, everyMs: 60_000 },
  /** Each of the three allowances. */
  allowance: { burst: 20, everyMs: 2_000 },
} as const

type Bucket = readonly [rate: keyof typeof RATES, name: string]

export interface Caller {
  /** The passkey and the nonce. Null if the order is not signed. */
  signer: string | null
  isMember: boolean
  /** The client's IP address. */
  address: string
}

export interface RateLimit {
  /**
   * Counts an order.
   * @returns a function that takes the count back
   * @throws NexusError `too-many-requests`, retryable
   */
  count(caller: Caller): () => void
}

export function createRateLimit(clock: Pick<Clock, 'nowMs'>): RateLimit {
  /** When each bucket is full again. Only counted orders add to this, so a flood cannot fill the memory. */
  const fullAtMs = new Map<string, number>()
  const debtMs = (bucket: Bucket) => Math.max(0, (fullAtMs.get(bucket.join()) ?? 0) - clock.nowMs())
  const waitMs = (bucket: Bucket) => debtMs(bucket) - (RATES[bucket[0]].burst - 1) * RATES[bucket[0]].everyMs
  function spend(buckets: readonly Bucket[], tokens: number): void {
    for (const one of buckets) fullAtMs.set(one.join(), clock.nowMs() + debtMs(one) + tokens * RATES[one[0]].everyMs)
    for (const [name, atMs] of fullAtMs) if (atMs <= clock.nowMs()) fullAtMs.delete(name)
  }
  return {
    count(caller) {
      const ways = listWays(caller).map(buckets => ({ buckets, waitMs: Math.max(...buckets.map(waitMs)) }))
      const open = ways.find(way => way.waitMs <= 0)
      if (!open) {
        const retryAfterSeconds = Math.ceil(Math.min(...ways.map(way => way.waitMs)) / 1_000)
        const message = `too many orders were refused lately: offer this one again in ${retryAfterSeconds} s`
        throw tryAgainError('too-many-requests', message, { retryAfterSeconds })
      }
      spend(open.buckets, 1)
      return () => spend(open.buckets, -1)
    },
  }
}

/** An order needs a token from each bucket of one of these lists. */
function listWays({ signer, isMember, address }: Caller): Bucket[][] {
  if (signer === null) return [[['unsigned', '']]]
  const own: Bucket = ['nonce', signer]
  const ofMembers: Bucket[] = [own, ['allowance', 'members']]
  return [
    ...(isMember ? [ofMembers] : []),
    [own, ['address', networkOf(address)], ['allowance', 'quiet']],
    [own, ['allowance', 'others']],
  ]
}

/** One subscriber has all IPv6 addresses that share their first 64 bits. */
function networkOf(address: string): string {
  const host = address.includes('.') ? undefined : URL.parse(`http://[${address}]`)?.hostname.slice(1, -1)
  if (host === undefined) return address.replace(/^::ffff:|:\d+$/gi, '')
  const [head = [], tail = []] = host.split('::').map(half => half.split(':').filter(Boolean))
  return [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail].slice(0, 4).join(':')
}
