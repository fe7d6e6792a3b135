import { canonicalBytes, type Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import type { StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import type { Head } from '../signed/batch.ts'
import { verifyFork } from './fork.ts'
import { parseRecords, verifyNext } from './history.ts'
import { siteIdOf } from './site.ts'

/** Opens the records in an evidence pack. @throws NexusError, exit 3: `bad-records`, `not-canonical`, and as `verifyRecords` */
export function openRecords(bytes: Uint8Array): StationRecords {
  const records = parseRecords(bytes)
  if (!Buffer.from(canonicalBytes(records)).equals(bytes))
    throw verificationError('not-canonical', 'the records are not in the form of RFC 8785')
  verifyRecords(records)
  return records
}

/**
 * INV-DEV-9: checks each signature and link of the readings of stations, the proof for each station that is left out, and that owner and
 * place are those of the site. The keys are compared with the register by `register.ts`.
 * @throws NexusError, exit 3: `wrong-place`, `foreign-device`, `no-fork`, and as `verifyBatch`
 */
function verifyRecords(records: StationRecords): void {
  for (const station of records.stations) {
    const { site, owner, details } = station
    if (siteIdOf(owner, station, details) !== site)
      throw verificationError('wrong-place', `the owner or place of station ${site} is not the registered one`, {
        site,
      })
    verifyFork(station, records)
    const heads = new Map<Hex, Head>()
    for (const batch of station.batches) heads.set(batch.device, verifyNext(station, batch, heads.get(batch.device)))
  }
}
