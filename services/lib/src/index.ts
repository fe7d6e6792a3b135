/** Functions that programs get by `import { … } from 'nexus'`. The types stand here in full, so that they need no other package. */
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { quotePayout } from '@nexus/cover/terms/payout'
import { readTerms } from '@nexus/cover/terms/written'
import { readPackFile } from '@nexus/evidence/aep/folder'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { readProofFile } from '@nexus/payout/reconstruct/proof/file'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'

export interface PayoutCheck {
  /** True if each step led to what is on chain. */
  ok: boolean
  steps: readonly {
    /** Such as `index` or `payout`. */
    step: string
    ok: boolean
    /** The values on chain, or null if the step could not be made. */
    expected: Record<string, unknown> | null
    /** The values computed from public data. */
    actual: Record<string, unknown> | null
    /** How the value came about, or what is wrong. */
    note: string
  }[]
}

/**
 * Computes a payout again from the chain and its evidence packs, and compares each step with what was paid.
 * @param tx hash of the transaction that paid
 * @param options.rpc JSON-RPC address of the chain
 * @param options.packs folders or URLs with evidence packs, such as the `publicStores` of a manifest
 * @param options.proof the path or URL of the payout's proof file; without it, one from `packs`, or else a scan of events
 * @param options.fromBlock where a scan begins: `deployedAtBlock` of a manifest
 * @param options.books the contracts that are trusted to pay; without them, any
 */
export async function checkPayout(
  tx: string,
  options: {
    rpc: string
    packs?: string | readonly string[]
    proof?: string
    books?: readonly `0x${string}`[]
    fromBlock?: number
  },
): Promise<PayoutCheck> {
  const { rpc, packs = [], proof, books, fromBlock = 0 } = options
  const { ok, steps } = await reconstruct({
    tx,
    rpcUrl: rpc,
    packs: firstOf([packs].flat().map(packSource)),
    proof: proof === undefined ? undefined : await readProofFile(proof),
    firstBlock: BigInt(fromBlock),
    ...(books && { book: books }),
  })
  return { ok, steps: steps.map(({ step, ok, expected, actual, note }) => ({ step, ok, expected, actual, note })) }
}

export interface PackCheck {
  ok: boolean
  /** The pack's ID, computed from its content; null if the file is no readable pack. */
  aepId: string | null
  checks: readonly { check: string; ok: boolean; expected: string; actual: string }[]
}

/** Checks an evidence pack in a file (.zip): its seal and signatures, and its index, which its own code computes again. */
export async function checkPack(file: string): Promise<PackCheck> {
  const { ok, aepId, checks } = await verifyAndRecompute(await readPackFile(file))
  return { ok, aepId, checks }
}

export interface Payout {
  /** Base units of the token. */
  paid: bigint
  /** Part of the cover, in units of 10^-18. */
  partWad: bigint
}

/** Computes what terms pay at a value of the index, such as '6.4'. @param terms the parsed JSON of a terms document */
export function payoutAt(terms: unknown, value: string): Payout {
  const { paidAssets, payoutWad } = quotePayout(readTerms(terms, feedCatalogue()), value)
  return { paid: paidAssets, partWad: payoutWad }
}

export * from './actions.ts'
