import { assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readNoticeSeconds } from '@nexus/governance/committee/start'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import type { FirstSeat } from '@nexus/governance/establish'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, size } from 'viem'

export interface Committee {
  operators: readonly Address[]
  /** SHA-256 of their post-quantum keys, in the same order. */
  pqKeyHashes: readonly Hex[]
  quorum: number
}

/** The rules that several chains of the same institutions share. Tokens differ, so amounts are in whole tokens. */
export interface ChainRules {
  challengeSeconds: number
  /** Null where operators have no bonds. */
  operatorBond: string | null
  accuserReward: string | null
  /** Null on networks of earlier releases, until the powers are handed over. */
  disputeBond: string | null
  committee: Committee | null
  seats: readonly (SeatView & { isOwnerContract: boolean })[] | null
}

export const readRules = (network: GovernedNetwork): Promise<ChainRules> =>
  withChainErrors(async () => {
    const { client, manifest } = network
    const { registry, operatorBonds, disputeBond, governance } = manifest
    const challengeSeconds = await client.readContract({
      address: registry,
      abi: evidenceRegistryAbi,
      functionName: 'challengeSeconds',
    })
    const tokens = async (token: Address, assets: bigint) =>
      trimDecimal(unscaleDecimal(assets, (await assetAt(network, token)).decimals))
    const bonds = operatorBonds && ({ address: operatorBonds, abi: evidenceBondsAbi } as const)
    const bondToken = bonds && (await client.readContract({ ...bonds, functionName: 'asset' }))
    const bondOf = async (functionName: 'bondAssets' | 'rewardAssets') =>
      bonds && bondToken ? tokens(bondToken, await client.readContract({ ...bonds, functionName })) : null
    const dispute = disputeBond && ({ address: disputeBond, abi: disputeBondAbi } as const)
    return {
      challengeSeconds,
      operatorBond: await bondOf('bondAssets'),
      accuserReward: await bondOf('rewardAssets'),
      disputeBond: dispute
        ? await tokens(
            await client.readContract({ ...dispute, functionName: 'asset' }),
            await client.readContract({ ...dispute, functionName: 'bondAssets' }),
          )
        : null,
      committee: await readCommittee(network),
      seats: governance ? await Promise.all((await readSeats(network)).map(withOwner)) : null,
    }

    async function withOwner(seat: SeatView) {
      const code = await client.getCode({ address: seat.owner })
      return { ...seat, isOwnerContract: code !== undefined && code !== '0x' }
    }
  })

/** The committee in force. */
async function readCommittee({ client, manifest }: GovernedNetwork): Promise<Committee | null> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  const announced = await readEvents(client, {
    ...registry,
    eventName: 'ConfigurationAnnounced',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
  } as const)
  const found = announced.findLast(({ args }) => args.configVersion === version)?.args
  return found ? { operators: found.operators, pqKeyHashes: found.pqKeyHashes, quorum: found.quorum } : null
}

/** Time for the transaction, and for clocks that differ. */
const SPARE_SECONDS = 3_600

/** The earliest start of a new committee, in unix seconds. The first one begins immediately, later ones after a challenge window. */
export async function getEarliestCommitteeStart(network: GovernedNetwork): Promise<number> {
  const notice = await readNoticeSeconds(network)
  const { timestamp } = await network.client.getBlock()
  return Number(timestamp) + (notice === 0 ? 0 : notice + SPARE_SECONDS)
}

/** The same holder on another chain. The owner that stands for a key is a contract, which is put there too. */
export function firstSeatOf({
  key,
  owner,
  signer,
  isOwnerContract,
}: NonNullable<ChainRules['seats']>[number]): FirstSeat {
  if (key.kind !== 'verifier') return { owner }
  const named = isOwnerContract ? {} : { owner }
  if (size(key.key) === 64) return { ...named, p256: key.key }
  return size(key.key) === 32 ? { ...named, slhDsa: key.key } : { ...named, signer }
}
