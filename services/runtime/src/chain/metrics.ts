import type { Metrics } from '../service/metrics.ts'

/** The metrics of every service that follows the chain and pays for transactions. */
export function createChainMetrics(metrics: Metrics) {
  const headAt = metrics.gauge('chain_head_timestamp_seconds', 'Time of the last block seen.')
  metrics.gauge('chain_head_lag_seconds', 'Age of the last block seen; NaN before there is one.', [], async () => {
    const seconds = (await headAt.get()).values[0]?.value
    return seconds ? Date.now() / 1_000 - seconds : Number.NaN
  })
  return { headAt, balance: metrics.gauge('balance_ether', 'What the account can pay transactions with.') }
}
