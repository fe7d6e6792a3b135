/** Checks each step of a payout. It runs in Node and in browsers; only the `EvidenceChecker` differs. */
import { listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { ProofFile } from '@nexus/kit/proof-file'
import { type Address, toHex } from 'viem'
import { openLegacySettlement } from '../legacy/reconstruct/settlement.ts'
import { describePayout, type PayoutDescription, type SettledCover } from './describe.ts'
import { describeSettlement, explainRefund, listPayments, readTotals } from './describe-settlement.ts'
import { poolChainFactsOf } from './pool-chain-facts.ts'
import { openOutcomes, poolStepsWith } from './pool-chain-steps.ts'
import type { PoolSettlement } from './pool-settlement.ts'
import { hintedChain } from './proof/chain.ts'
import { checkWithIndexes, checkWithPublished } from './proof/published.ts'
import type { ChainReader } from './reader.ts'
import { resultOf } from './result.ts'
import type { CheckDeps, Reconstruction, StepResult } from './types.ts'

/** All contracts of a deployment that pay on evidence. */
export const trustedBooks = (manifest: Manifest): Address[] =>
  listGenerations(manifest)
    .flatMap(({ policyBook, covers, contracts }) => [
      policyBook,
      covers?.book,
      contracts?.['CoverPools'],
      contracts?.['SharedLimits'],
    ])
    .filter(address => address !== undefined)

export interface CheckedPayout {
  result: Reconstruction
  /** @param manifest names the tokens of the deployment */
  describe(manifest?: Manifest): Promise<PayoutDescription>
  /** An Excel file that computes the payout from the packs' data. @throws NexusError `no-evidence`, `no-pack`, `bad-pack`, `unknown-code` */
  workbook(manifest?: Manifest): Promise<Uint8Array>
}

/** Where the events of a payout are looked for: in the blocks that a proof file names, or in all blocks. */
export type EventSource = ProofFile | 'published' | 'published-or-scan' | 'scan'

/** @throws NexusError `no-proof` if `source` is `published` and no store has a usable proof file */
export async function checkTransaction(deps: CheckDeps, source: EventSource): Promise<CheckedPayout> {
  const { chain, transaction, evidence } = deps
  async function check(reader: ChainReader) {
    const checked = await checkSettlements({ ...deps, chain: reader })
    return { ...checked, steps: checked.result.steps }
  }
  if (source === 'scan') return check(chain)
  if (typeof source !== 'string') return check(hintedChain(chain, transaction, source))
  const checked = await checkWithPublished(deps, evidence.proofs(transaction.hash), check)
  if (checked) return checked
  if (source === 'published-or-scan') {
    const indexed = await checkWithIndexes(deps, check)
    if (!indexed) return check(chain)
    const { byProof: _, ...result } = indexed.result
    return { ...indexed, result }
  }
  throw inputError('no-proof', `no store has a usable proof file for ${transaction.hash}: give one, or allow a scan`)
}

/** A step that fails does not stop the others. */
export async function checkSettlements(deps: CheckDeps): Promise<CheckedPayout> {
  const { chain, transaction } = deps
  const { chainId } = chain
  const groups = transaction.ofGroups.length > 0 ? await (await import('./group/open.ts')).openGroups(deps) : undefined
  const ofPools = transaction.ofPools.filter(settlement => !groups?.included.includes(settlement))
  const covers = [
    ...transaction.settlements.map(settlement => openLegacySettlement(deps, settlement)),
    ...ofPools.map(settlement => openPoolSettlement(deps, settlement)),
    ...(groups?.covers ?? []),
  ]
  // Without a step, every step would hold.
  if (covers.length === 0) throw inputError('no-settlement', `${transaction.hash} settles no policy or cover`)
  const steps: StepResult[] = []
  for (const cover of covers)
    for (const { compare, ...step } of await cover.steps())
      steps.push({ chainId, policyId: cover.coverId, ...step, ...(await resultOf(compare)) })
  const hasSettled = ({ contracts }: Manifest) =>
    transaction.ofPools.some(({ book }) => book.toLowerCase() === contracts?.['CoverPools']?.toLowerCase())
  const generationIn = (manifest?: Manifest) => manifest && (listGenerations(manifest).find(hasSettled) ?? manifest)
  return {
    result: {
      payoutTx: transaction.hash,
      chainId,
      ok: steps.every(({ ok }) => ok),
      steps,
      ...(chain.hinted ? { byProof: true } : {}),
    },
    describe: manifest => describePayout({ chain, manifest, transaction, covers, steps, evidence: deps.evidence }),
    workbook: async manifest => (await import('./workbook.ts')).writeWorkbook(deps, covers, generationIn(manifest)),
  }
}

function openPoolSettlement(
  { chain, transaction, evidence, book }: CheckDeps,
  settlement: PoolSettlement,
): SettledCover {
  const facts = poolChainFactsOf(chain, settlement, book, evidence.addPack)
  const outcomes = openOutcomes(facts)
  return {
    coverId: toHex(settlement.coverId, { size: 32 }),
    contract: settlement.book,
    ...listPayments(settlement),
    settlement: () => describeSettlement(facts),
    totals: () => readTotals(facts),
    refund: () => explainRefund(facts),
    unmeasured: async () => (await (await outcomes())?.unmeasured()) ?? [],
    steps: () => poolStepsWith(evidence.steps, facts, transaction, outcomes),
    asset: async () => (await facts.pool()).terms.asset,
    async evidence() {
      const packs = await (await outcomes())?.packs()
      if (packs) return packs.map(({ facts: pack, part }) => ({ ...pack, part }))
      const decisions = await facts.decisions()
      return Promise.all(decisions.flatMap(one => (one.reading ? facts.evidence(one, one.reading.aepId) : [])))
    },
  }
}
