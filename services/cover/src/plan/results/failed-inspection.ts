import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { readStation } from '@nexus/evidence/stations/records/register'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import type { Window } from '@nexus/kit/observation'
import type { Hex } from 'viem'

/**
 * The time of the last failed inspection that puts a part of a period in doubt, by today's register; null if there is none.
 * The doubt reaches from the test before it to the test after it.
 * @throws NexusError `unknown-site`
 */
export async function readFailedInspection(
  network: Readable,
  { site, metric }: { site: Hex; metric: Metric },
  { from, to }: Window,
): Promise<number | null> {
  const { client, manifest } = network
  const register = { client, address: registerOf(network).address, fromBlock: BigInt(manifest.deployedAtBlock) }
  const { number } = await withChainErrors(() => client.getBlock())
  const { tests } = await withChainErrors(() => readStation(register, site, METRICS[metric].code, number))
  const failed = tests.findLast(
    ({ passed }, i) => !passed && (tests[i - 1]?.at ?? 0) < to && (tests[i + 1]?.at ?? Infinity) > from,
  )
  return failed?.at ?? null
}
