import { createChainMetrics } from '@nexus/runtime/chain/metrics'
import { createMetrics } from '@nexus/runtime/service/metrics'

const STEPS = ['call-stored', 'transaction-stored', 'transaction-sent', 'transaction-mined', 'call-confirmed']

/** The metrics of a keeper. */
export function createInstruments() {
  const metrics = createMetrics('nexus_keeper')
  return {
    metrics,
    steps: metrics.counter('steps_total', 'Durable steps done.', ['step'], STEPS),
    failures: metrics.counter(
      'loop_failures_total',
      'Passes that failed and were tried again.',
      ['loop'],
      ['watch', 'send'],
    ),
    policies: metrics.gauge('policies_active', 'Policies that are not closed.'),
    covers: metrics.gauge('covers_active', 'Covers that are not closed.'),
    ...createChainMetrics(metrics),
  }
}
