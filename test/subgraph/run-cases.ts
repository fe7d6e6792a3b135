/**
 * Runs the mapping cases of subgraphs through graph-node's own test runner, on a database of its own:
 * `node run-cases.ts DATABASE GND SUBGRAPH…`. A process of its own, because the PostgreSQL library takes over a process's signals and exit.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { startDatabase } from '@nexus/practice/indexer/database'
import { choosePorts } from '@nexus/practice/indexer/ports'

const [, , folder, gnd, ...subgraphs] = process.argv
if (!folder || !gnd) throw new Error('usage: node run-cases.ts DATABASE GND SUBGRAPH…')
const { postgres } = await choosePorts({})
const database = await startDatabase(folder, postgres, () => {})
const env = {
  PATH: process.env['PATH'],
  HOME: process.env['HOME'],
  POSTGRES_URL: database.url('cases'),
  // Each case compiles the mappings and makes all tables anew, for a few events.
  GRAPH_WASM_OPT_LEVEL: 'none',
  GRAPH_POSTPONE_ATTRIBUTE_INDEX_CREATION: 'true',
}
let status = 0
try {
  await database.query('postgres', 'CREATE DATABASE cases')
  for (const cwd of subgraphs) {
    const child = spawn(gnd, ['test', '--skip-build', 'cases'], { cwd, stdio: ['ignore', 'inherit', 'inherit'], env })
    const [code] = (await once(child, 'exit')) as [number | null]
    status ||= code ?? 1
  }
} finally {
  await database.stop()
}
process.exit(status)
