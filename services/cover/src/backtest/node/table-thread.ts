/** Takes a large table apart: see threads.ts. */
import '@nexus/runtime/built-packages'
import { parentPort, workerData } from 'node:worker_threads'
import type { TableOfThread, TakenApart } from './threads.ts'

const [{ takenApart }, { NexusError }] = await Promise.all([import('../run.ts'), import('@nexus/kit/errors')])
const answer = await takenApart(workerData as TableOfThread).then(
  (stations): TakenApart => ({ stations }),
  (error): TakenApart => {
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
