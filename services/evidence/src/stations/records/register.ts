import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type PublicClient, zeroAddress } from 'viem'
import type { Station } from '../../../../../oracles/sources/stations/records.ts'
import { Part } from '../register/parts.ts'
import { SIGNERS } from '../signed/batch.ts'

export interface Register {
  client: Pick<PublicClient, 'getBlock' | 'getContractEvents' | 'readContract'>
  address: Hex
  /** No event of the register is older. */
  fromBlock: bigint
}

export type RegisteredStation = Omit<Station, 'batches'>

const lower = (hex: Hex) => hex.toLowerCase() as Hex // still hex

/** The register's records of a site up to a block, about the sensor of one metric. @throws NexusError `unknown-site` */
export async function readStation(
  { client, address, fromBlock }: Register,
  site: Hex,
  metric: number,
  toBlock: bigint,
): Promise<RegisteredStation> {
  const register = { address, abi: deviceRegistryAbi } as const
  const range = { ...register, strict: true, fromBlock, toBlock } as const
  const [known, parts, tests, loggers] = await Promise.all([
    client.readContract({ ...register, functionName: 'siteOf', args: [site] }),
    readEvents(client, { ...range, eventName: 'PartAnnounced', args: { site } }),
    readEvents(client, { ...range, eventName: 'SensorChecked', args: { site, metric } }),
    readEvents(client, { ...range, eventName: 'LoggerInstalled', args: { site } }),
  ])
  if (known.owner === zeroAddress) throw inputError('unknown-site', `the register has no site ${site}`, { site })
  const dated = await Promise.all(
    parts.map(async ({ args, blockNumber }) => {
      const { timestamp } = await client.getBlock({ blockNumber })
      return { ...args, at: Number(timestamp) }
    }),
  )
  const announced = (part: number, of: number) =>
    dated.filter(one => one.part === part && one.metric === of).map(({ at, details }) => ({ at, id: details }))
  return {
    site,
    owner: lower(known.owner),
    latitude: known.latitude,
    longitude: known.longitude,
    details: known.details,
    keys: loggers.map(({ args: { device, key, signedBy } }) => ({
      device,
      key,
      signedBy: SIGNERS[signedBy] ?? 'importer',
    })),
    loggers: announced(Part.logger, 0),
    sensors: announced(Part.sensor, metric),
    tests: tests.map(({ args }) => ({ at: args.testedAt, passed: args.passed })),
  }
}
