import { readFileSync } from 'node:fs'
import { keepApplicable, listPackClauses } from '@nexus/cover/wording/select'
import { standardsFindings } from '@nexus/evidence/conformance/standards'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { coverParameters, railParameters, ruleFunctions } from '@nexus/evidence/packs/clause-rules'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { describeWording, type WordingFacts } from '@nexus/evidence/wording/describe'
import { assembleWording, commonClauses } from '@nexus/evidence/wording/wording'
import { canonicalBytes } from '@nexus/kit/canonical'
import { expect } from 'chai'
import { keccak256, stringToBytes } from 'viem'

describe('clauses', () => {
  const catalogue = loadCatalogue()
  const clause = { id: 'price', title: 'Price', text: 'It costs {offer.premiumPpm}.', enforcedBy: 'offer.premiumPpm' }
  const facts: WordingFacts = { conditions: {}, values: () => [{ kind: 'ppm', value: 81_234 }] }
  const read = (bytes: Uint8Array) => describeWording('cover', keccak256(bytes), bytes, facts)
  const encode = (...clauses: object[]) => canonicalBytes({ version: 1, clauses })

  it('name only functions that the contracts have, and that the standard lists', () => {
    const functions = Object.values(ruleFunctions).flat()
    for (const [contract, name] of functions.map(one => one.split('.')))
      expect(readFileSync(`services/chain/generated/abi/${contract}.ts`, 'utf8'), name).to.match(
        new RegExp(`['"]${name}['"]`),
      )
    const standard = readFileSync('standards/clauses.md', 'utf8')
    for (const name of [...functions, ...Object.keys({ ...coverParameters, ...railParameters })])
      expect(standard).to.include(`\`${name}\``)
  })

  it("come from the pack of a feed's model, if the feed has their settings", () => {
    const dataset = catalogue.dataset('vega-seattle-weather')
    const select = (params: Record<string, string>) => {
      const feed = feedSpecFor({ ...dataset, dataset: dataset.id, catalogue, model: 'rain-sum', params })
      return keepApplicable(listPackClauses(catalogue.packs(), feed), [feed]).map(({ id }) => id)
    }
    expect(select({})).to.deep.equal(['missing-days'])
    expect(select({ lostDayMm: '3' })).to.deep.equal(['missing-days', 'missing-rain'])
  })

  it('get their values from the reader, and count as common only to the letter', () => {
    const { clauses } = read(assembleWording('cover', [clause, clause]).bytes)
    expect(clauses.filter(({ isCommon }) => !isCommon).map(({ text }) => text)).to.deep.equal(['It costs 8.1234 %.'])
    const subsidy = commonClauses.find(({ id }) => id === 'subsidy')
    const forged = encode({ ...commonClauses[0], text: 'It never ends.' }, { ...subsidy, when: undefined })
    expect(read(forged).clauses.map(({ isCommon }) => isCommon)).to.deep.equal([false, false])
  })

  it('read in English on the pages as in the standard', () => {
    const texts = JSON.parse(readFileSync('dapp/src/clauses/words/en.json', 'utf8'))
    for (const { id, title, text } of commonClauses)
      expect(texts).to.include({ [`clause.${id}.title`]: title, [`clause.${id}.text`]: text.replace(/\{\w+\./g, '{') })
  })

  it('are not shown from other bytes, or in another form', () => {
    const { hash } = assembleWording('cover', [])
    expect(describeWording('cover', hash, null, facts).status).to.equal('missing')
    expect(describeWording('cover', hash, encode(clause), facts).status).to.equal('invalid')
    for (const bytes of [
      stringToBytes(JSON.stringify({ version: 1, clauses: [clause] })),
      assembleWording('charter', []).bytes,
      encode({ ...clause, text: 'It pays\u202e' }),
    ])
      expect(read(bytes)).to.deep.include({ status: 'invalid', clauses: [] })
  })

  it('fail the check of a pack without a real rule', () => {
    const pack = catalogue.packs()[0] ?? expect.fail('no pack is installed')
    for (const [change, problem] of [
      [{ enforcedBy: 'CoverPools.forgive' }, 'clauses.0.enforcedBy'],
      [{ enforcedBy: 'constructor' }, 'clauses.0.enforcedBy'],
      [{ text: 'Up to {rail.budget}.' }, 'unlike {rail.budget}'],
      [{ enforcedBy: 'model.dayz' }, 'no model has the setting "dayz"'],
    ] as const) {
      const finding = standardsFindings({ ...pack, clauses: [{ ...clause, ...change }] }, catalogue).at(-1)
      expect(finding?.state).to.equal('bad')
      expect(finding?.found).to.include(problem)
    }
  })
})
