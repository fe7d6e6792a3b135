import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { standardsFindings } from '@nexus/evidence/conformance/standards'
import { packDatasetName } from '@nexus/evidence/marketplace/reference'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { bindSource, exampleChoices, namedSource } from '@nexus/evidence/packs/named-sources'
import { buildVocabulary, findFeedTerms, sharedTerms, vocabularyProblems } from '@nexus/evidence/packs/vocabulary'
import { expect } from 'chai'

describe('the vocabulary', () => {
  const catalogue = loadCatalogue()
  const power = namedSource(catalogue, 'nasa-power')
  const snow = { term: 'Snow depth', definition: 'Snow on the ground.', unit: 'cm' }
  const packWith = (name: string, variable: { unit: string | null; term?: string }, vocabulary = [snow]) => ({
    id: 'alps',
    vocabulary,
    models: [],
    datasets: [
      {
        ...power,
        service: {
          ...power.service,
          variables: { [name]: { title: 't', code: 'c', range: [0, 900] as const, ...variable } },
        },
      },
    ],
  })

  it('is JSON-LD in which a peer finds each term, without a network', async () => {
    const jsonld = createRequire(import.meta.url)('jsonld')
    const documentLoader = (url: string) => expect.fail(`it asked for ${url}`)
    const toStatements = (document: unknown): Promise<string> =>
      jsonld.toRDF(document, { format: 'application/n-quads', safe: true, documentLoader })
    const shared = await toStatements(JSON.parse(readFileSync('standards/grix.json', 'utf8')))
    expect(shared).to.include('<urn:nexus:grix:precipitation> <https://schema.org/unitText> "mm" .')
    expect(shared.match(/#inScheme> <urn:nexus:grix>/g)).to.have.length(sharedTerms.length)
    expect(await toStatements(buildVocabulary([packWith('x', { unit: 'cm' })]))).to.include(
      '<urn:nexus:grix:alps:snow-depth> <https://schema.org/unitText> "cm" .',
    )
  })

  it('agrees with the installed packs', () => {
    for (const pack of catalogue.packs()) {
      expect(standardsFindings(pack, catalogue).filter(({ state }) => state !== 'good')).to.deep.equal([])
      for (const entry of pack.vocabulary)
        expect(buildVocabulary([pack]).terms.find(({ term }) => term === entry.term)).to.include(entry)
    }
  })

  it('refuses a unit that contradicts its term', () => {
    const refused = [
      [packWith('rain', { unit: 'in' }), 'variable rain: the unit "in" contradicts the term grix:precipitation'],
      [packWith('rain', { unit: null }), 'the unit null contradicts'],
      [packWith('snow-depth', { unit: 'mm' }), 'grix:alps:snow-depth, which is in "cm"'],
      [packWith('x', { unit: 'Mm', term: 'grix:precipitation' }), 'contradicts'],
      [packWith('x', { unit: 'cm', term: 'sleet' }), '"sleet" is not defined'],
      [packWith('x', { unit: 'cm' }, [{ ...snow, term: 'Precipitation' }]), 'vocabulary: the unit "cm" contradicts'],
      [packWith('x', { unit: 'cm' }, [snow, { ...snow, term: 'snow-depth' }]), 'defined twice'],
    ] as const
    for (const [pack, problem] of refused) expect(vocabularyProblems(pack).join()).to.include(problem)
  })

  it('takes other spellings of a unit, and an own term before an alias', () => {
    expect(vocabularyProblems(packWith('flow', { unit: 'm3/s' }))).to.deep.equal([])
    const level = { ...snow, term: 'level', unit: 'percent' }
    expect(vocabularyProblems(packWith('level', { unit: '%' }, [level]))).to.deep.equal([])
  })

  it('gives the feed of a marketplace pack the term of that pack', () => {
    const pack = packWith('snow-depth', { unit: 'cm' })
    const described = namedSource({ datasets: () => pack.datasets }, power.id)
    const { options } = bindSource(described, exampleChoices(power.service))
    const dataset = packDatasetName(power.id, `0x${'ab'.repeat(32)}`)
    const feed = feedSpecFor({ ...power, dataset, options, catalogue, model: 'series', params: { operation: 'sum' } })
    expect(findFeedTerms(feed, [pack]).map(({ id }) => id)).to.deep.equal(['grix:alps:snow-depth'])
  })

  it('gives a feed its terms, unless the feed only borrows their names', () => {
    const source = bindSource(power, { ...exampleChoices(power.service), variable: 'tmax' })
    const feed = feedSpecFor({ ...power, ...source, catalogue, model: 'hot-days', params: { atLeast: '35' } })
    expect(findFeedTerms(feed, catalogue.packs()).map(({ id }) => id)).to.deep.equal([
      'grix:hot-days',
      'grix:air-temperature',
    ])
    const options = { ...feed.source.options, unit: 'mm' }
    const borrowed = { ...feed, modelCodeHash: feed.source.codeHash, source: { ...feed.source, options } }
    expect(findFeedTerms(borrowed, catalogue.packs())).to.deep.equal([])
  })
})
