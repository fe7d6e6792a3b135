/** What becomes of the bonds that a committee has lost, in EvidenceBonds. */
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import { type Readable, reading } from '../reading.ts'
import { type BondLedger, NO_END, sinceDeployment } from './ledger.ts'
import { readAccusationReward, requireBonds } from './terms.ts'

/** Times are unix seconds, and null while the committee has no end. */
export interface Slashing {
  version: number
  lostBonds: number
  /** Of the lost bonds, those from which no disputer was rewarded. */
  unrewardedBonds: number
  /** Losses can be reported until then. */
  closesAt: number | null
  dividesAt: number | null
  /** Null until the bonds are divided. */
  parts: { coverAssets: bigint; poolAssets: bigint; commonsAssets: bigint } | null
  isCommonsPaid: boolean
}

/** One for each committee that has lost a bond, oldest first. */
export async function listSlashings(network: Readable, { bonds, events }: BondLedger): Promise<Slashing[]> {
  if (!hasEvidenceBonds(network.manifest)) return []
  const versions = new Set(bonds.flatMap(({ state, version }) => (state === 'slashed' && version) || []))
  const divisions = events.flatMap(({ eventName, args }) => (eventName === 'BondsDivided' ? args : []))
  const toTime = (seconds: number) => (seconds < NO_END ? seconds : null)
  const slashings = [...versions].map(async (version): Promise<Slashing> => {
    const contract = { ...requireBonds(network), args: [version] } as const
    const [account, closesAt, freeAt] = await Promise.all([
      network.client.readContract({ ...contract, functionName: 'accountOf' }),
      network.client.readContract({ ...contract, functionName: 'closesAt' }),
      network.client.readContract({ ...contract, functionName: 'freeAt' }),
    ])
    return {
      version,
      lostBonds: account.lostBonds,
      unrewardedBonds: account.lostBonds - account.rewardedBonds,
      closesAt: toTime(Number(closesAt)),
      dividesAt: toTime(Math.max(Number(closesAt), Number(freeAt))),
      parts: divisions.find(({ configVersion }) => configVersion === version) ?? null,
      isCommonsPaid: account.isRestPaid,
    }
  })
  return reading(() => Promise.all(slashings))
}

/** Whether `staking.divide` has anything to do now. */
export const isDivisionDue = ({ parts, dividesAt, isCommonsPaid }: Slashing, now: number): boolean =>
  parts ? parts.commonsAssets > 0n && !isCommonsPaid : dividesAt !== null && now >= dividesAt

export interface DisputeReward {
  aepId: Hex
  /** The contract where the dispute was opened. */
  disputes: Address
  disputer: Address
  assets: bigint
  /** Unix seconds. The reward is lost once the bonds are divided. */
  dividesAt: number | null
}

/** The rewards that can be paid now. @param slashings from `listSlashings` */
export async function listDisputeRewards(
  network: Readable,
  { events, committees }: BondLedger,
  slashings: readonly Slashing[],
): Promise<DisputeReward[]> {
  const disputes = network.manifest.disputeBond
  const rewarded = events.flatMap(({ eventName, args }) => (eventName === 'DisputerRewarded' ? args.aepId : []))
  const lies = events.flatMap(({ eventName, args }) => {
    if (eventName !== 'EvidenceProvedFalse' || rewarded.includes(args.aepId)) return []
    const slashing = slashings.find(({ version }) => version === args.configVersion)
    return slashing && !slashing.parts && slashing.unrewardedBonds > 0 ? { aepId: args.aepId, ...slashing } : []
  })
  if (!disputes || lies.length === 0) return []
  const contract = { address: disputes, abi: disputeBondAbi, ...sinceDeployment(network) } as const
  const [opened, rewardAssets] = await Promise.all([
    reading(() => readEvents(network.client, { ...contract, eventName: 'DisputeBonded' })),
    readAccusationReward(network),
  ])
  return lies.flatMap(({ aepId, version, unrewardedBonds, dividesAt }) => {
    const disputer = opened.find(({ args }) => args.aepId === aepId)?.args.disputer
    const quorum = committees.find(one => one.version === version)?.quorum ?? 0
    const assets = BigInt(Math.min(quorum, unrewardedBonds)) * rewardAssets
    return disputer && assets > 0n ? { aepId, disputes, disputer, assets, dividesAt } : []
  })
}
