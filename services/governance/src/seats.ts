import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { type Address, getAddress, type Hex, isAddressEqual, size, slice } from 'viem'
import { type GovernedNetwork, governanceOf } from './contracts.ts'
import { keyAlgorithm } from './public-key.ts'

export const MAX_SEATS = 7

export interface SeatView {
  seatId: number
  owner: Address
  termEndsAt: number
  epoch: number
  signer: Hex
  /** The kind of the signer, as far as its form and its code tell. */
  key:
    | { kind: 'account'; address: Address }
    /** It has code: what is its signature it says itself (ERC-1271). */
    | { kind: 'contract'; address: Address }
    | { kind: 'verifier'; verifier: Address; key: Hex; algorithm: string | null }
  /** Its term is over: no ballot, but still an owner. */
  lapsed: boolean
}

export async function readSeat({ client, manifest }: GovernedNetwork, seatId: number): Promise<SeatView | null> {
  const module = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  const seat = await client.readContract({ ...module, functionName: 'seatOf', args: [seatId] })
  if (seat.epoch === 0) return null
  const { timestamp } = await client.getBlock()
  const first = getAddress(slice(seat.signer, 0, 20))
  return {
    seatId,
    owner: seat.owner,
    termEndsAt: seat.termEndsAt,
    epoch: seat.epoch,
    signer: seat.signer,
    key: size(seat.signer) === 20 ? await holderKey(client, first) : verifierKey(first, slice(seat.signer, 20)),
    lapsed: Number(timestamp) >= seat.termEndsAt,
  }
}

/** @throws NexusError `vacant-seat` */
export async function requireSeat(network: GovernedNetwork, seatId: number): Promise<SeatView> {
  const isValid = Number.isInteger(seatId) && seatId >= 0 && seatId < MAX_SEATS
  const seat = isValid ? await readSeat(network, seatId) : null
  if (seat) return seat
  throw refusal('vacant-seat', `seat ${seatId} is vacant: choose a seat that is held.`, { seatId }, [
    { name: 'look', value: { subject: 'seats', what: 'them' } },
  ])
}

/** Finds a seat by its number or, without one, by its owner. @throws NexusError `vacant-seat`, `no-seat` */
export async function findSeat(
  network: GovernedNetwork,
  seatId: number | undefined,
  owner: Address,
): Promise<SeatView> {
  if (seatId !== undefined) return requireSeat(network, seatId)
  const seat = (await readSeats(network)).find(one => isAddressEqual(one.owner, owner))
  if (seat) return seat
  throw inputError('no-seat', `${owner} owns no seat: use the account of a seat, or name the seat and its holder`, {
    account: owner,
  })
}

async function holderKey(client: GovernedNetwork['client'], address: Address): Promise<SeatView['key']> {
  const code = await client.getCode({ address })
  return { kind: code && code !== '0x' ? 'contract' : 'account', address }
}

const verifierKey = (verifier: Address, key: Hex): SeatView['key'] => ({
  kind: 'verifier',
  verifier,
  key,
  algorithm: keyAlgorithm(key),
})

/** Held seats only. */
export async function readSeats(network: GovernedNetwork): Promise<SeatView[]> {
  const seats = await Promise.all(Array.from({ length: MAX_SEATS }, (_, seatId) => readSeat(network, seatId)))
  return seats.filter(seat => seat !== null)
}

export const seatsMatchOwners = ({ client, manifest }: GovernedNetwork): Promise<boolean> =>
  client.readContract({
    ...{ address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi, functionName: 'seatsMatchOwners' },
  } as const)

const TERMS_APART_SECONDS = 60 * 86_400

/** Whether all terms end so close to each other that nobody could vote for a while if the renewals came late. */
export function endTogether(seats: readonly SeatView[]): boolean {
  const ends = seats.map(({ termEndsAt }) => termEndsAt)
  return ends.length > 0 && Math.max(...ends) - Math.min(...ends) <= TERMS_APART_SECONDS
}
