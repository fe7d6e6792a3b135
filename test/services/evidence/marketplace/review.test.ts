import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openPack } from '@nexus/cover/marketplace/archive'
import { checkLiveTable, reviewTexts } from '@nexus/cover/marketplace/review'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { staticHost } from '../../../support/static-host.ts'
import { lakeFiles, toZip } from './fixture.ts'

const catalogue = loadCatalogue()
const open = (fields: object) => openPack(toZip(lakeFiles(manifest => Object.assign(manifest, fields))), catalogue)
const coefficients = JSON.stringify({
  features: [{ variable: 'rain' }],
  trainedOn: [2020],
  arithmetic: 'float64',
  intercept: 0,
  weights: [2],
  checks: [{ features: [1], prediction: 2 }],
})
const learned = (variables: string) => ({
  title: 'a low yield',
  index: 'learned',
  side: 'less' as const,
  needs: [],
  settings: { coefficients, variables, unit: 't/ha' },
})

describe("the review of an author's pack", () => {
  it('warns of example texts, and of a clause that no wording would have', () => {
    const clauses = ['operation', 'when'].map(id => ({ id, title: 'A', text: 'B.', enforcedBy: `model.${id}` }))
    expect(reviewTexts(open({ clauses }), catalogue).map(({ found }) => found)).to.deep.equal([
      'it is still "Your name"',
      'PLAYBOOK.md is still the example',
      'when: no template sets when, so wordings leave it out',
    ])
  })

  it('refuses a feature whose variable is not defined', () => {
    expect(() => open({ templates: { a: learned('rain: value=P') } })).not.to.throw()
    expect(() => open({ templates: { a: learned('rian: value=P') } })).to.throw('needs the variable "rain"')
  })

  it("reads a template's table from its server", async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-table-'))
    writeFileSync(path.join(folder, 'a.csv'), 'date,P\n2026-01-01,1\n2026-01-02,2\n')
    const web = await staticHost(folder)
    async function check(file: string, variables: string) {
      const asking = { catalogue, clock: { nowSeconds: () => Date.parse('2026-01-03') / 1_000 } }
      const { findings } = await checkLiveTable({ id: 'a', address: `${web.url}/${file}` }, learned(variables), asking)
      return findings.map(({ state, found }) => `${state} ${found}`).join()
    }
    try {
      expect(await check('a.csv', 'rain: value=P')).to.match(/^good.*2026-01-03/)
      expect(await check('a.csv', 'rain: value=PRCP')).to.match(/^bad.*PRCP/)
      expect(await check('gone.csv', 'rain: value=P')).to.match(/^bad.*404/)
    } finally {
      await web.close()
      rmSync(folder, { recursive: true })
    }
  })
})
