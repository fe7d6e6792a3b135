import { bindableTerms, parseTerms, termsHash } from '@nexus/cover/terms/terms'
import { readTerms } from '@nexus/cover/terms/written'
import type { FeedSpec } from '@nexus/kit/feed'
import { expect } from 'chai'
import { catalogue, document, feed } from './fixture.ts'

const ALL = '1000000000000000000'
const knots = (...list: Record<string, unknown>[]) => ({
  formula: { rounding: 'down', knots: list.map(knot => ({ below: ALL, at: ALL, above: ALL, ...knot })) },
})
const read = (changes: Record<string, unknown>) => readTerms(document(changes), catalogue)
const problemOf = (changes: Record<string, unknown>): string => {
  try {
    read(changes)
  } catch (error) {
    expect(error).to.include({ code: 'bad-terms', exitCode: 2 })
    return (error as Error).message
  }
  return 'none'
}

describe('terms as people write them', () => {
  it('mean the same, and have the same hash, as the plain integers of version 1', () => {
    const plain = document(
      knots({ x: '-150', below: '0', at: '0', above: '125000000000000000' }, { x: '640' }, { x: '700' }),
    )
    const written = document({
      ...knots(
        { x: '-1.5 magnitude', below: '0 %', at: '0%', above: '12.5 %' },
        { x: '6.4', below: '100 %', at: ' 100.0% ', above: '100 %' },
        { x: '7.00 Magnitude' },
      ),
      window: { from: '2018-02-01T05:30:00+05:30', to: '2018-02-06 19:00:00-05:00' },
    })
    const [fromPlain, fromWritten] = [readTerms(plain, catalogue), readTerms(written, catalogue)]
    expect(fromWritten).to.deep.equal(fromPlain)
    expect(termsHash(bindableTerms(fromWritten))).to.equal(termsHash(bindableTerms(parseTerms(plain))))
  })

  it('leave the hashes of code to the catalogue, and keep those that they have', () => {
    const { modelCodeHash: _, ...bare } = feed
    const { codeHash: __, ...source } = feed.source
    const older = `0x${'07'.repeat(32)}` as const
    const hashes = (given: unknown) => {
      const found = read({ feed: given }).feed as FeedSpec
      return [found.modelCodeHash, found.source.codeHash]
    }
    const [ofModel, ofSource] = [`0x${'0a'.repeat(32)}`, `0x${'0b'.repeat(32)}`]
    expect(hashes({ ...bare, source })).to.deep.equal([ofModel, ofSource])
    expect(hashes({ ...bare, source: { ...source, codeHash: older } })).to.deep.equal([ofModel, older])
    expect(hashes({ ...feed, modelCodeHash: older })).to.deep.equal([older, feed.source.codeHash])
    expect(problemOf({ feed: { ...bare, source, datasetVersion: undefined } })).to.equal(
      'terms: feed.datasetVersion is missing',
    )
  })

  it('keep the unit that they name where the feed is only an id', () => {
    const byId = { feed: `0x${'01'.repeat(32)}` }
    expect(read({ ...byId, ...knots({ x: '0' }, { x: '60 mm' }) })).to.deep.include({ unit: 'mm' })
    expect(read(byId)).to.include({ unit: null })
    expect(read({})).to.include({ unit: 'magnitude' })
  })

  const refusals: [string, Record<string, unknown>, string][] = [
    ['another unit than the index has', knots({ x: '6 km' }), 'the index is in magnitude'],
    ['two units', { feed: `0x${'01'.repeat(32)}`, ...knots({ x: '2 cm' }, { x: '60 mm' }) }, 'the index is in cm'],
    ['a plain integer beside a unit', knots({ x: '20' }, { x: '60.0' }), 'knots.0.x is "20" beside'],
    ['a value finer than the feed prints', knots({ x: '6.405' }), 'knots.0.x cannot be read: 6.405 has more than 2'],
    ['a decimal comma', knots({ x: '6,4' }), 'such as "60 mm" or "6.4", not "6,4"'],
    ['1 for all of the cover', knots({ x: '640', at: '1' }), 'All of the cover is "100 %", or 1 followed by 18 zeros'],
    ['100 for all of the cover', knots({ x: '640', above: '100' }), 'knots.0.above is "100"'],
    ['10000 basis points', knots({ x: '640', below: '10000' }), 'knots.0.below is "10000"'],
    ['a fraction that can be a percentage', knots({ x: '640', at: '0.5' }), 'such as "50 %", not "0.5"'],
    ['a time that does not exist', { window: { from: '2018-02-30T00:00:00+01:00', to: '2018-03-02' } }, 'window.from'],
    ['a time without a zone', { window: { from: '2018-02-01 00:00:00', to: '2018-03-02' } }, 'window.from'],
  ]
  for (const [what, changes, problem] of refusals)
    it(`are refused for ${what}`, () => expect(problemOf(changes)).to.include(problem))

  it('may pay little: 10,001 parts in 10^18 are taken, and anything is by who reads terms back from a chain', () => {
    const of = (at: string) => document(knots({ x: '640', at }))
    expect(readTerms(of('10001'), catalogue).formula.knots[0].at).to.equal(10_001n)
    expect(parseTerms(of('1')).formula.knots[0].at).to.equal(1n)
  })
})
