import type { Address, Hex } from 'viem'
import type { ChainFacts } from './chain-facts.ts'
import type { EvidenceFacts } from './facts.ts'
import type { NamedStep, SharedSteps } from './named-step.ts'
import type { ChainReader } from './reader.ts'
import type { Result } from './result.ts'
import type { SettlementTransaction } from './settlement.ts'

export interface StepResult extends Result {
  /** The chain that states what is expected. */
  chainId: number
  /** A number; of a cover from a pool with fixed offers, its ID in hex. */
  policyId: string
  step: NamedStep['step']
  /** Which part of a cover the step is about, from 0; absent where it is about the whole, and for policies. */
  part?: number
}

export interface Reconstruction {
  payoutTx: Hex
  chainId: number
  ok: boolean
  steps: readonly StepResult[]
  /** Present if the events came from the blocks that a proof file names. */
  byProof?: true
}

/** Gets evidence packs from stores, and recomputes them. */
export interface EvidenceChecker {
  addPack<F extends ChainFacts>(facts: F): F & EvidenceFacts
  steps: SharedSteps<EvidenceFacts>
  /** The proof files that the stores publish for a transaction. */
  proofs(tx: Hex): AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

export interface CheckDeps {
  chain: ChainReader
  transaction: SettlementTransaction
  evidence: EvidenceChecker
  /** The contracts that are trusted to pay; without them, any. */
  book?: Address | readonly Address[]
}
