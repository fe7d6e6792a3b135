import { type Asset, assetAt } from '@nexus/actions/asset'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import type { Terms } from '@nexus/cover/terms/terms'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { type CoverChainFacts, coverChainFactsOf } from '@nexus/payout/legacy/reconstruct/cover-chain-facts'
import type { AnchorFact } from '@nexus/payout/reconstruct/book'
import { type ChainFacts, type PolicyChainFacts, policyChainFactsOf } from '@nexus/payout/reconstruct/chain-facts'
import { signersOf } from '@nexus/payout/reconstruct/committee'
import { isOfCover, type SettlementTransaction } from '@nexus/payout/reconstruct/settlement'
import { type Hex, isHash, parseEventLogs } from 'viem'
import type { Suite } from '../chain/open.ts'
import { findDistribution, isFiatList } from '../cover/is-list.ts'
import { loadPlaces } from '../index/places.ts'
import { findSettlements } from './settlements.ts'

/** A reading that a payout rests on. */
export interface Measured {
  facts: ChainFacts
  terms: Terms
  formula: Formula
  feed: FeedSpec
  anchor: AnchorFact
  /** How many operators signed, of how many. */
  signed: number
  operators: number
}

export interface Payout {
  policyId: bigint
  paidAssets: bigint
  asset: Asset
  /** Unix seconds. */
  sentAt: number
  /** The token refused the holder: the pool still owes it. */
  isOwed: boolean
  /** The holder is a list of households, each of which gets its part. */
  isShared: boolean
  isFiat?: boolean
  measured: readonly Measured[]
  /** The input of all steps of the check. */
  source: { transaction: SettlementTransaction } & (
    | { kind: 'policy'; facts: PolicyChainFacts }
    | { kind: 'cover'; facts: CoverChainFacts }
  )
}

/** @throws NexusError `not-a-payout-id`, `no-such-transaction`, `no-settlement`, `another-book` */
export async function readPayouts(suite: Suite, tx: string): Promise<Payout[]> {
  const { manifest, chain, client } = suite
  if (!isHash(tx)) throw inputError('not-a-payout-id', `${tx} is no transaction hash`)
  const transaction = await findSettlements(suite, tx.toLowerCase() as Hex)
  const trusted = [manifest.policyBook, manifest.covers?.book].filter(book => book !== undefined)
  const paid = parseEventLogs({ abi: riskPoolAbi, eventName: 'PayoutSettled', logs: [...transaction.logs] })

  return Promise.all(
    transaction.settlements.map(async payment => {
      const source: Payout['source'] = isOfCover(payment)
        ? { transaction, kind: 'cover', facts: coverChainFactsOf(chain, payment, trusted) }
        : { transaction, kind: 'policy', facts: policyChainFactsOf(chain, payment, trusted) }
      const evidence =
        source.kind === 'policy'
          ? [source.facts]
          : source.facts.settlement.counted.map(({ part, aepId }) => source.facts.evidence(part, aepId))
      const measured = await Promise.all(evidence.map(readMeasured))
      const terms = source.kind === 'policy' ? await source.facts.terms() : (await source.facts.part(0)).terms
      const { timestamp } = await client.getBlock({ blockNumber: payment.blockNumber })
      const distribution = payment.paidAssets > 0n ? await findDistribution(client, payment.paidTo) : null
      return {
        policyId: payment.policyId,
        paidAssets: payment.paidAssets,
        asset: await assetAt(suite, terms.asset),
        sentAt: Number(timestamp),
        isOwed: paid.some(({ args }) => args.policyId === payment.policyId && args.owed),
        isShared: distribution !== null,
        isFiat: isFiatList(suite.manifest, distribution),
        measured,
        source,
      }
    }),
  )
}

async function readMeasured(facts: ChainFacts): Promise<Measured> {
  const [terms, formula, { spec }, anchor, configurations] = await Promise.all([
    facts.terms(),
    facts.formula(),
    facts.feed(),
    facts.anchor(),
    facts.configurations(),
  ])
  await loadPlaces(spec)
  const committee = configurations.find(({ configVersion }) => configVersion === anchor.configVersion)
  return {
    ...{ facts, terms, formula, feed: spec, anchor },
    signed: committee ? signersOf(committee, anchor.signers).length : 0,
    operators: committee?.operators.length ?? 0,
  }
}
