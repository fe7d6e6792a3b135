import { lostSeatsAbi } from '@nexus/chain/abi/LostSeats'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type Hex, zeroAddress } from 'viem'
import { type GovernedNetwork, governanceOf } from './contracts.ts'
import { readSeats, type SeatView } from './seats.ts'

/** How many other seats replace the holder of a lost one. */
export const SEATS_NEEDED = 4

/** Who shall hold a seat next. */
export interface Successor {
  seatId: number
  /** ERC-7913: an account, or verifier ‖ key. */
  signer: Hex
  owner: Address
  /** Unix seconds. */
  termEndsAt: number
}

/** The contract in which lost holders are replaced, or null if the module is older than that. */
export async function lostSeatsOf({ client, manifest }: GovernedNetwork): Promise<Address | null> {
  const module = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  return client.readContract({ ...module, functionName: 'lostSeats' }).catch(error => {
    if (revertDataOf(error) === '0x') return null
    throw error
  })
}

/**
 * Checks that the module has withdrawals, ballots with an end, stand-ins and replacements, which came together.
 * @param instead what to do if it has not
 * @throws NexusError `older-nvm`
 */
export async function requireLostSeats(
  network: GovernedNetwork,
  instead: string,
  details: object = {},
  remedies: readonly Remedy[] = [],
): Promise<Address> {
  const address = await lostSeatsOf(network)
  if (address) return address
  throw refusal(
    'older-nvm',
    `the NVM on this chain is an older version that cannot do this: ${instead}`,
    {
      module: governanceOf(network.manifest).nvm,
      ...details,
    },
    remedies,
  )
}

/** The account that can stop a replacement in the place of the holder, or null. */
export async function standInOf(
  { client }: GovernedNetwork,
  lostSeats: Address,
  seatId: number,
): Promise<Address | null> {
  const standIn = await client.readContract({
    ...{ address: lostSeats, abi: lostSeatsAbi, functionName: 'standInOf', args: [seatId] },
  } as const)
  return standIn === zeroAddress ? null : standIn
}

export interface SeatWithStandIn extends SeatView {
  standIn: Address | null
}

/** Reads the seats that are held, each with its stand-in. */
export async function readSeatsWithStandIns(network: GovernedNetwork): Promise<SeatWithStandIn[]> {
  const [seats, lostSeats] = await Promise.all([readSeats(network), lostSeatsOf(network)])
  return Promise.all(
    seats.map(async seat => ({ ...seat, standIn: lostSeats && (await standInOf(network, lostSeats, seat.seatId)) })),
  )
}

export interface ReplacementView {
  successor: Successor
  /** The account that holds the seat now. It can stop the replacement, and so can the stand-in. */
  owner: Address
  standIn: Address | null
  /** Anyone can complete it from then on. */
  from: number
  /** Exclusive. */
  until: number
  state: 'waiting' | 'ready'
}

/** The replacement that is underway, or null. */
export async function readReplacement(network: GovernedNetwork): Promise<ReplacementView | null> {
  const { client, manifest } = network
  const address = await lostSeatsOf(network)
  if (!address) return null
  const lostSeats = { address, abi: lostSeatsAbi } as const
  const [seatId, from, until, isUnderway] = await client.readContract({ ...lostSeats, functionName: 'underway' })
  if (!isUnderway) return null
  const number = await client.readContract({ ...lostSeats, functionName: 'announcementCount' })
  const [announced] = await readEvents(client, {
    ...{ ...lostSeats, eventName: 'ReplacementAnnounced', args: { number }, strict: true },
    fromBlock: BigInt(manifest.deployedAtBlock),
  } as const)
  if (!announced) throw new Error(`no event of announcement ${number} in ${address}`)
  const module = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  const { owner } = await client.readContract({ ...module, functionName: 'seatOf', args: [seatId] })
  const { timestamp } = await client.getBlock()
  const state = Number(timestamp) < from ? 'waiting' : 'ready'
  const standIn = await standInOf(network, address, seatId)
  return { successor: announced.args.successor, owner, standIn, from, until, state }
}

/** One LostSeats contract on one chain. */
export interface LostSeatsAt {
  chainId: number
  lostSeats: Address
}

const domainOf = ({ chainId, lostSeats }: LostSeatsAt) =>
  ({ name: 'Nexus Lost Seats', version: '1', chainId, verifyingContract: lostSeats }) as const

/** The data that other seats sign to announce a replacement (EIP-712). @param number announcements made before this one */
export const replacementTypedData = (
  at: LostSeatsAt,
  { seatId, signer, owner, termEndsAt }: Successor,
  { seatEpoch, number }: { seatEpoch: number; number: bigint },
) =>
  ({
    domain: domainOf(at),
    types: {
      Replacement: [
        { name: 'seatId', type: 'uint8' },
        { name: 'seatEpoch', type: 'uint32' },
        { name: 'signer', type: 'bytes' },
        { name: 'owner', type: 'address' },
        { name: 'termEndsAt', type: 'uint40' },
        { name: 'number', type: 'uint256' },
      ],
    },
    primaryType: 'Replacement',
    message: { seatId, seatEpoch, signer, owner, termEndsAt, number },
  }) as const

/** The data that a seat or its stand-in signs to stop a replacement (EIP-712). @param message.number of the announcement to stop */
export const stopTypedData = (at: LostSeatsAt, message: { seatId: number; number: bigint }) =>
  ({
    domain: domainOf(at),
    types: {
      Stop: [
        { name: 'seatId', type: 'uint8' },
        { name: 'number', type: 'uint256' },
      ],
    },
    primaryType: 'Stop',
    message,
  }) as const

/** The data that a seat signs to name its stand-in (EIP-712). */
export const standInTypedData = (
  at: LostSeatsAt,
  message: { seatId: number; seatEpoch: number; standIn: Address; nonce: bigint },
) =>
  ({
    domain: domainOf(at),
    types: {
      StandIn: [
        { name: 'seatId', type: 'uint8' },
        { name: 'seatEpoch', type: 'uint32' },
        { name: 'standIn', type: 'address' },
        { name: 'nonce', type: 'uint256' },
      ],
    },
    primaryType: 'StandIn',
    message,
  }) as const
