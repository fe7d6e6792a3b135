import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverOutlook, partOutlook } from '@nexus/cover/legacy/cover/outlook'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverMostAssets } from '@nexus/cover/terms/covers/terms'
import { termsHash } from '@nexus/cover/terms/terms'
import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { ChainFacts } from '../../reconstruct/chain-facts.ts'
import type { NamedStep, SharedSteps } from '../../reconstruct/named-step.ts'
import { isBefore } from '../../reconstruct/reader.ts'
import { explainPayout } from '../../reconstruct/sentence.ts'
import type { CountedPack, SettlementTransaction } from '../../reconstruct/settlement.ts'
import { type Comparison, failureOf } from '../../reconstruct/step.ts'
import type { CoverChainFacts } from './cover-chain-facts.ts'
import { transferOf } from './transfer.ts'

type CoverFactsWith<F extends ChainFacts> = Omit<CoverChainFacts, 'evidence'> & {
  evidence(n: number, aepId: Hex): F
}

/**
 * Terms first; then for each part which pack counts, and that pack in the steps that every book has; then what all parts pay
 * together.
 */
export async function coverStepsWith<F extends ChainFacts>(
  shared: SharedSteps<F>,
  facts: CoverFactsWith<F>,
  transaction: SettlementTransaction,
): Promise<NamedStep[]> {
  const { counted } = facts.settlement
  // without terms there is nothing to compare but the packs that the book names
  const inTerms = await facts.terms().then(
    ({ parts }) => parts,
    error => {
      if (failureOf(error) === null) throw error
      return []
    },
  )
  const parts = [...new Set([...inTerms.keys(), ...counted.map(({ part }) => part)])]
  return [
    { step: 'terms', compare: () => terms(facts) },
    ...parts.flatMap(part => [
      { step: 'history' as const, part, compare: () => history(facts, part) },
      ...counted.filter(pack => pack.part === part).flatMap(pack => stepsOfPack(shared, facts, pack)),
    ]),
    { step: 'amount', compare: () => amount(facts) },
    { step: 'transfer', compare: () => transfer(facts, transaction) },
  ]
}

function stepsOfPack<F extends ChainFacts>(
  shared: SharedSteps<F>,
  facts: CoverFactsWith<F>,
  pack: CountedPack,
): NamedStep[] {
  const { part, aepId } = pack
  const evidence = facts.evidence(part, aepId)
  return [
    ...shared.map(([step, compare]) => ({ step, part, compare: () => compare(evidence) })),
    { step: 'formula', part, compare: () => formula(facts, pack) },
  ]
}

/** The cover was bound on terms whose text is on chain, and so are the texts of its parts. */
async function terms(facts: CoverChainFacts): Promise<Comparison> {
  const [bound, text] = [await facts.bound(), await facts.terms()]
  const parts = await Promise.all(text.parts.map((_, n) => facts.part(n)))
  return {
    expected: { coverHash: bound, parts: text.parts },
    actual: { coverHash: coverHash(text), parts: parts.map(part => termsHash(part.terms)) },
  }
}

/** No pack of the window is missing, and the one that counted is the one that counts. */
async function history(facts: CoverChainFacts, part: number): Promise<Comparison> {
  const { kept, listed, reading, why } = await facts.history(part)
  const counted = facts.settlement.counted.filter(pack => pack.part === part).map(({ aepId }) => aepId)
  return {
    expected: { history: kept, counted },
    actual: { history: listed, counted: reading.verdict === 'counts' ? [reading.pack.aepId] : [] },
    note: why,
  }
}

/** The formula of the part gives, at the anchored value, what the part was said to pay. */
async function formula(facts: CoverChainFacts, { part, aepId, ...counted }: CountedPack): Promise<Comparison> {
  const [{ terms: asked, formula: f }, { value }] = [await facts.part(part), await facts.evidence(part, aepId).anchor()]
  const dueAssets = paidAssetsOf(asked.coverAssets, payoutAt(f, value).payoutWad, f.rounding)
  return {
    expected: { value: `${counted.value}`, dueAssets: `${counted.dueAssets}` },
    actual: { value: `${value}`, dueAssets: `${dueAssets}` },
    note: explainPayout(f, value, asked.coverAssets),
  }
}

/** The amount due on the evidence that counts, less what this cover was paid before; and whether anything can still come. */
async function amount(facts: CoverChainFacts): Promise<Comparison> {
  const { chain, settlement } = facts
  const limits = await facts.terms()
  const parts = await Promise.all(limits.parts.map((_, n) => facts.part(n)))
  const readings = (await Promise.all(parts.map((_, n) => facts.history(n)))).map(({ reading }) => reading)
  const { dueAssets, mostAssets } = coverOutlook(limits, parts, readings)
  const settled = await facts.logs('CoverSettled', range =>
    readEvents(chain.client, {
      ...{ address: settlement.book, abi: coverBookAbi, eventName: 'CoverSettled', strict: true },
      ...{ args: { policyId: settlement.policyId } },
      ...range,
    }),
  )
  const paid = settled.filter(log => isBefore(log, settlement)).reduce((sum, { args }) => sum + args.paidAssets, 0n)
  const isOver = dueAssets === mostAssets
  const unpaid = readings.some(({ verdict }) => verdict === 'counts') ? 'zero' : 'lapsed'
  const derived = {
    paidAssets: dueAssets > paid ? dueAssets - paid : 0n,
    status: isOver ? (dueAssets === 0n ? unpaid : 'paid') : 'active',
    releasedAssets: isOver ? coverMostAssets(limits, parts) - dueAssets : 0n,
  }
  const { closed = { status: 'active', releasedAssets: 0n } } = settlement
  const ofParts = parts.map((part, n) => partOutlook(part, readings[n] ?? { verdict: 'waiting' }).dueAssets)
  return {
    expected: inText({ paidAssets: settlement.paidAssets, ...closed }),
    actual: inText(derived),
    note: `${dueAssets} due: ${explainLimits(limits, ofParts)}; ${paid} paid before`,
  }
}

const inText = ({
  paidAssets,
  status,
  releasedAssets,
}: {
  paidAssets: bigint
  status: string
  releasedAssets: bigint
}) => ({
  paidAssets: `${paidAssets}`,
  status,
  releasedAssets: `${releasedAssets}`,
})

function explainLimits(terms: CoverTerms, ofParts: readonly bigint[]): string {
  const { combination, reinstatementBps } = terms
  const atMost = (assets: bigint, of: string) => (assets < NO_LIMIT ? [`at most ${assets} ${of}`] : [])
  const charge = reinstatementBps / 100
  return [
    ofParts.length === 1 ? `its part pays ${ofParts[0]}` : `the ${combination} of ${ofParts.join(', ')}`,
    ...atMost(terms.occurrenceAssets, 'for one event'),
    ...atMost(terms.annualAssets, 'in a year'),
    ...atMost(terms.limitAssets, 'in all'),
    ...(reinstatementBps > 0 ? [`${charge} % kept back of what restores the limit for one event`] : []),
  ].join(', ')
}

/** As for policies. All parts are paid in one token. */
async function transfer(facts: CoverChainFacts, transaction: SettlementTransaction): Promise<Comparison> {
  const { terms: first } = await facts.part(0)
  return transferOf(facts.chain, facts.settlement, first.asset, transaction)
}
