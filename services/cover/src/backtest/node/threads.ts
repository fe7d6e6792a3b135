import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import { inputError } from '@nexus/kit/errors'
import type { StationTable } from '../history/stations.ts'
import type { Place, Report } from '../report.ts'
import type { OnPlace, PlaceInput, StationsInput, Study } from '../study.ts'

/** Each needs some 100 MB of memory. */
const MAX_THREADS = 3
/** A thread collects its garbage in time: one place needs some 20 MB, most of which is garbage before the young generation is full. */
const LIMITS = { maxOldGenerationSizeMb: 256, maxYoungGenerationSizeMb: 48 }

/** The part of a study that can be copied to a thread. */
export type ThreadStudy = Omit<Study, 'host' | 'catalogue' | 'bytes'>

/** A place without what all of them have. */
export interface ThreadPlace extends Omit<Place, 'report'> {
  report: (Omit<Report, 'design'> & { phases: Report['design']['phases'] }) | null
}

/** The results of `backtestPlace` for all places, in their order, from several threads. */
export async function backtestInThreads(study: Study, all: readonly PlaceInput[], onPlace: OnPlace): Promise<Place[]> {
  const places: Place[] = []
  let next = 0
  const { host: _host, catalogue: _catalogue, bytes: _bytes, ...asked } = study
  const { places: _places, ...written } = study.design.written
  const workerData: ThreadStudy = { ...asked, design: { ...study.design, places: [], written } }
  const threads = Array.from(
    { length: Math.min(availableParallelism(), MAX_THREADS, all.length) },
    () => new Worker(fileURLToPath(import.meta.resolve('./place-thread.ts')), { workerData, resourceLimits: LIMITS }),
  )
  const work = (thread: Worker) =>
    new Promise<void>((resolve, reject) => {
      const ask = () => {
        const n = next++
        const one = all[n]
        if (one === undefined) return resolve()
        onPlace(one.place.name, n, all.length)
        thread.once('message', ({ report, ...place }: ThreadPlace) => {
          const { name, limit } = one.place
          const design = { ...study.design, name, limit, phases: report?.phases ?? [] }
          places[n] = { ...place, report: report && { ...report, design } }
          ask()
        })
        thread.postMessage(one)
      }
      thread.once('error', reject)
      ask()
    })
  try {
    await Promise.all(threads.map(work))
    return places
  } finally {
    await Promise.all(threads.map(thread => thread.terminate()))
  }
}

/** The answer of table-thread.ts: the stations, or what is wrong with the table. */
export type SplitResult =
  | { stations: ReadonlyMap<string, StationTable> }
  | { code: string; message: string; details: Record<string, unknown> }

/** As `splitHistory`. The text of a large table fills the memory with garbage, which a thread of its own collects in time, and gives back. */
export async function splitInThread({
  bytes,
  parts = [],
  design: { settings, index },
}: StationsInput): Promise<ReadonlyMap<string, StationTable>> {
  const workerData: StationsInput = { bytes, parts, design: { settings, index: { model: index.model } } }
  const thread = new Worker(fileURLToPath(import.meta.resolve('./table-thread.ts')), {
    workerData,
    resourceLimits: { maxOldGenerationSizeMb: 128, maxYoungGenerationSizeMb: 8 },
  })
  try {
    const [answer] = (await once(thread, 'message')) as [SplitResult] // sent by table-thread.ts
    if ('stations' in answer) return answer.stations
    throw inputError(answer.code, answer.message, answer.details)
  } finally {
    await thread.terminate()
  }
}
