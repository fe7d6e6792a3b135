import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { releasedCode } from './evidence-code.ts'

const { files, models, sources } = releasedCode()

/** Operators measure a cover with the code that its feed names by hash, for as long as the cover runs. */
describe('evidence code of releases', () => {
  it('has the bytes it had', () => {
    const sha256 = (file: string) => existsSync(file) && createHash('sha256').update(readFileSync(file)).digest('hex')
    const changed = Object.entries(files)
      .filter(([file, was]) => sha256(path.resolve('oracles', file)) !== was.sha256)
      .map(([file, { release }]) => `oracles/${file} is not as in the ${release} release`)
    const advice = 'Restore it, and write new code in a new file for a new version: see docs/how-to/adding.md.'
    expect(changed, `\n${changed.join('\n')}\n${advice}\n`).to.deep.equal([])
  })

  it('is found by its version and by its hash, and runs', async () => {
    const catalogue = loadCatalogue()
    const found = new Set<string>()
    for (const [name, { release, codeHash }] of Object.entries(models)) {
      const [id = '', version] = name.split('@')
      const model = catalogue.model(id, version)
      expect(model.codeHash, `model ${name} of the ${release} release`).to.equal(codeHash)
      expect(await model.load()).to.include({ id, version })
      for (const file of model.codeFiles) found.add(file.path)
    }
    for (const [name, { release, codeHash }] of Object.entries(sources)) {
      const [adapter = '', version] = name.split('@')
      const source = catalogue.source(adapter, codeHash)
      expect(source, `source ${name} of the ${release} release`).to.include({ codeHash, version })
      expect((await source.load()).parse, name).to.be.a('function')
      for (const file of source.codeFiles) found.add(file.path)
    }
    expect([...found], 'files of these versions').to.have.members(Object.keys(files))
  })
})
