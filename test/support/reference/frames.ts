/** The frames of LoRaWAN, as a device writes them. */
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { BODY_BYTES, encodeBody } from '@nexus/evidence/stations/signed/reading'

const READINGS = 1
const SIGNATURE = 2
const PIECE_HEADER = 6

/** The payload of LoRaWAN at its slowest rate in Europe. */
export const SLOWEST_BYTES = 51

/** A batch in frames of at most `maxBytes`, in which a device can send it in any order and as often as it likes. */
export function toFrames({ readings, signature }: Batch, maxBytes = SLOWEST_BYTES): Buffer[] {
  const perFrame = Math.floor((maxBytes - 1) / BODY_BYTES)
  const perPiece = maxBytes - PIECE_HEADER
  const frames: Buffer[] = []
  for (let i = 0; i < readings.length; i += perFrame)
    frames.push(Buffer.concat([Buffer.of(READINGS), ...readings.slice(i, i + perFrame).map(encodeBody)]))
  const signed = Buffer.from(signature.slice(2), 'hex')
  for (let offset = 0; offset < signed.length; offset += perPiece) {
    const header = Buffer.alloc(PIECE_HEADER)
    header.writeUInt8(SIGNATURE, 0)
    header.writeUInt32BE(readings.at(-1)?.sequence ?? 0, 1)
    header.writeUInt8(offset, 5)
    frames.push(Buffer.concat([header, signed.subarray(offset, offset + perPiece)]))
  }
  return frames
}
