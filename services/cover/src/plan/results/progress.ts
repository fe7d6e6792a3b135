/** What a site has achieved so far, by the code that operators run. It is no evidence: a receiver can show more readings later. */

import type { Readable } from '@nexus/actions/reading'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { metricOf, obtainRecords, recordsBytes } from '@nexus/evidence/stations/records/obtain'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Observation, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { CAUSES, type Cause } from '../../../../../oracles/sources/stations/v5/meters.ts'

/** The time that earned nothing, by its cause. */
export type LostSeconds = Record<Cause, number> & { replaced?: number }

export interface Progress extends Window {
  /** In hundredths of its unit. */
  result: bigint
  lostSeconds: LostSeconds
}

export interface ProgressDeps {
  network: Readable
  catalogue: Catalogue
  /** They need not be trusted: each signature is checked against the register. */
  receivers: readonly string[]
}

export function lostSecondsOf(days: readonly Observation[]): LostSeconds {
  const total = (cause: keyof LostSeconds) =>
    days.reduce((sum, { attributes }) => sum + Number(attributes[cause] ?? 0), 0)
  const causes = total('replaced') > 0 ? ([...CAUSES, 'replaced'] as const) : CAUSES
  return Object.fromEntries(causes.map(cause => [cause, total(cause)])) as LostSeconds // has each cause
}

/**
 * @param window whole days that are over
 * @returns null if the receivers show no reading of that time
 * @throws NexusError `unknown-site`, `receiver-unreachable`, `code-differs`
 */
export async function readProgress(
  { network: { client, manifest }, catalogue, receivers }: ProgressDeps,
  feed: FeedSpec,
  window: Window,
): Promise<Progress | null> {
  const { register, sites, metric, lateDays } = feed.source.options
  const records = await obtainRecords(
    { client, fromBlock: manifest.deployedAtBlock, receivers },
    { register: `${register}` as Hex, sites: [`${sites}` as Hex], metric: metricOf(`${metric}`), window }, // wrong ones are no site
  )
  if (records.stations.every(station => station.batches.length === 0 && !('fork' in station))) return null
  // as if no more readings could come
  const bytes = recordsBytes({ ...records, asOf: window.to + Number(lateDays) * DAY })
  const { dataset, result } = await computeIndex({ catalogue, feed, window, inputs: [{ name: 'records.json', bytes }] })
  const { scaled } = result.index
  return scaled === null
    ? null
    : { ...window, result: BigInt(scaled), lostSeconds: lostSecondsOf(dataset.observations) }
}
