import { NexusError, tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '../chain/chain.ts'
import { type Answer, tryMulticall } from './multicall.ts'

interface Call {
  address: string
  abi: readonly unknown[]
  functionName: string
  args?: readonly unknown[]
}

/** Reads the chain at one block. Calls that are made in the same turn of the event loop share a multicall. */
export interface BatchReader {
  /** @throws NexusError `read-failed` if it reverts; retryable */
  read<T>(call: Call): Promise<T>
  /**
   * For a call that may revert, or need much gas. Its answer does not depend on the gas that other calls have left.
   * @throws NexusError retryable, if the endpoint fails
   */
  ask<T>(call: Call): Promise<Answer<T>>
}

interface Pending {
  call: Call
  resolve(answer: Answer<never>): void
  reject(error: unknown): void
}

/** Whether the endpoint failed, and not one call. */
export const isChainDown = (error: unknown): boolean =>
  error instanceof NexusError && error.code === 'chain-unavailable'

export function createBatchReader(chain: Chain, head: Head): BatchReader {
  let pending: Pending[] = []

  async function send(): Promise<void> {
    const batch = pending
    pending = []
    try {
      const calls = batch.map(({ call }) => call)
      const answers = await tryMulticall<never>(chain, head, calls)
      for (const [n, { resolve }] of batch.entries()) resolve(answers[n] ?? { ok: false, refusal: undefined })
    } catch (error) {
      for (const { reject } of batch) reject(error)
    }
  }

  const enqueue = <T>(call: Call) =>
    new Promise<Answer<T>>((resolve, reject) => {
      if (pending.length === 0) setImmediate(send)
      pending.push({ call, resolve, reject })
    })

  /** Single calls go one after the other, so that many failures do not flood the endpoint. */
  let lastAlone: Promise<unknown> = Promise.resolve()
  async function askAlone<T>(call: Call): Promise<Answer<T>> {
    const asked = lastAlone.then(() => tryMulticall<T>(chain, head, [call]))
    lastAlone = asked.catch(() => {})
    return (await asked)[0] ?? { ok: false, refusal: undefined }
  }

  return {
    async read<T>(call: Call) {
      const answer = await enqueue<T>(call)
      if (answer.ok) return answer.result
      const why = answer.refusal ?? 'it reverts, or there is no such contract'
      throw tryAgainError('read-failed', `cannot read ${call.functionName} of ${call.address}: ${why}`)
    },
    async ask<T>(call: Call) {
      try {
        const answer = await enqueue<T>(call)
        if (answer.ok || answer.refusal !== undefined) return answer
      } catch (error) {
        if (isChainDown(error)) throw error
      }
      return askAlone<T>(call)
    },
  }
}
