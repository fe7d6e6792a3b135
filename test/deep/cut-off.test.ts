import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'

describe('nexus up --story cut-off', () => {
  it('reimburses what the cells prove, returns what is owed, and holds what is unknown', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-cut-off-'))
    const run = path.join(folder, 'run')
    try {
      const { status, stdout, stderr } = await nexus(['up', '--story', 'cut-off', '--quiet', '--dir', run])
      expect(status, stderr).to.equal(0)
      expect(stdout)
        .to.contain('18 households: 13 paid once, 1 still owed, 4 unknown')
        .and.contain('390 nxUSD for 13 vouchers, returned 1 to its household, and holds 4')
      const table = readFileSync(path.join(run, 'files/households.csv'), 'utf8')
      expect(table.match(/HH-\d+(?=.*,unknown,)/g)).to.deep.equal(['HH-15', 'HH-16', 'HH-17', 'HH-18'])
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})
