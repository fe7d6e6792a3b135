import { readFile } from 'node:fs/promises'
import { readTerms } from '@nexus/cover/terms/written'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect } from 'chai'
import { catalogue, document, feed } from './fixture.ts'

const schemaOf = async (name: string) =>
  JSON.parse(await readFile(new URL(`../../../../standards/${name}.schema.json`, import.meta.url), 'utf8'))
const validate = new Ajv2020({ strict: true, allowUnionTypes: true })
  .addSchema(await schemaOf('feed'))
  .compile(await schemaOf('policy-terms'))
const reads = (json: unknown) => {
  try {
    readTerms(json, catalogue)
    return true
  } catch {
    return false
  }
}

const { codeHash: _, ...bareSource } = feed.source
const knot = (changes: Record<string, string>) => {
  const { formula } = document()
  return { formula: { ...formula, knots: formula.knots.map(known => ({ ...known, ...changes })) } }
}

/** A value for a field, and whether a document with it is one. Rules that JSON Schema cannot say are in terms.test.ts. */
const cases: [string, Record<string, unknown>, boolean][] = [
  ['as it is', {}, true],
  ['a feed by id', { feed: `0x${'0a'.repeat(32)}` }, true],
  [
    'nothing that can be left out',
    { asset: undefined, evidence: undefined, readings: undefined, reportingDeadline: undefined },
    true,
  ],
  ['a bare date', { window: { from: '2018-02-01', to: '2018-02-07' } }, true],
  ['provisional evidence of any window', { evidence: 'provisional', readings: 'any' }, true],
  ['units and percentages', knot({ x: '6.4 magnitude', below: '0 %', at: '12.5%' }), true],
  ['an index value with a point', knot({ x: '-6.40' }), true],
  ['an index value with a comma', knot({ x: '6,4' }), false],
  ['an index value with a leading zero', knot({ x: '0640' }), false],
  ['a payout that is no share', knot({ at: '0.5' }), false],
  ['a time of another zone', { window: { from: '2018-02-01T05:30:00+05:30', to: '2018-02-07 00:00:00Z' } }, true],
  ['a time without a zone', { window: { from: '2018-02-01T00:00:00', to: '2018-02-07' } }, false],
  ['a feed without hashes', { feed: { ...feed, modelCodeHash: undefined, source: bareSource } }, true],
  ['an unknown field', { note: 'x' }, false],
  ['no feed', { feed: undefined }, false],
  ['a feed with a float for a hash', { feed: { ...feed, modelCodeHash: 1.5 } }, false],
  ['a feed without decimals', { feed: { ...feed, decimals: undefined } }, false],
  ['a number for an amount', { coverAssets: 5 }, false],
  ['an amount with a leading zero', { coverAssets: '05' }, false],
  ['an hour that is none', { window: { from: '2018-02-01T25:00:00Z', to: '2018-02-07T00:00:00Z' } }, false],
  ['a fifth level', { minEql: 5 }, false],
  ['no rounding', { formula: { knots: [] } }, false],
]

describe('the JSON Schema of terms', () => {
  for (const [what, changes, valid] of cases)
    it(`and the reader both ${valid ? 'take' : 'refuse'} ${what}`, () => {
      const json = JSON.parse(JSON.stringify(document(changes)))
      expect(validate(json), JSON.stringify(validate.errors)).to.equal(valid)
      expect(reads(json)).to.equal(valid)
    })
})
