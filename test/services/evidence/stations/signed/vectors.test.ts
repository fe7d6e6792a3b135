import { createPrivateKey } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { isAcknowledged, signAcknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import { type Batch, signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { fromFrames } from '@nexus/evidence/stations/signed/frames'
import {
  decodeBody,
  encodeBody,
  encodeReading,
  hashReading,
  type Reading,
} from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { expect } from 'chai'
import { toFrames } from '../../../../support/reference/frames.ts'
import { isPlainSigned, plainAcknowledgement, plainBytes, plainHash, plainSign } from './reference.ts'

interface Vectors {
  privateKey: Hex
  publicKey: Hex
  device: Hex
  batches: {
    name: string
    previous: Hex
    readings: (Reading & { bytes: Hex; hash: Hex })[]
    signature: Hex
    frames: Hex[]
  }[]
  acknowledgement: { sequence: number; hash: Hex; bytes: Hex; signature: Hex }
}
const file = new URL('../../../../../standards/vectors/readings.json', import.meta.url)
const vectors: Vectors = JSON.parse(await readFile(file, 'utf8'))
const { privateKey, publicKey, device, acknowledgement } = vectors

const key = createPrivateKey({
  key: {
    kty: 'EC',
    crv: 'P-256',
    d: Buffer.from(privateKey.slice(2), 'hex').toString('base64url'),
    x: Buffer.from(publicKey.slice(2, 66), 'hex').toString('base64url'),
    y: Buffer.from(publicKey.slice(66), 'hex').toString('base64url'),
  },
  format: 'jwk',
})
const hex = (bytes: Buffer): Hex => `0x${bytes.toString('hex')}`

describe('Signed readings: the vectors', () => {
  for (const { name, previous, readings, signature, frames } of vectors.batches) {
    const plain = readings.map(({ bytes: _bytes, hash: _hash, ...reading }) => reading)
    const [first] = plain
    const head = { sequence: (first?.sequence ?? 1) - 1, hash: previous, at: 0 }
    const batch: Batch = { device, previous, readings: plain, signature }

    it(`${name}: this implementation and an independent one write the same bytes`, () => {
      let before = previous
      for (const { bytes, hash, ...reading } of readings) {
        const body = encodeBody(reading)
        expect(hex(encodeReading({ device, previous: before }, body))).to.equal(bytes)
        expect(hashReading({ device, previous: before }, body)).to.equal(hash)
        expect(decodeBody(body)).to.deep.equal(reading)
        expect(`0x${plainBytes(device, before, reading)}`).to.equal(bytes)
        expect(plainHash(bytes.slice(2))).to.equal(hash)
        before = hash
      }
    })

    it(`${name}: each accepts the signature of the other`, () => {
      const last = readings.at(-1)
      expect(plainSign(last?.bytes.slice(2) ?? '', privateKey)).to.equal(signature)
      expect(verifyBatch(batch, { key: publicKey, head, now: 2 ** 40 }).at(-1)).to.deep.equal({
        sequence: last?.sequence,
        at: last?.at,
        hash: last?.hash,
      })
      const own = signBatch({ device, head, readings: plain }, key)
      expect(isPlainSigned(last?.bytes.slice(2) ?? '', own.signature, publicKey)).to.equal(true)
    })

    it(`${name}: travels in frames of 51 bytes`, () => {
      expect(toFrames(batch).map(hex)).to.deep.equal(frames)
      const received = frames.map(frame => Buffer.from(frame.slice(2), 'hex'))
      expect(Math.max(...received.map(frame => frame.length))).to.be.at.most(51)
      expect(fromFrames(received.reverse(), device, head)).to.deep.equal(batch)
    })
  }

  it('the acknowledgement', () => {
    const { bytes, ...promise } = acknowledgement
    expect(`0x${plainAcknowledgement(device, promise.sequence, promise.hash)}`).to.equal(bytes)
    expect(isAcknowledged({ device, ...promise }, publicKey)).to.equal(true)
    expect(isAcknowledged({ device, ...promise, sequence: promise.sequence + 1 }, publicKey)).to.equal(false)
    const own = signAcknowledgement({ device, sequence: promise.sequence, hash: promise.hash }, key)
    expect(isPlainSigned(bytes.slice(2), own.signature, publicKey)).to.equal(true)
  })

  it('the key', () => expect(publicKeyOf(key)).to.equal(publicKey))
})
