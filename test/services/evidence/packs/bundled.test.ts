import { bundledModels, bundledParsers, loadBundledModel, loadBundledParser } from '@nexus/evidence/packs/bundled'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'

const HINT = 'add its code hash and import to services/evidence/src/packs/bundled.ts'

describe('the models and parsers that are bundled for browsers', () => {
  // The catalogue computes each hash from the files.
  const catalogue = loadCatalogue()

  it('are those of the catalogue, each under the hash of its files', async () => {
    for (const { entry, codeHash, load } of catalogue.models())
      expect((await loadBundledModel(codeHash))?.run, `${entry}: ${HINT}`).to.equal((await load()).run)
    for (const { entry, codeHash, load } of catalogue.sources())
      expect((await loadBundledParser(codeHash))?.parse, `${entry}: ${HINT}`).to.equal((await load()).parse)
    const hashes = [...catalogue.models(), ...catalogue.sources()].map(({ codeHash }) => codeHash)
    expect(Object.keys({ ...bundledModels, ...bundledParsers })).to.have.members([...new Set(hashes)])
  })

  it('have nothing for another hash', async () => {
    expect(await loadBundledModel(`0x${'0'.repeat(64)}`)).to.equal(null)
    expect(await loadBundledParser('constructor')).to.equal(null)
  })
})
