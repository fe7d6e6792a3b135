import { MAX_SEATS, MIN_SEATS } from '@nexus/governance/establish'
import { inputError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'
import { readSafe } from './safes/safe.ts'

const FIRST_TERM_DAYS = 2 * 365
/** Terms end apart, so that seats remain to renew the others. */
const DAYS_BETWEEN_TERMS = 120

/** The fields `seats` and `nvm` of a new network file. Without holders, the Safe's owners get the seats. @throws NexusError `bad-seats` */
export async function draftSeats(
  client: DeployedNetwork['client'],
  holders: readonly Address[],
  safe: Address | undefined,
) {
  if (holders.length === 0 && !safe) return {}
  const owners = safe && holders.length === 0 ? (await readSafe(client, safe))?.owners : holders
  if (!owners) throw inputError('bad-seats', `there is no Safe at ${safe} on this chain: check the address`)
  if (owners.length < MIN_SEATS || owners.length > MAX_SEATS)
    throw inputError(
      'bad-seats',
      `the NVM begins with ${MIN_SEATS} or ${MAX_SEATS} seats, not ${owners.length}: ${owners === holders ? 'name' : 'first give the Safe'} that many owners`,
    )
  const now = Number((await client.getBlock()).timestamp)
  const seats = owners.map((owner, n) => ({
    name: `Seat ${n}`,
    owner,
    until: formatUtcSeconds(now + (FIRST_TERM_DAYS + n * DAYS_BETWEEN_TERMS) * DAY).slice(0, 10),
  }))
  return { seats, nvm: { safe, everydayCalls: [] } }
}
