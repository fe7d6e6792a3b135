import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { checkParams } from '@nexus/evidence/packs/check-params'
import { type JsonSchema, normalise } from '@nexus/evidence/packs/manifest'
import { expect } from 'chai'

const schemas = loadCatalogue()
  .packs()
  .flatMap(({ models, sources }) => [...models.map(({ params }) => params), ...sources.map(({ options }) => options)])

const KEYWORDS = 'type description default const enum minimum maximum minLength maxLength pattern'.split(' ')
const VALUES = [
  '',
  ' ',
  '0',
  '5',
  ' 7 ',
  '1e1',
  '2.5',
  'mm',
  'dmy',
  '13.5',
  'é'.repeat(4001),
  -1,
  0,
  3,
  2.5,
  1e9,
  true,
  null,
  [],
]

function outcome(check: typeof normalise | typeof checkParams, schema: JsonSchema, values: Record<string, unknown>) {
  try {
    return check(schema, values, 'it')
  } catch (error) {
    return (error as Error).message
  }
}

describe('checking parameters without Ajv', () => {
  it('knows each keyword that the packs use', () => {
    for (const { properties, patternProperties, required: _, ...others } of schemas) {
      expect(others).to.deep.equal({ type: 'object', additionalProperties: false })
      for (const property of Object.values({ ...properties, ...(patternProperties as object) })) {
        expect(KEYWORDS).to.include.members(Object.keys(property))
        expect(property['type']).to.be.oneOf(['string', 'integer', undefined])
      }
    }
  })

  it('gives the parameters and the errors of Ajv', () => {
    const outcomes = schemas.flatMap(schema =>
      [...Object.keys(schema.properties ?? {}), 'unknown', 'river.unit'].flatMap(name =>
        VALUES.map(value => {
          const expected = outcome(normalise, schema, { [name]: value })
          expect(outcome(checkParams, schema, { [name]: value })).to.deep.equal(expected)
          return typeof expected
        }),
      ),
    )
    expect(outcomes.filter(kind => kind === 'object')).to.have.length.above(500)
  })
})
