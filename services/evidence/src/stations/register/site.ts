import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, zeroAddress, zeroHash } from 'viem'
import { SIGNERS } from '../signed/batch.ts'
import { registerOf } from './contract.ts'
import { Part } from './parts.ts'

/** The ID of the logger, or the hash of the sensor or calibration, that is in service at a time. Zero if there is none. */
export const readPart = (chain: SmallChainReader, site: Hex, part: number, metric: number, at: bigint): Promise<Hex> =>
  chain.client.readContract({ ...registerOf(chain), functionName: 'partAt', args: [site, part, metric, at] })

/** What the register says about a station now, with the sensor of one metric. @throws NexusError `no-stations`, `unknown-site` */
export async function readSite(chain: SmallChainReader, site: Hex, metric: number) {
  const { client, manifest } = chain
  const register = registerOf(chain)
  const { timestamp } = await client.getBlock()
  const known = await client.readContract({ ...register, functionName: 'siteOf', args: [site] })
  if (known.owner === zeroAddress) throw inputError('unknown-site', `the register has no site ${site}`, { site })
  const [device, sensor, calibration, inDoubt, tests] = await Promise.all([
    readPart(chain, site, Part.logger, 0, timestamp),
    readPart(chain, site, Part.sensor, metric, timestamp),
    readPart(chain, site, Part.calibration, metric, timestamp),
    client.readContract({ ...register, functionName: 'isDoubtfulAt', args: [site, metric, timestamp] }),
    readEvents(client, {
      ...register,
      eventName: 'SensorChecked',
      args: { site, metric },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  ])
  const logger = await client.readContract({ ...register, functionName: 'loggerOf', args: [site, device] })
  return {
    site,
    owner: known.owner,
    latitude: known.latitude / 1e7,
    longitude: known.longitude / 1e7,
    logger: device === zeroHash ? null : { device, key: logger.key, signedBy: SIGNERS[logger.signedBy] },
    sensor: sensor === zeroHash ? null : sensor,
    calibration: calibration === zeroHash ? null : calibration,
    inDoubt,
    tests: tests.map(({ args }) => ({ testedAt: formatUtcSeconds(args.testedAt), passed: args.passed })),
  }
}
