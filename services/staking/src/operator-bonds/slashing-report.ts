/** Who lost and who got how much of a committee's slashed bonds. Commands and pages render it. */

import type { Asset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { sumAssets } from '@nexus/kit/bigint'
import { type Address, zeroAddress } from 'viem'
import { type BondLedger, readCurrentVersion } from './ledger.ts'
import { listSlashedVersions, readSlashing, type Slashing } from './slashings.ts'
import { readAccusationReward, readBondTerms, requireBonds } from './terms.ts'

export interface LostBond {
  operator: Address
  /** The account that paid the bond, and so bears the loss. */
  payer: Address
  assets: bigint
}

export interface SlashingShare {
  /** `victims` are the covers and pools that reported a loss. `undivided` waits for them and the commons. `rounding` is paid to nobody. */
  kind: 'accuser' | 'disputer' | 'victims' | 'commons' | 'undivided' | 'rounding'
  /** Only a reward has one. */
  account: Address | null
  assets: bigint
  /** The money has left the contract of the bonds. */
  isPaid: boolean
}

export interface SlashingReport extends Slashing {
  asset: Asset
  lostAssets: bigint
  losses: LostBond[]
  /** The next committee has taken office, so `closesAt` can no longer come earlier. */
  hasSuccessor: boolean
  /** They add up to `lostAssets`. */
  shares: SlashingShare[]
}

/** A bond that the seats took for a wrongful hold rewards nobody. */
function listAccuserShares({ bonds, events }: BondLedger, version: number, rewardAssets: bigint): SlashingShare[] {
  const committeeId = bonds.find(bond => bond.version === version)?.committeeId
  const isForHold = (tx: string, operator: Address) =>
    events.some(
      ({ eventName, args, transactionHash }) =>
        eventName === 'HoldDismissed' && transactionHash === tx && args.isFault && args.operator === operator,
    )
  const accusers = events.flatMap(({ eventName, args, transactionHash }) =>
    eventName === 'BondSlashed' && args.committeeId === committeeId && !isForHold(transactionHash, args.operator)
      ? args.accuser
      : [],
  )
  return [...Map.groupBy(accusers, account => account)].map(([account, same]) => ({
    kind: 'accuser',
    account,
    assets: BigInt(same.length) * rewardAssets,
    isPaid: true,
  }))
}

/** The rewards that disputers got, and those that `rewardDisputer` would pay now. The division ends the latter. */
async function readDisputerShares(
  network: Readable,
  { events, committees }: BondLedger,
  { version, parts }: Slashing,
  rewardAssets: bigint,
): Promise<SlashingShare[]> {
  const { client, manifest } = network
  const quorum = committees.find(one => one.version === version)?.quorum ?? 0
  const account = await client.readContract({ ...requireBonds(network), functionName: 'accountOf', args: [version] })
  let unrewarded = account.lostBonds - account.rewardedBonds
  const rewards = events.flatMap(({ eventName, args }) => (eventName === 'DisputerRewarded' ? args : []))
  const shares: SlashingShare[] = []
  for (const { eventName, args } of events) {
    if (eventName !== 'EvidenceProvedFalse' || args.configVersion !== version) continue
    const paid = rewards.find(({ aepId }) => aepId === args.aepId)
    if (paid) shares.push({ kind: 'disputer', account: paid.disputer, assets: paid.assets, isPaid: true })
    if (paid || parts || !manifest.disputeBond) continue
    const disputes = { address: manifest.disputeBond, abi: disputeBondAbi } as const
    const disputer = await client.readContract({ ...disputes, functionName: 'disputedBy', args: [args.aepId] })
    if (disputer === zeroAddress) continue
    const count = Math.min(quorum, unrewarded)
    unrewarded -= count
    shares.push({ kind: 'disputer', account: disputer, assets: BigInt(count) * rewardAssets, isPaid: false })
  }
  return shares
}

/** The shares of what the rewards have left. */
function listRestShares({ events }: BondLedger, slashing: Slashing, restAssets: bigint): SlashingShare[] {
  const { version, parts, isCommonsPaid } = slashing
  if (!parts) return [{ kind: 'undivided', account: null, assets: restAssets, isPaid: false }]
  const keyOf = ({ book, coverId }: { book: Address; coverId: bigint }) => `${book} ${coverId}`
  // A later report about a cover replaces the earlier one, also if that blamed another committee.
  const reports = events.flatMap(({ eventName, args }) => (eventName === 'HarmReported' ? args : []))
  const harms = [...new Map(reports.map(report => [keyOf(report), report])).values()]
  const own = new Set(harms.filter(one => one.configVersion === version && one.assets > 0n).map(keyOf))
  const payments = events.flatMap(({ eventName, args }) =>
    eventName === 'HarmCompensated' && own.has(keyOf(args)) ? args : [],
  )
  const paidAssets = sumAssets(payments)
  const unpaidAssets = parts.coverAssets + parts.poolAssets - paidAssets
  return [
    { kind: 'victims', account: null, assets: paidAssets, isPaid: true },
    { kind: payments.length < own.size ? 'victims' : 'rounding', account: null, assets: unpaidAssets, isPaid: false },
    { kind: 'commons', account: null, assets: parts.commonsAssets, isPaid: isCommonsPaid },
  ]
}

/** @param version of a committee that `listSlashedVersions` names */
export async function readSlashingReport(
  network: Readable,
  ledger: BondLedger,
  version: number,
): Promise<SlashingReport> {
  const [slashing, { asset, bondAssets }, rewardAssets, currentVersion] = await Promise.all([
    readSlashing(network, ledger, version),
    readBondTerms(network),
    readAccusationReward(network),
    readCurrentVersion(network),
  ])
  const losses = ledger.bonds
    .filter(bond => bond.version === version && bond.state === 'slashed')
    .map(({ operator, payer }) => ({ operator, payer, assets: bondAssets }))
  const lostAssets = sumAssets(losses)
  const rewards = [
    ...listAccuserShares(ledger, version, rewardAssets),
    ...(await withChainErrors(() => readDisputerShares(network, ledger, slashing, rewardAssets))),
  ]
  const shares = [...rewards, ...listRestShares(ledger, slashing, lostAssets - sumAssets(rewards))]
  const hasSuccessor = currentVersion > version
  return { ...slashing, asset, lostAssets, losses, hasSuccessor, shares: shares.filter(({ assets }) => assets > 0n) }
}

/** One for each committee that has lost a bond, oldest first. */
export const listSlashingReports = (network: Readable, ledger: BondLedger): Promise<SlashingReport[]> =>
  Promise.all(listSlashedVersions(network, ledger).map(version => readSlashingReport(network, ledger, version)))

/** Whether the account lost a bond in it, paid one that was lost, or has a reward from it. */
export const isPartyOf = ({ losses, shares }: SlashingReport, account: Address): boolean =>
  [...losses.flatMap(({ operator, payer }) => [operator, payer]), ...shares.map(share => share.account)].some(
    one => one?.toLowerCase() === account.toLowerCase(),
  )
