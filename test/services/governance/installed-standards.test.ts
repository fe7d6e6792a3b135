import { readFileSync } from 'node:fs'
import { readInstalledStandards } from '@nexus/governance/nips/installed'
import { expect } from 'chai'

describe('the installed standards', () => {
  it('are the pages that their index lists, without the index itself', () => {
    const links = readFileSync('standards/README.md', 'utf8').matchAll(/\]\(([a-z-]+)\.md\)/g)
    const listed = new Set([...links].map(([, name]) => `standards/${name}`))
    const names = readInstalledStandards().map(({ specName }) => specName)
    expect(names.filter(name => !name.endsWith('.json'))).to.have.members([...listed])
  })
})
