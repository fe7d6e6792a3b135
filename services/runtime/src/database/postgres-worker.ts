/** Talks to PostgreSQL for a thread that waits: see postgres.ts. */
import { workerData } from 'node:worker_threads'
import pg from 'pg'
import type { Answered, Connecting, Question } from './postgres-connection.ts'

const { url, port, signal } = workerData as Connecting // started by postgres.ts
const turn = new Int32Array(signal)

pg.types.setTypeParser(pg.types.builtins.INT8, Number) // all that we keep are below 2^53
const client = new pg.Client({
  connectionString: url,
  connectionTimeoutMillis: 10_000,
  application_name: 'nexus',
  keepAlive: true,
})
let problem: unknown
client.on('error', error => {
  problem = error
})
const connected = client.connect().catch(error => {
  problem = error
})

async function answer({ sql, values }: Question): Promise<Answered> {
  await connected
  if (problem) throw problem
  const found = values ? await client.query(sql, [...values]) : await client.query(sql)
  return { rows: found.rows ?? [], changes: found.rowCount ?? 0, announcedPid: Reflect.get(client, 'processID') }
}

port.on('message', async (question: Question | null) => {
  if (question === null) {
    await client.end().catch(() => {})
    port.close()
    return
  }
  const reply = await answer(question).catch((error: Error & { code?: string }) => ({
    error: error.message,
    code: error.code ?? '',
  }))
  port.postMessage(reply)
  Atomics.store(turn, 0, 1)
  Atomics.notify(turn, 0)
})
