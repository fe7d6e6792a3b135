/** What an operator has earned: fees that are credited, and signed readings for which a budget has not paid yet. */

import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type BondLedger, NO_END, sinceDeployment } from '../operator-bonds/ledger.ts'
import { readSignedAnchors, type SignedAnchor } from '../operator-bonds/signers.ts'
import { requireFees } from './budgets.ts'

/** Of one budget, at one look. */
const MAX_UNCREDITED = 20

export const readFeeEvents = async (network: Readable) =>
  network.manifest.feedFees
    ? withChainErrors(() => readEvents(network.client, { ...requireFees(network), ...sinceDeployment(network) }))
    : []

export type FeeEvents = Awaited<ReturnType<typeof readFeeEvents>>

export interface Earnings {
  asset: Asset
  /** All fees that were ever credited. */
  earnedAssets: bigint
  /** Of those, what is not collected. */
  dueAssets: bigint
}

/** Anybody can open a budget in a false token, which could flood a list, pose as money, or fail every read. */
export function inListedTokens({ manifest }: Readable, events: FeeEvents): FeeEvents {
  return events.filter(({ args }) => !('asset' in args) || isListedAsset(manifest, args.asset))
}

/** One for each token in which the operator has earned. */
export function listEarnings(network: Readable, events: FeeEvents, operator: Address): Promise<Earnings[]> {
  const tokens = new Map<bigint, Address>()
  const sums = new Map<Address, { earnedAssets: bigint; dueAssets: bigint }>()
  function add(token: Address | undefined, earned: bigint, due: bigint): void {
    const { earnedAssets = 0n, dueAssets = 0n } = (token && sums.get(token)) ?? {}
    if (token) sums.set(token, { earnedAssets: earnedAssets + earned, dueAssets: dueAssets + due })
  }
  for (const { eventName, args } of events) {
    if (eventName === 'BudgetOpened' || eventName === 'CoverBudgetOpened') tokens.set(args.budgetId, args.asset)
    if (eventName === 'FeePaid' && args.operators.includes(operator))
      add(tokens.get(args.budgetId), args.operatorAssets, args.operatorAssets)
    if (eventName === 'FeesWithdrawn' && args.account === operator) add(args.asset, 0n, -args.assets)
  }
  const earned = [...sums].filter(([, { earnedAssets }]) => earnedAssets > 0n)
  return Promise.all(earned.map(async ([token, sum]) => ({ asset: await assetAt(network, token), ...sum })))
}

export interface UncreditedFees {
  budgetId: bigint
  /** Of a budget from a cover's premium. */
  coverId: bigint | undefined
  /** Oldest first. */
  aepIds: Hex[]
  /** Unix seconds. From then on anyone can return the rest to the sponsor or the commons. Null before notice. */
  freeAt: number | null
}

/** @param operator only readings that it has signed */
export async function listUncreditedFees(
  network: Readable,
  { ledger, events, operator }: { ledger: BondLedger; events: FeeEvents; operator?: Address | undefined },
): Promise<UncreditedFees[]> {
  const { client, manifest } = network
  const paid = new Set<string>()
  const returned = new Set<bigint>()
  for (const { eventName, args } of events) {
    if (eventName === 'FeePaid') paid.add(`${args.budgetId} ${args.aepId}`)
    if (eventName === 'BudgetReturned') returned.add(args.budgetId)
  }
  const budgets = events
    .flatMap(({ eventName, args }): { budgetId: bigint; feedId?: Hex; coverId?: bigint; counted?: Hex[] }[] => {
      if (eventName === 'BudgetOpened') return [args]
      if (eventName !== 'CoverBudgetOpened') return []
      const counted = args.counted.filter(aepId => !paid.has(`${args.budgetId} ${aepId}`))
      return counted.length > 0 ? [{ ...args, counted }] : []
    })
    .filter(({ budgetId }) => !returned.has(budgetId))
  if (budgets.length === 0) return []
  const fees = requireFees(network)
  const [ofFeeds, ofCovers, settleSeconds] = await Promise.all([
    readSignedAnchors(
      network,
      ledger,
      'feedId',
      budgets.flatMap(({ feedId }) => feedId ?? []),
    ),
    readSignedAnchors(
      network,
      ledger,
      'aepId',
      budgets.flatMap(({ counted }) => counted ?? []),
    ),
    withChainErrors(() => client.readContract({ ...fees, functionName: 'settleSeconds' })),
  ])
  async function counts({ aepId }: SignedAnchor): Promise<boolean> {
    const call = {
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'stateOf',
      args: [aepId],
    } as const
    return ['final', 'upheld'].includes(anchorStateOf(await client.readContract(call)))
  }
  const found = budgets.map(async ({ budgetId, feedId, coverId, counted }): Promise<UncreditedFees[]> => {
    const budget = await client.readContract({ ...fees, functionName: 'budgetOf', args: [budgetId] })
    const { assets, feeAssets, startsAt, endsAt, periodSeconds } = budget
    if (feeAssets === 0n || assets < feeAssets) return []
    // A sponsor pays for one window in each period, and a cover for each pack that counted.
    const placeOf = ({ aepId, to }: SignedAnchor) => (counted ? aepId : Math.floor((to - startsAt) / periodSeconds))
    const covered = counted
      ? ofCovers.filter(({ aepId }) => counted.includes(aepId))
      : ofFeeds.filter(one => one.feedId === feedId && one.to >= startsAt && one.to <= endsAt)
    const used = new Set(covered.filter(({ aepId }) => paid.has(`${budgetId} ${aepId}`)).map(placeOf))
    const open = covered.filter(one => !used.has(placeOf(one)) && (!operator || one.signers.includes(operator)))
    const isCounting = await Promise.all(open.map(counts))
    const places = new Map(open.filter((_, n) => isCounting[n]).map(one => [placeOf(one), one.aepId]))
    const aepIds = [...places.values()].slice(0, Math.min(MAX_UNCREDITED, Number(assets / feeAssets)))
    const freeAt = endsAt < NO_END ? endsAt + settleSeconds : null
    return aepIds.length > 0 ? [{ budgetId, coverId, aepIds, freeAt }] : []
  })
  return (await withChainErrors(() => Promise.all(found))).flat()
}
