import { withChainErrors } from '@nexus/actions/reading'
import { createStixExport, type StixBundle } from '@nexus/payout/exports/stix'
import type { Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { withFullScan } from './event-indexes.ts'

export interface ExportStixParameters extends NetworkParameters {
  /** Feeds that measure outages. Default: all that read probes, or a column `down`. */
  feedIds?: readonly Hex[] | undefined
}

export type ExportStixReturnType = StixBundle
export type ExportStixErrorCode = ChainErrorCode | 'not-an-outage-feed'

/**
 * Returns the outages that final evidence shows, as a STIX 2.1 bundle. Strangers wrote the names of the services.
 * @throws NexusError with an `ExportStixErrorCode`
 * @example
 * const { objects = [] } = await exportStix(client, { manifest })
 */
export async function exportStix(client: Client, parameters: ExportStixParameters): Promise<ExportStixReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const { manifest, feedIds } = parameters
  const network = await connect(withFullScan(client), manifest)
  return withChainErrors(() => createStixExport(network, feedIds && [feedIds].flat()))
}
