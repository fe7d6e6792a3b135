import { rpcHeaders } from '../rpc/headers.ts'
import { hostOf, keepSecret, withoutSecrets } from '../service/secrets.ts'

/** One JSON-RPC endpoint, asked directly: unlike a service, the doctor must not go on to another one or ask in smaller pieces. */
export interface Probe {
  host: string
  /** @throws Error with the endpoint's own words, without secrets */
  ask(method: string, params?: readonly unknown[]): Promise<unknown>
  /** How far the endpoint's clock is ahead of ours, by its last answer; undefined where it tells no time. */
  aheadMs(): number | undefined
}

export const isOnThisMachine = (url: string): boolean =>
  /^(localhost|127(\.\d+){3}|\[::1\])$/.test(URL.parse(url)?.hostname ?? '')

export function probe(url: string, timeoutMs: number, headersFile?: string): Probe {
  keepSecret(url)
  const target = new URL(url)
  const { username, password } = target
  const headers: Record<string, string> = { 'content-type': 'application/json' }
  if (username)
    headers['authorization'] = `Basic ${btoa(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`)}`
  target.username = ''
  target.password = ''
  let aheadMs: number | undefined
  return {
    host: hostOf(url),
    aheadMs: () => aheadMs,
    async ask(method, params = []) {
      try {
        const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
        const keys = rpcHeaders(url, headersFile)
        const response = await fetch(target, {
          method: 'POST',
          headers: { ...headers, ...keys },
          body,
          redirect: Object.keys(keys).length > 0 ? 'error' : 'follow', // another host must not get the key
          signal: AbortSignal.timeout(timeoutMs),
        })
        const date = Date.parse(response.headers.get('date') ?? '')
        if (!Number.isNaN(date)) aheadMs = date - Date.now()
        const text = await response.text()
        const answer = JSON.parse(text.startsWith('{') ? text : '{}') as {
          result?: unknown
          error?: { message?: string; code?: unknown; data?: unknown }
        }
        if (response.status === 402 || response.status === 429)
          throw new Error(`status ${response.status}: ${answer.error?.message ?? response.statusText}`)
        if (response.status === 401 || response.status === 403)
          throw new Error(`status ${response.status}: it refuses the API key, in its URL or in chain.rpcHeadersFile`)
        if (typeof answer.error === 'string') throw new Error(`status ${response.status}`)
        if (answer.error) throw Object.assign(new Error('an error without words'), answer.error)
        if (!response.ok || !('result' in answer)) throw new Error(`status ${response.status}`)
        return answer.result
      } catch (error) {
        const { message, cause, code, data } = error as Error & { code?: unknown; data?: unknown }
        const words = withoutSecrets(cause instanceof Error ? `${message}: ${cause.message}` : `${message}`)
        throw Object.assign(new Error(words), { code, data }) // they tell a revert from a failure
      }
    },
  }
}
