import type { Hex } from '@nexus/kit/canonical'
import { encodeProof, proofName } from '@nexus/kit/proof-file'
import type { Chain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { type Job, jsonJob } from './job.ts'
import { type IndexedContracts, openPayoutIndex } from './payout-index.ts'

export interface ProofDeps {
  chain: Chain
  database: Store
  registry: Pick<Registry, 'head'>
}

export interface ProofSource {
  /** Reads new events. @returns whether it has reached the relayer's head */
  sync(signal: AbortSignal): Promise<boolean>
  /** @returns undefined if the index knows no payout in this transaction, or a file cannot name all its blocks */
  file(payoutTx: Hex): Uint8Array | undefined
  jobs(): Job[]
}

/** Of each kind, so the work of a pass does not grow with the number of payouts, which anyone can raise. */
const MAX_PER_PASS = 50
const MAX_KEPT = 2_000

/**
 * Lists proof files for the public store: those of the newest payouts. It also goes round all payouts, a few in each pass, because a later
 * event such as a pause of the registry changes their files.
 */
export function openProofSource({ chain, database, registry }: ProofDeps, contracts: IndexedContracts): ProofSource {
  const index = openPayoutIndex(chain, database, contracts)
  const { chainId } = chain.config
  let roundAt = ''
  /** The publisher and the HTTP route share one pass over the events. */
  let syncing: Promise<boolean> | undefined

  function file(payoutTx: Hex): Uint8Array | undefined {
    const blocks = index.hasPayout(payoutTx) ? index.blocksOf(payoutTx) : undefined
    return blocks && encodeProof({ chainId, payoutTx, blocks, toBlock: Math.max(...blocks), packs: new Map() })
  }

  /** An idle relayer asks for the same files in each pass. */
  let made = { revision: 0, jobs: new Map<Hex, Job[]>() }

  function jobsOf(payoutTx: Hex): Job[] {
    if (made.revision !== index.revision() || made.jobs.size >= MAX_KEPT)
      made = { revision: index.revision(), jobs: new Map() }
    const known = made.jobs.get(payoutTx)
    if (known) return known
    const bytes = file(payoutTx)
    const jobs = bytes ? [jsonJob(proofName(payoutTx), bytes)] : []
    made.jobs.set(payoutTx, jobs)
    return jobs
  }

  return {
    async sync(signal) {
      const head = registry.head()
      if (head === undefined) return false
      syncing ??= index.sync(head, signal).finally(() => {
        syncing = undefined
      })
      return syncing
    },
    file,
    jobs() {
      const round = index.payoutsAfter(roundAt, MAX_PER_PASS)
      roundAt = round.length < MAX_PER_PASS ? '' : (round.at(-1) ?? '')
      return [...new Set([...index.newestPayouts(MAX_PER_PASS), ...round])].flatMap(jobsOf)
    },
  }
}
