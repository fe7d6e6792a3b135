/** Says where a round's money went, and for whom the round still holds the rest. Plain transfers are no part of it. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual } from 'viem'
import type { RoundDescription } from './describe.ts'
import { listMilestones } from './milestones.ts'
import { roundsOn } from './network.ts'
import type { RoundOnChain } from './round.ts'
import { tokensOf } from './terms.ts'

const PAID_KINDS = ['paid-to-projects', 'paid-to-donors', 'paid-to-funders', 'paid-to-commons'] as const
/**
 * Anyone can send what is `due`. `held` waits for the end of a hold, and `unreleased` for the reviewer or `payoutUntil`.
 * `owed` is a payment that the token refused: its receiver can collect it.
 */
const OPEN_KINDS = [
  'due-to-projects',
  'held',
  'unreleased',
  'due-to-donors',
  'due-to-funders',
  'due-to-commons',
  'owed',
] as const
export type MoneyKind = (typeof PAID_KINDS)[number] | (typeof OPEN_KINDS)[number]

export interface MoneyLine {
  kind: MoneyKind
  /** The token's number in the round. */
  token: number
  /** Base units of that token. */
  assets: bigint
}

export interface MoneyEntry extends MoneyLine {
  projectId?: number
  /** Only a donation that goes back names its donor. */
  donor?: Address
}

export const readRoundEvents = (network: Readable, { address, atBlock }: RoundOnChain) =>
  withChainErrors(() =>
    readEvents(network.client, {
      address,
      abi: quadraticRoundAbi,
      fromBlock: roundsOn(network).fromBlock,
      toBlock: atBlock,
      strict: true,
    }),
  )
export type RoundEvents = Awaited<ReturnType<typeof readRoundEvents>>

/** The payment that an event announces. Without `to`, the token cannot refuse it. */
function paymentOf({ eventName, args, address }: RoundEvents[number]): (MoneyEntry & { to?: Address }) | undefined {
  switch (eventName) {
    case 'ContributedPaid':
      return { kind: 'paid-to-projects', ...args }
    case 'MatchPaid':
      return { kind: 'paid-to-projects', token: 0, ...args }
    case 'ContributionRefunded':
      return { kind: 'paid-to-donors', donor: args.contributor, ...args }
    case 'PoolRefunded':
      // The round's own part stays, and is a plain transfer again.
      if (isAddressEqual(args.funder, address)) return undefined
      return { kind: 'paid-to-funders', token: 0, assets: args.assets, to: args.funder }
    case 'LeftoverPaid':
      return { kind: 'paid-to-commons', token: 0, assets: args.assets }
    default:
      return undefined
  }
}

/** A payment that the token refused is `owed` until its receiver collects it. */
function listPayments(events: RoundEvents, { terms }: RoundOnChain): MoneyEntry[] {
  const paid: MoneyEntry[] = []
  const refused = new Map<string, MoneyEntry[]>()
  for (const [n, event] of events.entries()) {
    const payment = paymentOf(event)
    if (payment) paid.push(payment)
    else if (event.eventName === 'PaymentOwed') {
      const { token, to, assets } = event.args
      const before = events[n - 1]
      const announced = before?.transactionHash === event.transactionHash ? paymentOf(before) : undefined
      const failed = announced?.to === to && announced.assets === assets ? paid.pop() : undefined
      // No event announces the payment for a donation that was taken back.
      const number = tokensOf(terms).findIndex(one => isAddressEqual(one, token))
      const key = `${token} ${to}`
      refused.set(key, [...(refused.get(key) ?? []), failed ?? { kind: 'paid-to-donors', token: number, assets }])
    } else if (event.eventName === 'OwedPaid') {
      const key = `${event.args.token} ${event.args.from}`
      paid.push(...(refused.get(key) ?? []))
      refused.delete(key)
    }
  }
  return [...paid, ...[...refused.values()].flat().map((one): MoneyEntry => ({ ...one, kind: 'owed' }))]
}

function listDue(events: RoundEvents, { state, projects: described }: RoundDescription): MoneyEntry[] {
  const { status, projects, terms, timestamp, leftoverAssets, unmatchedAssets, poolAssets } = state
  const collected = new Set(
    events.flatMap(({ eventName, args }) => (eventName === 'ContributedPaid' ? `${args.projectId} ${args.token}` : [])),
  )
  const dueKindOf = (projectId: number) =>
    (projects[projectId]?.heldUntil ?? 0) > timestamp ? 'held' : 'due-to-projects'
  const gifts = state.given.flatMap(({ projectId, contributor: donor, byToken }) =>
    [...byToken].flatMap(([token, assets]): MoneyEntry[] => {
      if (status === 'cancelled' || projects[projectId]?.status !== 'accepted')
        return [{ kind: 'due-to-donors', token, assets, projectId, donor }]
      const isDue = status === 'matched' && !collected.has(`${projectId} ${token}`)
      return isDue ? [{ kind: dueKindOf(projectId), token, assets, projectId }] : []
    }),
  )
  if (status === 'cancelled') return [...gifts, { kind: 'due-to-funders', token: 0, assets: poolAssets }]
  if (status !== 'matched') return gifts
  const matches = projects.flatMap(project => {
    const { projectId } = project
    return listMilestones(terms.milestoneBps, project, described[projectId]?.matchedAssets ?? 0n).flatMap(
      ({ state, assets }): MoneyEntry[] =>
        state === 'released' || state === 'waiting'
          ? [{ kind: state === 'waiting' ? 'unreleased' : dueKindOf(projectId), token: 0, assets, projectId }]
          : [],
    )
  })
  return [
    ...gifts,
    ...matches,
    { kind: 'due-to-funders', token: 0, assets: unmatchedAssets ?? 0n },
    { kind: 'due-to-commons', token: 0, assets: leftoverAssets - (unmatchedAssets ?? 0n) },
  ]
}

/** Lists each payment, and each amount that is still to be paid. Money whose receiver is not yet known is left out. */
export const listMoney = (events: RoundEvents, round: RoundDescription): MoneyEntry[] =>
  [...listPayments(events, round.state), ...listDue(events, round)].filter(({ assets }) => assets > 0n)

/** Adds entries up to one line for each kind and token. Payments come first. */
export const sumMoney = (entries: readonly MoneyLine[]): MoneyLine[] =>
  [...PAID_KINDS, ...OPEN_KINDS].flatMap(kind => {
    const sums = new Map<number, bigint>()
    for (const one of entries) if (one.kind === kind) sums.set(one.token, (sums.get(one.token) ?? 0n) + one.assets)
    return [...sums].sort(([a], [b]) => a - b).map(([token, assets]) => ({ kind, token, assets }))
  })

/** Whether nothing is left to pay among these entries of a round that has ended. */
export const isSettled = ({ status }: RoundOnChain, entries: readonly MoneyLine[]): boolean =>
  (status === 'matched' || status === 'cancelled') && entries.every(({ kind }) => kind.startsWith('paid-'))
