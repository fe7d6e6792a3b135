import { inputError } from '@nexus/kit/errors'
import type { Address, Hex } from 'viem'
import type { Network } from '../contracts.ts'
import { requireSeat, type SeatView } from '../seats.ts'
import type { Signer } from '../signed-file.ts'

/** The key that signs for a seat. Another account can then send the transaction. */
export interface SeatHolder {
  by: Exclude<Signer, { kind: 'other' }>
  /** Signs an EIP-712 digest as it is. */
  sign(digest: Hex): Promise<Hex>
}

function holds(by: Signer, { key }: SeatView): boolean {
  switch (by.kind) {
    case 'account':
    case 'contract':
      return key.kind === by.kind && key.address.toLowerCase() === by.address.toLowerCase()
    case 'other':
      return true
    default:
      return key.kind === 'verifier' && key.key === by.publicKey
  }
}

/**
 * Checks the key before the module does, which would only report a bad signature.
 * @param where begins the error's message
 * @throws NexusError `not-the-seats-key`
 */
export function requireHolder(seat: SeatView, by: Signer, where = ''): void {
  if (holds(by, seat)) return
  const isContract = seat.key.kind === 'contract' && by.kind === 'account'
  const remedy = isContract ? ', which is a contract: sign on its behalf' : ': check the seat and the key'
  throw inputError('not-the-seats-key', `${where}this key does not hold seat ${seat.seatId}${remedy}`, {
    seatId: seat.seatId,
    signer: by,
    seat: seat.signer,
    isContract,
  })
}

/** Signs for a seat. Without a holder it returns `0x`: the owner sends the transaction, and needs no signature. */
export async function signForSeat(seat: SeatView, holder: SeatHolder | null, digest: Hex): Promise<Hex> {
  if (!holder) return '0x'
  requireHolder(seat, holder.by)
  return holder.sign(digest)
}

/** Reads the owner of a seat, which must be a contract such as a Safe. @throws NexusError `not-a-safe` */
export async function requireContractOwner(network: Network, seatId: number): Promise<Address> {
  const { owner } = await requireSeat(network, seatId)
  if (await network.client.getCode({ address: owner })) return owner
  throw inputError(
    'not-a-safe',
    `seat ${seatId} belongs to ${owner}, which is a key and not a Safe: vote with that key`,
    {
      seatId,
      owner,
    },
  )
}
