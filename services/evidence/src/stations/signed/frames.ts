import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Batch, Head } from './batch.ts'
import { BODY_BYTES, decodeBody, type Reading } from './reading.ts'

/** The first byte of a frame says what follows: whole readings, a piece of a signature, or, to the device, what is stored. */
const READINGS = 1
const SIGNATURE = 2
const STORED = 3
const SIGNATURE_BYTES = 64
const PIECE_HEADER = 6

/** Tells the device that all readings up to this one are stored, with the first bytes of its hash. */
export function storedFrame({ sequence, hash }: Pick<Head, 'sequence' | 'hash'>): Buffer {
  const frame = Buffer.alloc(9)
  frame.writeUInt8(STORED, 0)
  frame.writeUInt32BE(sequence, 1)
  frame.write(hash.slice(2, 10), 5, 'hex')
  return frame
}

export const isOfSignature = (frame: Uint8Array): boolean => frame[0] === SIGNATURE

/**
 * Puts together what has arrived of a device after `head`, in any order. Of two frames about the same, the later one counts.
 * @returns the longest batch with its whole signature, still to be verified, or undefined while something is missing
 * @throws NexusError `bad-frame`, `bad-reading`
 */
export function fromFrames(frames: readonly Uint8Array[], device: Hex, head: Head): Batch | undefined {
  const bodies = new Map<number, Reading>()
  const pieces = new Map<number, Map<number, Buffer>>()
  for (const frame of frames.map(bytes => Buffer.from(bytes))) {
    if (frame[0] === READINGS && frame.length % BODY_BYTES === 1) {
      for (let at = 1; at < frame.length; at += BODY_BYTES) {
        const reading = decodeBody(frame.subarray(at, at + BODY_BYTES))
        bodies.set(reading.sequence, reading)
      }
    } else if (frame[0] === SIGNATURE && frame.length > PIECE_HEADER) {
      const sequence = frame.readUInt32BE(1)
      const known = pieces.get(sequence) ?? new Map<number, Buffer>()
      pieces.set(sequence, known.set(frame.readUInt8(5), frame.subarray(PIECE_HEADER)))
    } else throw inputError('bad-frame', `${frame.toString('hex')} is not a frame of readings`)
  }
  const readings: Reading[] = []
  let batch: Batch | undefined
  for (let reading = bodies.get(head.sequence + 1); reading; reading = bodies.get(reading.sequence + 1)) {
    readings.push(reading)
    const signature = joined(pieces.get(reading.sequence))
    if (signature) batch = { device, previous: head.hash, readings: [...readings], signature }
  }
  return batch
}

/** The signature, if its pieces follow each other without a gap. */
function joined(pieces: Map<number, Buffer> = new Map()): Hex | undefined {
  let signature = Buffer.alloc(0)
  for (let piece = pieces.get(0); piece; piece = pieces.get(signature.length))
    signature = Buffer.concat([signature, piece])
  return signature.length === SIGNATURE_BYTES ? `0x${signature.toString('hex')}` : undefined
}
