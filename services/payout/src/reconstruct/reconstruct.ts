import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { ProofFile } from '@nexus/kit/proof-file'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { IndexOptions } from '@nexus/runtime/rpc/command-endpoint'
import type { Address, Hex } from 'viem'
import { openChain } from './chain.ts'
import { type CheckedPayout, checkSettlements, checkTransaction, trustedBooks } from './check.ts'
import { openEvidence } from './evidence-checker.ts'
import type { FactsDeps } from './facts.ts'
import { hintedChain, requireProofOf } from './proof/chain.ts'
import { checkWithIndexes, checkWithPublished, NO_HINTS } from './proof/published.ts'
import { type SettlementTransaction, settlementsOf } from './settlement.ts'
import { firstOf, type PackSource } from './store.ts'
import type { Reconstruction } from './types.ts'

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
  /** Ignores the proof files and event indexes that the stores publish. */
  scan?: boolean | undefined
  /** By default, the indexes of the manifest's stores. */
  indexes?: IndexOptions | undefined
}

/**
 * Re-derives what a transaction settled, from the chain and stores of packs alone. A step that fails does not stop the others.
 * Without a proof file it tries those that the stores publish, and then scans the chain's events.
 * @throws NexusError exit 2 for what is no settlement, exit 75 when chain or store cannot be reached
 */
export async function reconstruct(options: ReconstructOptions): Promise<Reconstruction> {
  return (await checkByUrl(options)).result
}

/** Does what `reconstruct` does, and can describe the payout too. */
export async function checkByUrl(options: ReconstructOptions): Promise<CheckedPayout> {
  const { packs, ...payout } = await openPayout(options)
  const source = options.proof ?? (options.scan ? 'scan' : 'published-or-scan')
  return checkTransaction({ ...payout, evidence: openEvidence([packs]) }, source)
}

/**
 * Checks a payout as `reconstruct` does, and collects its proof file on the way. A payout that does not hold gets one too, which
 * shows others the same fault.
 * @returns no proof if a step could not be made
 */
export async function prove(options: ReconstructOptions): Promise<CheckedPayout & { proof?: ProofFile }> {
  return provePayout(await openPayout(options), options)
}

/** Does what `prove` does, on a chain that the caller has opened. */
export async function provePayout(
  payout: Payout,
  options: Pick<ReconstructOptions, 'proof' | 'scan'> = {},
): Promise<CheckedPayout & { proof?: ProofFile }> {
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
    const checked = await checkSettlements({ ...payout, chain: reader, evidence: openEvidence([packs]) })
    return { steps: checked.result.steps, checked, reader, packs: used }
  }
  const published = options.proof || options.scan ? [] : (payout.packs.proofs?.(transaction.hash) ?? [])
  const { checked, reader, packs } =
    (await checkWithPublished(payout, published, check)) ??
    (options.proof ? undefined : await checkWithIndexes(payout, check)) ??
    (await check(hintedChain({ ...chain, indexed: undefined }, transaction, options.proof ?? NO_HINTS)))
  if (checked.result.steps.some(({ expected }) => expected === null)) return checked
  const { blocks, toBlock } = await reader.usedHints()
  return { ...checked, proof: { chainId: chain.chainId, payoutTx: transaction.hash, blocks, toBlock, packs } }
}

interface Payout extends FactsDeps {
  transaction: SettlementTransaction
}

async function openPayout(options: ReconstructOptions): Promise<Payout> {
  const { tx, rpcUrl, packs, manifest, proof, scan, indexes = { useIndexes: true } } = options
  const { book = manifest && trustedBooks(manifest), firstBlock = BigInt(manifest?.deployedAtBlock ?? 0) } = options
  if (!/^0x[0-9a-fA-F]{64}$/.test(tx)) throw inputError('bad-transaction', `"${tx}" is no transaction hash`, { tx })
  const payoutTx = tx.toLowerCase() as Hex
  const chain = await openChain(rpcUrl, firstBlock, manifest, scan ? {} : indexes)
  if (manifest && manifest.chainId !== chain.chainId)
    throw refusal(
      'wrong-chain',
      `the endpoint serves chain ${chain.chainId}, but the manifest is for chain ${manifest.chainId}`,
      {},
      [byInput('check', ['rpc', 'manifest'])],
    )
  if (proof) requireProofOf(proof, chain, payoutTx)
  return {
    chain,
    transaction: await settlementsOf(chain, payoutTx, proof ? [proof] : packs.proofs?.(payoutTx)),
    packs: proof ? firstOf([{ zip: async aepId => proof.packs.get(aepId) ?? null }, packs]) : packs,
    ...(book ? { book } : {}),
  }
}
