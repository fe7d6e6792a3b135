import type { Manifest } from '@nexus/chain/manifest'
import { Part } from '@nexus/evidence/stations/records/register'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { inputError } from '@nexus/kit/errors'
import { type Hex, type PublicClient, zeroAddress, zeroHash } from 'viem'
import type { WrittenGauges } from './schema.ts'

/**
 * Checks field stations in the register on chain: each has a sensor in service, and no owner controls their median.
 * @throws NexusError `unknown-site`, `no-sensor`, `same-owner`
 */
export async function checkGauges(
  { client, manifest }: { client: PublicClient; manifest: Manifest },
  sites: readonly Hex[],
  metric: WrittenGauges['metric'],
): Promise<WrittenGauges> {
  const register = registerOf({ manifest })
  const { timestamp } = await client.getBlock()
  const owners = await Promise.all(
    sites.map(async site => {
      const sensorArgs = [site, Part.sensor, METRICS[metric].code, timestamp] as const
      const [{ owner }, sensor] = await Promise.all([
        client.readContract({ ...register, functionName: 'siteOf', args: [site] }),
        client.readContract({ ...register, functionName: 'partAt', args: sensorArgs }),
      ])
      if (owner === zeroAddress) throw inputError('unknown-site', `the register has no station ${site}`, { site })
      if (sensor === zeroHash)
        throw inputError('no-sensor', `station ${site} has no sensor for "${metric}" in service`, { site, metric })
      return owner
    }),
  )
  for (const owner of new Set(owners)) {
    const own = owners.filter(one => one === owner).length
    if (own > 1 && 2 * own >= owners.length)
      throw inputError(
        'same-owner',
        `${owner} owns ${own} of these ${owners.length} stations, and could decide what they measure: choose stations of more owners`,
        { owner },
      )
  }
  return { register: register.address.toLowerCase(), sites: [...sites], metric }
}
