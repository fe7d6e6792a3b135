import { tryAgainError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Engine, Job, Reply } from './engine/engine.ts'

let worker: Worker | undefined
let lastId = 0
const waiting = new Map<number, { resolve(result: unknown): void; reject(error: unknown): void }>()

function startWorker(): Worker {
  const started = new Worker(new URL('./engine/worker.ts', import.meta.url), { type: 'module' })
  started.addEventListener('message', ({ data }: MessageEvent<Reply>) => {
    const caller = waiting.get(data.id)
    waiting.delete(data.id)
    if ('error' in data)
      caller?.reject(refusal(data.error.code, data.error.message, data.error.details, data.error.remedies))
    else caller?.resolve(data.result)
  })
  started.addEventListener('error', ({ message = 'it could not be loaded' }) => {
    started.terminate()
    worker = undefined
    for (const { reject } of waiting.values())
      reject(tryAgainError('no-worker', `the studio's worker stopped (${message}): reload the page`))
    waiting.clear()
  })
  return started
}

/** Calls the engine in its worker, which starts on first use. @throws NexusError */
export function compute<Name extends keyof Engine>(name: Name, ...args: Parameters<Engine[Name]>) {
  return new Promise<Awaited<ReturnType<Engine[Name]>>>((resolve, reject) => {
    const job: Job = { id: ++lastId, name, args }
    waiting.set(job.id, { resolve, reject })
    worker ??= startWorker()
    worker.postMessage(job)
  })
}
