import { readFile } from 'node:fs/promises'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { expect } from 'chai'
import { parse } from '../../../../../oracles/sources/stations/parse.ts'
import type { StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import type { Observation, Params } from '../../../../../oracles/types.ts'
import { bytesOf } from './river.ts'

interface Refused {
  code: string
  at: (string | number)[]
  value: unknown
}
interface Vectors {
  options: Params
  observation: Observation
  records: StationRecords
  refused: Refused[]
  /** The first station is left out. */
  forked: StationRecords
  refusedForks: Refused[]
}
const root = new URL('../../../../../standards/', import.meta.url)
const vectors: Vectors = JSON.parse(await readFile(new URL('vectors/station-records.json', root), 'utf8'))
/** The stand-alone script is plain JavaScript. */
const auditor: { openRecords(bytes: Uint8Array): unknown } = await import(new URL('auditor/reconstruct.mjs', root).href)

/** A copy with another value at this path. */
function changed(value: unknown, [step, ...rest]: (string | number)[], to: unknown): unknown {
  if (step === undefined) return to
  if (Array.isArray(value)) return value.map((one, n) => (n === step ? changed(one, rest, to) : one))
  const fields = Object.entries(value ?? {})
  return Object.fromEntries(fields.map(([name, one]) => [name, name === step ? changed(one, rest, to) : one]))
}

describe('Signed records of stations: the vectors', () => {
  for (const [who, open] of [
    ['the product', openRecords],
    ['the stand-alone script', auditor.openRecords],
  ] as const) {
    it(`are accepted by ${who}`, () => {
      for (const records of [vectors.records, vectors.forked]) expect(open(bytesOf(records))).to.deep.equal(records)
    })

    const wrong = [
      ...vectors.refused.map(one => ({ ...one, records: vectors.records })),
      ...vectors.refusedForks.map(one => ({ ...one, records: vectors.forked })),
    ]
    for (const { code, at, value, records } of wrong)
      it(`are refused by ${who} with another ${at.join('/')}: ${code}`, () => {
        const bytes = bytesOf(changed(records, at, value) as StationRecords) // what is wrong with it is tested
        expect(() => open(bytes))
          .to.throw()
          .with.property('code', code)
      })
  }

  it('give the observation', () =>
    expect(parse(bytesOf(vectors.records), vectors.options).observations).to.deep.equal([vectors.observation]))
})
