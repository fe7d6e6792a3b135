import { generateKeyPairSync } from 'node:crypto'
import {
  type Batch,
  type Head,
  MAX_READINGS,
  START,
  signBatch,
  verifyBatch,
} from '@nexus/evidence/stations/signed/batch'
import { fromFrames } from '@nexus/evidence/stations/signed/frames'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { NexusError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { toFrames } from '../../../../support/reference/frames.ts'

const device = `0x${'ab'.repeat(32)}` as const
const another = `0x${'cd'.repeat(32)}` as const
const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
const thief = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
const key = publicKeyOf(privateKey)
const NOW = 1_766_275_200

const rain = (sequence: number, change: Partial<Reading> = {}): Reading => ({
  ...{ sequence, at: NOW - 6_000 + 60 * sequence, metric: 'rain', value: '0.2', unit: 'mm' },
  ...change,
})
const readings = Array.from({ length: 10 }, (_, i) => rain(i + 1))
const verify = (batch: Batch, head: Head = START): Head => {
  const heads = verifyBatch(batch, { key, head, now: NOW })
  expect(heads.map(({ sequence }) => sequence)).to.deep.equal(batch.readings.map(({ sequence }) => sequence))
  return heads.at(-1) ?? head
}
const codeOf = (work: () => unknown): string => {
  try {
    work()
  } catch (error) {
    return (error as NexusError).code
  }
  return 'accepted'
}

describe('Signed readings', () => {
  const first = signBatch({ device, head: START, readings: readings.slice(0, 5) }, privateKey)
  const head = verify(first)
  const second = signBatch({ device, head, readings: readings.slice(5) }, privateKey)

  it('are accepted one batch after the other', () => {
    expect(head).to.include({ sequence: 5, at: readings[4]?.at })
    expect(verify(second, head)).to.include({ sequence: 10 })
  })

  const changed = (change: Partial<Reading>, index = 2) =>
    first.readings.map((reading, i) => (i === index ? { ...reading, ...change } : reading))
  const signed = (changes: Partial<Reading>[]) =>
    signBatch({ device, head: START, readings: changes.map((change, i) => rain(i + 1, change)) }, privateKey)
  const [one, two, ...others] = first.readings as [Reading, Reading, ...Reading[]]

  for (const [what, code, work] of [
    ['sent again', 'replayed', () => verify(first, head)],
    ['with one missing in between', 'reordered', () => verify({ ...first, readings: [one, ...others] })],
    ['in another order', 'reordered', () => verify({ ...first, readings: [two, one, ...others] })],
    ['before the batch that they follow', 'reordered', () => verify(second)],
    ['older than the one before', 'reordered', () => verify(signed([{ at: NOW }, { at: NOW - 1 }]))],
    ['after others than the accepted ones', 'forked', () => verify(second, { ...head, hash: START.hash })],
    ['of a time to come', 'future', () => verify(signed([{ at: NOW + 3_600 }]))],
    ['with another value', 'forged', () => verify({ ...first, readings: changed({ value: '0.3' }) })],
    ['with another number of digits', 'forged', () => verify({ ...first, readings: changed({ value: '0.20' }) })],
    ['with another time', 'forged', () => verify({ ...first, readings: changed({ at: (others[0]?.at ?? 0) + 1 }) })],
    ['without the last', 'forged', () => verify({ ...first, readings: first.readings.slice(0, -1) })],
    ['of another device', 'forged', () => verify({ ...first, device: another })],
    ['signed with another key', 'forged', () => verify(signBatch({ device, head: START, readings }, thief))],
    ['without a signature', 'forged', () => verify({ ...first, signature: '0x' })],
    ['in inches', 'wrong-unit', () => verify({ ...first, readings: changed({ unit: 'V' }) })],
    ['with more digits than there is room for', 'oversized', () => signed([{ value: '9'.repeat(20) }])],
    ['with less than no rain', 'bad-reading', () => signed([{ value: '-0.2' }])],
    ['without any', 'oversized', () => verify({ ...first, readings: [] })],
    ['more than a batch holds', 'oversized', () => verify(signed(Array(MAX_READINGS + 1).fill({ at: NOW })))],
  ] as const)
    it(`are refused ${what}: ${code}`, () => expect(codeOf(work)).to.equal(code))

  it('are put together from frames that come late, twice, damaged and in any order', () => {
    const frames = [...toFrames(first), ...toFrames(second)]
    for (const left of frames.keys()) {
      const rest = frames.filter((_, i) => i !== left)
      const batch = fromFrames(rest, device, START)
      // the second signature covers the first readings too
      if (batch) expect(verify(batch).sequence).to.be.oneOf([5, 10])
      const damaged = Buffer.from(frames[left] ?? [])
      damaged[damaged.length - 1] = (damaged.at(-1) ?? 0) ^ 1
      const whole = fromFrames([damaged, ...rest.reverse(), frames[left] ?? damaged], device, START)
      expect(whole && verify(whole).sequence).to.equal(10)
    }
    expect(fromFrames(toFrames(second), device, START)).to.equal(undefined)
    expect(codeOf(() => fromFrames([Buffer.of(3, 1)], device, START))).to.equal('bad-frame')
  })
})
