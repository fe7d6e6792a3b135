/** The calls with which the owner of a station brings the register up to date. */
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, keccak256, stringToBytes, zeroAddress, zeroHash } from 'viem'
import { type Place, siteIdOf } from '../records/site.ts'
import { SIGNERS } from '../signed/batch.ts'
import { registerOf } from './contract.ts'
import { Part } from './parts.ts'
import { readPart } from './site.ts'

export interface RegisterCall {
  contract: 'DeviceRegistry'
  function: string
  args: readonly unknown[]
}

export interface Announcement {
  owner: Address
  name: string
  place: Place
  logger: { id: Hex; key: Hex; signedBy: (typeof SIGNERS)[number] }
  /** The code of the metric that the sensor measures. */
  metric: number
  /** Make, type and serial number. Only its hash goes on chain. */
  sensor: string
  /** Takes the logger out of service at the owner's other sites. */
  isMoved?: boolean | undefined
}

const call = (name: string, args: readonly unknown[]): RegisterCall => ({
  contract: 'DeviceRegistry',
  function: name,
  args,
})

/** The owner's sites at which a logger is in service. */
async function findSites(chain: SmallChainReader, owner: Address, device: Hex, at: bigint): Promise<Hex[]> {
  const { client, manifest } = chain
  const register = registerOf(chain)
  const announced = await readEvents(client, {
    ...register,
    eventName: 'SiteAnnounced',
    args: { owner },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  if (announced.length === 0) return []
  const installed = await readEvents(client, {
    ...register,
    eventName: 'LoggerInstalled',
    args: { device },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const sites = announced.map(({ args }) => args.site).filter(site => installed.some(({ args }) => args.site === site))
  const loggers = await Promise.all(sites.map(site => readPart(chain, site, Part.logger, 0, at)))
  return sites.filter((_, n) => loggers[n] === device)
}

/** Announces the site, logger and sensor, as far as the register lacks them. @throws NexusError `no-stations`, `nothing-new` */
export async function prepareAnnouncement(
  chain: SmallChainReader,
  { owner, name, place, logger, metric, sensor, isMoved }: Announcement,
): Promise<{ site: Hex; calls: RegisterCall[]; otherSites: Hex[] }> {
  const { client } = chain
  const register = registerOf(chain)
  const details = keccak256(stringToBytes(name))
  const site = siteIdOf(owner, place, details)
  const sensorHash = keccak256(stringToBytes(sensor))
  const { timestamp } = await client.getBlock()
  const [knownSite, knownLogger, loggerInService, sensorInService] = await Promise.all([
    client.readContract({ ...register, functionName: 'siteOf', args: [site] }),
    client.readContract({ ...register, functionName: 'loggerOf', args: [site, logger.id] }),
    readPart(chain, site, Part.logger, 0, timestamp),
    readPart(chain, site, Part.sensor, metric, timestamp),
  ])

  const otherSites = (await findSites(chain, owner, logger.id, timestamp)).filter(one => one !== site)
  const calls = isMoved ? otherSites.map(left => call('announcePart', [left, Part.logger, 0, zeroHash])) : []
  if (knownSite.owner === zeroAddress) calls.push(call('announceSite', [place.latitude, place.longitude, details]))
  if (loggerInService !== logger.id) {
    const announced = { signedBy: SIGNERS.indexOf(logger.signedBy), details, key: logger.key }
    // A logger that was here before keeps its key, and only goes back into service.
    calls.push(
      knownLogger.key === '0x'
        ? call('installLogger', [site, logger.id, announced])
        : call('announcePart', [site, Part.logger, 0, logger.id]),
    )
  }
  if (sensorInService !== sensorHash) calls.push(call('announcePart', [site, Part.sensor, metric, sensorHash]))
  if (calls.length === 0)
    throw inputError('nothing-new', `the register already says all this about site ${site}`, { site })
  return { site, calls, otherSites }
}

/** @throws NexusError `no-stations`, `nothing-new` */
export async function prepareCalibration(
  chain: SmallChainReader,
  { site, metric, certificateHash }: { site: Hex; metric: number; certificateHash: Hex },
): Promise<RegisterCall> {
  const { timestamp } = await chain.client.getBlock()
  if ((await readPart(chain, site, Part.calibration, metric, timestamp)) === certificateHash)
    throw inputError('nothing-new', `the register already has this certificate for site ${site}`, { site })
  return call('announcePart', [site, Part.calibration, metric, certificateHash])
}
