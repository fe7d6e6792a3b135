/** Lets the back-test of many places continue after an interruption. */
import { NexusError } from '@nexus/kit/errors'
import type { PlaceInput, Study } from '../study.ts'
import { type Checkpoint, hashKey } from './checkpoint.ts'
import type { SavedPlaces } from './threads.ts'

/** The study saves the result of each place, and takes those that an earlier run saved for the same design and data. */
export const withCheckpoint = (study: Study, checkpoint: Checkpoint): Study => ({
  ...study,
  host: {
    ...study.host,
    async backtestInParallel(pass, places, onPlace) {
      const { backtestInThreads } = await import('./threads.ts')
      return backtestInThreads(pass, places, onPlace, undefined, await openSaved(pass, places, checkpoint))
    },
  },
})

async function openSaved(study: Study, places: readonly PlaceInput[], checkpoint: Checkpoint): Promise<SavedPlaces> {
  const { host, catalogue: _catalogue, bytes: _bytes, design, ...rest } = study
  // The back-test reports a file that cannot be read.
  const hashFile = (name: string) =>
    host.readHistory(name, design.file ?? study.file).then(
      ({ historyHash }) => historyHash,
      () => null,
    )
  const fallback = design.fallback?.history && (await hashFile(design.fallback.history))
  const shared = hashKey([rest, { ...design, places: [] }, fallback])
  const ownFiles: (string | null)[] = []
  if (design.station === null) for (const { place } of places) ownFiles.push(await hashFile(place.station))
  const keyAt = (n: number) => [shared, places[n]?.place, ownFiles[n]]
  return {
    read: n => checkpoint.read(keyAt(n)),
    write(n, place) {
      try {
        checkpoint.write(keyAt(n), place)
      } catch (error) {
        if (!(error instanceof NexusError)) throw error // a design in a read-only folder still gets its price
      }
    },
  }
}
