import { tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain'
import { type Answer, tryMulticall } from '@nexus/runtime/multicall'
import type { ContractCall, View } from './job.ts'

interface Pending {
  call: ContractCall
  resolve(result: unknown): void
  reject(error: unknown): void
}

/** Reads the chain at one block. Reads that are made in the same turn of the event loop share a multicall. */
export function createReader(chain: Chain, head: Head): Pick<View, 'head' | 'read' | 'simulate'> {
  let pending: Pending[] = []

  function answer({ call, resolve, reject }: Pending, given: Answer<unknown> | undefined): void {
    if (given?.ok) resolve(given.result)
    else {
      const why = given?.refusal ?? 'it reverts, or there is no such contract'
      reject(tryAgainError('read-failed', `cannot read ${call.functionName} of ${call.address}: ${why}`))
    }
  }

  async function send(): Promise<void> {
    const batch = pending
    pending = []
    try {
      const calls = batch.map(({ call }) => call)
      const answers = await tryMulticall<unknown>(chain, head, calls)
      for (const [n, one] of batch.entries()) answer(one, answers[n])
    } catch (error) {
      for (const { reject } of batch) reject(error)
    }
  }

  return {
    head,
    read: <T>(call: ContractCall) =>
      new Promise<T>((resolve, reject) => {
        if (pending.length === 0) setImmediate(send)
        pending.push({ call, resolve, reject })
      }),
    simulate: calls => tryMulticall(chain, head, calls),
  }
}
