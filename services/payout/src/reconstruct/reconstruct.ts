import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { ProofFile } from '@nexus/kit/proof-file'
import { type Address, type Hex, toHex } from 'viem'
import type { SharedSteps } from '../legacy/reconstruct/cover-chain-steps.ts'
import { coverFactsOf } from '../legacy/reconstruct/cover-facts.ts'
import { coverStepsOf } from '../legacy/reconstruct/cover-steps.ts'
import { type ChainReader, openChain } from './chain.ts'
import { type EvidenceFacts, type Facts, type FactsDeps, factsOf, withPack } from './facts.ts'
import type { NamedStep } from './named-step.ts'
import { poolChainFactsOf } from './pool-chain-facts.ts'
import { poolStepsWith } from './pool-chain-steps.ts'
import { hintedChain, requireProofOf } from './proof/chain.ts'
import { checkWithPublished } from './proof/published.ts'
import { type Result, resultOf } from './result.ts'
import { isOfCover, type SettlementTransaction, settlementsOf } from './settlement.ts'
import type { Step } from './step.ts'
import { evidenceSteps, type StepName, steps } from './steps.ts'
import { firstOf, type PackSource } from './store.ts'

export interface ReconstructOptions {
  /** Hash of a transaction that settled or paid a policy or a cover, or several. */
  tx: string
  rpcUrl: string
  /** Where packs come from: `packSource` of a folder or an operator's URL. */
  packs: PackSource
  /**
   * The books that are trusted; without them, whichever settled. `trustedBooks` has those of a manifest.
   */
  book?: Address | readonly Address[]
  /** Nothing of the suite happened before. */
  firstBlock?: bigint
  /** Names the chain, and is the default for `book` and `firstBlock`. */
  manifest?: Manifest | undefined
  /** Names the blocks to read, and may hold the packs. A file that leaves something out fails the check. */
  proof?: ProofFile | undefined
  /** Ignores the proof files that the stores publish. */
  scan?: boolean | undefined
}

/** All contracts of a deployment that pay on evidence. */
export const trustedBooks = ({ policyBook, covers, contracts }: Manifest): Address[] =>
  [policyBook, covers?.book, contracts?.['CoverPools']].filter(address => address !== undefined)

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

/**
 * Re-derives what a transaction settled, from the chain and stores of packs alone. A step that fails does not stop the others.
 * Without a proof file it tries those that the stores publish, and then scans the chain's events.
 * @throws NexusError exit 2 for what is no settlement, exit 75 when chain or store cannot be reached
 */
export async function reconstruct(options: ReconstructOptions): Promise<Reconstruction> {
  const payout = await openPayout(options)
  const { chain, transaction, packs } = payout
  const check = (reader: ChainReader) => checkSteps({ ...payout, chain: reader })
  if (options.proof) return check(hintedChain(chain, transaction, options.proof))
  const published = options.scan ? [] : (packs.proofs?.(transaction.hash) ?? [])
  return (await checkWithPublished(payout, published, check)) ?? check(chain)
}

/**
 * Checks a payout as `reconstruct` does, and collects its proof file on the way. A payout that does not hold gets one too, which
 * shows others the same fault.
 * @returns no proof if a step could not be made
 */
export async function prove(options: ReconstructOptions): Promise<{ result: Reconstruction; proof?: ProofFile }> {
  const payout = await openPayout(options)
  const { chain, transaction } = payout
  async function check(reader: ReturnType<typeof hintedChain>) {
    const used = new Map<string, Uint8Array>()
    const packs: PackSource = {
      async zip(aepId, anchoredReceipts) {
        const zip = await payout.packs.zip(aepId, anchoredReceipts)
        if (zip) used.set(aepId, zip)
        return zip
      },
    }
    const result = await checkSteps({ ...payout, chain: reader, packs })
    return { steps: result.steps, result, reader, packs: used }
  }
  const published = options.proof || options.scan ? [] : (payout.packs.proofs?.(transaction.hash) ?? [])
  // With no hints, every block is newer than the hints and is scanned where needed.
  const { result, reader, packs } =
    (await checkWithPublished(payout, published, check)) ??
    (await check(hintedChain(chain, transaction, options.proof ?? { blocks: [], toBlock: -1 })))
  if (result.steps.some(({ expected }) => expected === null)) return { result }
  const { blocks, toBlock } = await reader.usedHints()
  return { result, proof: { chainId: chain.chainId, payoutTx: transaction.hash, blocks, toBlock, packs } }
}

interface Payout extends FactsDeps {
  transaction: SettlementTransaction
}

async function openPayout(options: ReconstructOptions): Promise<Payout> {
  const { tx, rpcUrl, packs, manifest, proof } = options
  const { book = manifest && trustedBooks(manifest), firstBlock = BigInt(manifest?.deployedAtBlock ?? 0) } = options
  if (!/^0x[0-9a-fA-F]{64}$/.test(tx)) throw inputError('bad-transaction', `"${tx}" is no transaction hash`, { tx })
  const payoutTx = tx.toLowerCase() as Hex
  const chain = await openChain(rpcUrl, firstBlock, manifest)
  if (manifest && manifest.chainId !== chain.chainId)
    throw inputError(
      'wrong-chain',
      `the endpoint serves chain ${chain.chainId}, but the manifest is for chain ${manifest.chainId}: check --rpc and --manifest`,
    )
  if (proof) requireProofOf(proof, chain, payoutTx)
  return {
    chain,
    transaction: await settlementsOf(chain, payoutTx),
    packs: proof ? firstOf([{ zip: async aepId => proof.packs.get(aepId) ?? null }, packs]) : packs,
    ...(book ? { book } : {}),
  }
}

async function checkSteps({ transaction, ...deps }: Payout): Promise<Reconstruction> {
  const { chain, packs, book } = deps
  const { chainId } = chain
  const results: StepResult[] = []
  const add = async (policyId: string, named: readonly NamedStep[]) => {
    for (const { compare, ...step } of named) results.push({ chainId, policyId, ...step, ...(await resultOf(compare)) })
  }
  for (const settlement of transaction.settlements) {
    const named = isOfCover(settlement)
      ? await coverStepsOf(coverFactsOf(deps, settlement), transaction)
      : policyStepsOf(factsOf(deps, settlement), transaction)
    await add(settlement.policyId.toString(), named)
  }
  for (const settlement of transaction.ofPools) {
    const facts = poolChainFactsOf(chain, settlement, book, evidence => withPack(evidence, packs))
    const shared = Object.entries(evidenceSteps) as unknown as SharedSteps<EvidenceFacts>
    await add(toHex(settlement.coverId, { size: 32 }), await poolStepsWith(shared, facts, transaction))
  }
  return {
    payoutTx: transaction.hash,
    chainId,
    ok: results.every(({ ok }) => ok),
    steps: results,
    ...(chain.hinted ? { byProof: true } : {}),
  }
}

const policyStepsOf = (facts: Facts, transaction: SettlementTransaction): NamedStep[] =>
  (Object.entries(steps) as [StepName, Step][]).map(([step, compare]) => ({
    step,
    compare: () => compare(facts, transaction),
  }))
