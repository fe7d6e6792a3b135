import type { KeyObject } from 'node:crypto'
import type { Hex } from '@nexus/kit/canonical'
import { isSigned, signBytes } from './signature.ts'

/** A receiver's promise that it stores all readings of a device up to this one. Only then can the sender delete them. */
export interface Acknowledgement {
  device: Hex
  sequence: number
  /** Hash of the reading with this sequence. */
  hash: Hex
  signature: Hex
}

const TAG = Buffer.from('NXA1')

function encode({ device, sequence, hash }: Omit<Acknowledgement, 'signature'>): Buffer {
  const number = Buffer.alloc(4)
  number.writeUInt32BE(sequence)
  return Buffer.concat([TAG, Buffer.from(device.slice(2), 'hex'), number, Buffer.from(hash.slice(2), 'hex')])
}

export const signAcknowledgement = (promise: Omit<Acknowledgement, 'signature'>, key: KeyObject): Acknowledgement => ({
  ...promise,
  signature: signBytes(encode(promise), key),
})

/** @param key the receiver's, 64 bytes */
export const isAcknowledged = (acknowledgement: Acknowledgement, key: Hex): boolean =>
  isSigned(encode(acknowledgement), acknowledgement.signature, key)
