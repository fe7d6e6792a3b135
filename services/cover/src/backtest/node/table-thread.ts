/** Splits a large table into its stations: see threads.ts. */
import '@nexus/runtime/built-packages'
import { parentPort, workerData } from 'node:worker_threads'
import type { StationsInput } from '../study.ts'
import type { SplitResult } from './threads.ts'

const [{ splitHistory }, { streamHistory }, { NexusError }] = await Promise.all([
  import('../history/station-tables.ts'),
  import('./history-files.ts'),
  import('@nexus/kit/errors'),
])
const history = workerData as StationsInput // sent by threads.ts
const answer = await splitHistory(history, streamHistory(history)).then(
  (stations): SplitResult => ({ stations }),
  (error): SplitResult => {
    if (!(error instanceof NexusError)) throw error
    const { code, message, details } = error
    return { code, message, details }
  },
)
const pieces = 'stations' in answer ? [...answer.stations.values()].flatMap(table => table.pieces) : []
parentPort?.postMessage(
  answer,
  pieces.map(piece => piece.buffer as ArrayBuffer),
)
