import type { Manifest } from '@nexus/chain/manifest'
import { findControl, ONE_SIGNER_REMEDY, oneSignerText } from '@nexus/evidence/stations/independence'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { Part } from '@nexus/evidence/stations/register/parts'
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { inputError } from '@nexus/kit/errors'
import { getAddress, type Hex, type PublicClient, zeroAddress, zeroHash } from 'viem'
import { readSigners } from '../onchain/gauge-signers.ts'
import type { WrittenGauges } from './schema.ts'

/**
 * Checks field stations in the register on chain: each has a sensor in service, and no owner controls their median.
 * If one key does, the result says so. That is no refusal, because released commands accept such stations.
 * @throws NexusError `unknown-site`, `no-sensor`, `same-owner`
 */
export async function checkGauges<Measured extends Metric>(
  { client, manifest }: { client: PublicClient; manifest: Manifest },
  sites: readonly Hex[],
  metric: Measured,
  warn?: (message: string) => void,
): Promise<Omit<WrittenGauges, 'metric'> & { metric: Measured }> {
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
  const owned = findControl(owners)
  if (owned) {
    const owner = getAddress(owned.holder)
    throw inputError(
      'same-owner',
      `${owner} owns ${owned.count} of these ${owned.total} stations, and could decide what they measure: choose stations of more owners`,
      { owner },
    )
  }
  const gauges = { register: register.address.toLowerCase(), sites: [...sites], metric }
  const signed = findControl(await readSigners({ client, manifest }, register.address, sites))
  if (!signed) return gauges
  warn?.(`${oneSignerText(signed)}. The design has "trustsOneSigner", and buyers are told. ${ONE_SIGNER_REMEDY}`)
  return { ...gauges, trustsOneSigner: true }
}
