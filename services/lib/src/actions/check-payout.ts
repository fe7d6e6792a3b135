import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { parseProof } from '@nexus/kit/proof-file'
import { checkTransaction, trustedBooks } from '@nexus/payout/reconstruct/check'
import type { PayoutDescription } from '@nexus/payout/reconstruct/describe'
import { openEvidence } from '@nexus/payout/reconstruct/evidence-checker'
import { findPayout } from '@nexus/payout/reconstruct/find-payout'
import { requireProofOf } from '@nexus/payout/reconstruct/proof/chain'
import type { ChainReader } from '@nexus/payout/reconstruct/reader'
import { settlementsOf } from '@nexus/payout/reconstruct/settlement'
import type { PackSource } from '@nexus/payout/reconstruct/store'
import { stepVerdict, type Verdict } from '@nexus/payout/reconstruct/verdict'
import { type Address, type Client, type Hex, isHash, pad } from 'viem'
import { parseRecipient } from '../account.ts'
import { connectReader } from '../chain-reader.ts'
import type { NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { findOwnManifest } from '../generation.ts'
import { requireBoolean, requireClientAndManifest } from '../usage.ts'

export type CheckPayoutParameters = NetworkParameters & {
  /** Stores of evidence packs: URLs, and in Node also folders. By default, the manifest's `publicStores`. */
  packs?: string | readonly (string | PackSource)[] | undefined
  /** The bytes of the payout's proof file. By default, the file that a store publishes. */
  proof?: Uint8Array | undefined
  /** `true` ignores published proof files and indexes, and scans all events. `false` never scans. By default it scans if no proof file helps. */
  scan?: boolean | undefined
  /** Also returns an Excel workbook that computes the payout from the packs' data. */
  workbook?: boolean | undefined
} & (
    | {
        /** A transaction that settled a cover, or in which a holder collected. */
        hash: Hex
        coverId?: undefined
        holder?: undefined
      }
    | {
        hash?: undefined
        /** Checks the last settlement of this cover. */
        coverId: Hex
        /** Checks the last payment to this holder instead. */
        holder?: Address | undefined
      }
  )

export interface PayoutStep {
  coverId: string
  step:
    | 'terms'
    | 'history'
    | 'feed'
    | 'root'
    | 'inputs'
    | 'index'
    | 'signatures'
    | 'committee'
    | 'formula'
    | 'amount'
    | 'transfer'
  verdict: Verdict
  /** True only for the verdict `holds`. */
  ok: boolean
  /** The values on chain; null if the step could not be made. */
  expected: Record<string, unknown> | null
  /** The values computed from public data. */
  actual: Record<string, unknown> | null
  /** How the value came about, or what is wrong. It can quote a pack, which strangers wrote: show it as text. */
  note: string
}

export interface CheckPayoutReturnType extends PayoutDescription {
  /** True only if every step holds. */
  ok: boolean
  steps: readonly PayoutStep[]
  /** The bytes of an Excel file (.xlsx), if it was asked for. */
  workbook?: Uint8Array
}

export type CheckPayoutErrorCode =
  | ChainErrorCode
  | 'bad-transaction'
  | 'bad-cover'
  | 'no-such-transaction'
  | 'no-settlement'
  | 'bad-address'
  | 'no-such-cover'
  | 'not-settled'
  | 'not-holder'
  | 'no-payout'
  | 'not-collected'
  | 'no-cover-pools'
  | 'bad-proof'
  | 'wrong-proof'
  | 'no-proof'
  | 'no-such-store'
  | 'store-unreachable'
  | 'no-evidence'
  | 'no-pack'
  | 'bad-pack'
  | 'unknown-code'

/**
 * Recomputes a payout from the chain and its evidence packs, compares each step with what was paid, and describes it.
 * Only the manifest's contracts are trusted to pay. A wrong payout does not throw: its verdict is `differs`.
 * @throws NexusError with a `CheckPayoutErrorCode`
 * @example
 * const { ok, covers, steps } = await checkPayout(client, { manifest, coverId, holder: account.address })
 * console.log(covers[0]?.paidAssets, covers[0]?.readings[0]?.explanation)
 * if (!ok) console.log(steps.filter(step => !step.ok))
 */
export async function checkPayout(client: Client, parameters: CheckPayoutParameters): Promise<CheckPayoutReturnType> {
  requireClientAndManifest(client, parameters?.manifest)
  requireBoolean('scan', parameters.scan)
  requireBoolean('workbook', parameters.workbook)
  const { manifest, scan } = parameters
  const packs = [parameters.packs ?? manifest.publicStores ?? []].flat()
  const proof = parameters.proof && parseProof(parameters.proof, 'the proof file')
  const evidence = openEvidence(proof ? [{ zip: async aepId => proof.packs.get(aepId) ?? null }, ...packs] : packs)
  const chain = await connectReader(client, manifest)
  const hash = await findHash(chain, parameters)
  if (proof) requireProofOf(proof, chain, hash)
  const transaction = await settlementsOf(chain, hash, proof ? [proof] : evidence.proofs(hash))
  const deps = { chain, evidence, transaction, book: trustedBooks(manifest) }
  const source = proof ?? (scan === undefined ? 'published-or-scan' : scan ? 'scan' : 'published')
  const { result, describe, workbook } = await checkTransaction(deps, source)
  const steps = result.steps.map(({ policyId, chainId: _, ...step }) => ({
    coverId: policyId,
    ...step,
    verdict: stepVerdict(step),
  }))
  return {
    ...(await describe(manifest)),
    ok: result.ok,
    steps,
    ...(parameters.workbook && { workbook: await workbook(manifest) }),
  }
}

async function findHash(
  chain: ChainReader,
  { manifest, hash, coverId, holder, scan }: CheckPayoutParameters,
): Promise<Hex> {
  if (coverId === undefined) {
    if (isHash(`${hash}`)) return hash.toLowerCase() as Hex // still hex
    throw inputError('bad-transaction', `invalid transaction hash "${hash}": expected 0x and 64 hex digits`, { hash })
  }
  if (!/^0x[0-9a-f]{1,64}$/i.test(coverId))
    throw inputError('bad-cover', `invalid cover ID "${coverId}": expected 0x and 64 hex digits`, { coverId })
  const account = holder === undefined ? undefined : parseRecipient(holder, 'holder')
  const own = await findOwnManifest({ client: chain.client, manifest }, { coverId: pad(coverId) })
  const wanted = { address: coverPoolsOf(own).address, coverId: BigInt(coverId), holder: account }
  const groups = own.contracts?.['SharedLimits']
  if (groups && account) {
    const { findSeatPayout } = await import('@nexus/payout/reconstruct/group/open')
    const paid = await findSeatPayout(chain, { address: groups, coverId: wanted.coverId, holder: account })
    if (paid) return paid
  }
  const client = scan ? undefined : await chain.indexed?.()
  // Only a scan may say that there is no payout.
  const indexed = client && (await findPayout({ ...chain, client }, wanted).catch(() => undefined))
  return indexed ?? findPayout(chain, wanted)
}
