/** Checks a pack against the order of readings, by what this relayer has seen of the chain. */
import { ReportFlag } from '@nexus/kit/report'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { PackReport } from '../aep/build.ts'
import { explainOutOfOrder } from '../scope/order.ts'
import { contains, type FeedWindow, isInterimWindow } from '../scope/windows.ts'
import { latestAmong } from './sequences.ts'

export type OrderVerdict = { kind: 'in-order' } | { kind: 'out-of-order' | 'unknown'; reason: string }

export interface OrderCheckDeps {
  registry: Pick<Registry, 'anchorsOfWindow' | 'anchorsWithin' | 'stateOf' | 'latestSequence'>
  soldCovers(window: FeedWindow): Promise<readonly SoldWindow[]>
}

export const createOrderCheck =
  ({ registry, soldCovers }: OrderCheckDeps) =>
  async (report: PackReport): Promise<OrderVerdict> => {
    const sold = await soldCovers(report)
    const provisional = (report.flags & ReportFlag.provisional) !== 0
    const reason = await explainOutOfOrder(registry, { ...report, provisional }, sold)
    if (reason !== undefined) return { kind: 'out-of-order', reason }
    if (!sold.some(cover => contains(cover, report) && isInterimWindow(cover, report))) return { kind: 'in-order' }
    // An endpoint can give an event later than the state, or lose it.
    const seen = latestAmong(registry.anchorsWithin(report.feedId, 0, Number.MAX_SAFE_INTEGER))
    const latest = await registry.latestSequence(report.feedId)
    if (latest <= seen) return { kind: 'in-order' }
    return { kind: 'unknown', reason: `the endpoint has not given the feed's anchor of sequence ${latest} yet` }
  }
