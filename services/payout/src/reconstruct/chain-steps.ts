import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { termsHash } from '@nexus/cover/terms/terms'
import { feedIdOf } from '@nexus/kit/feed'
import { formulaId, paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import { readEvents } from '@nexus/runtime/events/read'
import { transferOf } from '../legacy/reconstruct/transfer.ts'
import type { ChainFacts, PolicyChainFacts } from './chain-facts.ts'
import { inForceAt, isByzantineQuorum, signersOf } from './committee.ts'
import { objectionsTo } from './evidence.ts'
import { inChunks, isBefore } from './reader.ts'
import { explainPayout } from './sentence.ts'
import type { SettlementTransaction } from './settlement.ts'
import type { Comparison } from './step.ts'

// The steps that need no evidence pack, only a chain: a browser takes them too.

type ChainStep = (facts: ChainFacts) => Promise<Comparison>
type PolicyChainStep = (facts: PolicyChainFacts, transaction: SettlementTransaction) => Promise<Comparison>

/** The policy was bound on terms whose text is on chain, and its id names the pool. */
export const terms: PolicyChainStep = async facts => {
  const { termsHash: bound, pool } = await facts.bound()
  return {
    expected: { termsHash: bound, pool },
    actual: { termsHash: termsHash(await facts.terms()), pool: facts.settlement.pool },
  }
}

/** The terms' feed is specified on chain, is the one that was anchored, and prints what the formula reads. */
export const feed: ChainStep = async facts => {
  const [{ feedId }, { spec }, { xDecimals }, anchor] = [
    await facts.terms(),
    await facts.feed(),
    await facts.formula(),
    await facts.anchor(),
  ]
  return {
    expected: { feedId, anchored: feedId, decimals: xDecimals },
    actual: { feedId: feedIdOf(spec), anchored: anchor.feedId, decimals: spec.decimals },
  }
}

/** The configuration that signed was in force when it did, and its quorum is one that faulty operators cannot split. */
export const committee: ChainStep = async facts => {
  const [anchor, configurations] = [await facts.anchor(), await facts.configurations()]
  const inForce = inForceAt(configurations, anchor.anchoredAt)
  const signed = configurations.find(({ configVersion }) => configVersion === anchor.configVersion)
  return {
    expected: { configVersion: inForce?.configVersion ?? null, signers: inForce?.quorum ?? null, sound: true },
    actual: {
      configVersion: anchor.configVersion,
      signers: signed ? signersOf(signed, anchor.signers).length : 0,
      sound: inForce !== null && isByzantineQuorum(inForce.operators.length, inForce.quorum),
    },
  }
}

/** The formula of the terms gives, at the anchored value, the fraction that was settled. */
export const formula: PolicyChainStep = async facts => {
  const { settlement } = facts
  const [f, { value }, { coverAssets }] = [await facts.formula(), await facts.anchor(), await facts.terms()]
  const reading = payoutAt(f, value)
  return {
    expected: { formulaId: settlement.formulaId, value: `${settlement.value}`, payoutWad: `${settlement.payoutWad}` },
    actual: { formulaId: formulaId(f), value: `${value}`, payoutWad: `${reading.payoutWad}` },
    note: explainPayout(f, value, coverAssets),
  }
}

/** The amount due on evidence that qualifies, less what this policy was paid before. */
export const amount: PolicyChainStep = async facts => {
  const { chain, settlement } = facts
  const [{ coverAssets }, f, { value }] = [await facts.terms(), await facts.formula(), await facts.anchor()]
  const due = paidAssetsOf(coverAssets, payoutAt(f, value).payoutWad, f.rounding)
  const settled = await chain.ask('Settled', () =>
    inChunks(chain.firstBlock, settlement.blockNumber, range =>
      readEvents(chain.client, {
        ...{ address: settlement.book, abi: policyBookAbi, eventName: 'Settled', strict: true },
        ...{ args: { policyId: settlement.policyId } },
        ...range,
      }),
    ),
  )
  const paid = settled.filter(log => isBefore(log, settlement)).reduce((sum, { args }) => sum + args.paidAssets, 0n)
  const objections = await objectionsTo(facts)
  const payable = objections.length === 0 && due > paid ? due - paid : 0n
  return {
    expected: { paidAssets: `${settlement.paidAssets}`, objections: [] },
    actual: { paidAssets: `${payable}`, objections },
    note: `${due} due of a cover of ${coverAssets}, ${paid} paid before`,
  }
}

export const transfer: PolicyChainStep = async (facts, transaction) =>
  transferOf(facts.chain, facts.settlement, (await facts.terms()).asset, transaction)
