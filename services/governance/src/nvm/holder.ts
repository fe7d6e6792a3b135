import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { type Hex, hashTypedData } from 'viem'
import type { SeatView } from '../seats.ts'
import type { Signer } from '../signed-file.ts'
import type { TypedData } from '../signing/signature.ts'

/** The key that signs for a seat. Another account can then send the transaction. */
export interface SeatHolder {
  by: Exclude<Signer, { kind: 'other' }>
  /** Signs an EIP-712 digest as it is. A device signs `typedData`, whose digest it is. */
  sign(digest: Hex, typedData?: TypedData): Promise<Hex>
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
  const advice = isContract ? ', which is a contract' : ': check the seat and the key.'
  throw refusal(
    'not-the-seats-key',
    `${where}this key does not hold seat ${seat.seatId}${advice}`,
    { seatId: seat.seatId, signer: by, seat: seat.signer, isContract },
    [
      isContract
        ? { name: 'step', value: 'signForContract' }
        : { name: 'look', value: { subject: 'seats', what: 'the keys' } },
    ],
  )
}

/** Signs for a seat. Without a holder it returns `0x`: the owner sends the transaction, and needs no signature. */
export async function signForSeat(seat: SeatView, holder: SeatHolder | null, data: TypedData | Hex): Promise<Hex> {
  if (!holder) return '0x'
  requireHolder(seat, holder.by)
  return typeof data === 'string' ? holder.sign(data) : signTyped(holder, data)
}

export const signTyped = (holder: SeatHolder, typedData: TypedData): Promise<Hex> =>
  holder.sign(hashTypedData(typedData), typedData)

export function signerOfSeat({ key }: SeatView): SeatHolder['by'] {
  if (key.kind !== 'verifier') return key
  const kind = key.algorithm === 'P-256' ? 'p256' : key.algorithm?.startsWith('RSA') ? 'rsa' : 'slh-dsa'
  return { kind, publicKey: key.key }
}

/** Runs an action up to its signature. So an export has exactly what the action would have signed. */
export async function findTypedData(
  by: SeatHolder['by'],
  act: (holder: SeatHolder) => Promise<unknown>,
): Promise<TypedData | undefined> {
  let asked: TypedData | undefined
  async function sign(_: Hex, typedData?: TypedData): Promise<Hex> {
    asked = typedData
    throw inputError('no-key', 'this is signed elsewhere')
  }
  await act({ by, sign }).catch(error => {
    if (!asked) throw error
  })
  return asked
}

/** A plan is made again after its confirmation, and a device must not ask twice for the same digest. */
export function signingOnce({ by, sign }: SeatHolder): SeatHolder {
  const signatures = new Map<Hex, Promise<Hex>>()
  return {
    by,
    sign(digest, typedData) {
      const signature = signatures.get(digest) ?? sign(digest, typedData)
      signatures.set(digest, signature)
      return signature
    },
  }
}
