/** The only way in which a page computes COCM: in a worker. */
import type { CocmInput } from '@nexus/funding/cocm/match'
import { tryAgainError } from '@nexus/kit/errors'
import { stringify } from 'viem'

/** The part of the browser's `Worker` that is used here. Tests in Node import this file, and have no types of the DOM. */
declare const Worker: new (
  url: URL,
  options: { type: 'module' },
) => {
  addEventListener(type: 'message', listener: (event: { data: bigint[] }) => void): void
  addEventListener(type: 'error', listener: (event: { message?: string }) => void): void
  postMessage(input: CocmInput): void
  terminate(): void
}

/** Each job has a worker of its own, so `signal` can stop it. @throws NexusError `no-worker` */
export function computeInWorker(input: CocmInput, signal?: AbortSignal): Promise<bigint[]> {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  return new Promise<bigint[]>((resolve, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason))
    worker.addEventListener('message', ({ data }) => resolve(data))
    worker.addEventListener('error', ({ message = 'it could not be loaded' }) =>
      reject(tryAgainError('no-worker', `the worker that computes the match stopped (${message}): reload the page`)),
    )
    worker.postMessage(input)
  }).finally(() => worker.terminate())
}

/** A page shows a round's match, and its report's pure COCM. */
const MAX_KEPT = 2
const kept = new Map<string, Promise<bigint[]>>()

/** A page reads its round again with each block. The match is computed again only if its input has changed. */
export function computeOnce(input: CocmInput): Promise<bigint[]> {
  const key = stringify({ ...input, byProject: input.byProject.map(gifts => [...gifts]) })
  const result = kept.get(key) ?? computeInWorker(input)
  kept.delete(key)
  kept.set(key, result)
  for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old)
  result.catch(() => kept.delete(key))
  return result
}
