import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'
import { readSection } from '../../../support/page-section.ts'
import { isReal, outageTable, publicData } from './public-data.ts'

const playbook = path.join(import.meta.dirname, '../../../../packs/series/PLAYBOOK.md')
const SECTORS = ['Climate', 'Cyber', 'Energy', 'Finance', 'Health', 'Supply chains']
const blocksOf = (page: string, language: string): string[] =>
  [...page.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)]
    .filter(([, name]) => name === language)
    .flatMap(([, , text = '']) => text.trim().split('\n'))

/** The words after `nexus`: quotes keep spaces. */
const wordsOf = (line: string): string[] =>
  [...line.matchAll(/((?:"[^"]*"|[^\s"])+)/g)].map(([word]) => word.replaceAll('"', '')).slice(1)

/** As the pages call these files. */
const files: Record<string, () => string> = {
  'power.csv': () => publicData('series/nasa-power-wind-2013-2024.csv'),
  'canals.csv': () => publicData('series/portwatch-canals-daily.csv'),
  'kaub.csv': () => publicData('rivers/rhine-kaub-2026-07-08.csv'),
  'dengue.csv': () => publicData('series/nepal-dengue.csv'),
  'prices.csv': () => publicData('series/wfp-food-prices-managua.csv'),
  'probes.csv': outageTable,
}

describe('the playbooks of six sectors', () => {
  it('are one section each, with two templates, and say where the law calls it insurance and where a derivative', () => {
    for (const name of SECTORS) {
      const page = readSection(playbook, name)
      expect(page.split('\n').length, name).to.be.lessThan(50)
      expect(new Set(page.match(/--template [\w-]+/g)), name).to.have.length(2)
      expect(page.slice(page.indexOf('**Law.**')).toLowerCase(), name)
        .to.include('insurance')
        .and.include('derivative')
    }
  })

  it('have commands that work, and show what covers would have paid on real data', async function () {
    if (!isReal) {
      console.log('      skipped: set NEXUS_TEST_DATA to the folder with files of public services')
      this.skip()
    }
    const cwd = mkdtempSync(path.join(tmpdir(), 'nexus-playbooks-'))
    try {
      for (const [name, read] of Object.entries(files)) writeFileSync(path.join(cwd, name), read())
      for (const sector of SECTORS) {
        const page = readSection(playbook, sector)
        const answers: string[] = []
        const lines = blocksOf(page, 'sh').flatMap(line => [line, `nexus cover backtest ${wordsOf(line)[2]}`])
        for (const line of lines) {
          const { status, stdout, stderr } = await nexus(wordsOf(line), { cwd })
          expect(status, `${line}: ${stderr}`).to.equal(0)
          answers.push(...stdout.split('\n'))
        }
        const shown = blocksOf(page, '')
        expect(shown, sector).to.have.length(2)
        expect(answers, sector).to.include.members(shown)
      }
    } finally {
      rmSync(cwd, { recursive: true, force: true })
    }
  })
})
