import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { type Hex, isHash } from 'viem'
import { METRICS, type Metric } from '../signed/reading.ts'

/** @throws NexusError `no-stations` */
export function registerOf({ manifest }: { manifest: Manifest }) {
  const { devices: address } = manifest
  if (address) return { address, abi: deviceRegistryAbi } as const
  throw inputError('no-stations', 'this chain has no register of stations: the manifest lists none')
}

export function parseSite(text: string): Hex {
  if (isHash(text)) return text.toLowerCase() as Hex // still hex
  throw inputError('bad-site', `invalid site "${text}": expected the ID that nexus station announce printed`)
}

export function metricNamed(name: string): { code: number; unit: string } {
  if (Object.hasOwn(METRICS, name)) return METRICS[name as Metric] // checked just before
  throw inputError('usage', `unknown metric "${name}": use one of: ${Object.keys(METRICS).join(', ')}`)
}
