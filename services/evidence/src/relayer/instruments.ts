import { createChainMetrics } from '@nexus/runtime/chain/metrics'
import { createMetrics } from '@nexus/runtime/service/metrics'

const STEPS = [
  ...['pack-received', 'pack-kept', 'pack-accepted', 'pack-refused', 'pack-archived', 'anchor-gathered'],
  'pack-duplicate',
  ...['call-stored', 'transaction-stored', 'transaction-sent', 'transaction-mined', 'call-confirmed'],
]
const LOOPS = [
  'chain',
  'decide',
  'anchor',
  'send',
  'complete',
  'pull',
  'repair',
  'reclaim',
  'balance',
  'dispute',
  'publish',
  'collect',
  'store',
]

/** The metrics of a relayer. @param missed how many packs others anchored without it */
export function createInstruments(missed: () => number = () => 0) {
  const metrics = createMetrics('nexus_relayer')
  metrics.gauge('packs_missed', 'Packs that others anchored without this member of the committee.', [], missed)
  return {
    metrics,
    steps: metrics.counter('steps_total', 'Durable steps done.', ['step'], STEPS),
    attestations: metrics.counter(
      'attestations_total',
      'Answers to peers that gather a quorum.',
      ['outcome'],
      ['signed'],
    ),
    failures: metrics.counter('loop_failures_total', 'Passes that failed and were tried again.', ['loop'], LOOPS),
    refusedRecords: metrics.counter('refused_records_total', 'Signed records of peers that were refused.', ['code']),
    pending: metrics.gauge('packs_pending', 'Packs received and not judged yet.'),
    ...createChainMetrics(metrics),
    syncedAt: metrics.gauge('chain_synced_timestamp_seconds', 'When the chain was last read.'),
    deciding: metrics.histogram(
      'decide_duration_seconds',
      'Obtaining the source and judging a pack.',
      [0.05, 0.2, 1, 5, 20, 60],
    ),
  }
}
