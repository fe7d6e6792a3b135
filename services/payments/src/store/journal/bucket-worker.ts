import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { openBucket } from '@nexus/evidence/relayer/s3/client'
import { bucketSchema, resolveBucket } from '@nexus/runtime/backup/bucket'
import { readConfig, resolveFrom } from '@nexus/runtime/service/config'
import type { BucketRequest } from './storage.ts'

async function answer(request: BucketRequest): Promise<string | string[]> {
  const { file, id }: { file: string; id: string } = workerData
  const config = resolveBucket(readConfig(file, bucketSchema), resolveFrom(file))
  const bucket = openBucket({ ...config, url: `${config.url}/${id}` })
  if (request.kind === 'write') return bucket.put(request.name, Buffer.from(request.text), 'text/plain')
  if (request.kind === 'remove') return bucket.delete(request.name).then(() => '')
  if (request.kind === 'read') {
    const found = await bucket.get(request.name)
    if (!found) throw new Error(`the bucket has lost ${request.name}`)
    return Buffer.from(found.bytes).toString()
  }
  const names: string[] = []
  for (;;) {
    const { objects, isLast } = await bucket.list('', names.at(-1))
    names.push(...objects.map(({ name }) => name))
    if (isLast) return names
  }
}

parentPort?.on(
  'message',
  async ({ request, port, done }: { request: BucketRequest; port: MessagePort; done: Int32Array }) => {
    try {
      port.postMessage({ value: await answer(request) })
    } catch (error) {
      port.postMessage({ error: (error as Error).message })
    }
    Atomics.store(done, 0, 1)
    Atomics.notify(done, 0)
  },
)
