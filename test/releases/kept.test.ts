import { hash } from 'node:crypto'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'
import { isCorrected } from './kept/corrected.ts'
import { missing, runLine, type Workplace } from './kept/results.ts'
import { upgradeLine } from './kept/upgraded.ts'
import { type Files, hasRecord, inFolder, type Kept, onChain, readRecord } from './kept/workplace.ts'
import { isLater, type Release, releases } from './releases.ts'

/** These read the file that they name and its tables, and write nothing. */
const BACKTEST = /^cover (?:backtest|verify) (\S+)$/
const backtests = new Map<string, unknown>()

/** Most releases kept the same designs and tables, so today's result of each is computed once, and compared with every record. */
async function runOnce(workplace: Workplace, line: string, files: Files): Promise<unknown> {
  const named = files[BACKTEST.exec(line)?.[1] ?? '']
  if (named === undefined) return runLine(workplace, line)
  const tables = Object.entries(files).filter(([name]) => name.endsWith('.csv'))
  const key = hash('sha256', JSON.stringify([line, named, tables]))
  if (!backtests.has(key)) backtests.set(key, await runLine(workplace, line))
  return backtests.get(key)
}

/** Follows the changelog's step for the records before v9, whose terms are in a Windows code page: it saves their files as UTF-8. */
const asUtf8 = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text).toString('latin1')]))

async function replay(release: Release, workplace: Workplace, { files, results }: Kept): Promise<void> {
  expect(Object.keys(results)).to.have.length.above(5)
  const found: string[] = []
  for (const [line, was] of Object.entries(results)) {
    const today = upgradeLine(release, line)
    if (today === null) continue
    const now = await runOnce(workplace, today, files)
    const changes =
      now instanceof Error ? [now.message] : missing(was, now).filter(change => !isCorrected(release, line, change))
    found.push(...changes.slice(0, 5).map(change => `nexus ${line}: ${change}`))
  }
  expect(found.length, `\n${found.join('\n')}\n`).to.equal(0)
}

for (const release of releases)
  describe(`what users kept from release ${release.name}`, () => {
    it(`their files give the same results${isLater(release) ? ' (long)' : ''}`, async () => {
      const kept = readRecord<Kept>(release, 'files')
      await inFolder(kept.files, cwd => replay(release, { run: nexus, cwd }, kept))
    })

    if (hasRecord(release, 'chain'))
      it('commands say the same of their chain (long)', async () => {
        const kept = readRecord<Kept>(release, 'chain')
        await onChain(release, release.version < 9 ? asUtf8(kept.files) : kept.files, (cwd, env) =>
          replay(release, { run: nexus, cwd, env }, kept),
        )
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
