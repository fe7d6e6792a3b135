/** Calculates one place after the other: see threads.ts. */
import '@nexus/runtime/built-packages'
import { parentPort, workerData } from 'node:worker_threads'
import type { PlaceToReport } from '../run.ts'
import type { PlaceOfThread, StudyOfThread } from './threads.ts'

const [{ placeOf }, { loadCatalogue }] = await Promise.all([
  import('../run.ts'),
  import('@nexus/evidence/packs/catalogue'),
])
const study = { ...(workerData as StudyOfThread), catalogue: loadCatalogue() } // sent by threads.ts

parentPort?.on('message', async (asked: PlaceToReport) => {
  const { report, ...place } = await placeOf(study, asked)
  if (report === null) return parentPort?.postMessage({ ...place, report } satisfies PlaceOfThread)
  const { design, ...found } = report
  parentPort?.postMessage({ ...place, report: { ...found, phases: design.phases } } satisfies PlaceOfThread)
})
