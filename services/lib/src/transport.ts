/**
 * Sends requests through the user's client. That client comes from the user's copy of viem, so its errors are no instances of our classes,
 * and a browser wallet throws plain objects. This module rebuilds both as the errors of our copy.
 */
import {
  BaseError,
  type Client,
  type EIP1193RequestFn,
  HttpRequestError,
  RpcRequestError,
  TimeoutError,
  type Transport,
} from 'viem'
import { buildRequest } from 'viem/utils'

interface Cause {
  name?: string
  message?: string
  shortMessage?: string
  details?: string
  code?: unknown
  data?: unknown
  status?: number
  url?: string
  cause?: unknown
}

type Body = { method: string; params?: unknown }

/** viem's code for an unknown error, and those of EIP-1193 for a wallet without a connection. No node has answered. */
const NO_ANSWER: readonly unknown[] = [-1, 4900, 4901]

export function transportFrom(client: Client): Transport {
  const send = client.request as (body: Body, options?: { retryCount: number }) => Promise<unknown> // any method passes
  async function request(body: Body): Promise<unknown> {
    try {
      // A wallet that is asked again would sign and send a second transaction.
      return await send(body, body.method.endsWith('_sendTransaction') ? { retryCount: 0 } : undefined)
    } catch (error) {
      const own = rebuild(error, body)
      if (own === error) throw error
      // `buildRequest` wraps it in the class of its code.
      return buildRequest(() => Promise.reject(own), { retryCount: 0 })(body as never)
    }
  }
  return () => ({ config: client.transport, request: request as EIP1193RequestFn, value: client.transport })
}

function causesOf(error: unknown): Cause[] {
  const causes: Cause[] = []
  for (let at = error; typeof at === 'object' && at !== null && !causes.includes(at); at = (at as Cause).cause)
    causes.push(at)
  return causes
}

function rebuild(error: unknown, body: Body): unknown {
  const causes = causesOf(error)
  const isOurs = (cause: Cause) =>
    cause.name === 'NexusError' ||
    cause instanceof RpcRequestError ||
    cause instanceof HttpRequestError ||
    cause instanceof TimeoutError
  if (causes.some(isOurs)) return error
  const named = (name: string) => causes.find(cause => cause.name === name)
  const url = causes.find(cause => cause.url)?.url ?? 'the wallet'
  if (named('TimeoutError')) return new TimeoutError({ body, url })
  const http = named('HttpRequestError')
  if (http) {
    const cause = http.cause instanceof Error ? http.cause : undefined
    return new HttpRequestError({ body, url, status: http.status, details: http.details, cause })
  }
  const answer = causes.findLast(({ code }) => typeof code === 'number' && !NO_ANSWER.includes(code))
  if (answer) {
    const { code, data } = answer
    // MetaMask says "Internal JSON-RPC error.", and has the node's own words in `data`.
    const message = (data as Cause | null | undefined)?.message ?? answer.details ?? answer.message ?? ''
    const own = new RpcRequestError({ body, url, error: { code: Number(code), data, message } })
    return Object.assign(own, { status: causes.find(cause => cause.status)?.status })
  }
  const tooLarge = named('ResponseBodyTooLargeError')
  if (tooLarge) return new BaseError(`${tooLarge.shortMessage}`, { name: 'ResponseBodyTooLargeError' })
  const { details, message } = causes.at(-1) ?? {}
  return new Error(details ?? message ?? String(error), { cause: error })
}
