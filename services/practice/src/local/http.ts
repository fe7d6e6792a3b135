import { localFetch } from '@nexus/runtime/http/local-fetch'

const TIMEOUT_MS = 5_000

/** JSON of a local service; undefined when it has none there (404). Throws when it cannot be reached. */
export async function getJson<T>(url: string): Promise<T | undefined> {
  const response = await localFetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) })
  if (response.status === 404) return undefined
  if (!response.ok) throw new Error(`${url} answered ${response.status}`)
  return (await response.json()) as T
}

/** Whether a service says that it is ready for work. */
export async function isReady(url: string): Promise<boolean> {
  try {
    const response = await localFetch(`${url}/ready`, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    return response.ok
  } catch {
    return false // not listening yet
  }
}
