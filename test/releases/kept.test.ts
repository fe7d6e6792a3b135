import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'
import { isCorrected } from './kept/corrected.ts'
import { missing, runLine, type Workplace } from './kept/results.ts'
import { hasRecord, inFolder, type Kept, onChain, readRecord } from './kept/workplace.ts'
import { isLater, type Release, releases } from './releases.ts'

async function replay(release: Release, workplace: Workplace, { results }: Kept): Promise<void> {
  expect(Object.keys(results)).to.have.length.above(5)
  const found: string[] = []
  for (const [line, was] of Object.entries(results)) {
    const now = await runLine(workplace, line)
    const changes =
      now instanceof Error ? [now.message] : missing(was, now).filter(change => !isCorrected(release, line, change))
    found.push(...changes.slice(0, 5).map(change => `nexus ${line}: ${change}`))
  }
  expect(found.length, `\n${found.join('\n')}\n`).to.equal(0)
}

for (const release of releases)
  describe(`what users kept from the ${release.name} release`, () => {
    it(`their files give the same results${isLater(release) ? ' (long)' : ''}`, async () => {
      const kept = readRecord<Kept>(release, 'files')
      await inFolder(kept.files, cwd => replay(release, { run: nexus, cwd }, kept))
    })

    if (hasRecord(release, 'chain'))
      it('commands say the same of their chain (long)', async () => {
        const kept = readRecord<Kept>(release, 'chain')
        await onChain(release, kept.files, (cwd, env) => replay(release, { run: nexus, cwd, env }, kept))
      })
  })

describe('a comparison of results', () => {
  it('allows new fields and sentences, and names lost or changed ones', () => {
    const was = { paid: '5', note: '<string>', years: [{ year: 2001 }] }
    expect(missing(was, { paid: '5', note: 'new', years: [{ year: 2001, more: 1 }] })).to.deep.equal([])
    expect(missing(was, { paid: '6', note: 1, years: [] }).map(text => text.split(' ')[0])).to.deep.equal([
      '.paid',
      '.note',
      '.years.0',
    ])
  })
})
