import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads'
import { makeFolder, syncNames, temporaryName } from '@nexus/kit/durable'
import { tryAgainError } from '@nexus/kit/errors'

/** The files of one journal. Every method throws the retryable `journal-unusable`. */
export interface Storage {
  list(): string[]
  read(name: string): string
  /** Whole or not at all, and durable when it returns. */
  write(name: string, text: string): void
  /** Does nothing if the file is not there. */
  remove(name: string): void
  close(): void
}

export type BucketRequest =
  | { kind: 'list' }
  | { kind: 'read'; name: string }
  | { kind: 'remove'; name: string }
  | { kind: 'write'; name: string; text: string }

/** A journal's place is a folder, or a JSON file with the settings of an S3 bucket. */
export const isBucket = (place: string): boolean => /\.json$/i.test(place)

/** @param id keeps the journals of several ledgers apart in one place */
export function openStorage(place: string, id: string): Storage {
  const storage = isBucket(place) ? openBucket(place, id) : openFolder(path.join(place, id))
  function explain<T>(work: () => T): T {
    try {
      return work()
    } catch (cause) {
      const message = `nothing leaves, because the journal in ${place} cannot be used: ${(cause as Error).message}. Repair that, and try again`
      throw tryAgainError('journal-unusable', message, { place }, cause)
    }
  }
  return {
    list: () => explain(storage.list),
    read: name => explain(() => storage.read(name)),
    write: (name, text) => explain(() => storage.write(name, text)),
    remove: name => explain(() => storage.remove(name)),
    close: storage.close,
  }
}

const openFolder = (folder: string): Storage => ({
  list: () => (existsSync(folder) ? readdirSync(folder) : []),
  read: name => readFileSync(path.join(folder, name), 'utf8'),
  write(name, text) {
    const file = path.join(folder, name)
    const temporary = temporaryName(file)
    makeFolder(folder)
    writeFileSync(temporary, text, { flush: true })
    renameSync(temporary, file)
    syncNames(folder)
  },
  remove(name) {
    rmSync(path.join(folder, name), { force: true })
    if (existsSync(folder)) syncNames(folder)
  },
  close() {},
})

const MAX_WAIT_MS = 120_000

/** Transactions of a ledger are synchronous, so this thread waits while another one asks the bucket. */
function openBucket(file: string, id: string): Storage {
  let worker: Worker | undefined
  function ask<T>(request: BucketRequest): T {
    worker ??= new Worker(fileURLToPath(import.meta.resolve('./bucket-worker.ts')), { workerData: { file, id } })
    worker.unref()
    const { port1, port2: port } = new MessageChannel()
    const done = new Int32Array(new SharedArrayBuffer(4))
    worker.postMessage({ request, port, done }, [port])
    Atomics.wait(done, 0, 0, MAX_WAIT_MS)
    const answer: { value: T } | { error: string } = receiveMessageOnPort(port1)?.message ?? { error: 'no answer' }
    port1.close()
    if ('error' in answer) throw new Error(answer.error)
    return answer.value
  }
  return {
    list: () => ask({ kind: 'list' }),
    read: name => ask({ kind: 'read', name }),
    write: (name, text) => ask({ kind: 'write', name, text }),
    remove: name => ask({ kind: 'remove', name }),
    close: () => void worker?.terminate(),
  }
}
