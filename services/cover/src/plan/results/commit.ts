/** Commits a pool's budget to its payees. It reads only the chain, so no later edit of a file changes who is paid. */

import type { Asset } from '@nexus/actions/asset'
import { readDocument } from '@nexus/actions/documents'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { brakeError, readBrake } from '../../onchain/brake.ts'
import { buyCall, endCall } from '../../onchain/pools/calls.ts'
import type { PoolDescription } from '../../onchain/pools/describe-pool.ts'
import { coverAt, coverIdOf, coverPoolsOf, readOpening } from '../../onchain/pools/read.ts'
import { checkSale } from '../../sale/check-sale.ts'
import { type Overrides, requireNoRefusal } from '../../sale/findings.ts'
import { decodeDocument } from '../../terms/offer-document.ts'
import { findPayee } from './covers.ts'
import { MONEY_DECIMALS } from './pays.ts'
import { windowText } from './words.ts'

/** The most that one cover pays, and to whom. */
export interface Commitment {
  coverId: Hex
  payee: Address
  period: Window
  assets: bigint
}

export const sumAssets = (all: readonly { assets: bigint }[]): bigint =>
  all.reduce((total, { assets }) => total + assets, 0n)

/** @throws NexusError `bad-plan` */
export function toAssets(micros: bigint, { decimals, symbol }: Asset): bigint {
  const [scaled, million] = [micros * 10n ** BigInt(decimals), 10n ** BigInt(MONEY_DECIMALS)]
  if (scaled % million === 0n) return scaled / million
  throw inputError(
    'bad-plan',
    `the budget of a period has more than the ${decimals} decimals of ${symbol}: round "pays"`,
  )
}

/** What the public documents of a pool promise. @throws NexusError `not-results` */
export async function readCommitments(network: Readable, poolId: Hex, asset: Asset): Promise<Commitment[]> {
  const { terms } = await readOpening(network, poolId)
  const commitments: Commitment[] = []
  for (const [n, { from, to, documentHash }] of terms.offers.entries()) {
    const bytes = documentHash && (await readDocument(network, documentHash))
    const document = bytes && decodeDocument(bytes)
    const payee = document && findPayee(document.wording)
    if (!document || !payee)
      throw inputError('not-results', `pool ${poolId} does not pay for results: see nexus pool show ${poolId}`)
    const assets = toAssets(BigInt(document.limit), asset)
    commitments.push({ coverId: coverIdOf(poolId, n), payee, period: { from, to }, assets })
  }
  return commitments
}

/** What is not bought yet of each commitment. */
export async function listUncommitted(network: Readable, all: readonly Commitment[]): Promise<Commitment[]> {
  const rests = await Promise.all(
    all.map(async one => ({ ...one, assets: one.assets - (await coverAt(network, one.coverId)).soldAssets })),
  )
  return rests.filter(({ assets }) => assets > 0n)
}

/** The contract lets a manager buy for any account. This lists its purchases for others than the payee. */
export async function listDiverted({ client, manifest }: Readable, all: readonly Commitment[]) {
  const byId = new Map(all.map(one => [BigInt(one.coverId), one]))
  const bought = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'CoverBought',
      args: { coverId: [...byId.keys()] },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  )
  return bought.flatMap(({ args: { coverId, holder } }) => {
    const promised = byId.get(coverId)
    return promised && !isAddressEqual(holder, promised.payee) ? { ...promised, holder } : []
  })
}

export const listPeriods = (all: readonly Commitment[]): Window[] => [
  ...new Map(all.map(({ period }) => [period.from, period])).values(),
]

/**
 * The manager's calls once deposits have ended. `missed` has the periods that can no longer be committed.
 * @throws NexusError `sales-paused`, `sales-ended`, and the code of a finding that `allowUnmeasured` lifts
 */
export async function planCommitting(
  network: Readable,
  pool: PoolDescription,
  commitments: readonly Commitment[],
  overrides: Pick<Overrides, 'allowUnmeasured'>,
): Promise<{ calls: PlannedCall[]; assets: bigint; missed: Window[] }> {
  const lacking = await listUncommitted(network, commitments)
  const brake = await readBrake(network, 'pools')
  const opensAt = brake ? (brake.until ?? Number.POSITIVE_INFINITY) : pool.readAt
  const isOnSale = ({ period }: Commitment) => pool.state === 'selling' && opensAt < period.from
  const due = lacking.filter(isOnSale)
  if (brake && due.length > 0) throw brakeError(brake)
  for (const { coverId } of due)
    requireNoRefusal((await checkSale(network, { coverId, sumInsuredAssets: null })).findings, overrides)
  const purchases = due.map(({ coverId, period, assets, payee }) => ({
    ...buyCall(network.manifest, coverId, assets, payee),
    label: `commit ${windowText(period)} to ${payee}`,
  }))
  // Capital is locked while the pool sells. After that, each period returns what it did not pay as soon as it closes.
  const calls = pool.state === 'selling' ? [...purchases, endCall(network.manifest, pool.poolId)] : []
  return { calls, assets: sumAssets(due), missed: listPeriods(lacking.filter(one => !isOnSale(one))) }
}
