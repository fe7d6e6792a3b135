import { auditPools } from '@nexus/cover/onchain/pools/audit'
import { productIdOf } from '@nexus/cover/onchain/pools/product'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { WAD } from '@nexus/kit/bigint'
import { payoutAt } from '@nexus/kit/formula'
import { erc20Abi, getAddress, parseEventLogs, toHex } from 'viem'
import { once } from './book.ts'
import type { ChainFacts } from './chain-facts.ts'
import { objectionsTo } from './evidence.ts'
import type { NamedStep, SharedSteps } from './named-step.ts'
import { type Outcomes, readOutcomes } from './outcome/steps.ts'
import type { Decision, PoolChainFacts } from './pool-chain-facts.ts'
import type { PoolEvent } from './pool-settlement.ts'
import { explainPayout } from './sentence.ts'
import type { SettlementTransaction } from './settlement.ts'
import { type Comparison, nullIfFailed } from './step.ts'

type Collected = Extract<PoolEvent, { eventName: 'Collected' }>

/**
 * Terms first; then which evidence counted so far, with each pack in the steps that every book has; then what the transaction gave
 * back to the pool, or paid.
 * @param outcomes lets a caller share what was read; null for the first version
 */
export async function poolStepsWith<F extends ChainFacts>(
  shared: SharedSteps<F>,
  facts: PoolChainFacts<F>,
  transaction: SettlementTransaction,
  outcomes = openOutcomes(facts),
): Promise<NamedStep[]> {
  // without terms nobody knows what was decided
  const found = await outcomes().catch(nullIfFailed)
  const steps: NamedStep[] = [
    { step: 'terms', compare: async () => (await outcomes())?.terms() ?? terms(facts) },
    ...(found ? await found.steps(shared) : await firstVersionSteps(shared, facts)),
  ]
  for (const event of facts.settlement.events) {
    if (event.eventName === 'PremiumRefunded' || event.eventName === 'CoverClosed' || event.eventName === 'Collected')
      steps.push({ step: 'amount', compare: () => compareAmount(facts, event) })
    if (event.eventName === 'Collected')
      steps.push({ step: 'transfer', compare: () => transfer(facts, event, transaction) })
  }
  return steps
}

/** Reads once what a cover of the second version rests on. Its result is null for the first version. */
export const openOutcomes = <F extends ChainFacts>(facts: PoolChainFacts<F>): (() => Promise<Outcomes<F> | null>) =>
  once(async () => ((await facts.version()) === 1 ? null : readOutcomes(facts)))

async function firstVersionSteps<F extends ChainFacts>(shared: SharedSteps<F>, facts: PoolChainFacts<F>) {
  const isFirst = (await facts.version().catch(nullIfFailed)) === 1
  const decisions = (isFirst && (await facts.decisions().catch(nullIfFailed))) || []
  const steps: NamedStep[] = []
  for (const decision of decisions) {
    steps.push({ step: 'history', compare: () => history(facts, decision) })
    const { reading } = decision
    if (!reading) continue
    const evidence = once(() => facts.evidence(decision, reading.aepId))
    for (const [step, compare] of shared) steps.push({ step, compare: async () => compare(await evidence()) })
    steps.push({ step: 'formula', compare: () => formula(facts, decision, reading) })
  }
  return steps
}

/** The pool's name is the hash of its terms, and the texts of all products that counted are on chain. */
async function terms(facts: PoolChainFacts): Promise<Comparison> {
  const [{ poolId }, decisions] = [await facts.pool(), await facts.decisions()]
  const products = [...new Set(decisions.map(({ productId }) => productId))]
  const texts = await Promise.all(products.map(facts.product))
  const { coverId } = facts.settlement
  return {
    expected: { poolId: toHex(coverId & ~0xffffn, { size: 32 }), products },
    actual: { poolId, products: texts.map(productIdOf) },
  }
}

/** No pack is missing, the one that counted is the one that counts, and no other can come. */
async function history(facts: PoolChainFacts, decision: Decision): Promise<Comparison> {
  const { reading, productId } = decision
  if ((await facts.product(productId)).paysAnyReading) {
    if (!reading) return { expected: { isOver: true }, actual: { isOver: await facts.isOver(decision) } }
    const evidence = await facts.evidence(decision, reading.aepId)
    const objections = await objectionsTo({ ...evidence, settlement: decision })
    return { expected: { objections: [] }, actual: { objections } }
  }
  const { kept, listed, reading: found, why } = await facts.history(decision)
  return {
    expected: { history: kept, counted: reading ? [reading.aepId] : [], isOver: true },
    actual: {
      history: listed,
      counted: found.verdict === 'counts' ? [found.pack.aepId] : [],
      isOver: found.verdict === 'counts' || found.verdict === 'none',
    },
    note: why,
  }
}

/** The formula of the product gives, at the anchored value, the part that is paid: the highest of all readings. */
async function formula(
  facts: PoolChainFacts,
  decision: Decision,
  { aepId, value: stated, payoutWad, earlierWad }: NonNullable<Decision['reading']>,
): Promise<Comparison> {
  const evidence = await facts.evidence(decision, aepId)
  const [f, { value }, { coverAssets }] = [await evidence.formula(), await evidence.anchor(), await evidence.terms()]
  const due = payoutAt(f, value).payoutWad
  return {
    expected: { value: `${stated}`, payoutWad: `${payoutWad}` },
    actual: { value: `${value}`, payoutWad: `${due > earlierWad ? due : earlierWad}` },
    note: explainPayout(f, value, coverAssets),
  }
}

/** Follows all units and payments of the pool, as `nexus pool audit` does, up to this event. */
export async function compareAmount(facts: PoolChainFacts, event: PoolEvent): Promise<Comparison> {
  const logs = await facts.eventsUpTo(event)
  const pools = await auditPools(logs, facts.timeOf, 0)
  const faults = pools
    .flatMap(pool => pool.faults)
    .filter(({ blockNumber, logIndex }) => blockNumber === event.blockNumber && logIndex === event.logIndex)
  const derived = (what: string, stated: bigint) =>
    `${faults.find(fault => fault.what === what)?.computedAssets ?? stated}`
  if (event.eventName === 'Collected') {
    const { account, assets } = event.args
    return { expected: { account, assets: `${assets}` }, actual: { account, assets: derived('payment', assets) } }
  }
  if (event.eventName === 'PremiumRefunded') {
    const { holderAssets, sponsorAssets } = event.args
    return {
      expected: { holderAssets: `${holderAssets}`, sponsorAssets: `${sponsorAssets}` },
      actual: {
        holderAssets: derived('refund to the holders', holderAssets),
        sponsorAssets: derived('refund to the sponsor', sponsorAssets),
      },
    }
  }
  if (event.eventName !== 'CoverClosed') throw new Error(`${event.eventName} has no amount`)
  const { status, freedAssets, earnedAssets } = event.args
  const own = logs.filter(({ args }) => 'coverId' in args && args.coverId === event.args.coverId)
  const reading = own.findLast(log => log.eventName === 'ReadingCounted')
  const refund = own.find(log => log.eventName === 'PremiumRefunded')
  const isRefunded = !reading || (reading.args.payoutWad === 0n && refund?.args.refundWad === WAD)
  return {
    expected: {
      status: coverStatuses[status] ?? status,
      freedAssets: `${freedAssets}`,
      earnedAssets: `${earnedAssets}`,
    },
    actual: {
      status: isRefunded ? 'refunded' : 'paid',
      freedAssets: derived('capital freed', freedAssets),
      earnedAssets: derived('premium earned', earnedAssets),
    },
  }
}

/** The asset's own next transfer out of the contract is this payment. */
async function transfer(
  facts: PoolChainFacts,
  { args, address, logIndex }: Collected,
  { logs }: SettlementTransaction,
) {
  const { asset } = (await facts.pool()).terms
  const moved = parseEventLogs({ abi: erc20Abi, eventName: 'Transfer', logs: [...logs] }).find(
    log =>
      log.logIndex > logIndex && getAddress(log.address) === asset && getAddress(log.args.from) === getAddress(address),
  )
  return {
    expected: { to: args.to, assets: `${args.assets}` },
    actual: { to: moved?.args.to ?? null, assets: `${moved?.args.value ?? 0n}` },
  }
}
