import type { WrittenGauges } from '@nexus/cover/design/schema'
import { Part } from '@nexus/evidence/stations/records/register'
import { parseSite, registerOf } from '@nexus/evidence/stations/register/contract'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { inputError } from '@nexus/kit/errors'
import { type Hex, zeroAddress, zeroHash } from 'viem'
import { look } from '../../shared/look.ts'
import type { NetworkOptions } from '../../shared/network.ts'

/** @throws NexusError `bad-site`, `same-site` */
export function parseSites(text: string): Hex[] {
  const sites = text.split(/[\s,]+/).map(parseSite)
  const twice = sites.find((site, n) => sites.indexOf(site) !== n)
  if (twice) throw inputError('same-site', `station ${twice} is named twice`, { site: twice })
  return sites
}

/**
 * Stations on which a cover can rest, as the register on chain knows them.
 * @throws NexusError `unknown-site`, `no-sensor`, `same-owner`
 */
export const gaugesOf = (
  options: NetworkOptions,
  sites: readonly Hex[],
  metric: WrittenGauges['metric'],
): Promise<WrittenGauges> =>
  look(options, async ({ client, manifest }) => {
    const register = registerOf({ manifest })
    const { timestamp } = await client.getBlock()
    const owners = await Promise.all(
      sites.map(async site => {
        const sensorOf = [site, Part.sensor, METRICS[metric].code, timestamp] as const
        const [{ owner }, sensor] = await Promise.all([
          client.readContract({ ...register, functionName: 'siteOf', args: [site] }),
          client.readContract({ ...register, functionName: 'partAt', args: sensorOf }),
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
  })
