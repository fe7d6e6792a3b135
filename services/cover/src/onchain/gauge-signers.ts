import type { Readable } from '@nexus/actions/reading'
import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import { Part } from '@nexus/evidence/stations/register/parts'
import { type Hex, zeroHash } from 'viem'

/** The key that signs for each site now. Null where no logger is in service. */
export async function readSigners({ client }: Readable, address: Hex, sites: readonly Hex[]): Promise<(Hex | null)[]> {
  const register = { address, abi: deviceRegistryAbi } as const
  const { timestamp } = await client.getBlock()
  return Promise.all(
    sites.map(async site => {
      const args = [site, Part.logger, 0, timestamp] as const
      const device = await client.readContract({ ...register, functionName: 'partAt', args })
      if (device === zeroHash) return null
      return (await client.readContract({ ...register, functionName: 'loggerOf', args: [site, device] })).key
    }),
  )
}
