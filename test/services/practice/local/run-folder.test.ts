import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { runLayout } from '@nexus/practice/local/layout'
import { clearRun } from '@nexus/practice/local/stack'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'

describe('the folder of a new run', () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-run-folder-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  function folderWith(name: string, ...files: string[]): string {
    const folder = path.join(root, name)
    mkdirSync(folder)
    for (const file of files) writeFileSync(path.join(folder, file), '')
    return folder
  }

  it('is emptied if it held a run, or the rest of one in the default place', () => {
    const folders = [folderWith('run', 'ports.json', 'a'), folderWith('last-run', 'a'), folderWith('new', '.DS_Store')]
    for (const folder of [...folders, path.join(root, 'missing')]) {
      clearRun(runLayout(folder))
      expect(readdirSync(folder), folder).to.deep.equal([])
    }
  })

  it('keeps the run before it, with what the user added', () => {
    const folder = folderWith('run', 'ports.json', 'notes.txt')
    clearRun(runLayout(folder))
    clearRun(runLayout(folder)) // as after a start that failed at once
    expect(readdirSync(`${folder}.previous-run`)).to.have.members(['ports.json', 'notes.txt'])
  })

  for (const flags of [['--play'], ['--story', 'tour'], ['--story', 'city'], ['--once']])
    it(`keeps the user's own files from \`nexus up ${flags.join(' ')}\``, async () => {
      const folder = folderWith('documents', 'farmers.csv')
      const { status, stderr } = await nexus(['up', ...flags, '--dir', folder])
      expect([status, existsSync(path.join(folder, 'farmers.csv'))]).to.deep.equal([2, true])
      expect(stderr).to.include('such as farmers.csv: give --dir a new or empty folder')
    })
})
