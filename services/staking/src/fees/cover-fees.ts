/** Pays the operators' share of a closed cover's premium to those who signed its evidence. */

import { createClientReader } from '@nexus/actions/client-reader'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { readHistories } from '@nexus/cover/onchain/pools/packs'
import { type CoverParts, readCoverPartsAt } from '@nexus/cover/onchain/pools/parts'
import { findPremiumFees } from '@nexus/cover/onchain/pools/premium-fees'
import { coverAt, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import type { SignedReport } from '@nexus/evidence/onchain/anchor-call'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type ProductHistory, shortenHistory } from '@nexus/runtime/pools/checkpoints'
import type { Hex, PublicClient } from 'viem'

/** So many fit into a transaction with the largest committee and the longest list. */
const MAX_REPORTS = 20

export interface CoverFeesDeps {
  client: Pick<PublicClient, 'readContract' | 'getContractEvents' | 'getTransaction'>
  /** FeedFees, PoolCompensation, CoverPools and the evidence registry. */
  fees: Hex
  book: Hex
  pools: Hex
  registry: Hex
  deployedAtBlock: number
  readHistories(parts: CoverParts): Promise<ProductHistory[]>
}

/** `wait`: nothing can be claimed, and the rest goes to the commons at `freeAt`, in unix seconds. */
export type FeeStep = { kind: 'call'; call: PlannedCall } | { kind: 'wait'; freeAt: number } | { kind: 'done' }

/** The next step. Opening the budget may still revert: simulate it. @throws NexusError `history-incomplete`, retryable */
export async function planCoverFees(deps: CoverFeesDeps, coverId: bigint, now: number): Promise<FeeStep> {
  const { client } = deps
  const fees = { address: deps.fees, abi: feedFeesAbi } as const
  const budgetId = await client.readContract({ ...fees, functionName: 'coverBudget', args: [deps.pools, coverId] })
  if (budgetId === 0n) return { kind: 'call', call: await planOpening(deps, coverId) }

  const budget = await client.readContract({ ...fees, functionName: 'budgetOf', args: [budgetId] })
  if (budget.assets === 0n) return { kind: 'done' }
  const payment = budget.feeAssets > 0n && budget.assets >= budget.feeAssets && (await planPayment(deps, budgetId))
  if (payment) return { kind: 'call', call: payment }
  const freeAt = budget.endsAt + (await client.readContract({ ...fees, functionName: 'settleSeconds' }))
  if (now < freeAt) return { kind: 'wait', freeAt }
  return {
    kind: 'call',
    call: { ...fees, label: 'give unclaimed fees to the commons', functionName: 'takeBack', args: [budgetId] },
  }
}

/** `planCoverFees` on the network of a manifest. @throws NexusError `no-fees`, `no-such-cover`, `nothing-due` */
export async function readCoverFeeCall(
  network: Readable & Pick<CoverFeesDeps, 'client'>,
  coverId: Hex,
): Promise<PlannedCall> {
  const { client, manifest } = network
  const [fees, book] = [await findPremiumFees(network), manifest.contracts?.['PoolCompensation']]
  if (!fees || !book)
    throw inputError('no-fees', 'the pools of this chain pay operators directly: use `nexus pool collect`')
  await coverAt(network, coverId)
  const deps: CoverFeesDeps = {
    client,
    fees,
    book,
    pools: coverPoolsOf(manifest).address,
    registry: manifest.registry,
    deployedAtBlock: manifest.deployedAtBlock,
    readHistories: parts => readHistories(network, parts),
  }
  const next = await withChainErrors(async () =>
    planCoverFees(deps, BigInt(coverId), Number((await client.getBlock()).timestamp)),
  )
  if (next.kind === 'call') return next.call
  const rest = next.kind === 'wait' ? `. The rest can go to the commons from ${formatUtcSeconds(next.freeAt)} on` : ''
  throw inputError('nothing-due', `no more fees of cover ${coverId} can be paid${rest}`, { coverId })
}

async function planOpening(deps: CoverFeesDeps, coverId: bigint): Promise<PlannedCall> {
  const { client, fees, book, pools } = deps
  const query = await client.readContract({
    address: pools,
    abi: coverPoolsAbi,
    functionName: 'queryOf',
    args: [coverId],
  })
  const parts = await readCoverPartsAt(client, pools, query)
  const cover = { productsAt: parts.products, query }
  const { packs, step } = await shortenHistory(createClientReader(client), cover, await deps.readHistories(parts))
  if (step) return step
  return {
    label: "open the operators' budget",
    address: fees,
    abi: feedFeesAbi,
    functionName: 'openForCover',
    args: [book, coverId, packs],
  }
}

/** Leaves out packs that were proved false since, and those whose transaction hides its signatures. */
async function planPayment(deps: CoverFeesDeps, budgetId: bigint): Promise<PlannedCall | undefined> {
  const { client } = deps
  const fees = { address: deps.fees, abi: feedFeesAbi } as const
  const fromBlock = BigInt(deps.deployedAtBlock)
  const [opened] = await readEvents(client, {
    ...fees,
    eventName: 'CoverBudgetOpened',
    args: { budgetId },
    fromBlock,
    strict: true,
  })
  if (!opened)
    throw tryAgainError(
      'history-incomplete',
      `the chain's events lack the opening of budget ${budgetId}: try again, or use another RPC endpoint`,
    )
  const { counted } = opened.args
  const payments = await readEvents(client, {
    ...fees,
    eventName: 'FeePaid',
    args: { budgetId },
    fromBlock,
    strict: true,
  })
  const paid = new Set(payments.map(({ args }) => args.aepId))
  const pay = (reports: readonly SignedReport[]): PlannedCall => ({
    ...fees,
    label: 'pay the operators who signed',
    functionName: 'payForCover',
    args: [budgetId, counted, reports],
  })

  const reports: SignedReport[] = []
  for (const aepId of new Set(counted.filter(one => !paid.has(one)))) {
    const report = await anchoredReport(client, deps, aepId).catch(error => {
      if (error instanceof NexusError && error.code === 'no-signatures') return undefined
      throw error
    })
    if (report && (await createClientReader(client).ask(pay([report]))).ok) reports.push(report)
    if (reports.length === MAX_REPORTS) break
  }
  return reports.length > 0 ? pay(reports) : undefined
}
