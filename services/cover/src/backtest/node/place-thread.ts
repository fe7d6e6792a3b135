/** Calculates one place after the other: see threads.ts. */
import '@nexus/runtime/built-packages'
import { parentPort, workerData } from 'node:worker_threads'
import type { PlaceInput } from '../study.ts'
import type { ThreadPlace, ThreadStudy } from './threads.ts'

const [{ backtestPlace }, { loadCatalogue }, { nodeHost }] = await Promise.all([
  import('../run.ts'),
  import('@nexus/evidence/packs/catalogue'),
  import('./host.ts'),
])
const study = { ...(workerData as ThreadStudy), host: nodeHost, catalogue: loadCatalogue() } // sent by threads.ts

parentPort?.on('message', async (asked: PlaceInput) => {
  const { report, ...place } = await backtestPlace(study, asked)
  if (report === null) return parentPort?.postMessage({ ...place, report } satisfies ThreadPlace)
  const { design, ...found } = report
  parentPort?.postMessage({ ...place, report: { ...found, phases: design.phases } } satisfies ThreadPlace)
})
