import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { z } from 'zod'
import { type RouteName, routes, type StudioAnswer, type StudioRequest } from './protocol.ts'

/** A publisher can take minutes for 40 years. */
const TIMEOUT_MS = 300_000
const LIST_TIMEOUT_MS = 20_000

const refusal = z.object({ code: z.string(), message: z.string() })

/**
 * Asks the first node that answers. A node that is down, busy or without the dataset passes the request to the next.
 * @throws NexusError `no-node`, `node-unavailable`, or the node's refusal
 */
export async function askNode<Name extends RouteName>(
  nodeUrls: readonly string[],
  name: Name,
  request: StudioRequest<Name>,
): Promise<StudioAnswer<Name>> {
  let failure = inputError('no-node', 'this site names no node: add "studioNodes" to its nexus.json')
  for (const url of nodeUrls) {
    try {
      const post = () =>
        fetch(`${url.replace(/\/+$/, '')}/studio/${name}`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(request),
          signal: AbortSignal.timeout(name === 'sources' ? LIST_TIMEOUT_MS : TIMEOUT_MS),
        })
      // A node can close an idle connection just as it is used again. No request changes anything.
      const response = await post().catch(error => (error instanceof TypeError ? post() : Promise.reject(error)))
      const body: unknown = await response.json()
      if (response.ok) return routes[name].answer.parse(body) as StudioAnswer<Name> // the schema of this name
      const { code, message } = refusal.parse(body)
      failure = response.status === 422 ? inputError(code, message) : tryAgainError(code, message)
      if (response.status === 422 && code !== 'not-listed') break
    } catch (cause) {
      failure = tryAgainError('node-unavailable', `the node ${url} gave no usable answer: try again`, { url }, cause)
    }
  }
  throw failure
}

/** A node's budget is new each minute. */
const BUSY_PAUSE_MS = 10_000
const MAX_BUSY_TRIES = 14

/** Waits while nodes are busy: thirty places need more requests than a node answers in a minute. */
export async function askNodePatiently<Name extends RouteName>(
  nodeUrls: readonly string[],
  name: Name,
  request: StudioRequest<Name>,
  pause = () => new Promise<void>(resolve => setTimeout(resolve, BUSY_PAUSE_MS)),
): Promise<StudioAnswer<Name>> {
  for (let tries = 1; ; tries++) {
    try {
      return await askNode(nodeUrls, name, request)
    } catch (error) {
      if (!(error instanceof NexusError) || error.code !== 'busy' || tries === MAX_BUSY_TRIES) throw error
      await pause()
    }
  }
}
