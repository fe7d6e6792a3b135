/** The one description of a payout. The command, the page and the MCP tool only render it. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { anchorStateOf } from '@nexus/chain/states'
import type { CoverOutcome } from '@nexus/cover/onchain/pools/outcome'
import { explainRecorded } from '@nexus/cover/terms/recorded-index'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { payoutAt } from '@nexus/kit/formula'
import type { Address, Hex } from 'viem'
import type { ChainFacts } from './chain-facts.ts'
import type { NamedStep } from './named-step.ts'
import type { ChainReader } from './reader.ts'
import { type BasketPart, explainPart, explainPayout } from './sentence.ts'
import type { SettlementTransaction } from './settlement.ts'
import { nullIfFailed } from './step.ts'
import type { EvidenceChecker, StepResult } from './types.ts'
import { combineVerdicts, stepVerdict, type Verdict } from './verdict.ts'

export interface PayoutDescription {
  /** The transaction. */
  hash: Hex
  chainId: number
  blockNumber: bigint
  /** The time of that block, in unix seconds. */
  settledAt: number
  verdict: Verdict
  /** Each cover that the transaction settled or paid. */
  covers: readonly PaidCover[]
}

/** What the contract says that it paid. Only the verdict `holds` confirms it. */
export interface PaidCover {
  /** In hex. A policy or cover of an earlier contract has a decimal number. */
  coverId: string
  contract: Address
  verdict: Verdict
  /** Null if the terms could not be read, or the contract is not trusted. A stranger may have chosen the symbol. */
  asset: Asset | null
  /** The sum of `payments`. Null if the transaction only settled the cover of a pool: see `settlement`. */
  paidAssets: bigint | null
  payments: readonly { to: Address; assets: bigint }[]
  /** Only for a group that shares the cover: what each step of the transaction credited to a seat. */
  credits?: readonly { seat: number; assets: bigint }[]
  /** Only for such a group: its members, in the order of their seats. */
  members?: readonly PaidMember[]
  /** Null if the transaction only paid a holder, if the cover is of an earlier contract, or if its terms could not be read. */
  settlement: CoverSettlement | null
  /** The evidence that counted. A refund of premiums has none. */
  readings: readonly PaidReading[]
  /** Only if premiums went back: why, and how much, in an English sentence. */
  refundExplanation?: string
  /** Only if there are any: the phases, from 0, that were never measured. */
  unmeasuredParts?: number[]
}

export interface PaidMember {
  account: Address
  /** As the offer's document calls it, if that was read. It is the seller's text. */
  untrustedName: string | null
  /** Without its premium, its money goes to the seller. */
  hasJoined: boolean
  /** All that it has been credited, up to and with this transaction. */
  creditedAssets: bigint
}

/** What a settlement decided for all holders together. It moves no money: each holder collects a share. */
export interface CoverSettlement {
  /** `open`: other evidence can still pay more, or a fallback product counts from now on. */
  outcome: CoverOutcome
  /** The payout so far. */
  payoutAssets: bigint
  /** The holders' premiums that go back because evidence is missing. A basket can return a part of them beside a payout. */
  refundAssets: bigint
}

export interface PaidReading {
  aepId: Hex
  /** The part of a basket that it decides, from 0. */
  part?: number
  /** The anchored value of the index, such as `17.4`. */
  value: string
  /** The measured window, in unix seconds. Its end is exclusive. */
  startsAt: number
  endsAt: number
  /** The part of the sum insured, or of a part's limit, that the formula gives at this value; 10^18 is all of it. */
  payoutWad: bigint
  /** The formula at this value, in an English sentence. */
  explanation: string
  /** Only if the measured index can differ from `value`: why, in English. */
  valueNote?: string
  /** The measured index, if there is a `valueNote` and the pack could be read. */
  measured?: string
  /** True if the pack is void now, and null if that could not be read. The verdict is about the time of the settlement. */
  isVoid?: true | null
}

/** A cover in a transaction, whichever contract settled it. Its functions read the chain once. */
export interface SettledCover extends Pick<PaidCover, 'coverId' | 'contract' | 'paidAssets' | 'payments' | 'credits'> {
  steps(): Promise<NamedStep[]>
  asset(): Promise<Address>
  settlement(): Promise<CoverSettlement | null>
  /** Of a pool's cover, for all holders together. */
  totals?(): Promise<{ sumInsuredAssets: bigint; payoutAssets: bigint }>
  members?(): Promise<PaidMember[]>
  refund?(): Promise<string | null>
  unmeasured?(): Promise<number[]>
  evidence(): Promise<readonly (ChainFacts & { part?: BasketPart | undefined })[]>
}

export interface DescribeInput {
  chain: ChainReader
  manifest: Manifest | undefined
  transaction: SettlementTransaction
  covers: readonly SettledCover[]
  steps: readonly StepResult[]
  evidence?: EvidenceChecker
}

export async function describePayout(input: DescribeInput): Promise<PayoutDescription> {
  const { chain, transaction, covers, steps } = input
  const { hash, blockNumber } = transaction
  const { timestamp } = await chain.ask('block', () => chain.client.getBlock({ blockNumber }))
  return {
    hash,
    chainId: chain.chainId,
    blockNumber,
    settledAt: Number(timestamp),
    verdict: combineVerdicts(steps.map(stepVerdict)),
    covers: await Promise.all(covers.map(cover => describeCover(input, cover))),
  }
}

async function describeCover(
  { chain, manifest, steps, evidence }: DescribeInput,
  cover: SettledCover,
): Promise<PaidCover> {
  const { coverId, contract, paidAssets, payments } = cover
  const asset = await cover
    .asset()
    .then(address => assetAt({ client: chain.client, ...(manifest && { manifest }) }, address))
    .catch(nullIfFailed)
  const readings = await cover
    .evidence()
    .then(all => Promise.all(all.map(facts => describeReading(facts, asset, evidence))))
    .catch(nullIfFailed)
  const refundExplanation = await cover.refund?.().catch(nullIfFailed)
  const members = await cover.members?.().catch(nullIfFailed)
  const unmeasuredParts = (await cover.unmeasured?.().catch(nullIfFailed)) ?? []
  return {
    coverId,
    contract,
    verdict: combineVerdicts(steps.filter(({ policyId }) => policyId === coverId).map(stepVerdict)),
    asset,
    paidAssets,
    payments,
    ...(cover.credits && { credits: cover.credits }),
    ...(members && { members }),
    settlement: await cover.settlement().catch(nullIfFailed),
    readings: readings ?? [],
    ...(refundExplanation && { refundExplanation }),
    ...(unmeasuredParts.length > 0 && { unmeasuredParts }),
  }
}

async function describeReading(
  { part, ...facts }: ChainFacts & { part?: BasketPart | undefined },
  asset: Asset | null,
  evidence: EvidenceChecker | undefined,
): Promise<PaidReading> {
  const [{ value, from, to }, formula, terms] = [await facts.anchor(), await facts.formula(), await facts.terms()]
  const isVoid = await readIsVoid(facts).catch(nullIfFailed)
  const valueNote = explainRecorded((await facts.feed().catch(nullIfFailed))?.spec, formula, value)
  // The steps report a pack that cannot be read or recomputed.
  const measured =
    valueNote && evidence && (await (await import('./measured.ts')).readMeasured(evidence, facts).catch(() => null))
  return {
    aepId: facts.aepId,
    ...(part && { part: part.index }),
    value: unscaleDecimal(value, formula.xDecimals),
    startsAt: from,
    endsAt: to,
    payoutWad: payoutAt(formula, value).payoutWad,
    explanation: part
      ? explainPart(formula, value, part, asset ?? undefined)
      : explainPayout(formula, value, terms.coverAssets, asset ?? undefined),
    ...(valueNote && { valueNote }),
    ...(measured && { measured }),
    ...(isVoid !== false && { isVoid }),
  }
}

async function readIsVoid({ chain, aepId, registry }: ChainFacts): Promise<boolean> {
  const address = await registry()
  const state = await chain.ask('the state of the pack', () =>
    chain.client.readContract({ address, abi: evidenceRegistryAbi, functionName: 'stateOf', args: [aepId] }),
  )
  return anchorStateOf(state) === 'void'
}
