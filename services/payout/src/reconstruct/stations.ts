import { findSignedDataset, listSignedDatasets } from '@nexus/evidence/packs/feed-sources'
import { metricOf } from '@nexus/evidence/stations/records/obtain'
import { type RegisteredStation, readStation } from '@nexus/evidence/stations/records/register'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { canonicalBytes, type Hex, sha256Hex } from '@nexus/kit/canonical'
import type { EvidenceFacts } from './facts.ts'

/** Place and owner follow from the site. */
const registered = ({ site, keys, loggers, sensors, tests }: RegisteredStation) => ({
  ...{ site, keys, loggers, sensors, tests },
})

const hashOf = (stations: readonly object[]) => ({ stations: sha256Hex(canonicalBytes(stations)) })

/** For a feed of signed readings: what the register says of the stations, and what the pack says. For other feeds nothing, on both sides. */
export async function stationsOf(
  facts: EvidenceFacts,
  inputs: readonly (readonly [name: string, bytes: Uint8Array])[],
): Promise<{ expected: { stations?: Hex }; actual: { stations?: Hex } }> {
  const { spec } = await facts.feed()
  if (listSignedDatasets(spec).length === 0) return { expected: {}, actual: {} }
  const { client, firstBlock: fromBlock, ask } = facts.chain
  const [said, found]: [object[], object[]] = [[], []]
  for (const [name, bytes] of inputs) {
    const options = findSignedDataset(spec, name)?.options
    if (!options) continue
    const register = { client, address: String(options['register']) as Hex, fromBlock } // wrong ones have no stations
    const { stations, metric, block } = openRecords(bytes)
    const { code } = METRICS[metricOf(metric)]
    for (const station of stations) {
      const known = await ask('register of stations', () => readStation(register, station.site, code, BigInt(block)))
      said.push(registered(known))
      found.push(registered(station))
    }
  }
  return { expected: hashOf(said), actual: hashOf(found) }
}
