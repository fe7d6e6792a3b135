import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { findSignedDataset } from '../packs/feed-sources.ts'
import { compareRecords } from '../stations/records/compare.ts'
import { recordsBytes } from '../stations/records/obtain.ts'
import { openRecords } from '../stations/records/verify.ts'
import { computeReading, type OwnReading, type OwnReadingDeps } from './own-reading.ts'
import type { Difference } from './state.ts'

export interface ComparedReading {
  /** With the readings in the pack that a receiver has kept back from this operator. */
  own: OwnReading
  differences: Difference[]
  /** Doubts that the maker of the pack has not been shown yet: another pack can be right. */
  doubts: Difference[]
  /** This operator's chain was behind when it read the register: it is to look again. */
  isBehind: boolean
}

/** For feeds of signed readings: compares the records in a pack with the own ones. Other feeds stay as they are. */
export async function withRecordsOf(
  files: ReadonlyMap<string, Uint8Array>,
  {
    own,
    feed,
    window,
    ...deps
  }: Pick<OwnReadingDeps, 'catalogue' | 'compute'> & { own: OwnReading; feed: FeedSpec; window: Window },
): Promise<ComparedReading> {
  const compared = own.inputs.flatMap(({ name, bytes }) => {
    const theirs = files.get(`inputs/${name}`)
    if (!theirs || !findSignedDataset(feed, name)) return []
    const [mine, other] = [openRecords(bytes), openRecords(theirs)]
    return [{ name, isBehind: mine.block < other.block, ...compareRecords(mine, other) }]
  })
  if (compared.length === 0) return { own, differences: [], doubts: [], isBehind: false }
  const inputs = own.inputs.map(input => {
    const records = compared.find(({ name }) => name === input.name)?.records
    return records ? { ...input, bytes: recordsBytes(records) } : input
  })
  const [differences, unnamed] = [compared.flatMap(one => one.differences), compared.flatMap(one => one.unnamed)]
  // The pack can fill the gaps that we waited for. The records keep our own time, so it cannot shorten the wait for late readings.
  const computed =
    deps.catalogue && own.waitingFor?.length
      ? await computeReading(deps, feed, window, inputs)
      : await deps.compute(feed, window, inputs)
  return {
    own: { ...own, ...computed, inputs: own.inputs },
    differences: differences.map(({ check, mine, theirs }) => ({
      check,
      mine: mine.slice(0, 500),
      theirs: theirs.slice(0, 500),
    })),
    doubts: unnamed.map(site => ({
      check: `station ${site}`,
      mine: 'left out: it signed two histories',
      theirs: 'not left out',
    })),
    isBehind: compared.some(({ isBehind }) => isBehind),
  }
}
