/** Derives each member's amount from the evidence and the transfers, as standards/shared-limits.md defines it. */

import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { sharedLimitsAbi } from '@nexus/chain/abi/SharedLimits'
import { max, min, sum, WAD } from '@nexus/kit/bigint'
import { type AllotStage, allotCash, allotStages, guaranteesOf, totalOf } from '@nexus/kit/shared-limit'
import { readEvents } from '@nexus/runtime/events/read'
import { erc20Abi, type GetContractEventsReturnType, isAddressEqual, parseEventLogs, zeroHash } from 'viem'
import { onceEach } from '../book.ts'
import type { ChainFacts } from '../chain-facts.ts'
import type { NamedStep } from '../named-step.ts'
import { joinHashes, type Outcomes } from '../outcome/steps.ts'
import type { PoolChainFacts } from '../pool-chain-facts.ts'
import { compareAmount } from '../pool-chain-steps.ts'
import { balanceFrom } from '../proof/cover-events.ts'
import { type ChainReader, isBefore, type Position } from '../reader.ts'
import type { SettlementTransaction } from '../settlement.ts'
import type { Comparison } from '../step.ts'

export type GroupEvent = GetContractEventsReturnType<typeof sharedLimitsAbi, undefined, true>[number]
type Named<Name> = Extract<GroupEvent, { eventName: Name }>

export interface GroupFacts {
  facts: PoolChainFacts
  outcomes: Pick<Outcomes<ChainFacts>, 'cover' | 'derive'>
  /** It scans for events. */
  client: ChainReader['client']
  opening: Named<'GroupOpened'>
  /** The group's events up to the last one of the transaction, and those of the transaction. */
  history: readonly GroupEvent[]
  own: readonly GroupEvent[]
  logs: SettlementTransaction['logs']
}

/** What each seat has been credited: in all, for its claim, and as a refund. */
type Ledger = readonly { credited: bigint; claimed: bigint; refunded: bigint }[]

const texts = (amounts: readonly bigint[]) => amounts.map(String)

/** The steps of the pool's earlier payments to the group, of each allotment so far, and of the transaction's payments. */
export async function groupSteps(group: GroupFacts): Promise<NamedStep[]> {
  const { facts, opening, history, own } = group
  const allotments = history.filter(event => event.eventName === 'Allotted')
  const derive = onceEach(async (event: Named<'Allotted'>) => deriveAllotment(group, event, await ledgerAt(event)))
  async function ledgerAt(at: Position): Promise<Ledger> {
    const previous = allotments.findLast(one => isBefore(one, at))
    if (previous) return (await derive(previous)).ledger
    return [...opening.args.members, null].map(() => ({ credited: 0n, claimed: 0n, refunded: 0n }))
  }

  const steps: NamedStep[] = []
  for (const event of await listPoolPayments(group, (await facts.context()).last))
    if (!facts.settlement.events.some(one => !isBefore(one, event) && !isBefore(event, one)))
      steps.push({ step: 'amount', compare: () => compareAmount(facts, event) })
  for (const event of allotments) steps.push({ step: 'amount', compare: async () => (await derive(event)).comparison })
  for (const event of own.filter(one => one.eventName === 'SeatCollected'))
    steps.push(
      { step: 'amount', compare: async () => comparePayment(group, event, await ledgerAt(event)) },
      { step: 'transfer', compare: () => compareTransfer(group, event) },
    )
  return steps
}

async function listPoolPayments({ facts, opening }: GroupFacts, at: Position) {
  const payments = (await facts.eventsUpTo(at)).filter(log => log.eventName === 'Collected')
  return payments.filter(({ args }) => args.id === opening.args.coverId && args.account === opening.args.account)
}

/** Returns all that the group's address has received. The token's events are scanned only if the pool's do not explain `stated`. */
async function readReceived(group: GroupFacts, at: Position, stated: bigint): Promise<bigint> {
  const { facts, client, opening } = group
  const fromPool = sum((await listPoolPayments(group, at)).map(({ args }) => args.assets))
  if (fromPool === stated) return fromPool
  const query = { address: (await facts.pool()).terms.asset, abi: erc20Abi, eventName: 'Transfer' } as const
  const range = { fromBlock: facts.chain.firstBlock, toBlock: at.blockNumber, strict: true } as const
  const transfers = await facts.chain.ask('transfers to the group', () =>
    readEvents(client, { ...query, ...range, args: { to: opening.args.account } }),
  )
  return sum(transfers.filter(log => isBefore(log, at)).map(({ args }) => args.value))
}

/** Sales and cancellations end before any evidence, so the newest block has the premium of that time. */
async function readRefund({ facts, opening }: GroupFacts, at: Position) {
  const { chain, settlement } = facts
  const { book: address, coverId } = settlement
  const logs = await facts.eventsUpTo(at)
  const own = logs.filter(({ args }) => 'coverId' in args && args.coverId === coverId)
  const isClosed = own.some(log => log.eventName === 'CoverClosed')
  const refundWad = own.find(log => log.eventName === 'PremiumRefunded')?.args.refundWad ?? 0n
  const held = balanceFrom(logs, coverId, opening.args.account)
  if (refundWad === 0n || held === 0n) return { isClosed, refundWad, premium: 0n }
  const question = { address, abi: coverPoolsAbi, args: [coverId] } as const
  const [{ premiumAssets, soldAssets }, { subsidy }] = await chain.ask('premium of the cover', () =>
    Promise.all([
      chain.client.readContract({ ...question, functionName: 'coverOf' }),
      chain.client.readContract({ ...question, functionName: 'coverLedgerOf' }),
    ]),
  )
  return { isClosed, refundWad, premium: ((premiumAssets - subsidy.paidAssets) * held) / soldAssets }
}

async function deriveAllotment(
  group: GroupFacts,
  event: Named<'Allotted'>,
  before: Ledger,
): Promise<{ ledger: Ledger; comparison: Comparison }> {
  const { outcomes, opening, history } = group
  const { limitAssets, members } = opening.args
  const { parts, limit } = outcomes.cover
  const [derived, { isClosed, refundWad, premium }] = [await outcomes.derive(event), await readRefund(group, event)]
  const isMeasured = derived.parts.every(results => results.at(-1)?.isOver || results[0]?.hasClosingReading)
  const allowed: AllotStage = isClosed && derived.isOver ? 'remainder' : isMeasured ? 'claims' : 'guarantees'
  // A call may stop at an earlier stage, which only delays credits.
  const stage = allotStages[Math.min(event.args.stage, allotStages.indexOf(allowed))] ?? allowed

  const ownLimits = parts.map(part => (limitAssets * part.limit) / limit)
  const guarantees = guaranteesOf(limitAssets, ownLimits)
  const accounts = members.map(({ premiumAssets }, n) => {
    const [ownLimit = 0n, result] = [ownLimits[n], derived.parts[n]?.at(-1)]
    const unmeasuredWad = result?.isOver ? result.unmeasuredWad : 0n
    return {
      premiumAssets,
      guaranteeAssets: guarantees[n] ?? 0n,
      claimAssets: (ownLimit * (derived.readings[n]?.payoutWad ?? 0n)) / WAD,
      claimedAssets: before[n]?.claimed ?? 0n,
      refundAssets: min(premiumAssets, (premium * ownLimit * unmeasuredWad) / (sum(ownLimits) * WAD)),
      refundedAssets: before[n]?.refunded ?? 0n,
    }
  })
  const credited = sum(before.map(seat => seat.credited))
  const cashAssets = (await readReceived(group, event, credited + event.args.cashAssets)) - credited
  const openRefundAssets = max(0n, (premium * refundWad) / WAD - sum(before.map(seat => seat.refunded)))
  const credits = allotCash({ stage, cashAssets, openRefundAssets, members: accounts })

  const later = history.slice(history.indexOf(event) + 1)
  const end = later.findIndex(one => one.eventName !== 'SeatCredited')
  const stated = later.slice(0, end < 0 ? undefined : end).filter(one => one.eventName === 'SeatCredited')
  const windows = derived.parts.flat().flatMap(result => result.windows)
  const comparison: Comparison = {
    expected: {
      stage: allotStages[event.args.stage] ?? event.args.stage,
      cashAssets: `${event.args.cashAssets}`,
      credits: before.map((_, n) => `${sum(stated.map(({ args }) => (args.seat === BigInt(n) ? args.assets : 0n)))}`),
      claims: texts(event.args.claims.map(one => one.claimAssets)),
      counted: event.args.claims.map(one => one.aepId),
      history: joinHashes(windows.map(({ kept }) => kept)),
    },
    actual: {
      stage,
      cashAssets: `${cashAssets}`,
      credits: texts(credits.map(totalOf)),
      claims: texts(accounts.map(one => one.claimAssets)),
      counted: derived.readings.map(reading => reading?.aepId ?? zeroHash),
      history: joinHashes(windows.map(({ listed }) => listed)),
    },
    note: `in base units, the members share ${limitAssets}, with guarantees of ${guarantees.join(', ')}; the last credit is the seller's`,
  }
  const ledger = credits.map((credit, n) => ({
    credited: (before[n]?.credited ?? 0n) + totalOf(credit),
    claimed: (before[n]?.claimed ?? 0n) + credit.claimAssets,
    refunded: (before[n]?.refunded ?? 0n) + credit.refundAssets,
  }))
  return { ledger, comparison }
}

/** A payment is all that the seat has been credited, less its earlier payments. */
function comparePayment({ history, opening }: GroupFacts, event: Named<'SeatCollected'>, ledger: Ledger): Comparison {
  const { seat, assets, to } = event.args
  const earlier = history.filter(one => isBefore(one, event) && 'seat' in one.args && one.args.seat === seat)
  const paid = sum(earlier.map(one => (one.eventName === 'SeatCollected' ? one.args.assets : 0n)))
  const credited = ledger[Number(seat)]?.credited ?? 0n
  const holder = earlier.find(one => one.eventName === 'MemberJoined')?.args.account ?? opening.args.seller
  const named = isAddressEqual(to, holder) ? '' : `; its holder ${holder} is not the receiver`
  return {
    expected: { seat: Number(seat), assets: `${assets}` },
    actual: { seat: Number(seat), assets: `${credited - paid}` },
    note: `${credited} credited, ${paid} paid before${named}`,
  }
}

/** The asset's own next transfer out of the group's address is this payment. */
async function compareTransfer({ facts, opening, logs }: GroupFacts, event: Named<'SeatCollected'>) {
  const { asset } = (await facts.pool()).terms
  const moved = parseEventLogs({ abi: erc20Abi, eventName: 'Transfer', logs: [...logs] }).find(
    log => isBefore(event, log) && isAddressEqual(log.address, asset) && log.args.from === opening.args.account,
  )
  return {
    expected: { to: event.args.to, assets: `${event.args.assets}` },
    actual: { to: moved?.args.to ?? null, assets: `${moved?.args.value ?? 0n}` },
  }
}
