import { withChainErrors } from '@nexus/actions/reading'
import { createParquetExport, type ParquetExport } from '@nexus/payout/exports/parquet'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { withFullScan } from './event-indexes.ts'

export interface ExportParquetParameters extends NetworkParameters {
  /** Reads only blocks before this UTC date or time, such as `2028-01-01`. Default: all. */
  to?: string | undefined
}

export type ExportParquetReturnType = ParquetExport
export type ExportParquetErrorCode = ChainErrorCode | 'amount-too-large' | 'bad-time' | 'before-chain'

/**
 * Returns all covers, readings and payouts as Parquet files, with exact amounts.
 * @throws NexusError with an `ExportParquetErrorCode`
 * @example
 * const { tables } = await exportParquet(client, { manifest })
 * console.log(tables.payouts.rowCount, tables.payouts.bytes)
 */
export async function exportParquet(
  client: Client,
  parameters: ExportParquetParameters,
): Promise<ExportParquetReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(withFullScan(client), parameters.manifest)
  return withChainErrors(() => createParquetExport(network, parameters.to))
}
