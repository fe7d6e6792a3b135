import type { Hex } from '@nexus/kit/canonical'
import { errorFields } from '@nexus/runtime/service/log'
import type { State } from '../state.ts'
import type { AnyPackStore } from '../store.ts'
import type { PublishConfig } from './config.ts'
import { type CopierDeps, createCopier, RECHECK_MS } from './copier.ts'
import { type Job, jsonJob, type RemoteJob } from './job.ts'
import type { NetworkFiles } from './network-files.ts'
import type { ProofSource } from './proof-jobs.ts'

export interface PublisherDeps extends CopierDeps {
  state: Pick<State, 'refused'>
  store: Pick<AnyPackStore, 'zip' | 'digest'>
  /** The operator's signed statement of what it measures, for sellers. */
  statement?(): Promise<{ name: string; bytes: Uint8Array }>
  /** The proof files of payouts. */
  proofs?: ProofSource | undefined
  network?: Pick<NetworkFiles, 'jobs'> | undefined
  /** The operator's signatures for mirrors. They go first, because a retraction may wait for them. */
  witnessing?: { jobs(): readonly Job[] } | undefined
}

const MAX_REFUSALS = 100
export const REFUSALS = 'refusals'

/**
 * Copies anchored packs with their receipts, signatures for mirrors, proof files, the list of refusals, the manifest and the event index to the operator's public store.
 * @returns one pass, which says in how many milliseconds the next one is needed
 */
export function createPublisher(deps: PublisherDeps, config: PublishConfig) {
  const { clock, state, store, proofs } = deps

  const packJob = (aepId: Hex, version: string): RemoteJob => ({
    name: `packs/${aepId}.zip`,
    contentType: 'application/zip',
    version,
    read: () => store.zip(aepId),
    digest: () => store.digest?.(aepId),
  })

  /** Leaves out the reasons: they quote the pack's author and this operator's own data source. */
  function refusalsJob(): Job {
    const refusals = state.refused(MAX_REFUSALS).map(({ aepId, report, decidedAtMs }) => ({
      aepId,
      outcome: 'refused',
      feedId: report.feedId,
      from: report.from,
      to: report.to,
      sequence: report.sequence,
      value: report.value.toString(),
      decidedAt: decidedAtMs === null ? null : new Date(decidedAtMs).toISOString(),
    }))
    return jsonJob(REFUSALS, new TextEncoder().encode(JSON.stringify({ refusals })))
  }

  return createCopier(deps, config, {
    update: proofs && { name: 'the proof files of new payouts', run: signal => proofs.sync(signal) },
    async list(ledger) {
      const packs = ledger.duePacks(clock.nowMs() - RECHECK_MS).map(({ aepId, version }) => packJob(aepId, version))
      const statement = await deps.statement?.().catch(error => {
        deps.log.warn(errorFields(error), 'the statement is not signed: packs are published without it')
        return undefined
      })
      return {
        hourly: [refusalsJob(), ...(statement ? [jsonJob(statement.name, statement.bytes)] : [])],
        weekly: [
          ...(deps.witnessing?.jobs() ?? []),
          ...(deps.network?.jobs() ?? []),
          ...packs,
          ...(proofs?.jobs() ?? []),
        ],
      }
    },
  })
}
