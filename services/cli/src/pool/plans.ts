/** What each command that writes to a pool shows before it sends. The SDK prepares the calls. */
import { amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { combineModes } from '@nexus/cover/onchain/pools/basket'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { requireWithinBonds } from '@nexus/cover/onchain/pools/exposure'
import type { ParsedPool } from '@nexus/cover/onchain/pools/pool-file'
import { assetOfPool, coverIdOf, readOpenCover } from '@nexus/cover/onchain/pools/read'
import type { Settlement } from '@nexus/cover/onchain/pools/settlement'
import { formatUtcSeconds } from '@nexus/kit/time'
import { prepareAcceptPool } from '@nexus/lib/actions/accept-pool'
import { prepareCancelCover } from '@nexus/lib/actions/cancel-cover'
import { prepareCollect } from '@nexus/lib/actions/collect'
import { prepareDeposit } from '@nexus/lib/actions/deposit'
import { getPool } from '@nexus/lib/actions/get-pool'
import { prepareSettleCover } from '@nexus/lib/actions/settle-cover'
import { prepareOpening } from '@nexus/lib/opening'
import type { Address, Hex } from 'viem'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type Row, rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withAmountHints, withPoolHints } from './hints.ts'
import { measurementAdvice, measurementText } from './measurement-text.ts'
import { readPoolFile } from './pool-file.ts'
import { combineText, depositorRows, SUSPENSIONS, windowsText } from './terms-text.ts'
import { poolText, windowText } from './text.ts'

export const sending = ({ network, account }: Deps) => ({ manifest: network.manifest, account })

export async function planOpenPool(deps: Deps, file: string): Promise<Plan> {
  const pool = await readPoolFile(file)
  const { calls, poolId, startsAt, manager, seller, offers, tooLate, parsed } = await withPoolHints(
    () => prepareOpening(deps.network.client, { ...sending(deps), pool }),
    file,
  )
  const measurements = offers.map(({ measurement }) => measurement)
  const table = rows(calls.length > 0 ? 'Open a pool with fixed offers' : 'This pool is already open; nothing to do', [
    ['pool', poolId],
    ['deposits', `until ${formatUtcSeconds(startsAt)}`],
    ...depositorRows(parsed.terms),
    ...offers.map((offer, n): Row => {
      const facts = [windowText(offer), ...offerFacts(parsed, n), measurementText(offer.measurement)]
      return [`offer ${n}`, facts.join('; ')]
    }),
    ...calls.map(({ label }, n): Row => [`call ${n + 1}`, label]),
  ])
  const warnings = tooLate ? ['', `Warning: ${file}: ${tooLate.message}`] : []
  const consent =
    parsed.version === 1
      ? `The pool has no seller and no bond, because its manager ${manager} does not open it.`
      : `The pool sells nothing until its manager ${manager} runs: nexus pool accept ${poolId}`
  const text = [table, ...warnings, ...(seller ? [] : ['', consent]), ...measurementAdvice(measurements, 'sell')]
  return {
    calls,
    effects: { poolId, calls: calls.length, measurements, seller },
    text: text.join('\n'),
    ...(!seller && { after: async () => consent }),
  }
}

/** What an offer has beyond one product with one reading. */
function offerFacts({ version, offers, terms }: ParsedPool, index: number): string[] {
  const [offer, { sponsor = null, subsidyBps = 0 } = {}] = [offers[index], terms.offers[index]]
  const combine = offer?.basket && combineModes[offer.basket.combine]
  return [
    ...(combine ? [combineText(combine, offer.parts.length)] : []),
    ...new Set(offer?.parts.flatMap(({ windows }) => (windows ? windowsText(windows) : []))),
    ...(sponsor ? [`${sponsor} pays ${subsidyBps / 100} % of the premium`] : []),
    ...(version === 1 && offer?.publicDocument
      ? ['WITHOUT its document, which pools of the first version cannot have']
      : []),
  ]
}

export async function planAccept(deps: Deps, poolId: Hex): Promise<Plan> {
  const { client, manifest } = deps.network
  const { calls, seller } = await prepareAcceptPool(client, { ...sending(deps), poolId })
  const effects = { poolId, seller }
  if (calls.length === 0) return { calls, effects, text: `You are already the seller of pool ${poolId}; nothing to do` }
  const text = [
    poolText(await getPool(client, { manifest, poolId })),
    'You become the seller of these covers, and your bond answers for complaints about them. You cannot take this back.',
  ].join('\n')
  return { calls, effects, text }
}

export async function planDeposit(
  deps: Deps,
  poolId: Hex,
  money: { amount: string; layer?: Layer | undefined },
): Promise<Plan> {
  const { network } = deps
  const asset = await assetOfPool(network, poolId)
  const assets = parseAmount(money.amount, asset)
  const { calls, layer, pool } = await withAmountHints(asset, () =>
    prepareDeposit(network.client, { ...sending(deps), poolId, assets, layer: money.layer }),
  )
  const text = rows(`Deposit into pool ${poolId} as ${layer} capital`, [
    ['you pay', amountText(assets, asset)],
    [
      'locked until',
      `${formatUtcSeconds(pool.endsAt)}; the sums insured stay locked until their covers close: see nexus pool show`,
    ],
    ...(pool.awaitsConsent ? [['sales', `none so far: ${SUSPENSIONS['no-consent']}`] as const] : []),
    ...depositorRows(pool),
  ])
  return { calls, effects: { assets, paysDuringDispute: pool.paysDuringDispute, shares: pool.shares }, text }
}

export const planCancel = (deps: Deps, coverId: Hex, amount: string): Promise<Plan> =>
  withPoolHints(async () => {
    const { asset } = await readOpenCover(deps.network, coverId)
    const sumInsuredAssets = parseAmount(amount, asset)
    const { calls, refundAssets } = await prepareCancelCover(deps.network.client, {
      ...sending(deps),
      coverId,
      sumInsuredAssets,
    })
    const text = rows('Cancel a cover', [
      ['cover', coverId],
      ['no longer insured', amountText(sumInsuredAssets, asset)],
      ['you get', amountText(refundAssets, asset)],
    ])
    return { calls, effects: { coverId, coverAssets: sumInsuredAssets, refundAssets }, text }
  })

export async function planSettle(deps: Deps, coverId: Hex): Promise<Plan> {
  const settlement = await withPoolHints(() => prepareSettleCover(deps.network.client, { ...sending(deps), coverId }))
  const { calls, asset, status, payoutAssets, disputedAssets, refundAssets, aepIds } = settlement
  const text = rows('Settle a cover', [
    ['cover', coverId],
    ['insured', `${amountText(settlement.sumInsuredAssets, asset)}, ${windowText(settlement)}`],
    ['evidence', aepIds.length === 1 ? '1 pack' : `${aepIds.length} packs`],
    ['payout', amountText(payoutAssets, asset)],
    ...(disputedAssets > 0n ? [['paid during a dispute', amountText(disputedAssets, asset)] as const] : []),
    ...(refundAssets > 0n ? [['premium paid back', amountText(refundAssets, asset)] as const] : []),
    ['afterwards', afterwardsText(settlement)],
  ])
  return { calls, effects: { coverId, status, payoutAssets, refundAssets, packs: aepIds }, text }
}

function afterwardsText({ status, outcome, refundAssets, usesFallback }: Settlement): string {
  if (outcome === 'no-payout' && refundAssets === 0n) return 'the cover is closed, with no payout'
  if (status !== 'open') return 'the cover is closed, and its holders can collect'
  return usesFallback
    ? 'the cover stays open: there was no evidence, and another product counts from now on'
    : 'the cover stays open: other evidence can still pay more'
}

export async function planCollect(deps: Deps, poolId: Hex, owner: Address = deps.account.address): Promise<Plan> {
  const { calls, asset, assets } = await prepareCollect(deps.network.client, { ...sending(deps), poolId, owner })
  const title = calls.length > 0 ? `Collect from pool ${poolId}` : `Pool ${poolId} has nothing for ${owner} now`
  const text = rows(title, [[owner === deps.account.address ? 'you get' : `${owner} gets`, amountText(assets, asset)]])
  return { calls, effects: { assets }, text }
}

export async function planListing({ network }: Deps, poolId: Hex, beyondBonds: boolean): Promise<NamedPlan> {
  // A donor can buy without our commands, and all who are harmed share the same bonds.
  if (!beyondBonds) {
    const asset = await assetOfPool(network, poolId)
    await withPoolHints(() => requireWithinBonds(network, asset, BigInt(coverIdOf(poolId, 0)), 0n))
  }
  return {
    title: "Let operators' bonds compensate the covers of a pool",
    calls: [{ contract: 'PoolCompensation', function: 'listPool', args: [BigInt(poolId)] }],
    effects: { poolId },
    rows: [['pool', poolId]],
  }
}
