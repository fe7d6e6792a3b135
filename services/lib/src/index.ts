/** The SDK in Node: the actions of actions.ts, and the functions that read files. */

import './require-node.ts'
import '@nexus/runtime/process/no-maglev'
import { type Manifest, readManifest as readManifestFile } from '@nexus/chain/manifest'
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { quotePayout } from '@nexus/cover/terms/payout'
import { readTerms } from '@nexus/cover/terms/written'
import { readPackFile } from '@nexus/evidence/aep/folder'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import type { OpenFork } from '@nexus/governance/fork'
import { inputError } from '@nexus/kit/errors'
import { readProofFile } from '@nexus/payout/reconstruct/proof/file'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import { openFork as openLocalFork } from '@nexus/runtime/localchain/fork'
import type { Client } from 'viem'
import {
  type CheckPayoutParameters,
  type CheckPayoutReturnType,
  checkPayout as checkWithClient,
} from './actions/check-payout.ts'
import { requireParameters } from './usage.ts'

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

export interface CheckPayoutOptions {
  /** JSON-RPC address of the chain. */
  rpc: string
  /** Folders or URLs with evidence packs, such as the `publicStores` of a manifest. */
  packs?: string | readonly string[]
  /** The path or URL of the payout's proof file. Without it, one from `packs`, or else a scan of events. */
  proof?: string
  /** The contracts that are trusted to pay. Without them, any. */
  books?: readonly `0x${string}`[]
  /** Where a scan begins: `deployedAtBlock` of a manifest. */
  fromBlock?: number
}

/**
 * Recomputes a payout from the chain and its evidence packs, compares each step with what was paid, and describes it.
 * @throws NexusError with a `CheckPayoutErrorCode`
 * @example
 * const { ok, covers } = await checkPayout(client, { manifest, coverId, holder: account.address })
 */
export function checkPayout(client: Client, parameters: CheckPayoutParameters): Promise<CheckPayoutReturnType>
/**
 * Checks a payout without a viem client or a manifest.
 * @param tx hash of the transaction that paid
 * @example
 * const { ok, steps } = await checkPayout(hash, { rpc: 'http://127.0.0.1:8545', packs: 'packs' })
 */
export function checkPayout(tx: string, options: CheckPayoutOptions): Promise<PayoutCheck>
export function checkPayout(first: Client | string, second: CheckPayoutParameters | CheckPayoutOptions) {
  // The overloads pair the arguments.
  return typeof first === 'object'
    ? checkWithClient(first, second as CheckPayoutParameters)
    : checkWithUrl(first, second as CheckPayoutOptions)
}

async function checkWithUrl(tx: string, options: CheckPayoutOptions): Promise<PayoutCheck> {
  requireParameters(options, '{ rpc, packs }')
  if ('manifest' in options && !options.rpc)
    throw inputError('usage', 'expected a viem client, but got a string: pass createClient({ transport: http(url) })')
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

/**
 * Checks an evidence pack in a file (.zip): its seal and signatures, and its index, which its own code computes again.
 * @example
 * const { ok, checks } = await checkPack('pack.zip')
 */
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

/**
 * Computes what terms pay at a value of the index.
 * @param terms the parsed JSON of a terms document
 * @example
 * const { paid } = payoutAt(JSON.parse(readFileSync('terms.json', 'utf8')), '6.4')
 */
export function payoutAt(terms: unknown, value: string): Payout {
  if (typeof value !== 'string')
    throw inputError('usage', `expected the value as decimal text, such as '350.5', but got ${String(value)}`)
  const { paidAssets, payoutWad } = quotePayout(readTerms(terms, feedCatalogue()), value)
  return { paid: paidAssets, partWad: payoutWad }
}

/**
 * Reads the `manifest.json` that `nexus deploy` or `nexus up` wrote.
 * @throws NexusError `manifest-unreadable`, `manifest-invalid`
 * @example
 * const manifest = readManifest('.nexus/last-run/manifest.json')
 */
export const readManifest = (file: string): Manifest => readManifestFile(file)

export { type CutGridErrorCode, type CutGridParameters, type CutGridReturnType, cutGrid } from './actions/cut-grid.ts'

/**
 * Starts a fork of a chain in this process, for `simulateDecision` and `simulateRailProposal`. It needs Node, and loads Hardhat at its
 * first use.
 * @example
 * const { changes } = await simulateDecision(client, { manifest, decisionId, openFork })
 */
export const openFork: OpenFork = source => openLocalFork(source)

export * from './actions/deploy-gate.ts'
export * from './actions/open-rail.ts'
export * from './actions.ts'
export * from './formats.ts'
