import { type Query, QueryClient, useQuery } from '@tanstack/react-query'
import { useRef } from 'react'

export interface Read<T> {
  data?: T
  error?: unknown
  /** `data` is an earlier answer: reading it again has `failed`, or has not ended since the component appeared. */
  outdated?: 'failed' | 'unconfirmed'
  /** Unix milliseconds, of `data`. */
  readAt: number
  /** Reads again; what is known stays until then. */
  again(): void
}

/** Times are unix milliseconds. */
interface Answer<T> {
  value: T
  askedAt: number
  restsUntil: number
}

/** Browsers are often wrong about being offline, so every reading is tried. `endpoints.ts` retries. */
const queries = new QueryClient({
  defaultOptions: {
    queries: { networkMode: 'always', refetchOnReconnect: true, retry: false, structuralSharing: false },
  },
})
queries.mount()

/** Reading again takes at most this part of the time: a slow endpoint is asked less often. */
const BUSY_SHARE = 1 / 20
/** A reading that failed is repeated after this time, then after twice as long, and so on: an endpoint can be behind. */
const FIRST_RETRY_MS = 4_000
const MAX_RETRY_MS = 60_000
const LOOK_EVERY_MS = 4_000

const queryOf = <T>(key: string, read: () => Promise<T>, isFinal: boolean) => ({
  queryKey: [isFinal ? 'final' : 'live', key],
  staleTime: isFinal ? Number.POSITIVE_INFINITY : 0,
  gcTime: isFinal ? Number.POSITIVE_INFINITY : 0,
  async queryFn(): Promise<Answer<T>> {
    const askedAt = Date.now()
    const value = await read()
    return { value, askedAt, restsUntil: askedAt + (Date.now() - askedAt) / BUSY_SHARE }
  },
})

/** An answer that cannot change, kept for as long as the page is open. */
export const keepOnce = async <T>(key: string, read: () => Promise<T>): Promise<T> =>
  (await queries.fetchQuery(queryOf(key, read, true))).value

/**
 * Reads something for a component, once. With `everyMs` it is read again with each new block, as it can change, and at least that often.
 * If a later reading fails, the last answer stays with its time.
 */
export function useRead<T>(key: string, read: () => Promise<T>, everyMs?: number): Read<T> {
  const query = queryOf(key, read, everyMs === undefined)
  const { data, error, dataUpdatedAt, isFetchedAfterMount } = useQuery(
    {
      ...query,
      refetchInterval: ({ state }) =>
        state.status === 'error'
          ? Math.min(FIRST_RETRY_MS * 2 ** (state.errorUpdateCount - 1), MAX_RETRY_MS)
          : (everyMs ?? false),
    },
    queries,
  )
  // The library forgets an error while it tries again. The page must not flicker then.
  const failed = useRef<{ key: string; error: unknown } | null>(null)
  if (error !== null) failed.current = { key, error }
  const again = () => {
    failed.current = null
    void queries.refetchQueries({ queryKey: query.queryKey })
  }
  const isUnconfirmed = everyMs !== undefined && !isFetchedAfterMount
  const outdated = error === null ? isUnconfirmed && 'unconfirmed' : 'failed'
  if (data) return { data: data.value, readAt: dataUpdatedAt, again, ...(outdated && { outdated }) }
  return { ...(failed.current?.key === key && { error: failed.current.error }), readAt: 0, again }
}

/** Most often they failed for one reason. */
export const retryAllFailed = (): void =>
  void queries.refetchQueries({ type: 'active', fetchStatus: 'idle', predicate: ({ state }) => state.error !== null })

const live = { queryKey: ['live'], type: 'active' } as const

/** How old the oldest of what is shown is: unix milliseconds. */
export function oldestShown(readAt: number): number {
  const shown = queries.getQueryCache().findAll(live)
  return Math.min(readAt, ...shown.map(({ state }) => state.dataUpdatedAt || readAt))
}

/** Looks for new blocks. Everything that one can have changed is read again at once, so that the requests leave together. */
export function useNewBlocks(newestBlock: () => Promise<bigint>): void {
  const seen = useRef({ block: -1n, since: 0 })
  function isOld({ state }: Query): boolean {
    const answer = state.data as Answer<unknown> | undefined // as `queryOf` stores it
    return answer !== undefined && answer.askedAt < seen.current.since && answer.restsUntil <= Date.now()
  }
  async function look(): Promise<null> {
    const block = await newestBlock()
    if (block !== seen.current.block) seen.current = { block, since: seen.current.block < 0n ? 0 : Date.now() }
    void queries.refetchQueries({ ...live, fetchStatus: 'idle', predicate: isOld })
    return null
  }
  useQuery({ queryKey: ['new blocks'], queryFn: look, refetchInterval: LOOK_EVERY_MS }, queries)
}
