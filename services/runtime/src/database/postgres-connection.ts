import { fileURLToPath } from 'node:url'
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import { type NexusError, tryAgainError } from '@nexus/kit/errors'
import type { Row, Value } from './sqlite.ts'

export interface Connecting {
  url: string
  port: MessagePort
  signal: SharedArrayBuffer
}
export interface Question {
  sql: string
  values?: readonly Value[]
}
interface Answer {
  rows: Row[]
  changes: number
  /** The process ID that the other side named at the login. A pooler makes one up. */
  announcedPid?: unknown
}
export type Answered = Answer | { error: string; code: string }

export interface Connection {
  /** @throws NexusError `database-unreachable` (retryable). What was asked may have happened, and this connection answers nothing any more. */
  ask(sql: string, values?: readonly Value[]): Answer
  isLost(): boolean
  close(): void
}

const MAX_WAIT_MS = 120_000

/** The connection is in another thread, and this one waits for its answers. */
export function connect(url: string, options: { maxWaitMs?: number }): Connection {
  const { port1: port, port2 } = new MessageChannel()
  const signal = new SharedArrayBuffer(4)
  const turn = new Int32Array(signal)
  const worker = new Worker(fileURLToPath(import.meta.resolve('./postgres-worker.ts')), {
    workerData: { url, port: port2, signal } satisfies Connecting,
    transferList: [port2],
  })
  worker.unref()
  port.unref()

  let lost: NexusError | undefined
  const lose = (why: string) => {
    lost = unreachable(url, why)
    void worker.terminate() // PostgreSQL takes back what was not committed
    return lost
  }
  return {
    ask(sql, values) {
      if (lost) throw lost
      const { maxWaitMs = MAX_WAIT_MS } = options
      Atomics.store(turn, 0, 0)
      port.postMessage({ sql, ...(values ? { values } : {}) } satisfies Question)
      // A late answer must not be taken for that of the next question.
      // The worker's notice of its last answer can come late too, and then wakes this thread too early.
      while (Atomics.load(turn, 0) === 0)
        if (Atomics.wait(turn, 0, 0, maxWaitMs) === 'timed-out') throw lose(`no answer within ${maxWaitMs / 1_000} s`)
      const answer = receiveMessageOnPort(port)?.message as Answered // sent by postgres-worker.ts
      if (!('error' in answer)) return answer
      // Codes of two letters and digits are PostgreSQL's own; class 08 is a broken connection, 57 a server that stops, 25P03 and 25P04 a time-out that ends the session.
      if (!/^[0-9A-Z]{5}$/.test(answer.code) || /^(08|57|53|28|3D|25P0[34])/.test(answer.code)) throw lose(answer.error)
      throw new Error(`${answer.error} (${answer.code}): ${sql}`)
    },
    isLost: () => lost !== undefined,
    close() {
      if (!lost) port.postMessage(null)
    },
  }
}

export const isPostgresUrl = (place: string): boolean => /^postgres(ql)?:\/\//.test(place)
/** Without the password. */
export const placeText = (place: string): string =>
  isPostgresUrl(place) ? place.replace(/\/\/[^@/]*@/, '//').replace(/\?.*$/, '') : place

const unreachable = (url: string, why: string) =>
  tryAgainError(
    'database-unreachable',
    `the database ${placeText(url)} cannot be used: ${why}. Check the database, and try again`,
    { database: placeText(url) },
  )
