import { readFileSync } from 'node:fs'
import {
  checkOfferDocument,
  encodeOfferDocument,
  type OfferDraft,
  type OfferFacts,
  offerDocumentSchema,
} from '@nexus/cover/terms/offer-document'
import { formula, formulaId } from '@nexus/kit/formula'
import { expect } from 'chai'
import { keccak256 } from 'viem'
import { z } from 'zod'

const ONE = 10n ** 18n
const feedId = `0x${'ab'.repeat(32)}` as const
const otherHash = `0x${'cd'.repeat(32)}` as const
const manager = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
const sold = {
  from: Date.UTC(2027, 2, 1) / 1000,
  to: Date.UTC(2027, 3, 1) / 1000,
  limit: 1n,
  feedId,
  formulaId: formulaId(formula('down', 1, [{ x: 600n, below: ONE, at: 0n, above: 0n }])),
  windows: null,
}
const facts: OfferFacts = { manager, combine: 'sum', limit: 2n, parts: [sold, sold] }
const part = {
  name: 'sowing',
  from: '2027-03-01T00:00:00Z',
  to: '2027-04-01T00:00:00Z',
  limit: '10000',
  feedId,
  windows: null,
  curve: { rounding: 'down' as const, xDecimals: 1, knots: [{ x: '600', below: `${ONE}`, at: '0', above: '0' }] },
}
const draft: OfferDraft = {
  version: 1,
  name: 'Long rains',
  place: { name: 'Kisumu', coordinates: { latitude: -0.1, longitude: 34.75 } },
  source: 'the gauge at the airport',
  combine: 'sum',
  limit: '20000',
  parts: [part, part],
  wording: ['It pays when it rains too little.'],
  backtest: null,
}

describe("an offer's document", () => {
  const { bytes, documentHash } = encodeOfferDocument(draft, facts)
  const text = new TextDecoder().decode(bytes)
  const statusOf = (published: string | Uint8Array) => {
    const own = typeof published === 'string' ? new TextEncoder().encode(published) : published
    return checkOfferDocument(keccak256(own), own, facts).status
  }

  it('has the schema of standards/offer.schema.json', () => {
    const file = new URL('../../../../standards/offer.schema.json', import.meta.url)
    const { $id: _, title: __, description: ___, ...published } = JSON.parse(readFileSync(file, 'utf8'))
    expect(published).to.deep.equal(JSON.parse(JSON.stringify(z.toJSONSchema(offerDocumentSchema))))
  })

  it('is canonical, names the manager as its seller, and passes the check', () => {
    expect(text).to.match(/^\{"backtest":null,"combine":"sum","limit":"20000","name":"Long rains","parts":\[\{"curve"/)
    expect(documentHash).to.equal(keccak256(bytes))
    expect(checkOfferDocument(documentHash, bytes, facts)).to.deep.equal({
      status: 'checked',
      document: { ...draft, seller: manager.toLowerCase() },
    })
  })

  it('has yearly payouts that agree with its back-test', () => {
    const past = {
      firstYear: 2001,
      lastYear: 2003,
      years: 2,
      paidYears: 1,
      expectedLossPpm: 250_000,
      isAdjusted: false,
    }
    const encode = (payoutsPpm: (number | null)[]) => () =>
      encodeOfferDocument({ ...draft, backtest: { ...past, historyHash: documentHash, payoutsPpm } }, facts)
    expect(encode([0, null, 500_000])).not.to.throw()
    for (const other of [
      [0, 500_000],
      [0, 0, 500_000],
      [250_000, null, 250_000],
      [0, null, 900_000],
    ])
      expect(encode(other)).to.throw('backtest differs')
  })

  it('is not shown if it is absent, or other bytes are given', () => {
    expect(checkOfferDocument(null, bytes, facts).status).to.equal('none')
    expect(checkOfferDocument(documentHash, null, facts).status).to.equal('missing')
    expect(checkOfferDocument(otherHash, bytes, facts).status).to.equal('missing')
  })

  it('is invalid in any but its canonical bytes, and above the size limit', () => {
    const long = Array(9).fill('x'.repeat(2_000))
    const invalid = [
      ` ${text}`,
      `\ufeff${text}`,
      text.replace('{', '{"name":"Other",'),
      text.replace('Long', '\\ud800'),
      text.replace('"version":1', '"version":2'),
      text.replace(JSON.stringify(draft.wording), JSON.stringify(long)),
      'null',
      Uint8Array.of(0xff),
    ]
    expect(invalid.map(statusOf)).to.deep.equal(invalid.map(() => 'invalid'))
    expect(() => encodeOfferDocument({ ...draft, wording: long }, facts)).to.throw('the max is 16384')
    expect(statusOf(text.replace('"at":"0"', `"at":"${2n * ONE}"`)), 'no formula').to.equal('contradicts')
  })

  it('contradicts an offer that differs in any term', () => {
    const second = (change: Partial<OfferFacts['parts'][number]>) => ({ parts: [sold, { ...sold, ...change }] })
    const changes: [string, Partial<OfferFacts>][] = [
      ['seller', { manager: `0x${'11'.repeat(20)}` }],
      ['combine', { combine: 'smallest' }],
      ['parts', { parts: [sold] }],
      ['parts.0.limit', { limit: 3n }],
      ['parts.1.limit', second({ limit: 2n })],
      ['parts.1.from', second({ from: sold.from + 1 })],
      ['parts.1.to', second({ to: sold.to - 1 })],
      ['parts.1.feedId', second({ feedId: otherHash })],
      ['parts.1.curve', second({ formulaId: otherHash })],
      ['parts.1.windows', second({ windows: { lengthSeconds: 86_400, stepSeconds: 86_400 } })],
    ]
    for (const [field, change] of changes) {
      expect(checkOfferDocument(documentHash, bytes, { ...facts, ...change })).to.deep.equal({
        status: 'contradicts',
        problem: `the offer's document contradicts its terms in ${field}`,
      })
      expect(() => encodeOfferDocument(JSON.parse(text), { ...facts, ...change })).to.throw(`${field} differs`)
    }
  })
})
