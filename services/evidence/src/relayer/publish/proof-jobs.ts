import type { Hex } from '@nexus/kit/canonical'
import { encodeProof, proofName } from '@nexus/kit/proof-file'
import type { Chain } from '@nexus/runtime/chain'
import type { Registry } from '@nexus/runtime/registry'
import type { Store } from '@nexus/runtime/sqlite'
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
  jobs(): Job[]
}

/** Of each kind, so the work of a pass does not grow with the number of payouts, which anyone can raise. */
const MAX_PER_PASS = 50

/**
 * Lists proof files for the public store: those of the newest payouts. It also goes round all payouts, a few in each pass, because a later
 * event such as a pause of the registry changes their files.
 */
export function openProofSource({ chain, database, registry }: ProofDeps, contracts: IndexedContracts): ProofSource {
  const index = openPayoutIndex(chain, database, contracts)
  const { chainId } = chain.config
  let roundAt = ''

  function jobsOf(payoutTx: Hex): Job[] {
    const blocks = index.blocksOf(payoutTx)
    if (!blocks) return []
    const bytes = encodeProof({ chainId, payoutTx, blocks, toBlock: Math.max(...blocks), packs: new Map() })
    return [jsonJob(proofName(payoutTx), bytes)]
  }

  return {
    async sync(signal) {
      const head = registry.head()
      return head !== undefined && index.sync(head, signal)
    },
    jobs() {
      const round = index.payoutsAfter(roundAt, MAX_PER_PASS)
      roundAt = round.length < MAX_PER_PASS ? '' : (round.at(-1) ?? '')
      return [...new Set([...index.newestPayouts(MAX_PER_PASS), ...round])].flatMap(jobsOf)
    },
  }
}
