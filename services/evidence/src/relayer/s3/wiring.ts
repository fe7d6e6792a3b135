import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { Loop } from '@nexus/runtime/service/loop'
import type { Metrics } from '@nexus/runtime/service/metrics'
import type { Hex } from 'viem'
import type { RelayerConfig } from '../config.ts'
import type { State } from '../state.ts'
import { ownerOf } from './health.ts'
import { openS3PackStore, type S3PackStore } from './store.ts'

interface WiringDeps {
  config: RelayerConfig
  identity: { clock: Clock; log: Log; operator: Hex }
  database: Store
  state: State
  loops: Partial<Record<'store' | 'repair' | 'decide' | 'complete' | 'pull', Loop>>
  repairs: { isDue: boolean }
  metrics: Metrics
}

/** The S3 store, connected to the relayer's loops and metrics. Undefined if the configuration names no bucket. */
export function openS3Store(deps: WiringDeps): S3PackStore | undefined {
  const { config, identity, database, state, loops, repairs, metrics } = deps
  if (!config.packs.s3 && !config.packs.previousS3) return undefined
  const { clock, log, operator } = identity
  const requests = metrics.counter('pack_store_requests_total', 'Requests to the bucket for packs.', [
    'method',
    'outcome',
  ])
  const store = openS3PackStore(
    {
      clock,
      log,
      database,
      state,
      owner: ownerOf(operator, config.chain),
      onWork: () => loops.store?.wake(),
      onDoubt() {
        repairs.isDue = true
        loops.repair?.wake()
      },
      onUp() {
        state.retryAll(clock.nowMs())
        for (const name of ['decide', 'complete', 'pull'] as const) loops[name]?.wake()
      },
      onRequest: (method, outcome) => requests.inc({ method, outcome }),
    },
    config,
  )
  metrics.gauge('pack_store_up', 'Whether the bucket for packs works.', [], () => Number(store.isUp()))
  return store
}
