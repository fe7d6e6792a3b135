import { toIati } from '@nexus/payout/exports/iati'
import { type IatiActivity, parseIatiActivity } from '@nexus/payout/exports/iati-activity'
import { makeReport } from '@nexus/payout/report/report'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { withFullScan } from './event-indexes.ts'

export interface ExportIatiParameters extends NetworkParameters {
  activity: IatiActivity
  /** The activity's first day, such as `2027-01-01`. */
  from: string
  /** The day after the last one. */
  to: string
  /** Default: all pools in the manifest's tokens. */
  poolIds?: readonly string[] | undefined
}

export type ExportIatiErrorCode =
  ChainErrorCode | 'bad-activity' | 'bad-period' | 'bad-time' | 'before-chain' | 'no-such-pool'

/**
 * Computes the donor's report, and returns it as the XML of one IATI 2.03 activity.
 * @throws NexusError with an `ExportIatiErrorCode`
 * @example
 * const activity = JSON.parse(readFileSync('activity.json', 'utf8'))
 * const xml = await exportIati(client, { manifest, activity, from: '2027-01-01', to: '2028-01-01', poolIds: [poolId] })
 */
export async function exportIati(client: Client, parameters: ExportIatiParameters): Promise<string> {
  requireNetwork(client, parameters, '{ manifest, activity, from, to }')
  const { manifest, from, to, poolIds } = parameters
  const activity = parseIatiActivity(parameters.activity, 'activity')
  const pools = poolIds ? [poolIds].flat() : null
  const report = await makeReport(await connect(withFullScan(client), manifest), {
    audience: 'donor',
    period: { from, to },
    pools,
    pages: null,
  })
  return toIati(report, activity)
}
